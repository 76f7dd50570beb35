package bench.report.explain.trace.choose;

import module java.base;
import bench.check.Violation;
import bench.check.liveness.ProbeChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Op;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Run;
import bench.report.explain.Spread;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Owner;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.WaitGraph;
import bench.run.result.Judge;
import bench.workload.model.QuietRun;

/**
 * Finds the proof of a finding on the timeline of its run: the events that the finding names, the event in which the
 * failure shows, and the position at which the trace ends.
 *
 * <p>A finding can point to its proof in four ways:
 *
 * <ul>
 * <li>It names operations or messages, such as a write and the read that missed it.
 * <li>It names the turn of a node after which an invariant did not hold.
 * <li>It names only a node, and perhaps a time, as for an exception or a crash.
 * <li>It shows only at the end, in the {@link Audit}, where the bench asks for the nodes' final state.
 * </ul>
 */
public final class ProofEvents {

    /** The invocations of the operations that the finding names. */
    public final List<Op> invocations;

    /** The values that the finding is about, such as a lost element or a key. */
    public final List<Object> values;

    /** If the finding is a broken invariant, the turn of a node after which the invariant did not hold. */
    public final Optional<Violation.NodeTurn> violatingTurn;

    /** If one request stands for many that the bench has repeated, its label, such as {@code the last of 9 tries}. */
    public final Map<Entry, String> tryLabels = new HashMap<>();

    /** By invocation, the events of each operation of the run that is not {@linkplain #isLeftOut left out}. */
    final Map<Op, List<Entry>> entriesByOperation;

    /** Those of the {@link #invocations} that have events on the timeline. */
    final List<Op> operations;

    /** In order: the requests and replies of these operations, and the other events that the finding points to. */
    final List<Entry> namedEvents;

    /** Where a write went, if the finding is that somebody has missed it. */
    final Optional<Spread> spread;

    /** Whether only the state in which the run ends proves the finding. */
    final boolean showsAtEnd;

    /** The bench's final requests that prove the finding. It has none unless the finding {@link #showsAtEnd}. */
    final Audit audit;

    /**
     * The position in the journal of the last event that matters. It is -1 if the timeline has no event of the proof,
     * and {@link Long#MAX_VALUE} for a scenario that passes.
     */
    final long endPosition;

    final Timeline timeline;

    private final Finding finding;

    /** The tries between the first and the last of a request that the bench has repeated. */
    private final Set<Op> skippedTries = new HashSet<>();

    /** Reads the timeline of a run, and finds the proof of a finding on it. */
    public ProofEvents(Run run, Finding finding) {
        this.finding = finding;
        this.invocations = invocationsOf(run, finding);
        this.timeline = new Timeline(run, new HashSet<>(invocations), lastMessageOf(finding));
        this.values = valuesOf(finding, invocations);
        this.violatingTurn = momentOf(finding, Violation.NodeTurn.class);
        this.spread = finding.detail(ViolationDetail.class).flatMap(ViolationDetail::spread);
        this.showsAtEnd = violationOf(finding).filter(Violation::showsAtEnd).isPresent();

        this.entriesByOperation = groupByOperation(timeline.entries);
        this.operations = invocations.stream().filter(entriesByOperation::containsKey).toList();
        this.namedEvents = findNamed();

        this.audit = showsAtEnd ? Audit.chooseFor(timeline, values) : Audit.none(timeline);
        tryLabels.putAll(audit.tryLabels);
        QuietRun.firstTryOfRepeatedRequest(operations).ifPresent(this::skipQuietTries);
        boolean isProbeViolation = violationOf(finding).filter(ProbeChecker::isProbeViolation).isPresent();
        if (isProbeViolation && operations.size() > 1) {
            skipTriesAfter(operations.getFirst());
            labelLastTry("another try; all later ones fail, too");
        }
        this.endPosition = findEndPosition();
    }

