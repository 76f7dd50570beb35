package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;
import bench.history.Journal;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.graph.MessageGraph;

/**
 * The events of a run as a list of {@link Entry} objects, in the order in which they took effect.
 *
 * <p>The run's journal has separate events for the sending and the arrival of a message, or for the start and the end
 * of a fault. The timeline has one entry for each message or fault. Unlike the run's {@link MessageGraph}, it also
 * keeps the bodies of messages. The timeline of a long run is incomplete: {@link TimelineReader} says what is left out.
 */
public final class Timeline {

    public final List<Entry> entries;

    /** Whether the user or the shrinker has chosen each fault of the run. */
    public final boolean isScenario;

    /** The types of message that have got a reply at least once. */
    public final Set<String> answeredTypes;

    private final MessageGraph graph;
    private final OptionalLong lastMessage;
    private final Map<Long, MessageEntry> messagesById;
    private final StoreModel stores;
    private final OpenCalls openCalls;

    /** The time of each event of the journal, by its position. */
    private final long[] eventNanos;

    private final long endNanos;
    private final long messageCount;
    private final long auditPosition;
    private final int nodeCount;

    private Timeline(Run run, OptionalLong lastMessage, TimelineReader.Result journal) {
        this.graph = run.graph;
        this.isScenario = run.isScenario;
        this.lastMessage = lastMessage;
        this.entries = journal.entries();
        this.answeredTypes = journal.answeredTypes();
        this.messagesById = journal.messagesById();
        this.stores = journal.stores();
        this.openCalls = journal.calls();
        this.eventNanos = journal.eventNanos();
        this.endNanos = journal.endNanos();
        this.messageCount = journal.messageCount();
        this.auditPosition = journal.auditPosition();
        this.nodeCount = journal.nodeCount();
    }

    /**
     * Reads the journal of a run.
     *
     * @param proof       the invocations of the operations that prove a finding
     * @param lastMessage if present, the timeline ends when the message with this number is sent
     * @param observer    gets all events in the same pass, because another pass over a large journal takes seconds
     */
    public static Timeline read(Run run, Set<Op> proof, OptionalLong lastMessage, Journal observer) {
        return new Timeline(run, lastMessage, TimelineReader.read(run, proof, lastMessage, observer));
    }

    /** Returns how many messages the whole run has, including those that the timeline leaves out. */
    public long messageCount() {
        return messageCount;
    }

    /**
     * Returns the position of the last event before the audit, in which the bench asks for the nodes' final state after
     * all operations. {@link Long#MAX_VALUE} if the run has no audit.
     */
    public long auditPosition() {
        return auditPosition;
    }

    public OpenCalls openCalls() {
        return openCalls;
    }

    /** Returns by how much the numbers that an operation read from key-value stores were below the newest ones. */
    public long staleReadShortfallOf(Op invocation) {
        return stores.shortfallOf(invocation);
    }

    int nodeCount() {
        return nodeCount;
    }

    /** Returns the time of the timeline's last event. */
    public long endNanos() {
        return endNanos;
    }

    /** Whether this is the {@code lastMessage}, with whose sending the timeline ends. */
    public boolean endsWith(MessageEntry message) {
        return lastMessage.equals(OptionalLong.of(message.id()));
    }

    /** Whether the timeline ends early, with its {@code lastMessage}, and this time is after that end. */
    boolean isCutOff(long nanos) {
        return lastMessage.isPresent() && nanos > endNanos();
    }

    /** Returns the message with this number. Empty if the timeline has left it out. */
    public Optional<MessageEntry> message(long id) {
        return Optional.ofNullable(messagesById.get(id));
    }

    public Optional<MessageEntry> message(OptionalLong id) {
        return id.isPresent() ? message(id.getAsLong()) : Optional.empty();
    }

    /** Returns the message whose arrival is this cause. Empty for other causes, such as a timer. */
    public Optional<MessageEntry> message(Cause cause) {
        return cause instanceof Cause.Arrival(long id) ? message(id) : Optional.empty();
    }

    /** Returns the client's request that an event serves. */
    public Optional<MessageEntry> clientRequestOf(Entry entry) {
        return message(entry.owner.request());
    }

    /** Returns the owner of the message whose arrival is this cause, or no owner for other causes. */
    public Owner ownerOf(Cause cause) {
        return graph.messageBehind(cause).map(Owner::of).orElse(Owner.NONE);
    }

    /** Returns the position of the first event at this time or later. */
    public long positionAt(long nanos) {
        int index = Arrays.binarySearch(eventNanos, nanos);
        if (index < 0) {
            return -1 - index; // the insertion point
        }
        while (index > 0 && eventNanos[index - 1] == nanos) {
            index--;
        }
        return index;
    }
}
