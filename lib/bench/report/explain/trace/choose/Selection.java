package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Printable;
import bench.check.ErrorSignature;
import bench.check.Violation;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.net.Message;
import bench.node.stack.Stall;
import bench.node.stack.Wait;
import bench.report.explain.Run;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;
import bench.report.explain.trace.timeline.WaitGraph;
import bench.report.index.Moment;
import tools.jackson.databind.JsonNode;

/**
 * Decides which steps a trace has, and which of them are printed. There is one measure for both: the distance to the
 * proof.
 *
 * <ol>
 * <li>{@link #of} gives each event its distance. The events that a failure points to get theirs directly. From there,
 *     {@link #reach} follows links, such as the one from a message to its cause, each of which has a length. A large
 *     run keeps the events up to the distance {@link #CONTEXT}, and a small run keeps all.
 * <li>{@link #rank} takes the steps into which these events were folded, moves repeats further away, and keeps the
 *     nearest. The result is stored as each step's rank.
 * <li>{@link #nearestSteps} takes the steps of a stored trace that a console prints, and {@link #nearestFirst} orders
 *     them for the first screen of {@code watch}.
 * </ol>
 *
 * <p>For example, a read of a counter is too low. The node's read from the store has the distance 1, the last write of
 * that key 3, and the client's request for which that write was made 5.
 */
public final class Selection {

    // ---- distances ----

    /** The failing event, and the events in which a missed write was lost. Even a small window shows these. */
    public static final int DECISIVE = 0;

    /** The proof, and what it cannot be understood without. Every printed trace has the steps up to this distance. */
    private static final int PROOF = 1;

    /** What has directly to do with the proof, such as a fault. Such an event is never summed up with heartbeats. */
    private static final int DIRECT = 2;

    private static final int NEAR = 3;

    /** The greatest distance of an event with the role of a cause. */
    private static final int LAST_CAUSE = 5;

    /**
     * An event that only could have had an influence. Links are followed up to this distance, which is enough to get
     * from a reply through a leader and its quorum back to the request.
     */
    private static final int CONTEXT = 6;

    /** An event of a small run to which no link leads. */
    private static final int UNRELATED = 100;

    /** A step of init or topology that has gone as it does in every run. A brief trace skips it without a mark. */
    public static final int ROUTINE = 1_000_000;

    // ---- the lengths of links ----

    /** To an event without which this one cannot be read: its request, its outcome, or the turn that sent it. */
    private static final int INSEPARABLE = 0;

    /** From an event to the message that caused it, and from a call to the last conflict over its key. */
    private static final int SHORT_LINK = 1;

    /** Between the events of one operation, to the last write of a key, and between requests that overlap. */
    private static final int LINK = 2;

    /** From a client's request to those of its events that reach neither a client, a store nor a node of the proof. */
    private static final int LONG_LINK = 4;

    // ---- limits ----

    /** A run with more events is never small. A small run is kept whole, and replayed with all of its turns. */
    private static final int MAX_SMALL_EVENTS = 20_000;

    /** A run with more operations is only small if they form few series. */
    private static final int MAX_SMALL_OPERATIONS = 24;

    /**
     * The most series in a small run with many operations. A series is consecutive operations of one type. Four allow
     * for writes before and during a fault, each followed by reads.
     */
    private static final int MAX_SMALL_SERIES = 4;

    /** Only this many last events of a proof have the distance {@link #PROOF}. Earlier ones are further and further. */
    private static final int MAX_PROOF_EVENTS = 12;

    /** A run with at most this many operations has been shrunk, or nearly so, and each of them may matter. */
    private static final int FEW_OPERATIONS = 10;

    /** A scenario with more faults than this has not been shrunk, so few of them matter. */
    private static final int MAX_NEEDED_FAULTS = 40;

    /** Later errors in the nodes' logs mostly follow from the first ones. */
    private static final int MAX_LOGGED_ERRORS = 6;

    /** If the step that causes a failure is not linked to it, it is mostly among this many before the failure. */
    private static final int LAST_STEPS = 10;

    /** More steps than anybody reads. The limit bounds the work of the replay, and the size of the stored trace. */
    private static final int MAX_STORED_STEPS = 200;

