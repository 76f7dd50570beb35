package bench.report.explain.log;

import module java.base;
import bench.history.Cause;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/**
 * Counts the server messages of a node that was stopped for sending too many, to find the pattern behind them.
 *
 * <p>It looks for four patterns: the node passes on the same body again and again, sends to itself in a loop, answers
 * replies, or repeats a request that always gets the same answer. Bodies are compared without their message ids.
 */
final class TrafficCounter {

    /**
     * Which message of a series serves as its example. The 20th is late enough to be typical. It is also early enough
     * for the replay that finds its source line, which covers only the beginning of a run.
     */
    private static final int EXAMPLE_NUMBER = 20;

    /** A correct node may repeat itself after a retry, but not more often than this. */
    private static final int MAX_HARMLESS_REPEATS = 10;

    /**
     * Why messages of a type were sent. Timers and the handlers of different messages often send the same type from
     * different source lines, so the example must come from the most frequent origin.
     */
    private record Origin(boolean isTimer, Optional<String> causeType) {}

    /** Equal messages that show a pattern: one of them, and how many there were. */
    record Series(LinkedMessage example, int count) {}

    private final List<LinkedMessage> sent;

    /** The messages that drive the traffic. An ordinary reply is a consequence of the traffic, and not its cause. */
    private final List<LinkedMessage> driving;

    TrafficCounter(NodeFailure failure, RunIndex run) {
        this.sent =
                run.messages().stream()
                        .filter(message -> message.isBetweenServers() && message.src().equals(failure.node()))
                        .toList();

        // In a storm, messages cause further ones without end, and only those between nodes do.
        boolean isStorm = failure.kind() == NodeFailure.Kind.STORM;
        this.driving =
                sent.stream()
                        .filter(message -> !(isStorm && Service.NAMES.contains(message.dest())))
                        .filter(message -> !message.header().isReply() || isReplyToReply(message))
                        .toList();
    }

    /** Returns the server message whose arrival made the node send this one. */
    private static Optional<LinkedMessage> causeOf(LinkedMessage message) {
        return message.cause().filter(LinkedMessage::isBetweenServers);
    }

    private static boolean isReplyToReply(LinkedMessage message) {
        return message.header().isReply() && causeOf(message).filter(cause -> cause.header().isReply()).isPresent();
    }

    private static boolean isCausedByItself(LinkedMessage message) {
        return causeOf(message).filter(cause -> cause.src().equals(message.src())).isPresent();
    }

    /** Returns how many server messages the node has sent, including ordinary replies. */
    int sentCount() {
        return sent.size();
    }

    /** Returns the messages of the type that the node has sent most often, ordinary replies aside. */
    Optional<Series> mostFrequentType() {
        List<LinkedMessage> ofType = ofMostFrequentType();
        List<LinkedMessage> ofOrigin = largestGroup(ofType, TrafficCounter::originOf);
        return ofType.isEmpty() ? Optional.empty() : Optional.of(new Series(exampleAmong(ofOrigin), ofType.size()));
    }

    /** Of several types that are equally frequent, chooses the first in the alphabet. */
    private List<LinkedMessage> ofMostFrequentType() {
        List<LinkedMessage> byType = driving.stream().sorted(Comparator.comparing(LinkedMessage::type)).toList();
        return largestGroup(byType, LinkedMessage::type);
    }

    private static Origin originOf(LinkedMessage message) {
        return new Origin(message.attribution().owner() == Cause.TIMER, causeOf(message).map(LinkedMessage::type));
    }

    /**
     * Returns the reply that more than half of the requests of the most frequent type got, unless it is a bare
     * acknowledgement. An example is a compare-and-set that always expects the same outdated value.
     */
    Optional<Series> usualReply() {
        List<LinkedMessage> requests = ofMostFrequentType();
        List<LinkedMessage> replies =
                requests.stream()
                        .flatMap(request -> request.reply().stream())
                        .filter(reply -> reply.header().hasPayload())
                        .toList();
        List<LinkedMessage> equal = largestGroup(replies, LinkedMessage::contentHash);
        boolean isUsual = equal.size() >= EXAMPLE_NUMBER && equal.size() > requests.size() / 2;
        return isUsual ? Optional.of(new Series(exampleAmong(equal), equal.size())) : Optional.empty();
    }

    /** Returns the messages that the node has passed on just as it has received them. */
    private List<LinkedMessage> forwards() {
        return driving.stream()
                .filter(message -> !message.header().isReply() && causeOf(message).isPresent())
                .filter(message -> causeOf(message).orElseThrow().contentHash() == message.contentHash())
                .toList();
    }

    /**
     * Returns the body that the node has most often passed on to one peer, if retries cannot explain that. An example
     * is a broadcast that n1 and n2 send back and forth, because neither checks whether it has seen the value.
     */
    Optional<Series> circulatingBody() {
        List<LinkedMessage> equal = largestGroup(forwards(), message -> List.of(message.dest(), message.contentHash()));
        boolean circulates = equal.size() > MAX_HARMLESS_REPEATS;
        return circulates ? Optional.of(new Series(equal.getFirst(), equal.size())) : Optional.empty();
    }

    /** Whether the node has passed each forwarded body back to where it came from. */
    boolean allForwardsGoBackToSender() {
        return forwards().stream().allMatch(message -> causeOf(message).orElseThrow().src().equals(message.dest()));
    }

    /** Returns how many requests the node has sent to itself because of a message from itself. */
    long selfLoopCount() {
        return driving.stream()
                .filter(message -> isCausedByItself(message) && message.dest().equals(message.src()))
                .filter(message -> !message.header().isReply())
                .count();
    }

    /**
     * Whether the node's messages to itself are the main cause of its traffic. A node that floods all nodes, including
     * itself, does not count, because most of its messages have other causes.
     */
    boolean isMostlySelfLoop() {
        long otherCauseCount = driving.stream().filter(message -> !isCausedByItself(message)).count();
        return selfLoopCount() > Math.max(MAX_HARMLESS_REPEATS, otherCauseCount);
    }

    /** Whether more than half of the node's messages are replies to replies. */
    boolean mostlyAnswersReplies() {
        return driving.stream().filter(TrafficCounter::isReplyToReply).count() > sent.size() / 2;
    }

    /** Returns the most messages that have the same key. Of equally large groups, the first wins. */
    private static List<LinkedMessage> largestGroup(List<LinkedMessage> messages, Function<LinkedMessage, Object> key) {
        Map<Object, List<LinkedMessage>> groups =
                messages.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private static LinkedMessage exampleAmong(List<LinkedMessage> series) {
        return series.get(Math.min(EXAMPLE_NUMBER, series.size()) - 1);
    }
}
