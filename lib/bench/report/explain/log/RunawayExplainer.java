package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Finding;
import bench.history.Body;
import bench.history.Cause;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.report.explain.Explanation.Sentences;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Crash;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/**
 * Explains a run that was stopped because the nodes sent too many messages. It says what the busiest node sent most,
 * and names the pattern behind that.
 *
 * <p>It looks for four patterns: the node passes on the same body again and again, sends to itself in a loop, answers
 * replies, or repeats a request that always gets the same answer. Bodies are compared without their message ids.
 */
public final class RunawayExplainer implements Abort {

    /** What keeps the messages coming. */
    public enum Loop {
        /** The node's messages to itself cause most of its traffic. */
        SELF_LOOP,
        /** The node passes the same body on again and again. */
        CIRCULATING,
        /** Most of the node's messages are replies to replies. */
        ANSWERS_REPLIES,
        OTHER_TRAFFIC
    }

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
    private record Series(LinkedMessage example, int count) {}

    private final NodeFailure failure;
    private final RunIndex index;

    /** The node's server messages, including ordinary replies. */
    private final List<LinkedMessage> sent;

    /** The messages that drive the traffic. An ordinary reply is a consequence of the traffic, and not its cause. */
    private final List<LinkedMessage> driving;

    public RunawayExplainer(NodeFailure failure, RunIndex index) {
        this.failure = failure;
        this.index = index;
        this.sent =
                index.messages().stream()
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

    /** Returns the failure with a typical message. If most requests got the same reply, it is one of those. */
    @Override
    public Finding finding() {
        Optional<LinkedMessage> typical = mostFrequentType().map(Series::example);
        Optional<LinkedMessage> example =
                usualReply().flatMap(replies -> replies.example().request()).or(() -> typical);
        return failure.toFinding().withEvidence(List.of(), example.map(LinkedMessage::id).stream().toList());
    }

    @Override
    public Optional<Crash> crash() {
        return Optional.empty();
    }

    public Loop loop() {
        if (isMostlySelfLoop()) {
            return Loop.SELF_LOOP;
        }
        if (circulatingBody().isPresent()) {
            return Loop.CIRCULATING;
        }
        return mostlyAnswersReplies() ? Loop.ANSWERS_REPLIES : Loop.OTHER_TRAFFIC;
    }

    // ---- the patterns ----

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

    /** Returns the messages of the type that the node has sent most often, ordinary replies aside. */
    private Optional<Series> mostFrequentType() {
        List<LinkedMessage> ofType = ofMostFrequentType();
        List<LinkedMessage> ofOrigin = largestGroup(ofType, RunawayExplainer::originOf);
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
     * acknowledgement, or a loop explains these requests. An example is a compare-and-set that always expects the same
     * outdated value.
     */
    private Optional<Series> usualReply() {
        if (isMostlySelfLoop() || circulatingBody().isPresent()) {
            return Optional.empty();
        }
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
    private Optional<Series> circulatingBody() {
        List<LinkedMessage> equal = largestGroup(forwards(), message -> List.of(message.dest(), message.contentHash()));
        boolean circulates = equal.size() > MAX_HARMLESS_REPEATS;
        return circulates ? Optional.of(new Series(equal.getFirst(), equal.size())) : Optional.empty();
    }

    /** Whether the node has passed each forwarded body back to where it came from. */
    private boolean allForwardsGoBackToSender() {
        return forwards().stream().allMatch(message -> causeOf(message).orElseThrow().src().equals(message.dest()));
    }

    /** Returns how many requests the node has sent to itself because of a message from itself. */
    private long selfLoopCount() {
        return driving.stream()
                .filter(message -> isCausedByItself(message) && message.dest().equals(message.src()))
                .filter(message -> !message.header().isReply())
                .count();
    }

    /**
     * Whether the node's messages to itself are the main cause of its traffic. A node that floods all nodes, including
     * itself, does not count, because most of its messages have other causes.
     */
    private boolean isMostlySelfLoop() {
        long otherCauseCount = driving.stream().filter(message -> !isCausedByItself(message)).count();
        return selfLoopCount() > Math.max(MAX_HARMLESS_REPEATS, otherCauseCount);
    }

    /** Whether more than half of the node's messages are replies to replies. */
    private boolean mostlyAnswersReplies() {
        return driving.stream().filter(RunawayExplainer::isReplyToReply).count() > sent.size() / 2;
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

    // ---- the sentences ----

    @Override
    public Sentences explain(List<SourceExcerpt> code) {
        List<String> text = new ArrayList<>();
        text.add(failure.node() + " " + failure.reason());
        text.add("The run was stopped at %s.".formatted(Times.seconds(index.endNanos())));
        mostFrequentType().map(this::describeShare).ifPresent(text::add);

        Optional<Series> circulating = circulatingBody();
        if (circulating.isPresent()) {
            text.add(describeCirculation(circulating.get()));
        } else if (isMostlySelfLoop()) {
            text.add(describeSelfLoop());
        }
        usualReply().map(this::describeUsualReply).ifPresent(text::addAll);
        return Sentences.of(text.getFirst(), text, List.of());
    }

    private String describeShare(Series ofType) {
        String template = "%,d of the %,d server messages of %s have the type %s.";
        String type = Printable.brief(ofType.example().type());
        return format(template, ofType.count(), sent.size(), failure.node(), type);
    }

    private String describeCirculation(Series forwards) {
        String node = failure.node();
        String peer = forwards.example().dest();
        int count = forwards.count();
        String body = quote(index.body(forwards.example()).text());

        if (peer.equals(node)) {
            return format("%s forwarded the same request to itself %,d times: %s", node, count, body);
        }
        if (allForwardsGoBackToSender()) {
            return format("The same body went back and forth between %s and %s %,d times: %s", node, peer, count, body);
        }
        return format("%s received the same body and passed it on to %s %,d times: %s", node, peer, count, body);
    }

    private String describeSelfLoop() {
        String template = "%s sent a message to itself %,d times, each time because of an earlier one from itself.";
        return format(template, failure.node(), selfLoopCount());
    }

    /** Quotes a reply and its request. */
    private List<String> describeUsualReply(Series replies) {
        LinkedMessage reply = replies.example();
        LinkedMessage request = reply.request().orElseThrow();
        Map<LinkedMessage, Body> bodies = index.bodies(List.of(request, reply));
        return List.of(
                format("%,d of them got the same reply: %s", replies.count(), quote(bodies.get(reply).text())),
                "One of those requests: " + quote(bodies.get(request).text()));
    }

    private static String quote(String body) {
        return Printable.brief(Message.withoutIds(body));
    }

    /** Formats a sentence with the same thousands separator in every locale. */
    private static String format(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