    /** The usual number of printed steps, which fills a screen. */
    private static final int MIN_PRINTED_STEPS = 15;

    /** However many steps the proof needs, there is room for this many that led to it, such as a competing write. */
    private static final int MIN_FURTHER_STEPS = 8;

    public final Timeline timeline;
    public final ProofEvents proof;
    public final TurnEntries turnEntries;

    /** If a read has missed a write, what became of that write. */
    public final Optional<WriteTrail> trail;

    /** Whether the run is so small that every event up to the failure is chosen. */
    public final boolean coversWholeRun;

    /** The faults of a shrunk or hand-written scenario. Other runs have none. */
    public final Set<Entry> scenarioFaults;

    /** The events of the journal and of the replay that begin early enough to matter, in order. */
    private final List<Entry> entries = new ArrayList<>();

    private final List<MessageEntry> messages;

    /** The nodes that the proof is about. */
    private final Set<String> proofNodes = new HashSet<>();

    /** The links that the entries do not have themselves. */
    private final Map<Entry, List<Link>> furtherLinks = new HashMap<>();

    /** The chosen events. */
    private final Map<Entry, Integer> distances = new HashMap<>();

    /** The roles of the proof's events. All other roles follow from the distance. */
    private final Map<Entry, Role> proofRoles = new HashMap<>();

    private record Link(Entry target, int length) {}

    private Selection(Run run, ProofEvents proof, Replay replay) {
        this.timeline = proof.timeline;
        this.proof = proof;
        this.turnEntries = new TurnEntries(timeline, replay);
        this.scenarioFaults = run.isScenario ? findScenarioFaults(timeline) : Set.of();

        timeline.entries.stream().filter(this::mayMatter).forEach(entries::add);
        this.coversWholeRun = !entries.isEmpty() && isSmall(entries);
        this.messages = MessageEntry.messagesIn(entries).toList();
        turnEntries.activeEntries.stream().filter(this::mayMatter).forEach(entries::add);
        entries.sort(Entry.IN_ORDER);

        this.trail = WriteTrail.find(run, proof, entries, turnEntries);
    }

    /**
     * Whether a run looks as if it has been shrunk. Usually it then has few operations. If the failure needs many, for
     * example to fill a batch, they form long series of one type.
     */
    private static boolean isSmall(List<Entry> entries) {
        if (entries.size() > MAX_SMALL_EVENTS) {
            return false;
        }
        List<String> operationTypes =
                entries.stream()
                        .flatMap(entry -> entry.owner.operation().stream())
                        .filter(op -> !op.isFinal())
                        .distinct()
                        .map(Op::f)
                        .toList();
        return operationTypes.size() <= MAX_SMALL_OPERATIONS || countSeries(operationTypes) <= MAX_SMALL_SERIES;
    }

    /** Counts the series of equal neighbours in a non-empty list. For example, {@code [a, a, b, a]} has three. */
    private static int countSeries(List<String> types) {
        int count = 1;
        for (int i = 1; i < types.size(); i++) {
            if (!types.get(i).equals(types.get(i - 1))) {
                count++;
            }
        }
        return count;
    }

    // ---- 1. the distance of each event ----

    /** Chooses the events for a finding. None are chosen if the timeline has no event of its proof. */
    public static Selection of(Run run, ProofEvents proof, Replay replay) {
        Selection selection = new Selection(run, proof, replay);
        if (proof.isPassingScenario()) {
            selection.chooseForPass();
        } else if (!proof.namedEvents.isEmpty()) {
            selection.chooseForFailure();
        }
        return selection;
    }

    /** A pass has no proof, so its operations and its disturbances count as near. A large run gets no steps. */
    private void chooseForPass() {
        entries.removeIf(Selection::isMerelyInFlight);
        if (!coversWholeRun) {
            return;
        }
        for (Entry entry : entries) {
            if (isWorthAStep(entry)) {
                boolean isNear = entry.owner.operation().isPresent() || entry.isDisturbance();
                distances.put(entry, isNear ? NEAR : UNRELATED);
            }
        }
        scenarioFaults.forEach(fault -> distances.put(fault, PROOF));
    }

