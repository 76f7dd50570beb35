package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Finding;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Explanation.Sentences;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.log.TrafficCounter.Series;
import bench.report.explain.trace.Crash;
import bench.report.index.LinkedMessage;

/**
 * Explains a run that was stopped because the nodes sent too many messages. It says what the busiest node sent most,
 * and names the pattern behind that, such as a body that two nodes pass back and forth.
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

    private final NodeFailure failure;
    private final Run run;
    private final TrafficCounter traffic;

    public RunawayExplainer(NodeFailure failure, Run run) {
        this.failure = failure;
        this.run = run;
        this.traffic = new TrafficCounter(failure, run.index);
    }

    /** Returns the failure with a typical message. If most requests got the same reply, it is one of those. */
    @Override
    public Finding finding() {
        Optional<LinkedMessage> typical = traffic.mostFrequentType().map(Series::example);
        Optional<LinkedMessage> example =
                usualReply().flatMap(replies -> replies.example().request()).or(() -> typical);
        return failure.toFinding().withEvidence(List.of(), example.map(LinkedMessage::id).stream().toList());
    }

    @Override
    public Optional<Crash> crash() {
        return Optional.empty();
    }

    public Loop loop() {
        if (traffic.isMostlySelfLoop()) {
            return Loop.SELF_LOOP;
        }
        if (traffic.circulatingBody().isPresent()) {
            return Loop.CIRCULATING;
        }
        return traffic.mostlyAnswersReplies() ? Loop.ANSWERS_REPLIES : Loop.OTHER_TRAFFIC;
    }

    /** Returns the reply that most of the node's requests got, unless a loop explains these requests. */
    private Optional<Series> usualReply() {
        boolean isLoop = loop() == Loop.SELF_LOOP || loop() == Loop.CIRCULATING;
        return isLoop ? Optional.empty() : traffic.usualReply();
    }

    @Override
    public Sentences explain(List<SourceExcerpt> code) {
        List<String> text = new ArrayList<>();
        text.add(failure.node() + " " + failure.reason());
        text.add("The run was stopped at %s.".formatted(Times.seconds(run.index.endNanos())));
        traffic.mostFrequentType().map(this::describeShare).ifPresent(text::add);

        Optional<Series> circulating = traffic.circulatingBody();
        if (circulating.isPresent()) {
            text.add(describeCirculation(circulating.get()));
        } else if (traffic.isMostlySelfLoop()) {
            text.add(describeSelfLoop());
        }
        usualReply().map(this::describeUsualReply).ifPresent(text::addAll);
        return new Sentences(text.getFirst(), text, /* hint= */ List.of(), /* value= */ "", /* log= */ List.of());
    }

    private String describeShare(Series ofType) {
        String template = "%,d of the %,d server messages of %s have the type %s.";
        String type = Printable.brief(ofType.example().type());
        return format(template, ofType.count(), traffic.sentCount(), failure.node(), type);
    }

    private String describeCirculation(Series forwards) {
        String node = failure.node();
        String peer = forwards.example().dest();
        int count = forwards.count();
        String body = quote(run.index.body(forwards.example()));

        if (peer.equals(node)) {
            return format("%s forwarded the same request to itself %,d times: %s", node, count, body);
        }
        if (traffic.allForwardsGoBackToSender()) {
            return format("The same body went back and forth between %s and %s %,d times: %s", node, peer, count, body);
        }
        return format("%s received the same body and passed it on to %s %,d times: %s", node, peer, count, body);
    }

    private String describeSelfLoop() {
        String template = "%s sent a message to itself %,d times, each time because of an earlier one from itself.";
        return format(template, failure.node(), traffic.selfLoopCount());
    }

    /** Quotes a reply and its request. */
    private List<String> describeUsualReply(Series replies) {
        LinkedMessage reply = replies.example();
        LinkedMessage request = reply.request().orElseThrow();
        Map<LinkedMessage, String> bodies = run.index.bodies(List.of(request, reply));
        return List.of(
                format("%,d of them got the same reply: %s", replies.count(), quote(bodies.get(reply))),
                "One of those requests: " + quote(bodies.get(request)));
    }

    private static String quote(String body) {
        return Printable.brief(Message.withoutIds(body));
    }

    /** Formats a sentence with the same thousands separator in every locale. */
    private static String format(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
