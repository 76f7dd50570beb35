package bench.report.explain.trace.fold;

import module java.base;
import bench.history.Op;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.choose.ProofEvents;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.timeline.Entry;

/**
 * Groups the chosen events of a trace into folds, each of which becomes one step.
 *
 * <p>Equal events always share a step. That is enough for a large run, of which only a few events are chosen. But all
 * events of a small run are chosen, so three more things happen to it:
 *
 * <ol>
 * <li>Heartbeats and retries are summed up: see {@link PeriodicEvents}.
 * <li>Timers that did nothing are added after the last change, because they show why nothing was repaired.
 * <li>A series of operations that all take the same steps is summed up: see {@link RepeatFolder}.
 * </ol>
 */
public final class Folding {

    /** A failure with at most this many steps is easy to read, so its heartbeats are not summarized. */
    public static final int FEW_STEPS = 15;

    /**
     * The operations of a proof keep their own steps if it has at most this many. A longer proof lists all operations
     * on a key, and not only those that contradict each other.
     */
    private static final int MAX_OPERATIONS_OF_SHORT_PROOF = 8;

    private final Selection selection;
    private final ProofEvents proof;

    /** Equal for the firings of one timer on one node. */
    private record TimerOnNode(String node, String content) {}

    /** Equal for the timers of different nodes that do the same, equally often. */
    private record TimerWithCount(String content, int firings) {}

    private Folding(Selection selection) {
        this.selection = selection;
        this.proof = selection.proof;
    }

    /** Returns the folds in the order of the run. */
    public static List<Fold> foldEvents(Selection selection) {
        return new Folding(selection)
                .fold().stream().sorted(Comparator.comparing(Fold::first, Entry.IN_ORDER)).toList();
    }

    private List<Fold> fold() {
        List<Fold> folds = FoldBuilder.fold(selection, selection.roles());
        if (!selection.coversWholeRun) {
            return folds;
        }

        if (proof.isPassingScenario() || folds.size() > FEW_STEPS) {
            folds = foldWithPeriodicSteps();
        }
        if (!proof.isPassingScenario()) {
            folds.addAll(foldIdleTimers(positionOfLastChange(folds)));
        }
        return RepeatFolder.collapse(folds, operationsWithOwnSteps(), selection.turnEntries);
    }

    /** Folds the run again, and this time sums up the events that show nothing new. */
    private List<Fold> foldWithPeriodicSteps() {
        PeriodicEvents periodic = new PeriodicEvents(selection, stuckSincePosition());
        Map<Entry, Role> remainingRoles = selection.roles();
        periodic.events.forEach(remainingRoles::remove);

        List<Fold> folds = FoldBuilder.fold(selection, remainingRoles);
        folds.addAll(periodic.summarize(folds));
        return folds;
    }

    /**
     * If the failure is a request that got an error or no reply, returns the position at which the last fault ended.
     * The round of messages that follows shows why the cluster does not recover. Otherwise returns -1.
     */
    private long stuckSincePosition() {
        if (proof.failingEvents().stream().noneMatch(Folding::isErrorOrMissingReply)) {
            return -1;
        }

        long lastFaultEnd = -1;
        for (Entry entry : selection.entries()) {
            if (entry instanceof Entry.Fault fault && fault.end().isPresent()) {
                lastFaultEnd = Math.max(lastFaultEnd, fault.end().get().position());
            }
        }
        return lastFaultEnd;
    }

    /** Whether a failing event is an error, or stands for a missing reply: a request, or the end of its operation. */
    private static boolean isErrorOrMissingReply(Entry failure) {
        return failure.isError() || failure.isClientRequest() || failure instanceof Entry.Operation;
    }

    /** Returns the operations that keep their own steps, even if they are like earlier ones. */
    private Set<Op> operationsWithOwnSteps() {
        Set<Op> operations = new HashSet<>();
        if (proof.isPassingScenario()) {
            operations.addAll(RepeatFolder.operationsWithNewReplies(selection.entries()));
        } else {
            operations.addAll(proof.failingOperations());
        }
        if (proof.invocations.size() <= MAX_OPERATIONS_OF_SHORT_PROOF) {
            operations.addAll(proof.invocations);
        }

        List<Entry> keyEvents = new ArrayList<>(selection.scenarioFaults);
        selection.trail.ifPresent(trail -> keyEvents.addAll(trail.events()));
        keyEvents.forEach(entry -> entry.owner.operation().ifPresent(operations::add));
        return operations;
    }

    private static long positionOfLastChange(List<Fold> folds) {
        return folds.stream().filter(Folding::bringsChange).mapToLong(fold -> fold.first().position()).max().orElse(0);
    }

    /** Whether a step other than the failing one gives the nodes something new to deal with. */
    private static boolean bringsChange(Fold fold) {
        if (fold.form != Fold.Form.NEW || fold.role() == Role.FAILURE) {
            return false;
        }
        Entry first = fold.first();
        boolean isWorkRequest = first.beginsOperation() || (first.isClientRequest() && first.isSetup());
        return (isWorkRequest && !fold.role().isProof()) || first.isDisturbance() || !fold.effects().isEmpty();
    }

    /** Returns folds of the timers that did nothing between a position and the failure. */
    private List<Fold> foldIdleTimers(long afterPosition) {
        Map<TimerOnNode, List<Entry>> firingsByTimer = new LinkedHashMap<>();
        for (Entry firing : selection.turnEntries.idleTimers) {
            if (firing.position() > afterPosition && proof.precedesFailure(firing)) {
                TimerOnNode timer = new TimerOnNode(firing.dest, firing.repetitionKey());
                firingsByTimer.computeIfAbsent(timer, _ -> new ArrayList<>()).add(firing);
            }
        }

        Map<TimerWithCount, Fold> folds = new LinkedHashMap<>();
        firingsByTimer.forEach((timer, firings) -> {
            TimerWithCount key = new TimerWithCount(timer.content, firings.size());
            Fold fold = folds.computeIfAbsent(key, _ -> Fold.withoutReplies(Fold.Form.NEW, selection.turnEntries));
            fold.entries.addAll(firings);
        });
        folds.values().forEach(fold -> fold.entries.sort(Entry.IN_ORDER));
        return List.copyOf(folds.values());
    }
}