    private void chooseForFailure() {
        List<Entry> eventsAtProofNodes = proof.showsAtEnd ? entries : proof.namedEvents;
        eventsAtProofNodes.forEach(entry -> proofNodes.add(entry.dest));
        proofNodes.removeIf(Message::isClient);
        findFurtherLinks();

        reachProof();
        scenarioFaults.forEach(fault -> reach(fault, PROOF));
        trail.ifPresent(this::reachTrail);
        reachOtherOperations();
        reachWhatNodesKnew();
        reachFaults();
        if (coversWholeRun) {
            entries.stream().filter(Selection::isWorthAStep).forEach(entry -> distances.putIfAbsent(entry, UNRELATED));
        }

        entries.removeIf(this::arrivesTooLate);
        proof.violatingTurn.ifPresent(this::endWith);
    }

    /** Chooses an event at this distance, unless it is nearer already, and goes on along its links. */
    private void reach(Entry entry, int distance) {
        boolean isShown = proofRoles.containsKey(entry) || (mayMatter(entry) && isWorthAStep(entry));
        if (!isShown || distance >= distances.getOrDefault(entry, Integer.MAX_VALUE)) {
            return;
        }
        distances.put(entry, distance);
        for (Link link : linksFrom(entry)) {
            if (distance + link.length <= CONTEXT) {
                reach(link.target, Math.max(PROOF, distance + link.length));
            }
        }
    }

    private List<Link> linksFrom(Entry entry) {
        List<Link> links = new ArrayList<>(furtherLinks.getOrDefault(entry, List.of()));
        entry.reply().ifPresent(reply -> links.add(new Link(reply, isAcknowledgement(reply) ? LINK : INSEPARABLE)));
        entry.cause().ifPresent(cause -> links.add(new Link(cause, SHORT_LINK)));
        timeline.clientRequestOf(entry).ifPresent(request -> links.add(new Link(request, LINK)));

        if (entry instanceof MessageEntry message) {
            message.request.ifPresent(request -> links.add(new Link(request, INSEPARABLE)));
            // Nodes affect each other through a store without any message between them.
            message.storeOutcome().lastWrite().ifPresent(write -> links.add(new Link(write, LINK)));
        }
        if (entry.isClientRequest() && entry.owner.operation().isPresent()) {
            for (Entry event : proof.entriesByOperation.getOrDefault(entry.owner.operation().get(), List.of())) {
                links.add(new Link(event, isMainEventOfOperation(event) ? LINK : LONG_LINK));
            }
        }
        return links;
    }

    /** Whether a reply only tells a node that another node has got its message. */
    private static boolean isAcknowledgement(MessageEntry reply) {
        boolean isBetweenNodes = !reply.involvesClient() && reply.request.filter(MessageEntry::isToService).isEmpty();
        return isBetweenNodes && reply.hasNoPayload();
    }

    private boolean isMainEventOfOperation(Entry event) {
        if (!(event instanceof MessageEntry message)) {
            return proofNodes.contains(event.dest);
        }
        boolean tellsNodeOfProof = proofNodes.contains(message.dest) && message.request.isEmpty();
        return message.involvesClient() || message.isToService() || tellsNodeOfProof;
    }

    private void findFurtherLinks() {
        for (Entry.Replayed entry : turnEntries.activeEntries) {
            if (entry.activity instanceof Entry.Runs(Turn turn)) {
                turn.sent().forEach(id -> timeline.message(id).ifPresent(sent -> link(sent, entry, INSEPARABLE)));
            }
            timeline.clientRequestOf(entry).ifPresent(request -> link(request, entry, LINK));
            if (entry.activity instanceof Entry.Stalls(Stall stall)) {
                linkOtherHalf(entry, stall);
            }
        }

        Map<MessageEntry, MessageEntry> lastConflicts = new HashMap<>();
        for (MessageEntry message : messages) {
            // A request that comes in while its node waits for a reply may change what the node then relies on.
            timeline.openCalls().callInterruptedBy(message).ifPresent(call -> linkOverlap(message, call));

            Optional<MessageEntry> lastWrite = message.storeOutcome().lastWrite();
            if (lastWrite.isPresent()) {
                MessageEntry conflict = isConflict(message) ? message : lastConflicts.get(lastWrite.get());
                if (conflict != null) {
                    lastConflicts.put(message, conflict);
                    link(message, conflict, SHORT_LINK);
                }
            }
        }
    }