    /**
     * Returns the invocations of the operations that a finding names. A broken invariant has none, because it is about
     * one moment of a node, and not about what clients have seen.
     */
    private static List<Op> invocationsOf(Run run, Finding finding) {
        if (momentOf(finding, Violation.Moment.class).isPresent()) {
            return List.of();
        }
        return finding.operations().stream()
                .map(run.history.ops()::get)
                .map(run.history::invocationOf)
                .distinct()
                .toList();
    }

    /** If a node has broken an invariant by sending a message, returns the number of that message. */
    private static OptionalLong lastMessageOf(Finding finding) {
        Optional<Violation.Sending> sending = momentOf(finding, Violation.Sending.class);
        return sending.isPresent() ? OptionalLong.of(sending.get().message()) : OptionalLong.empty();
    }

    private static Optional<Violation> violationOf(Finding finding) {
        return finding.detail(ViolationDetail.class).map(ViolationDetail::violation);
    }

    /** Returns the moment at which an invariant was broken, if the finding has one of this type. */
    private static <M extends Violation.Moment> Optional<M> momentOf(Finding finding, Class<M> type) {
        return violationOf(finding).flatMap(Violation::moment).filter(type::isInstance).map(type::cast);
    }

    private static List<Object> valuesOf(Finding finding, List<Op> invocations) {
        if (finding.code().equals(Judge.LIMITS)) { // the finding is about a value that spread too slowly
            return invocations.stream().map(Op::value).toList();
        }
        return violationOf(finding).map(Violation::values).orElse(List.of());
    }

    private static Map<Op, List<Entry>> groupByOperation(List<Entry> entries) {
        Map<Op, List<Entry>> groups = new LinkedHashMap<>();
        for (Entry entry : entries) {
            Optional<Op> operation = entry.owner.operation();
            if (operation.isPresent()) {
                groups.computeIfAbsent(operation.get(), _ -> new ArrayList<>()).add(entry);
            }
        }
        return groups;
    }

    /** Returns the events that the finding points to, in order. */
    private List<Entry> findNamed() {
        Set<Entry> events = new HashSet<>();
        if (violatingTurn.isPresent()) {
            events.addAll(eventsForTurn(violatingTurn.get()));
        } else {
            operations.forEach(operation -> events.addAll(exchangeOf(operation)));
            List<MessageEntry> messages =
                    finding.messages().stream().flatMap(id -> timeline.message(id).stream()).toList();
            events.addAll(messages);
            if (invocations.isEmpty()) {
                Stream<MessageEntry> setupReplies =
                        messages.stream().filter(Entry::isSetup).flatMap(message -> message.reply().stream());
                setupReplies.filter(Entry::isError).forEach(events::add);
                findNodeEvent().ifPresent(events::add);
            }
        }
        return timeline.entries.stream().filter(events::contains).toList();
    }

    /**
     * Returns the event that stands for a turn: the message that woke the node, or else the first message that the node
     * sent in the turn, or else the last one that it sent before. The set is empty if there is none of these.
     */
    private Set<Entry> eventsForTurn(Violation.NodeTurn turn) {
        for (Entry entry : timeline.entries) {
            if (entry.isPartOf(turn)) {
                return Set.of(entry);
            }
        }
        for (Entry entry : timeline.entries.reversed()) {
            if (entry instanceof MessageEntry && entry.src.equals(turn.node()) && entry.nanos() <= turn.nanos()) {
                return Set.of(entry);
            }
        }
        return Set.of();
    }

    /** Returns the crash of the finding's first node, or what that node did at the time of the finding. */
    private Optional<Entry> findNodeEvent() {
        // Several events can have the same time. Prefer any other event to a message, and then prefer errors.
        Comparator<Entry> messagesLast = Comparator.comparing(MessageEntry.class::isInstance);
        Comparator<Entry> errorsFirst = Comparator.comparing(entry -> !entry.isError());
        return timeline.entries.stream()
                .filter(this::matchesNodeAndMoment)
                .min(messagesLast.thenComparing(errorsFirst));
    }

