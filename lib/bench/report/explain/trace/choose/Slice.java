package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Op;
import bench.net.Message;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Chooses the events of a trace, and gives each a role. This is a backward slice of the run, in four phases:
 *
 * <ol>
 * <li>Proof: the events that the finding names, as {@link ProofEvents} has found them.
 * <li>Causes: what is linked to these by operations, messages and stores, as a {@link CauseFinder} follows them.
 * <li>Faults: those that were active during a cause, and in a scenario all.
 * <li>Context: in a small run, every other event.
 * </ol>
 *
 * <p>An event that is chosen twice keeps the stronger role. A {@link Choice} then adds what only a replay knows, such
 * as the turns of timers and the route of a lost write.
 */
public final class Slice {

    /** A run with at most this many operations and events is kept whole, and replayed with all of its turns. */
    private static final int MAX_SMALL_OPERATIONS = 24;

    private static final int MAX_SMALL_EVENTS = 20_000;

    /** Enough for writes before and during a fault, with a read after each. */
    private static final int MAX_SMALL_SERIES = 4;

    /** A scenario with more faults than this has not been shrunk, so few of them matter. */
    private static final int MAX_NEEDED_FAULTS = 40;

    final Map<Entry, Role> roles = new HashMap<>();

    /** The nodes that the proof is about. */
    final Set<String> nodes = new HashSet<>();

    /** What is shown however long the trace is: the faults of a scenario, and the proof's calls to stores. */
    public final Set<Entry> essential = new HashSet<>();

    /** All events that come early enough to matter. */
    public final List<Entry> entries;

    /** The position of the last event that matters. */
    public final long end;

    /** Whether every event up to there has a role. */
    public final boolean isComplete;

    private Slice(List<Entry> entries, long end) {
        this.entries = entries;
        this.end = end;
        this.isComplete = !entries.isEmpty() && isSmall(entries);
    }

    public static Slice of(Timeline timeline, ProofEvents proof) {
        if (proof.named.isEmpty()) {
            return new Slice(List.of(), -1);
        }
        long end = proof.endPosition();
        List<Entry> planned = plannedFaults(timeline);
        Slice slice =
                new Slice(
                        timeline.entries.stream()
                                .filter(entry ->
                                        planned.contains(entry)
                                                || entry.begin.position() <= end && !proof.isLeftOut(entry))
                                .toList(),
                        end);
        slice.addProof(proof);
        slice.addCauses(new CauseFinder(timeline, proof, slice));
        slice.addFaults(planned);
        slice.addContext(_ -> false);
        return slice;
    }

    /** A scenario that passes has no proof, so all is context. It has no events if it is long. */
    public static Slice ofPass(Timeline timeline) {
        Slice slice =
                new Slice(
                        timeline.entries.stream()
                                .filter(entry ->
                                        entry.isInjected()
                                                || entry.isMishap()
                                                || !(entry instanceof MessageEntry message)
                                                || message.hasArrived())
                                .toList(),
                        Long.MAX_VALUE);
        slice.addContext(entry -> entry.owner.operation().isPresent() || entry.isMishap());
        slice.essential.addAll(plannedFaults(timeline));
        return slice;
    }

    private void addProof(ProofEvents proof) {
        proof.named.forEach(entry -> add(entry, Role.PROOF));
        proof.audit.forEach(entry -> add(entry, Role.PROOF));
        proof.failures().forEach(entry -> add(entry, Role.FAILURE));
        (proof.showsAtEnd ? entries : proof.named).forEach(entry -> nodes.add(entry.dest));
        nodes.removeIf(Message::isClient);
    }

    private void addCauses(CauseFinder causes) {
        causes.addOperations();
        causes.addMessages();
        causes.addStoreCalls();
    }

    /** Also adds all restarts with what they have lost, and the first logged errors. */
    private void addFaults(List<Entry> planned) {
        planned.forEach(this::addEssential);
        long from = entries.stream().filter(entry -> has(entry, Role.CAUSE)).findFirst().orElseThrow().begin.position();
        Set<String> errors = new HashSet<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Fault fault && (fault.end().isEmpty() || fault.end().get().position() > from)) {
                add(entry, Role.CAUSE);
            } else if (entry instanceof Entry.NodeChange
                    || entry instanceof Entry.PowerLoss
                    || entry instanceof Entry.Log log
                            && entry.isError()
                            && errors.size() < CauseFinder.MAX_CAUSES
                            && errors.add(Phrases.withoutValues(Printable.brief(log.event.line())))) {
                add(entry, nodes.contains(entry.src) || entry.position() > from ? Role.CAUSE : Role.CONTEXT);
            }
        }
    }

    private void addContext(Predicate<Entry> isCause) {
        entries.stream()
                .filter(entry -> isComplete && isWorthAStep(entry))
                .forEach(entry -> roles.putIfAbsent(entry, isCause.test(entry) ? Role.CAUSE : Role.CONTEXT));
    }

    /** A shrunk run has few operations, or else needs a size. Then it has long series of one kind of operation. */
    private static boolean isSmall(List<Entry> entries) {
        if (entries.size() > MAX_SMALL_EVENTS) {
            return false;
        }
        List<String> kinds =
                entries.stream()
                        .flatMap(entry -> entry.owner.operation().stream())
                        .filter(op -> !op.isFinal())
                        .distinct()
                        .map(Op::f)
                        .toList();
        return kinds.size() <= MAX_SMALL_OPERATIONS
                || IntStream.range(1, kinds.size()).filter(i -> !kinds.get(i).equals(kinds.get(i - 1))).count()
                        < MAX_SMALL_SERIES;
    }

    /** An operation shows as its messages, unless its client gives up. A restart has the step of its init. */
    private static boolean isWorthAStep(Entry entry) {
        return switch (entry) {
            case Entry.Operation operation -> operation.isTimeout();
            case MessageEntry message -> message.request.filter(Entry::isInit).isEmpty() || message.isError();
            default -> true;
        };
    }

    private static List<Entry> plannedFaults(Timeline timeline) {
        List<Entry> faults = timeline.entries.stream().filter(Entry::isInjected).toList();
        if (!timeline.isScenario || faults.size() > MAX_NEEDED_FAULTS) {
            return List.of();
        }
        return faults.stream().filter(fault -> !isDroppedAnyway(fault, faults)).toList();
    }

    /** A delay changes nothing if the partition that drops the message had begun before that was sent. */
    private static boolean isDroppedAnyway(Entry late, List<Entry> faults) {
        return late instanceof MessageEntry message
                && message.loss().equals(Optional.of(Event.Loss.CUT))
                && faults.stream()
                        .filter(Entry::isFault)
                        .mapToLong(Entry::position)
                        .noneMatch(begin -> late.begin.position() < begin && begin < late.position());
    }

    void addEssential(Entry entry) {
        essential.add(entry);
        add(entry, Role.CAUSE);
    }

    /** The entries with this role or a stronger one, in no order. */
    public Stream<Entry> entriesWith(Role atLeast) {
        return roles.keySet().stream().filter(entry -> has(entry, atLeast));
    }

    public boolean has(Entry entry, Role atLeast) {
        return roles.containsKey(entry) && roles.get(entry).compareTo(atLeast) <= 0;
    }

    void add(Optional<? extends Entry> entry, Role role) {
        entry.ifPresent(present -> add(present, role));
    }

    /** Outside the proof, an operation shows as its messages. */
    void add(Entry entry, Role role) {
        if (!has(entry, role) && (role.isProof() || !(entry instanceof Entry.Operation))) {
            roles.put(entry, role);
        }
    }
}
