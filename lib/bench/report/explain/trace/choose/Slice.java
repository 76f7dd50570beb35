package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.net.Message;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Chooses the events of a run's journal that a trace may show, and gives each a role. Like a backward slice of a
 * program, it starts at the failure and works back, in four phases:
 *
 * <ol>
 * <li>Proof: the events that the finding names, as {@link ProofEvents} has found them.
 * <li>Causes: what is linked to the proof by operations, messages and stores, as {@link CauseFinder} follows them.
 * <li>Faults: those that were active during a cause. In a scenario, whose faults were chosen one by one, all of them.
 * <li>Context: in a small run, every other event.
 * </ol>
 *
 * <p>An event that is chosen twice keeps the stronger role. A {@link Choice} then adds what only a replay knows, such
 * as the turns of timers, and the route of a missed write.
 */
public final class Slice {

    /** All events that come early enough to matter, in order. Only those with a role are chosen. */
    public final List<Entry> entries;

    /**
     * The position in the journal of the last event that matters. It is -1 if the timeline has no event of the proof,
     * and {@link Long#MAX_VALUE} for a scenario that passes.
     */
    public final long endPosition;

    /** Whether the run is small, so that every event up to the end is chosen. */
    public final boolean coversWholeRun;

    /** The events that even a shortened trace must show: a scenario's faults, and the proof's calls to stores. */
    public final Set<Entry> essentialEvents = new HashSet<>();

    /** The chosen events. */
    final Map<Entry, Role> roles = new HashMap<>();

    /** The nodes that the proof is about. */
    final Set<String> proofNodes = new HashSet<>();

    private Slice(List<Entry> entries, long endPosition) {
        this.entries = entries;
        this.endPosition = endPosition;
        this.coversWholeRun = !entries.isEmpty() && RunSize.isSmall(entries);
    }

    /** Returns the slice that leads to a failure. It is empty if the timeline has no event of the proof. */
    public static Slice ofFailure(Timeline timeline, ProofEvents proof) {
        if (proof.namedEvents.isEmpty()) {
            return new Slice(List.of(), -1);
        }

        long end = proof.endPosition();
        List<Entry> scenarioFaults = ScenarioFaults.findEssential(timeline);
        Predicate<Entry> mayMatter = entry -> entry.begin.position() <= end && !proof.isLeftOut(entry);
        List<Entry> entries = timeline.entries.stream().filter(mayMatter.or(scenarioFaults::contains)).toList();

        Slice slice = new Slice(entries, end);
        slice.addProof(proof);
        CauseFinder.addCausesTo(slice, timeline, proof);
        slice.addFaults(scenarioFaults);
        slice.addRestIfComplete(_ -> Role.CONTEXT);
        return slice;
    }

    /**
     * Returns the slice of a scenario that passes. There is no proof, so the operations and the disturbances count as
     * causes, and all else as context. If the scenario is not small, no event is chosen.
     */
    public static Slice ofPass(Timeline timeline) {
        List<Entry> entries = timeline.entries.stream().filter(entry -> !isMerelyInFlight(entry)).toList();
        Slice slice = new Slice(entries, Long.MAX_VALUE);
        slice.addRestIfComplete(Slice::roleInPass);
        slice.essentialEvents.addAll(ScenarioFaults.findEssential(timeline));
        return slice;
    }

    /** Whether this is a message that has not arrived only because the run has ended. */
    private static boolean isMerelyInFlight(Entry entry) {
        boolean isUndelivered = entry instanceof MessageEntry message && !message.hasArrived();
        return isUndelivered && !entry.isInjected() && !entry.isDisturbance();
    }

    private static Role roleInPass(Entry entry) {
        boolean servesOperation = entry.owner.operation().isPresent();
        return servesOperation || entry.isDisturbance() ? Role.CAUSE : Role.CONTEXT;
    }