    /** A stall explains nothing without what the node's other threads did meanwhile, or what they sent. */
    private void linkOtherHalf(Entry stallEntry, Stall stall) {
        for (Entry entry : entries) {
            Optional<Turn> turn = turnEntries.turnAt(entry).or(() -> turnEntries.turnThatProduced(entry));
            if (turn.isPresent() && turnEntries.runsDuring(turn.get(), stall)) {
                link(stallEntry, entry, INSEPARABLE);
            }
        }
    }

    private void linkOverlap(MessageEntry request, MessageEntry openCall) {
        if (openCall.reply().isPresent()) {
            link(request, openCall, LINK);
        }
        boolean writesToStore = openCall.isToService() && !openCall.type().equals("read");
        if (writesToStore && !request.hasNoPayload()) {
            link(openCall, request, LINK);
        }
    }

    /** Whether a request to a store has destroyed a value, or follows an error such as a failed compare-and-set. */
    private static boolean isConflict(MessageEntry call) {
        return call.storeOutcome().destroysUnseenValue() || call.causalChain().stream().anyMatch(Entry::isError);
    }

    private void link(Entry from, Entry to, int length) {
        furtherLinks.computeIfAbsent(from, _ -> new ArrayList<>()).add(new Link(to, length));
    }

    private void reachProof() {
        List<Entry> events = new ArrayList<>(proof.namedEvents);
        events.addAll(proof.audit.messages);
        List<Entry> deadlocks = proof.deadlocksAmong(entries);
        Stream.concat(events.stream(), deadlocks.stream()).forEach(event -> proofRoles.put(event, Role.PROOF));
        proof.failingEvents().forEach(event -> proofRoles.put(event, Role.FAILURE));

        proof.failingEvents().forEach(event -> reach(event, DECISIVE));
        deadlocks.forEach(deadlock -> reach(deadlock, PROOF));
        for (int i = 0; i < events.size(); i++) {
            Entry event = events.reversed().get(i);
            reach(event, PROOF + LINK * Math.max(0, i + 1 - MAX_PROOF_EVENTS));
            if (i < MAX_PROOF_EVENTS && event instanceof MessageEntry request && request.isClientRequest()) {
                reachWorkOn(request, PROOF);
            }
        }
    }

    /**
     * Reaches what a node has done for a request at this distance, and the requests that it got meanwhile. Also
     * reaches its next message of each kind to each server, which has had the chance to pass the request on.
     */
    private void reachWorkOn(MessageEntry request, int distance) {
        long replyPosition = request.reply().map(reply -> reply.begin.position()).orElse(Long.MAX_VALUE);
        Set<MessageEntry> storeCalls = new HashSet<>();
        Set<Shape.Link> usedLinks = new HashSet<>();
        for (MessageEntry message : messages) {
            boolean isSentLater = message.src.equals(request.dest) && message.begin.position() >= request.position();
            boolean isDuringRequest = message.position() > request.position() && message.position() < replyPosition;
            if (message.isClientRequest() && message.dest.equals(request.dest) && isDuringRequest) {
                reach(message, CONTEXT);
            } else if (isSentLater && message.isToService() && message.begin.position() <= replyPosition) {
                if (isCallFor(request, message, storeCalls)) {
                    storeCalls.add(message);
                    reach(message, distance);
                }
            } else if (isSentLater && mayPassOn(request, message) && usedLinks.add(message.linkKey())) {
                if (isMainEventOfOperation(message)) {
                    reach(message, distance + LINK);
                } else if (!proof.namesMessages()) {
                    reach(message, CONTEXT);
                }
            }
        }
        if (!proof.namesMessages() && trail.isEmpty()) {
            // It is not known which messages pass the request on, so the next to the node of the failure are a sample.
            Stream<MessageEntry> later = messages.stream().filter(next -> next.begin.position() >= request.position());
            reachFirstInputs(proof.lastNode(), later);
        }
    }

