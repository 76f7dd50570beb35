package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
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
    private static final int EXAMPLE_NUMBER = 20;

    /** A correct node may forward a body again after a retry, but not more often than this to the same peer. */
    private static final int MAX_FORWARDS = 10;

    /** A body that the node has passed on unchanged, because it had received it. */
    record Forward(String dest, String body) {}

    /** An example of equal replies that the node has got, and how many of them there were. */
    record RepeatedReply(Event.Send example, int count) {}

    /**
     * Why messages of a type were sent. Timers and the handlers of different messages often send the same type from
     * different source lines, so the example must come from the most frequent origin.
     */
    private record Origin(String type, boolean isTimer, Optional<String> causeType) {}

    /** Identifies equal replies to one type of the node's requests. */
    private record Answer(String requestType, int bodyHash) {}

    private final NodeFailure failure;
    private final MessageGraph graph;

    /** The hash of each body sent to the node, by message id. The bodies themselves may not fit into memory. */
    private final Map<Long, Integer> incomingHashes = new HashMap<>();

    // The messages that the node has sent, apart from ordinary replies.
    private final Map<String, Integer> countsByType = new TreeMap<>();
    private final Map<Forward, Integer> countsByForward = new LinkedHashMap<>();
    private final Map<Origin, Integer> countsByOrigin = new LinkedHashMap<>();
    private final Map<Origin, Event.Send> examplesByOrigin = new HashMap<>();

    // The replies that were sent to the node.
    private final Map<Answer, Integer> countsByAnswer = new LinkedHashMap<>();
    private final Map<Answer, Event.Send> examplesByAnswer = new HashMap<>();

    private boolean forwardsOnlyToSender = true;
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
        if (request.isEmpty()) {
            return;
        }
        Answer answer = new Answer(Printable.brief(graph.get(request.getAsLong()).type()), bodyHash);
        int count = countsByAnswer.merge(answer, 1, Integer::sum);
        if (count == EXAMPLE_NUMBER && !isBareAcknowledgement(send)) {
            examplesByAnswer.put(answer, send);
        }
    }

    /** Whether a reply has only the fields of the header, such as its type and its ids. */
    private static boolean isBareAcknowledgement(Event.Send reply) {
        return Header.NAMES.containsAll(Json.tree(reply.body()).propertyNames());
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
            countIfForward(send, cause.get());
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

    private void countIfForward(Event.Send send, LinkedMessage cause) {
        String body = Message.withoutIds(send.body());
        int receivedHash = incomingHashes.get(cause.id());
        if (receivedHash == body.hashCode()) {
            forwardsOnlyToSender &= cause.src().equals(send.dest());
            countsByForward.merge(new Forward(send.dest(), body), 1, Integer::sum);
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
        return countsByAnswer.keySet().stream()
                .filter(examplesByAnswer::containsKey)
                .filter(answer -> answer.requestType.equals(type))
                .filter(answer -> countsByAnswer.get(answer) > countOf(type) / 2)
                .findFirst()
                .map(answer -> new RepeatedReply(examplesByAnswer.get(answer), countsByAnswer.get(answer)));
    }

    /** Returns the body that the node has passed on most often, if that was more often than retries can explain. */
    Optional<Forward> circulatingBody() {
        return mostFrequent(countsByForward).filter(forward -> countOf(forward) > MAX_FORWARDS);
    }

    int countOf(Forward forward) {
        return countsByForward.get(forward);
    }

    /** Whether the node has passed each forwarded body back to where it came from. */
    boolean forwardsOnlyToSender() {
        return forwardsOnlyToSender;
    }

    /** Returns how many requests the node has sent to itself because of a message from itself. */
    int selfLoopCount() {
        return selfLoopCount;
    }

    /**
     * Whether the node's messages to itself are the main cause of its traffic. A node that floods all nodes, including
     * itself, does not count, because most of its messages have other causes.
     */
    boolean feedsItself() {
        return selfLoopCount > Math.max(MAX_FORWARDS, otherCauseCount);
    }

    /** Whether more than half of the node's messages are replies to replies. */
    boolean mostlyAnswersReplies() {
        return repliesToRepliesCount > sentCount / 2;
    }

    private static <T> Optional<T> mostFrequent(Map<T, Integer> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