    private boolean matchesNodeAndMoment(Entry entry) {
        if (finding.nodes().isEmpty() || !entry.src.equals(finding.nodes().getFirst())) {
            return false;
        }
        if (finding.kind() == Finding.Kind.BREAKDOWN) {
            // Only a node that crashes or goes deaf has a reason for its change.
            return entry instanceof Entry.NodeChange change && change.event.why() != null;
        }
        return finding.nanos().equals(OptionalLong.of(entry.begin.nanos()));
    }

    /**
     * Lets the first and the last try stand for all tries of a request. The quiet run, which has no faults, repeats a
     * request as long as the reply is out of date.
     */
    private void skipQuietTries(Op firstTry) {
        skipTriesAfter(firstTry);
        int tryCount = skippedTries.size() + 2; // with the first and the last
        labelLastTry("the last of " + tryCount + " tries");
    }

    /** Leaves out the operations between this one and the last of the proof. */
    private void skipTriesAfter(Op firstTry) {
        Op lastTry = operations.getLast();
        for (Op operation : entriesByOperation.keySet()) {
            if (operation.index() > firstTry.index() && operation.index() < lastTry.index()) {
                skippedTries.add(operation);
            }
        }
        entriesByOperation.keySet().removeAll(skippedTries);
    }

    private void labelLastTry(String label) {
        tryLabels.put(exchangeOf(operations.getLast()).getFirst(), label);
    }

    /** Whether there is nothing to prove, because the finding is that a scenario passes. */
    public boolean isPassingScenario() {
        return finding.is(Code.SCENARIO_PASSES);
    }

    /** Whether the finding names the messages that matter. Otherwise any message could have carried a value. */
    boolean namesMessages() {
        return !finding.messages().isEmpty();
    }

    /** Whether an event serves a skipped try of a repeated request, or a request that the {@link Audit} omits. */
    boolean isLeftOut(Entry entry) {
        return entry.owner.belongsToAnyOf(skippedTries) || audit.servesUnchosenRequest(entry);
    }

    /**
     * Returns the request of an operation, followed by its reply, or by the operation's end if no reply came in time.
     * If the timeline has no messages of the operation, returns its invocation and its completion.
     */
    List<Entry> exchangeOf(Op operation) {
        List<Entry> entries = entriesByOperation.get(operation);
        List<Entry> startAndEnd = entries.stream().filter(Entry.Operation.class::isInstance).toList();
        List<MessageEntry> requests = MessageEntry.messagesIn(entries).filter(Entry::isClientRequest).toList();
        if (requests.isEmpty()) {
            return startAndEnd;
        }

        Entry.Operation end = (Entry.Operation) startAndEnd.getLast();
        MessageEntry request = end.op.isOk() ? requestNamedLike(operation, requests) : requests.getLast();
        boolean isAnswered = request.reply().isPresent() && !end.isTimeout();
        return List.of(request, isAnswered ? request.reply().get() : end);
    }

    /** An operation may send several requests. Returns the first whose type is the operation's name, or the last. */
    private static MessageEntry requestNamedLike(Op operation, List<MessageEntry> requests) {
        return requests.stream()
                .filter(request -> request.type().equals(operation.f()))
                .findFirst()
                .orElse(requests.getLast());
    }

    /** Returns the last event of the proof. The proof must have {@link #namedEvents}. */
    Entry lastEvent() {
        Entry last = namedEvents.getLast();
        boolean isNamedMessage = last instanceof MessageEntry message && finding.messages().contains(message.id());
        if (isNamedMessage || operations.isEmpty()) {
            return last;
        }
        return exchangeOf(operations.getLast()).getLast();
    }

    /**
     * Returns the events in which the failure shows. Empty for a {@link #violatingTurn}, whose failing event
     * {@link Selection} marks once the replay's turns are known.
     */
    public List<? extends Entry> failingEvents() {
        if (namedEvents.isEmpty()) {
            return List.of();
        }
        if (showsAtEnd) {
            // This selects the audit's replies, which have no reply themselves, and its unanswered requests.
            return audit.messages.stream().filter(message -> message.reply().isEmpty()).toList();
        }
        return violatingTurn.isPresent() ? List.of() : List.of(lastEvent());
    }