    /**
     * Whether a call to a store serves a client's request. A node that runs as a separate process does not report which
     * request it resumes after a sleep or a lock. Its call counts if it looks like a continuation of the earlier ones.
     */
    private boolean isCallFor(MessageEntry request, MessageEntry call, Set<MessageEntry> earlierCalls) {
        if (call.owner.request().equals(OptionalLong.of(request.id()))) {
            return true;
        }
        boolean isTaskUnknown = call.linked.attribution().task() == Cause.UNKNOWN;
        boolean isOwnerUncertain = call.owner.request().isEmpty() || timeline.openCalls().hasDoubtfulOwner(call);
        if (!isTaskUnknown || !isOwnerUncertain) {
            return false;
        }
        JsonNode key = call.body().path("key");
        return earlierCalls.isEmpty()
                || call.cause().flatMap(reply -> reply.request).filter(earlierCalls::contains).isPresent()
                || earlierCalls.stream().anyMatch(earlier -> earlier.body().path("key").equals(key));
    }

    /** Whether a message to a server is neither a reply nor the work of another operation. */
    private static boolean mayPassOn(MessageEntry request, MessageEntry message) {
        Optional<Op> served = message.owner.operation();
        boolean servesOtherOperation = served.isPresent() && !served.equals(request.owner.operation());
        return !message.involvesClient() && message.request.isEmpty() && !servesOtherOperation;
    }

    private void reachTrail(WriteTrail write) {
        write.lossEvents().forEach(event -> reach(event, DECISIVE));
        write.supportingEvents().forEach(event -> reach(event, PROOF));
        write.firstCarriers().forEach(carrier -> reach(carrier, DIRECT));
        if (!write.canBeOverwritten) {
            return;
        }

        // Whatever the nodes said between the write and the failure may have led to the overwrite, such as an election.
        Map<Shape.Link, List<MessageEntry>> trafficByLink =
                messages.stream()
                        .filter(message -> !message.involvesClient() && message.nanos() >= write.beginNanos())
                        .collect(Collectors.groupingBy(MessageEntry::linkKey));
        for (List<MessageEntry> similar : trafficByLink.values()) {
            reach(similar.getFirst(), CONTEXT);
            reach(similar.getLast(), CONTEXT);
        }
    }

    /** Reaches all operations if there are few. Final reads alone lead to no cause, so they get a sample. */
    private void reachOtherOperations() {
        List<Op> operations = proof.entriesByOperation.keySet().stream().filter(op -> !op.isFinal()).toList();
        boolean proofHasOnlyFinalReads = !proof.operations.isEmpty() && proof.operations.stream().allMatch(Op::isFinal);
        if (operations.size() <= FEW_OPERATIONS) {
            operations.forEach(this::reachOperation);
        } else if (proofHasOnlyFinalReads) {
            operations.stream()
                    .filter(op -> op.value() != null)
                    .max(Comparator.comparingLong(this::countIrregularEvents))
                    .ifPresent(this::reachOperation);
        }
    }

    private void reachOperation(Op operation) {
        for (Entry event : proof.exchangeOf(operation)) {
            reach(event, NEAR);
            if (event instanceof MessageEntry request && request.isClientRequest()) {
                reachWorkOn(request, NEAR);
            }
        }
    }

    private long countIrregularEvents(Op operation) {
        return proof.entriesByOperation.get(operation).stream()
                .filter(entry ->
                        entry.isDisturbance()
                                || entry.isError()
                                || timeline.openCalls().callInterruptedBy(entry).isPresent())
                .count();
    }

    /**
     * Reaches the last messages to the node at which the proof ends, unless the finding names the messages that matter.
     * If one of those was lost, reaches the next messages to its sender, which may be why it did not try again.
     */
    private void reachWhatNodesKnew() {
        if (!proof.namesMessages()) {
            long end = proof.lastEvent().position();
            reachFirstInputs(proof.lastNode(), messages.reversed().stream().filter(input -> input.position() < end));
        }
        for (MessageEntry named : MessageEntry.messagesIn(proof.namedEvents.reversed()).toList()) {
            if (named.loss().isPresent()) {
                long sent = named.begin.position();
                reachFirstInputs(
                        named.src, messages.stream().filter(input -> input.hasArrived() && input.position() > sent));
                return;
            }
        }
    }

    /** Of these messages, reaches the first of each kind that each server has sent to a node. */
    private void reachFirstInputs(String node, Stream<MessageEntry> candidates) {
        Set<Shape.Link> usedLinks = new HashSet<>();
        candidates.forEachOrdered(message -> {
            if (message.dest.equals(node) && !message.involvesClient() && usedLinks.add(message.linkKey())) {
                reach(message, CONTEXT);
            }
        });
    }

