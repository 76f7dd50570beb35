package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.explain.log.TrafficCounter.Series;
import bench.report.index.LinkedMessage;

/**
 * Explains a run that was stopped because the nodes sent too many messages. It says what the busiest node sent most,
 * and names the pattern behind that, such as a body that two nodes pass back and forth.
 */
final class RunawayExplainer {

    private final NodeFailure failure;
    private final Run run;
    private final TrafficCounter traffic;

    private RunawayExplainer(NodeFailure failure, Run run, TrafficCounter traffic) {
        this.failure = failure;
        this.run = run;
        this.traffic = traffic;
    }

    static Explanation explain(NodeFailure failure, Run run) {
        TrafficCounter traffic = new TrafficCounter(failure, run.index);
        return new RunawayExplainer(failure, run, traffic).explain();
    }

    private Explanation explain() {
        List<String> text = new ArrayList<>();
        text.add(failure.node() + " " + failure.reason());
        text.add("The run was stopped at %s.".formatted(Times.seconds(run.index.endNanos())));

        Optional<Series> mostFrequent = traffic.mostFrequentType();
        mostFrequent.map(this::describeShare).ifPresent(text::add);
        Optional<LinkedMessage> example = mostFrequent.map(Series::example);

        Optional<Series> circulating = traffic.circulatingBody();
        Optional<Series> usualReply = traffic.usualReply();
        if (circulating.isPresent()) {
            text.add(describeCirculation(circulating.get()));
        } else if (traffic.isMostlySelfLoop()) {
            text.add(describeSelfLoop());
        } else if (usualReply.isPresent()) {
            example = usualReply.get().example().request(); // it must be a request that has got this very reply
            text.addAll(describeUsualReply(usualReply.get()));
        }

        return new Explanation(failure.toFinding(), text.getFirst(), text, List.of(hint()))
                .withMessages(example.map(LinkedMessage::id).stream().toList());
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

    private String hint() {
        if (traffic.isMostlySelfLoop()) {
            return "A node receives what it sends to itself. Check how it compares the destination with its own id "
                    + "(in Java, use equals, and not ==).";
        }
        if (traffic.circulatingBody().isPresent()) {
            return "Forward only new values and requests: if the node has seen one before, do not send it on. "
                    + "If one node is to handle it, all must agree on which.";
        }
        if (traffic.mostlyAnswersReplies()) {
            return "Do not answer a message that has in_reply_to: it is an answer itself.";
        }
        return switch (failure.kind()) {
            case TIMER_LEAK -> "Start a repeating timer only once, and stop repeating a message when it has arrived.";
            case MESSAGE_GROWTH -> "A message needs each value only once. Check how the node merges what it receives.";
            default -> "Check what makes the node send these messages, and what makes it stop.";
        };
    }

    private static String quote(String body) {
        return Printable.brief(Message.withoutIds(body));
    }

    /** Formats a sentence with the same thousands separator in every locale. */
    private static String format(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