    /** Returns the node at which the proof ends. */
    String lastNode() {
        if (violatingTurn.isPresent()) {
            return violatingTurn.get().node();
        }
        Entry last = lastEvent();
        return Message.isClient(last.dest) ? last.src : last.dest;
    }

    private long findEndPosition() {
        if (isPassingScenario()) {
            return Long.MAX_VALUE;
        }
        if (namedEvents.isEmpty()) {
            return -1;
        }
        if (violatingTurn.isPresent()) {
            return timeline.positionAt(violatingTurn.get().nanos() + 1);
        }
        if (showsAtEnd) {
            return audit.endPosition();
        }

        Entry last = namedEvents.getLast();
        if (finding.detail() instanceof NodeFailure failure && failure.kind() == NodeFailure.Kind.PROTOCOL) {
            // After a failed init, the node's later events show why it failed.
            return lastEventOf(failure.node(), last).position();
        }
        Optional<MessageEntry> replyToClient = timeline.clientRequestOf(last).flatMap(Entry::reply);
        if (last instanceof Entry.Log && replyToClient.isPresent()) {
            // After an exception, the trace still shows what the client got.
            return Math.max(last.position(), replyToClient.get().position());
        }

        // The failure is certain once it shows, even if another operation of the proof times out or fails later.
        Entry failure = lastEvent();
        return namedEvents.stream()
                .filter(event -> event == failure || (event instanceof MessageEntry && !event.isError()))
                .mapToLong(Entry::position)
                .max()
                .orElseThrow();
    }

    /** Whether an event happens before the failure, and is not {@linkplain #isLeftOut left out}. */
    public boolean precedesFailure(Entry entry) {
        boolean followsBrokenInvariant = violatingTurn.isPresent() && entry.nanos() >= violatingTurn.get().nanos();
        return entry.position() <= endPosition && !followsBrokenInvariant && !isLeftOut(entry);
    }

    /** Returns the last event in which a node takes part, or the given event if that comes later. */
    private Entry lastEventOf(String node, Entry atLeast) {
        return timeline.entries.reversed().stream()
                .filter(entry -> entry == atLeast || List.of(entry.src, entry.dest).contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the invocations of the operations in which the failure shows. */
    public List<Op> failingOperations() {
        return failingEvents().stream().flatMap(event -> event.owner.operation().stream()).toList();
    }

    /** Returns the deadlocks that hold up a failed request. Only a replay shows them, but they count as proof. */
    List<Entry> deadlocksAmong(List<Entry> entries) {
        Map<Entry, WaitGraph.Chain> waits = new LinkedHashMap<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Replayed replayed && replayed.activity instanceof Entry.Waits(var chain)) {
                waits.put(entry, chain);
            }
        }
        return waits.keySet().stream()
                .filter(entry -> waits.get(entry).isCycle() && blocksFailedRequest(waits.get(entry), waits))
                .toList();
    }

    /** Whether the handler of a failed request is a part of this deadlock, or waits for one of its locks. */
    private boolean blocksFailedRequest(WaitGraph.Chain deadlock, Map<Entry, WaitGraph.Chain> waits) {
        if (deadlock.links().stream().anyMatch(link -> hasFailed(timeline.ownerOf(link.task().origin())))) {
            return true;
        }
        Predicate<Entry> waitsForDeadlock = entry -> waits.get(entry).links().contains(deadlock.first());
        return deadlock.hasOnlyLocks()
                && waits.keySet().stream().filter(waitsForDeadlock).anyMatch(entry -> hasFailed(entry.owner));
    }

    /** Whether the finding is about this request, and the request got an error or no reply. */
    private boolean hasFailed(Owner request) {
        if (!request.belongsToAnyOf(invocations) && !request.belongsToAnyOf(failingOperations())) {
            return false;
        }
        Optional<MessageEntry> reply = timeline.message(request.request()).flatMap(Entry::reply);
        return reply.isEmpty() || reply.get().isError();
    }
}
