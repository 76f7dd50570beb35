package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.report.explain.log.ReplyCounter.RepeatedReply;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/**
 * Counts the server messages of a node that was stopped for sending too many, to find the pattern behind them.
 *
 * <p>It looks for four patterns: the node passes on the same body again and again, sends to itself in a loop, answers
 * replies, or repeats a request that always gets the same answer. Bodies are compared without their message ids.
 */
final class TrafficCounter implements Journal {

    /**
     * Which message of a series serves as its example. The 20th is late enough to be typical. It is also early enough
     * for the replay that finds its source line, which covers only the beginning of a run.
     */
    static final int EXAMPLE_NUMBER = 20;

    /** A correct node may repeat itself after a retry, but not more often than this. */
    static final int MAX_HARMLESS_REPEATS = 10;

    /**
     * Why messages of a type were sent. Timers and the handlers of different messages often send the same type from
     * different source lines, so the example must come from the most frequent origin.
     */
    private record Origin(String type, boolean isTimer, Optional<String> causeType) {}

    private final NodeFailure failure;
    private final MessageGraph graph;

    /** The hash of each body sent to the node, by message id. The bodies themselves may not fit into memory. */
    private final Map<Long, Integer> incomingHashes = new HashMap<>();

    // The messages that the node has sent, apart from ordinary replies.
    private final Map<String, Integer> countsByType = new TreeMap<>();
    private final Map<Origin, Integer> countsByOrigin = new LinkedHashMap<>();
    private final Map<Origin, Event.Send> examplesByOrigin = new HashMap<>();

    private final ForwardCounter forwards = new ForwardCounter();
    private final ReplyCounter replies = new ReplyCounter();

    private int sentCount;
    private int selfLoopCount;
    private int repliesToRepliesCount;

    /** How many messages the node has sent because of anything but a message from itself. */
    private int otherCauseCount;

    private long endNanos;

    TrafficCounter(NodeFailure failure, MessageGraph graph) {
        this.failure = failure;
        this.graph = graph;
    }

    @Override
    public void record(long nanos, Event event) {
        endNanos = nanos;
        if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            if (send.dest().equals(failure.node())) {
                countIncoming(send);
            }
            if (send.src().equals(failure.node())) {
                countOutgoing(send);
            }
        }
    }

    private void countIncoming(Event.Send send) {
        int bodyHash = Message.withoutIds(send.body()).hashCode();
        incomingHashes.put(send.id(), bodyHash);

        OptionalLong request = graph.get(send.id()).request();
        if (request.isPresent()) {
            String requestType = Printable.brief(graph.get(request.getAsLong()).type());
            replies.count(send, bodyHash, requestType);
        }
    }

    private void countOutgoing(Event.Send send) {
        sentCount++;
        if (failure.kind() == NodeFailure.Kind.STORM && Service.NAMES.contains(send.dest())) {
            return; // in a storm, messages cause further ones without end, and only those between nodes do
        }
        LinkedMessage message = graph.get(send.id());
        boolean isReply = message.header().isReply();

        // The server message whose arrival made the node send this one.
        Optional<LinkedMessage> cause =
                graph.causeOf(message).filter(received -> incomingHashes.containsKey(received.id()));
        if (isReply) {
            boolean answersReply = cause.isPresent() && cause.get().header().isReply();
            if (!answersReply) {
                return; // an ordinary reply is a consequence of the traffic, and not its cause
            }
            repliesToRepliesCount++;
        } else if (cause.isPresent()) {
            forwards.countIfUnchanged(send, cause.get(), incomingHashes.get(cause.get().id()));
        }

        boolean isCausedByItself = cause.isPresent() && cause.get().src().equals(send.src());
        if (!isCausedByItself) {
            otherCauseCount++;
        } else if (send.dest().equals(send.src()) && !isReply) {
            selfLoopCount++;
        }
        countByTypeAndOrigin(send, message, cause);
    }

    private void countByTypeAndOrigin(Event.Send send, LinkedMessage message, Optional<LinkedMessage> cause) {
        String type = Printable.brief(message.type());
        countsByType.merge(type, 1, Integer::sum);

        boolean isTimer = send.attribution().owner() == Cause.TIMER;
        Origin origin = new Origin(type, isTimer, cause.map(LinkedMessage::type));
        int count = countsByOrigin.merge(origin, 1, Integer::sum);
        if (count <= EXAMPLE_NUMBER) {
            examplesByOrigin.put(origin, send);
        }
    }

    /** Returns the time of the run's last event. */
    long endNanos() {
        return endNanos;
    }

    /** Returns how many server messages the node has sent, including ordinary replies. */
    int sentCount() {
        return sentCount;
    }

    /** Returns the type that the node has sent most often, ordinary replies aside. */
    Optional<String> mostFrequentType() {
        return mostFrequent(countsByType);
    }

    int countOf(String type) {
        return countsByType.get(type);
    }

    /** Returns a typical message of this type. */
    Optional<Event.Send> exampleOf(String type) {
        return countsByOrigin.keySet().stream()
                .filter(origin -> origin.type.equals(type))
                .max(Comparator.comparing(countsByOrigin::get))
                .map(examplesByOrigin::get);
    }

    /** Returns the reply that more than half of the requests of this type got, unless it is a bare acknowledgement. */
    Optional<RepeatedReply> usualReplyTo(String type) {
        return replies.usualReplyTo(type, countOf(type));
    }

    /** Returns the counts of the bodies that the node has passed on unchanged. */
    ForwardCounter forwards() {
        return forwards;
    }

    /** Returns how many requests the node has sent to itself because of a message from itself. */
    int selfLoopCount() {
        return selfLoopCount;
    }

    /**
     * Whether the node's messages to itself are the main cause of its traffic. A node that floods all nodes, including
     * itself, does not count, because most of its messages have other causes.
     */
    boolean isMostlySelfLoop() {
        return selfLoopCount > Math.max(MAX_HARMLESS_REPEATS, otherCauseCount);
    }

    /** Whether more than half of the node's messages are replies to replies. */
    boolean mostlyAnswersReplies() {
        return repliesToRepliesCount > sentCount / 2;
    }

    static <T> Optional<T> mostFrequent(Map<T, Integer> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
