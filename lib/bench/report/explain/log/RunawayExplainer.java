package bench.report.explain.log;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/** Explains a run that has exhausted its work budget, by what the busiest node sent most. */
final class RunawayExplainer implements Journal {

    /** The example of a type is late enough to be typical, and early enough for the replay that records stacks. */
    private static final int EXAMPLE_NUMBER = 20;

    /** A correct node may forward a body again after a retry, but not this often to the same peer. */
    private static final int MAX_FORWARDS = 10;

    private final NodeFailure failure;
    private final MessageGraph graph;

    /** By the number of a message to the node, the hash of its body without ids. Bodies may not fit into memory. */
    private final Map<Long, Integer> incoming = new HashMap<>();

    private final Map<String, Integer> countsByType = new TreeMap<>();
    private final Map<Origin, Integer> countsByOrigin = new LinkedHashMap<>();
    private final Map<Origin, Event.Send> examples = new HashMap<>();
    private final Map<Forward, Integer> forwards = new LinkedHashMap<>();
    private final Map<Answer, Integer> countsByAnswer = new LinkedHashMap<>();
    private final Map<Answer, Event.Send> exampleReplies = new HashMap<>();

    /** Whether the node has passed each body back to where it came from. */
    private boolean onlyBounces = true;

    /** The requests that the node sent to itself because of a message from itself. */
    private int selfLoops;

    /** The messages that it sent because of anything but a message from itself. */
    private int causedByOthers;

    private int repliesToReplies;
    private int sent;
    private long endNanos;

    /** A body, without its ids, that the node passed on because it had received it. */
    private record Forward(String dest, String body) {}

    /** Timers and the handlers of different causes often send the same type of message, from different lines. */
    private record Origin(String type, boolean isTimer, Optional<String> causeType) {}

    /** Equal replies to one type of the node's requests. */
    private record Answer(String requestType, int bodyHash) {}

    private RunawayExplainer(NodeFailure failure, MessageGraph graph) {
        this.graph = graph;
        this.failure = failure;
    }

    static Explanation explain(NodeFailure failure, Run run) {
        RunawayExplainer explainer = new RunawayExplainer(failure, run.graph);
        run.replay(explainer);
        return explainer.story(run);
    }