    /**
     * Reaches the faults that had not ended by the first cause, all restarts, the sleeps that block a node of the
     * proof, and the first logged errors. Errors that differ only in their values count as one.
     */
    private void reachFaults() {
        Entry firstCause = entries.stream().filter(entry -> distanceOf(entry) <= LAST_CAUSE).findFirst().orElseThrow();
        long start = firstCause.begin.position();

        Set<String> loggedErrors = new HashSet<>();
        for (Entry entry : entries) {
            int distance = proofNodes.contains(entry.src) || entry.position() > start ? DIRECT : CONTEXT;
            if (entry instanceof Entry.Fault fault) {
                if (fault.end().isEmpty() || fault.end().get().position() > start) {
                    reach(fault, DIRECT);
                }
            } else if (entry instanceof Entry.Log log && log.isError() && loggedErrors.size() < MAX_LOGGED_ERRORS) {
                if (loggedErrors.add(ErrorSignature.of(Printable.brief(log.event.line())))) {
                    reach(log, distance);
                }
            } else if (entry.isFault() || blocksNodeOfProof(entry)) {
                reach(entry, distance);
            }
        }
    }

    private boolean blocksNodeOfProof(Entry entry) {
        return entry instanceof Entry.Replayed replayed
                && replayed.activity instanceof Entry.Waits(WaitGraph.Chain chain)
                && chain.first().waitsFor().target() instanceof Wait.BlockingSleep
                && proofNodes.contains(entry.src);
    }

    /**
     * Returns the faults of a shrunk or hand-written scenario, including its message faults. The user or the shrinker
     * has chosen each of them, so the outcome probably depends on all.
     */
    private static Set<Entry> findScenarioFaults(Timeline timeline) {
        List<Entry> injected = timeline.entries.stream().filter(Entry::isInjected).toList();
        if (injected.size() > MAX_NEEDED_FAULTS) {
            return Set.of();
        }
        return injected.stream().filter(entry -> !isPointlessDelay(entry, injected)).collect(Collectors.toSet());
    }

    /** Whether a delayed message was dropped by a partition that had begun before it was sent, and so in any case. */
    private static boolean isPointlessDelay(Entry entry, List<Entry> injected) {
        if (!(entry instanceof MessageEntry message && message.isLostTo(Event.Loss.CUT))) {
            return false;
        }
        return injected.stream()
                .filter(Entry::isFault)
                .mapToLong(Entry::position)
                .noneMatch(faultStart -> message.begin.position() < faultStart && faultStart < message.position());
    }

