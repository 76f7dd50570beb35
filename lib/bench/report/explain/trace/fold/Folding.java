package bench.report.explain.trace.fold;

import module java.base;
import bench.history.Op;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.choose.Choice;
import bench.report.explain.trace.choose.ProofEvents;
import bench.report.explain.trace.choose.Slice;
import bench.report.explain.trace.timeline.Entry;

/**
 * Folds the entries of a {@link Choice}. Equal entries always share a step. A small run has all of its entries, so it
 * needs more: {@link PeriodicEvents} share steps, and so do {@link RepeatFolder}.
 */
public final class Folding {

    /** A reader takes in this many steps at once. */
    public static final int FEW_STEPS = 15;

    /** A longer proof lists all operations on a key, and not only those that contradict each other. */
    private static final int MAX_SINGLED_OPERATIONS = 8;

    private final Choice choice;
    private final ProofEvents proof;
    private final Slice slice;

    private Folding(Choice choice) {
        this.choice = choice;
        this.proof = choice.proof;
        this.slice = choice.slice;
    }

    public static List<Fold> of(Choice choice) {
        return new Folding(choice).fold();
    }

    private List<Fold> fold() {
        List<Fold> folds = foldEquals(choice.roles());
        if (!slice.isComplete) {
            return folds;
        }
        if (proof.passes() || folds.size() > FEW_STEPS) {
            folds = foldPeriodic();
        }
        if (!proof.passes()) {
            folds.addAll(idleTimers(folds));
        }
        return RepeatFolder.collapse(folds, singledOperations(), choice.recorded);
    }

    private List<Fold> foldEquals(Map<Entry, Role> roles) {
        return FoldBuilder.fold(choice.timeline, choice.entries(), roles, choice.recorded);
    }

    private List<Fold> foldPeriodic() {
        PeriodicEvents periodic = new PeriodicEvents(choice.entries(), choice.recorded, this::isNeeded, stuckSince());
        Map<Entry, Role> roles = new HashMap<>(choice.roles());
        periodic.idle.forEach(roles::remove);
        List<Fold> folds = foldEquals(roles);
        folds.addAll(periodic.foldBeside(folds));
        return folds;
    }

    private boolean isNeeded(Entry entry) {
        return choice.decisive.contains(entry)
                || slice.essential.contains(entry)
                || slice.has(entry, Role.PROOF)
                || choice.roles().get(entry) == Role.FAILURE;
    }

    /** If a request fails, where the last fault has ended. The rounds that follow show why nothing recovers. */
    private long stuckSince() {
        boolean isRefused =
                slice.entriesWith(Role.FAILURE)
                        .anyMatch(entry ->
                                entry.isError() || entry.isClientRequest() || entry instanceof Entry.Operation);
        return !isRefused
                ? -1
                : slice.entries.stream()
                        .filter(Entry.Fault.class::isInstance)
                        .flatMap(fault -> ((Entry.Fault) fault).end().stream())
                        .mapToLong(Entry.Moment::position)
                        .max()
                        .orElse(-1);
    }

    /** The operations that keep their own steps, even if they are like earlier ones. */
    private Set<Op> singledOperations() {
        Set<Op> singled =
                new HashSet<>(proof.passes() ? RepeatFolder.withNewAnswers(choice.entries()) : choice.failing);
        if (proof.invocations.size() <= MAX_SINGLED_OPERATIONS) {
            singled.addAll(proof.invocations);
        }
        Stream.concat(choice.decisive.stream(), slice.essential.stream().filter(Entry::isInjected))
                .forEach(entry -> entry.owner.operation().ifPresent(singled::add));
        return singled;
    }

    /** After the last change or mishap, a timer that does nothing shows why nothing is repaired. */
    private List<Fold> idleTimers(List<Fold> others) {
        long since =
                others.stream()
                        .filter(Folding::bringsChange)
                        .mapToLong(fold -> fold.first().position())
                        .max()
                        .orElse(0);
        Map<Map.Entry<String, String>, List<Entry>> byNode =
                choice.recorded.idle.stream()
                        .filter(entry -> entry.position() > since && precedesFailure(entry))
                        .collect(
                                Collectors.groupingBy(
                                        entry -> Map.entry(entry.dest, entry.content()),
                                        LinkedHashMap::new,
                                        Collectors.<Entry>toList()));
        // Nodes share a step if they do the same equally often.
        Map<Map.Entry<String, Integer>, Fold> folds = new LinkedHashMap<>();
        byNode.values()
                .forEach(own ->
                        folds.computeIfAbsent(
                                        Map.entry(own.getFirst().content(), own.size()),
                                        _ -> new Fold(Fold.Form.NEW, false, choice.recorded))
                                .entries
                                .addAll(own));
        folds.values().forEach(fold -> fold.entries.sort(Entry.IN_ORDER));
        return List.copyOf(folds.values());
    }

    /** Whether a step before the failure gives the nodes something new to deal with. */
    private static boolean bringsChange(Fold fold) {
        boolean bringsWork = !fold.role().isProof() && isWork(fold.first());
        return fold.form == Fold.Form.NEW
                && fold.role() != Role.FAILURE
                && (fold.first().isMishap() || !fold.effects().isEmpty() || bringsWork);
    }

    /** Whether it is a request, and neither a final read nor what the bench asks after the last operation. */
    private static boolean isWork(Entry entry) {
        return entry.isClientRequest() && entry.owner.operation().map(op -> !op.isFinal()).orElse(entry.isSetup());
    }

    private boolean precedesFailure(Entry entry) {
        return entry.position() <= slice.end
                && !proof.isLeftOut(entry)
                && (choice.route.isEmpty() || !choice.route.get().isIrrelevant(entry))
                && (proof.turn.isEmpty() || entry.nanos() < proof.turn.get().nanos());
    }
}