    @Override
    public void record(long nanos, Event event) {
        endNanos = nanos;
        if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            if (send.dest().equals(failure.node())) {
                incoming.put(send.id(), Message.withoutIds(send.body()).hashCode());
                graph.get(send.id()).request().ifPresent(request -> countReply(send, graph.get(request)));
            }
            if (send.src().equals(failure.node())) {
                count(send, graph.get(send.id()));
            }
        }
    }

    private void count(Event.Send send, LinkedMessage message) {
        sent++;
        if (failure.kind() == NodeFailure.Kind.STORM && Service.NAMES.contains(send.dest())) {
            return; // only messages between nodes keep a storm going
        }
        Optional<LinkedMessage> cause = graph.causeOf(message).filter(each -> incoming.containsKey(each.id()));
        String content = Message.withoutIds(send.body());
        if (message.header().isReply()) {
            if (cause.isEmpty() || !cause.get().header().isReply()) {
                return; // an ordinary reply is a consequence, and not the cause
            }
            repliesToReplies++;
        } else if (cause.isPresent() && incoming.get(cause.get().id()) == content.hashCode()) {
            onlyBounces &= cause.get().src().equals(send.dest());
            forwards.merge(new Forward(send.dest(), content), 1, Integer::sum);
        }
        if (cause.isEmpty() || !cause.get().src().equals(send.src())) {
            causedByOthers++;
        } else if (send.dest().equals(send.src()) && !message.header().isReply()) {
            selfLoops++;
        }
        String type = Printable.brief(message.type());
        countsByType.merge(type, 1, Integer::sum);
        Origin origin = new Origin(type, send.attribution().owner() == Cause.TIMER, cause.map(LinkedMessage::type));
        if (countsByOrigin.merge(origin, 1, Integer::sum) <= EXAMPLE_NUMBER) {
            examples.put(origin, send);
        }
    }

    private void countReply(Event.Send reply, LinkedMessage request) {
        Answer answer = new Answer(Printable.brief(request.type()), incoming.get(reply.id()));
        if (countsByAnswer.merge(answer, 1, Integer::sum) == EXAMPLE_NUMBER
                && !Header.NAMES.containsAll(Json.tree(reply.body()).propertyNames())) {
            exampleReplies.put(answer, reply);
        }
    }

    /** What most requests of this type got, unless it is a bare acknowledgement. */
    private Optional<Answer> usualAnswerTo(String type) {
        return countsByAnswer.keySet().stream()
                .filter(exampleReplies::containsKey)
                .filter(answer -> answer.requestType.equals(type))
                .filter(answer -> countsByAnswer.get(answer) > countsByType.get(type) / 2)
                .findFirst();
    }

    private Optional<Event.Send> exampleOf(String type) {
        return countsByOrigin.keySet().stream()
                .filter(origin -> origin.type.equals(type))
                .max(Comparator.comparing(countsByOrigin::get))
                .map(examples::get);
    }

    private Explanation story(Run run) {
        Optional<String> type = mostFrequent(countsByType);
        Optional<Forward> circulating = mostFrequent(forwards).filter(each -> forwards.get(each) > MAX_FORWARDS);
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                failure.node() + " " + failure.reason(),
                                "The run was stopped at %s.".formatted(Times.seconds(endNanos))));
        type.ifPresent(most ->
                lines.add(
                        String.format(
                                Locale.ROOT,
                                "%,d of the %,d server messages of %s have the type %s.",
                                countsByType.get(most),
                                sent,
                                failure.node(),
                                most)));
        List<Long> example = type.flatMap(this::exampleOf).map(Event.Send::id).stream().toList();
        Optional<Answer> usual = type.flatMap(this::usualAnswerTo);
        if (circulating.isPresent()) {
            lines.add(describe(circulating.get()));
        } else if (feedsItself()) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "%s sent a message to itself %,d times, each time because of an "
                                    + "earlier one from itself.",
                            failure.node(),
                            selfLoops));
        } else if (usual.isPresent()) {
            Event.Send reply = exampleReplies.get(usual.get());
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "%,d of them got the same reply: %s",
                            countsByAnswer.get(usual.get()),
                            Printable.brief(Message.withoutIds(reply.body()))));
            long request = graph.get(reply.id()).request().orElseThrow();
            run.replay((_, event) -> {
                if (event instanceof Event.Send send && send.id() == request) {
                    lines.add("One of those requests: " + Printable.brief(Message.withoutIds(send.body())));
                }
            });
            example = List.of(request);
        }
        return new Explanation(failure.toFinding(), lines.getFirst(), lines, List.of(hint(circulating.isPresent())))
                .withMessages(example);
    }

    private String describe(Forward forward) {
        String format = "%s received the same body and passed it on to %s %,d times: %s";
        if (forward.dest.equals(failure.node())) {
            format = "%1$s forwarded the same request to itself %3$,d times: %4$s";
        } else if (onlyBounces) {
            format = "The same body went back and forth between %s and %s %,d times: %s";
        }
        return String.format(
                Locale.ROOT,
                format,
                failure.node(),
                forward.dest,
                forwards.get(forward),
                Printable.brief(forward.body));
    }

    /** Whether its own messages keep the node busy. In a flood to all nodes, they are only a part of the cause. */
    private boolean feedsItself() {
        return selfLoops > Math.max(MAX_FORWARDS, causedByOthers);
    }

    private static <T> Optional<T> mostFrequent(Map<T, Integer> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    private String hint(boolean circulates) {
        if (feedsItself()) {
            return "A node receives what it sends to itself. Check how it compares the destination with its own id.";
        } else if (circulates) {
            return "Forward only new values and requests: if the node has seen one before, do not send it on. "
                    + "If one node is to handle it, all must agree on which.";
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
