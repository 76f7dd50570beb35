package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Run;

/** Explains a run that has exhausted its work budget, by what the busiest node sent most. */
final class RunawayExplainer implements Journal {

    /** The example of a type is late enough to be typical, and early enough for the replay that records stacks. */
    private static final int EXAMPLE_NUMBER = 20;
    /** A correct node may forward a body again after a retry, but not this often to the same peer. */
    private static final int MAX_FORWARDS = 10;

    private final NodeFailure failure;
    private final Map<Long, Event.Send> incoming = new HashMap<>();
    private final Map<String, Integer> countsByType = new TreeMap<>();
    private final Map<String, Event.Send> examplesByType = new HashMap<>();
    private final Map<Forward, Integer> forwards = new LinkedHashMap<>();
    private String received = "";
    private String sender = "";
    /** Whether the node has passed each body back to where it came from. */
    private boolean onlyBounces = true;
    private long receivedNanos = -1;
    private int repliesToReplies;
    private int sent;
    private long endNanos;

    /** A body, without its ids, that the node passed on at the moment when it received it. */
    private record Forward(String dest, String body) {
    }

    private RunawayExplainer(NodeFailure failure) {
        this.failure = failure;
    }

    static Explanation explain(NodeFailure failure, Run run) {
        RunawayExplainer explainer = new RunawayExplainer(failure);
        run.replay(explainer);
        return explainer.story();
    }

    @Override
    public void record(long nanos, Event event) {
        endNanos = nanos;
        if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            if (send.dest().equals(failure.node())) {
                incoming.put(send.id(), send);
            }
            if (send.src().equals(failure.node())) {
                count(send, nanos == receivedNanos);
            }
        } else if (event instanceof Event.Recv recv && incoming.containsKey(recv.id())) {
            received = incoming.remove(recv.id()).body();
            sender = recv.src();
            receivedNanos = nanos;
        }
    }

    private void count(Event.Send send, boolean isReaction) {
        sent++;
        if (failure.kind() == NodeFailure.Kind.STORM && Service.NAMES.contains(send.dest())) {
            return; // only messages between nodes keep a storm going
        }
        if (Message.isReply(send.body())) {
            if (!isReaction || !Message.isReply(received)) {
                return; // an ordinary reply is a consequence, and not the cause
            }
            repliesToReplies++;
        } else if (isReaction && Message.withoutIds(send.body()).equals(Message.withoutIds(received))) {
            onlyBounces &= sender.equals(send.dest());
            forwards.merge(new Forward(send.dest(), Message.withoutIds(received)), 1, Integer::sum);
        }
        String type = Printable.brief(Header.of(send.body()).type());
        if (countsByType.merge(type, 1, Integer::sum) <= EXAMPLE_NUMBER) {
            examplesByType.put(type, send);
        }
    }

    private Explanation story() {
        Optional<String> type = mostFrequent(countsByType);
        Optional<Forward> circulating = mostFrequent(forwards).filter(each -> forwards.get(each) > MAX_FORWARDS);
        List<String> lines = new ArrayList<>(List.of(failure.node() + " " + failure.reason(),
                "The run was stopped at %s.".formatted(Times.seconds(endNanos))));
        type.ifPresent(most -> lines.add(String.format(Locale.ROOT,
                "%,d of the %,d server messages of %s have the type %s.", countsByType.get(most), sent,
                failure.node(), most)));
        circulating.ifPresent(each -> lines.add(String.format(Locale.ROOT,
                onlyBounces ? "The same body went back and forth between %s and %s %,d times: %s"
                        : "%s received the same body and passed it on to %s %,d times: %s",
                failure.node(), each.dest, forwards.get(each), Printable.brief(each.body))));
        List<Long> example = type.map(examplesByType::get).map(Event.Send::id).stream().toList();
        return new Explanation(failure.toFinding(), lines.getFirst(), lines,
                List.of(hint(circulating.isPresent()))).withMessages(example);
    }

    private static <T> Optional<T> mostFrequent(Map<T, Integer> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    private String hint(boolean circulates) {
        if (circulates) {
            return "Forward only new values and requests: if the node has seen one before, do not send it on.";
        } else if (repliesToReplies > sent / 2) {
            return "Do not answer a message that has in_reply_to: it is an answer itself.";
        }
        return switch (failure.kind()) {
            case TIMER_LEAK -> "Start a repeating timer only once, and stop repeating a message when it has arrived.";
            case MESSAGE_GROWTH -> "A message needs each value only once. Check how the node merges what it receives.";
            default -> "Check what makes the node send these messages, and what makes it stop.";
        };
    }
}
