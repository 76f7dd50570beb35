package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Event;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.explain.log.ForwardCounter.Forward;
import bench.report.explain.log.ReplyCounter.RepeatedReply;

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
        TrafficCounter traffic = run.replay(new TrafficCounter(failure, run.graph));
        return new RunawayExplainer(failure, run, traffic).explain();
    }

    private Explanation explain() {
        List<String> text = new ArrayList<>();
        text.add(failure.node() + " " + failure.reason());
        text.add("The run was stopped at %s.".formatted(Times.seconds(traffic.endNanos())));

        Optional<String> type = traffic.mostFrequentType();
        type.map(this::describeShare).ifPresent(text::add);
        Optional<Long> exampleId = type.flatMap(traffic::exampleOf).map(Event.Send::id);

        Optional<Forward> circulating = traffic.forwards().circulatingBody();
        Optional<RepeatedReply> usualReply = type.flatMap(traffic::usualReplyTo);
        if (circulating.isPresent()) {
            text.add(describeCirculation(circulating.get()));
        } else if (traffic.isMostlySelfLoop()) {
            text.add(describeSelfLoop());
        } else if (usualReply.isPresent()) {
            // The example must be a request that has got this very reply.
            long requestId = run.graph.get(usualReply.get().example().id()).request().orElseThrow();
            exampleId = Optional.of(requestId);
            text.addAll(describeUsualReply(usualReply.get(), requestId));
        }

        return new Explanation(failure.toFinding(), text.getFirst(), text, List.of(hint()))
                .withMessages(exampleId.stream().toList());
    }

    private String describeShare(String type) {
        String template = "%,d of the %,d server messages of %s have the type %s.";
        return format(template, traffic.countOf(type), traffic.sentCount(), failure.node(), type);
    }

    private String describeCirculation(Forward forward) {
        String node = failure.node();
        String peer = forward.dest();
        int count = traffic.forwards().countOf(forward);
        String body = Printable.brief(forward.body());

        if (peer.equals(node)) {
            return format("%s forwarded the same request to itself %,d times: %s", node, count, body);
        }
        if (traffic.forwards().allGoBackToSender()) {
            return format("The same body went back and forth between %s and %s %,d times: %s", node, peer, count, body);
        }
        return format("%s received the same body and passed it on to %s %,d times: %s", node, peer, count, body);
    }

    private String describeSelfLoop() {
        String template = "%s sent a message to itself %,d times, each time because of an earlier one from itself.";
        return format(template, failure.node(), traffic.selfLoopCount());
    }

    /** Quotes the reply and its request. The request's body is not kept in memory, so it takes another replay. */
    private List<String> describeUsualReply(RepeatedReply reply, long requestId) {
        List<String> lines = new ArrayList<>();
        lines.add(format("%,d of them got the same reply: %s", reply.count(), quote(reply.example())));
        run.replay((_, event) -> {
            if (event instanceof Event.Send send && send.id() == requestId) {
                lines.add("One of those requests: " + quote(send));
            }
        });
        return lines;
    }

    private String hint() {
        if (traffic.isMostlySelfLoop()) {
            return "A node receives what it sends to itself. Check how it compares the destination with its own id "
                    + "(in Java, use equals, and not ==).";
        }
        if (traffic.forwards().circulatingBody().isPresent()) {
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

    private static String quote(Event.Send message) {
        return Printable.brief(Message.withoutIds(message.body()));
    }

    /** Formats a sentence with the same thousands separator in every locale. */
    private static String format(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