    private boolean mayMatter(Entry entry) {
        if (entry.begin.position() <= proof.endPosition) {
            return !proof.isLeftOut(entry);
        }
        return proof.endPosition >= 0 && (scenarioFaults.contains(entry) || proof.namedEvents.contains(entry));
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

    /** Whether this is a message that has not arrived only because the run has ended. */
    private static boolean isMerelyInFlight(Entry entry) {
        boolean isUndelivered = entry instanceof MessageEntry message && !message.hasArrived();
        return isUndelivered && !entry.isInjected() && !entry.isDisturbance();
    }

    /**
     * Whether a message was in flight at the failure, and does not matter. It does if its delay may be the cause. For
     * example, n0 sends a write to n1, a client reads the old value from n1, and only then does the write arrive.
     */
    private boolean arrivesTooLate(Entry entry) {
        if (entry.position() <= proof.endPosition || proofRoles.containsKey(entry) || distanceOf(entry) <= PROOF) {
            return false;
        }
        boolean bringsSomething =
                entry instanceof MessageEntry message && message.loss().isEmpty() && !message.hasNoPayload();
        int maxDistance = entry.owner.belongsToAnyOf(proof.invocations) ? NEAR : DIRECT;
        return !bringsSomething || distanceOf(entry) > maxDistance;
    }

    /** Marks the turn that broke an invariant as the failure, and removes all that follows. */
    private void endWith(Violation.NodeTurn turn) {
        entries.removeIf(entry -> entry.nanos() > turn.nanos() && !entry.isPartOf(turn));

        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).isPartOf(turn)) {
                proofRoles.put(entries.get(i), Role.FAILURE);
                reach(entries.get(i), DECISIVE);
                entries.subList(i + 1, entries.size()).clear();
                return;
            }
        }
    }

    private int distanceOf(Entry entry) {
        return distances.getOrDefault(entry, UNRELATED);
    }

    /** Returns the entries in order. An entry without a role gets no step, but may count as a repetition of another. */
    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** Returns a mutable map of the chosen events. */
    public Map<Entry, Role> roles() {
        Map<Entry, Role> roles = new HashMap<>();
        distances.forEach((entry, distance) -> roles.put(entry, distance <= LAST_CAUSE ? Role.CAUSE : Role.CONTEXT));
        roles.putAll(proofRoles);
        return roles;
    }

    /** Whether an event must not disappear in a summary, even if it is like earlier ones. */
    public boolean needsOwnStep(Entry entry) {
        return proofRoles.containsKey(entry) || distanceOf(entry) <= DIRECT;
    }

    // ---- 2. the steps that are stored ----

    /**
     * Returns the steps to store with their ranks, in the order of the run.
     *
     * <p>A step is as near as its nearest event. But rare events are the most informative, so a step moves away by one
     * for each nearer step of its kind, unless it executes a line that no nearer step does. Of twenty dropped messages,
     * for example, the one next to the failure is important, and the others are less and less so.
     *
     * @param allSteps  in the order of the run
     * @param crashStep the step in which a node crashed, if that is the failure. The failing step then only shows who
     *                  noticed
     */
    public SequencedMap<Fold, Integer> rank(List<Fold> allSteps, Optional<Fold> crashStep) {
        List<Fold> steps = withoutCrowdingLogs(allSteps, crashStep);
        Map<Fold, Integer> ranks = distancesOf(steps, crashStep);

        NavigableSet<Long> proofPositions = new TreeSet<>();
        proofRoles.keySet().forEach(event -> proofPositions.add(event.position()));
        Comparator<Fold> nearestFirst =
                Comparator.<Fold, Integer>comparing(ranks::get)
                        .thenComparingLong(step -> eventsBetween(step.first(), proofPositions));

        Map<Shape, Integer> countsByShape = new HashMap<>();
        Set<Frame> executedLines = new HashSet<>();
        for (Fold step : steps.stream().sorted(nearestFirst).toList()) {
            boolean executesNewLine = executedLines.addAll(step.executedLines());
            if (ranks.get(step) > PROOF && ranks.get(step) < ROUTINE && !step.role().isProof()) {
                int nearerSimilarSteps = countsByShape.merge(step.first().shape(), 1, Integer::sum) - 1;
                ranks.merge(step, executesNewLine ? 0 : nearerSimilarSteps, Integer::sum);
            }
        }

        SequencedMap<Fold, Integer> stored = new LinkedHashMap<>();
        steps.stream()
                .sorted(Comparator.comparing((Fold step) -> !step.role().isProof()).thenComparing(nearestFirst))
                .limit(MAX_STORED_STEPS + proofRoles.size())
                .sorted(Comparator.comparing(Fold::first, Entry.IN_ORDER))
                .forEach(step -> stored.put(step, ranks.get(step)));
        return stored;
    }

    /** Drops the ordinary log lines if they alone make a trace too long to be shown whole. */
    private static List<Fold> withoutCrowdingLogs(List<Fold> steps, Optional<Fold> crashStep) {
        List<Fold> others =
                steps.stream().filter(step -> !isOrdinaryLog(step) || crashStep.equals(Optional.of(step))).toList();
        return steps.size() > Trace.MAX_WHOLE_STEPS && others.size() <= Trace.MAX_WHOLE_STEPS ? others : steps;
    }

    private static boolean isOrdinaryLog(Fold step) {
        return step.kind() == Trace.Kind.LOG && !step.first().isError() && !step.role().isProof();
    }

    private Map<Fold, Integer> distancesOf(List<Fold> steps, Optional<Fold> crashStep) {
        List<Role> roles = steps.stream().map(Fold::role).toList();
        int failure = crashStep.isPresent() ? steps.indexOf(crashStep.get()) : roles.lastIndexOf(Role.FAILURE);
        int last = failure < 0 ? steps.size() - 1 : failure; // a failed assertion may have no failing step

        Map<Fold, Integer> result = new HashMap<>();
        boolean followsRestart = false;
        for (int i = 0; i < steps.size(); i++) {
            Fold step = steps.get(i);
            int distance = step.eventsAndReply().mapToInt(this::distanceOf).min().orElseThrow();
            followsRestart |= step.first() instanceof Entry.NodeChange;

            if (!followsRestart && isRoutineSetup(step)) {
                distance = ROUTINE;
            } else if (step.role() == Role.CAUSE && step.first().isDisturbance()) {
                distance = Math.min(distance, DIRECT);
            } else if (crashStep.isPresent() && i > failure && !step.role().isProof()) {
                distance = UNRELATED; // the aftermath of a crash explains nothing
            } else if (coversWholeRun && i <= last && last - i <= LAST_STEPS) {
                distance = Math.min(distance, NEAR + (last - i) / 2);
            }
            result.put(step, distance);
        }
        crashStep.ifPresent(step -> result.put(step, DECISIVE));
        return result;
    }

    /** Whether a step of the setup was acknowledged in the ordinary way, has changed no field, and proves nothing. */
    private static boolean isRoutineSetup(Fold step) {
        if (!(step.first() instanceof MessageEntry request) || !request.isSetup || step.reply().isEmpty()) {
            return false;
        }
        MessageEntry reply = step.reply().get();
        boolean isAcknowledged = reply.type().equals(request.type() + "_ok") && reply.hasNoPayload();
        return isAcknowledged && !request.isDelayed() && !step.role().isProof() && step.effects().isEmpty();
    }

    /** Returns how many events of the journal lie between an event and the proof; 0 for a fault that lasts into it. */
    private static long eventsBetween(Entry entry, NavigableSet<Long> proofPositions) {
        long begin = entry.position();
        long end = entry instanceof Entry.Fault fault ? fault.end().map(Moment::position).orElse(begin) : begin;
        Long before = proofPositions.floor(begin);
        Long after = proofPositions.ceiling(begin);
        long sinceBefore = before == null ? Long.MAX_VALUE : begin - before;
        long untilAfter = after == null ? Long.MAX_VALUE : Math.max(0, after - end);
        return Math.min(sinceBefore, untilAfter);
    }

    // ---- 3. the steps that are printed ----

    /** Returns the steps of a failure that is not printed whole: its proof, and the nearest related steps. */
    public static Set<Trace.Step> nearestSteps(Trace trace) {
        long needed = trace.steps().stream().filter(Selection::isNeededByProof).count();
        return trace.stepsByRank().stream()
                .filter(step -> isRelated(step) || trace.extent() == Trace.Extent.SELECTION)
                .limit(Math.clamp(needed + MIN_FURTHER_STEPS, MIN_PRINTED_STEPS, Trace.MAX_WHOLE_STEPS))
                .collect(Collectors.toSet());
    }

    /**
     * Orders the steps of a trace for a window that has room for only a few, the nearest first. A step after the
     * failure has not led to it, so it follows all related steps, unless the proof needs it.
     */
    public static Comparator<Trace.Step> nearestFirst(Trace trace) {
        List<Trace.Step> steps = trace.steps();
        Set<Trace.Step> aftermath = new HashSet<>(steps.subList(failureIndex(trace) + 1, steps.size()));
        aftermath.removeIf(Selection::isNeededByProof);
        return Comparator.comparing((Trace.Step step) -> !isRelated(step))
                .thenComparing(aftermath::contains)
                .thenComparingInt(Trace.Step::rank);
    }

    /** Returns the index of the last failing step, or of the last step if none fails. */
    public static int failureIndex(Trace trace) {
        int failure = trace.steps().stream().map(Trace.Step::role).toList().lastIndexOf(Role.FAILURE);
        return failure < 0 ? trace.steps().size() - 1 : failure;
    }

    /** Whether any link leads from the proof to this step. */
    public static boolean isRelated(Trace.Step step) {
        return step.rank() < UNRELATED;
    }

    /** Whether a step belongs to the proof, or the proof cannot be understood without it. */
    public static boolean isNeededByProof(Trace.Step step) {
        return step.rank() <= PROOF;
    }
}