    private void addProof(ProofEvents proof) {
        proof.namedEvents.forEach(entry -> add(entry, Role.PROOF));
        proof.audit.messages.forEach(entry -> add(entry, Role.PROOF));
        proof.failingEvents().forEach(entry -> add(entry, Role.FAILURE));

        // A proof that needs the final state of the run is about all nodes.
        List<Entry> eventsAtProofNodes = proof.showsAtEnd ? entries : proof.namedEvents;
        eventsAtProofNodes.forEach(entry -> proofNodes.add(entry.dest));
        proofNodes.removeIf(Message::isClient);
    }

    /** Adds the faults that had not ended by the first cause, all restarts with what they lost, and logged errors. */
    private void addFaults(List<Entry> scenarioFaults) {
        scenarioFaults.forEach(this::addEssential);
        Entry firstCause =
                entries.stream().filter(entry -> hasRoleAtLeast(entry, Role.CAUSE)).findFirst().orElseThrow();
        long start = firstCause.begin.position();

        Set<Entry> loggedErrors = firstLoggedErrors();
        for (Entry entry : entries) {
            boolean isNodeFault = entry instanceof Entry.NodeChange || entry instanceof Entry.PowerLoss;
            if (entry instanceof Entry.Fault fault && lastsBeyond(fault, start)) {
                add(entry, Role.CAUSE);
            } else if (isNodeFault || loggedErrors.contains(entry)) {
                boolean mayAffectProof = proofNodes.contains(entry.src) || entry.position() > start;
                add(entry, mayAffectProof ? Role.CAUSE : Role.CONTEXT);
            }
        }
    }

    private static boolean lastsBeyond(Entry.Fault fault, long position) {
        return fault.end().isEmpty() || fault.end().get().position() > position;
    }

    /** Returns the first few logged errors. Errors that differ only in their values count as one. */
    private Set<Entry> firstLoggedErrors() {
        Map<String, Entry> firstByText = new HashMap<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Log log && log.isError() && firstByText.size() < CauseFinder.MAX_CAUSES) {
                firstByText.putIfAbsent(Phrases.withoutValues(Printable.brief(log.event.line())), log);
            }
        }
        return new HashSet<>(firstByText.values());
    }

    /** In a small run, chooses the events that have no role yet. */
    private void addRestIfComplete(Function<Entry, Role> roleOf) {
        if (!coversWholeRun) {
            return;
        }
        for (Entry entry : entries) {
            if (isWorthAStep(entry)) {
                roles.putIfAbsent(entry, roleOf.apply(entry));
            }
        }
    }

    /**
     * Whether an event needs a step of its own. The start and the end of an operation do not, because its messages show
     * them, unless its client gives up. Nor does a successful reply to init, which shares the step of init.
     */
    private static boolean isWorthAStep(Entry entry) {
        return switch (entry) {
            case Entry.Operation operation -> operation.isTimeout();
            case MessageEntry message -> message.request.filter(Entry::isInit).isEmpty() || message.isError();
            default -> true;
        };
    }

    /** Returns the events with this role or a stronger one, in no particular order. */
    public Stream<Entry> entriesWithRoleAtLeast(Role atLeast) {
        return roles.keySet().stream().filter(entry -> hasRoleAtLeast(entry, atLeast));
    }

    /** Whether an event is chosen with this role or a stronger one. */
    public boolean hasRoleAtLeast(Entry entry, Role atLeast) {
        return roles.containsKey(entry) && roles.get(entry).compareTo(atLeast) <= 0;
    }

    /**
     * Chooses an event, unless it has a stronger role already. The start or end of an operation is only chosen as a
     * part of the proof. Otherwise the operation's messages show it.
     */
    void add(Entry entry, Role role) {
        boolean isShownByMessages = entry instanceof Entry.Operation && !role.isProof();
        if (!isShownByMessages && !hasRoleAtLeast(entry, role)) {
            roles.put(entry, role);
        }
    }

    void addIfPresent(Optional<? extends Entry> entry, Role role) {
        entry.ifPresent(present -> add(present, role));
    }

    void addEssential(Entry entry) {
        essentialEvents.add(entry);
        add(entry, Role.CAUSE);
    }
}
