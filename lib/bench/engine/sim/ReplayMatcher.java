package bench.engine.sim;

import module java.base;
import bench.history.Event;

/**
 * Matches the messages of a replay with those of the original run. A message is matched if its sender has so far
 * received and sent the same messages, with the same bodies, in the same order.
 *
 * <p>Times are not compared, and neither is the order between different nodes. Each read of the clock takes virtual
 * time, and Python reads it for every import, so loading a hook shifts a node's timers by some milliseconds.
 */
final class ReplayMatcher {

    /** For each node, client and service, the steps of the original run that the replay has not repeated yet. */
    private final Map<String, Deque<Step>> expected = new HashMap<>();
    private final Map<Long, Event.Send> originalMessages = new HashMap<>();
    private final Map<Long, Event.Send> replayedMessages = new HashMap<>();
    private final Set<String> diverged = new HashSet<>();
    private boolean hasExtraSteps;

    /** @param content what must be equal in both runs, which leaves out the number of a message */
    private record Step(String actor, List<Object> content, Event event) {
    }

    /** Notes the next event of the original run. */
    void expect(Event event) {
        step(event, originalMessages)
                .ifPresent(step -> expected.computeIfAbsent(step.actor, _ -> new ArrayDeque<>()).add(step));
    }

    /** Notes the next event of the replay. */
    void observe(Event event) {
        step(event, replayedMessages).filter(step -> !diverged.contains(step.actor)).ifPresent(step -> {
            Deque<Step> steps = expected.get(step.actor);
            if (steps == null || steps.isEmpty()) {
                hasExtraSteps = true;
            } else if (steps.peek().content.equals(step.content)) {
                steps.remove();
            } else {
                diverged.add(step.actor);
            }
        });
    }

    private static Optional<Step> step(Event event, Map<Long, Event.Send> messages) {
        return switch (event) {
            case Event.Send send -> {
                messages.put(send.id(), send);
                yield Optional.of(new Step(send.src(), List.of("sent", send.dest(), send.body()), event));
            }
            case Event.Recv recv -> Optional.ofNullable(messages.get(recv.id()))
                    .map(send -> new Step(recv.dest(), List.of("received", send.src(), send.body()), event));
            case Event.NodeChange change -> Optional.of(new Step(change.node(), List.of(change.state()), event));
            default -> Optional.empty();
        };
    }

    /** Whether anybody took another step than in the original run. */
    boolean hasDiverged() {
        return !diverged.isEmpty();
    }

    /** Whether everybody took exactly the steps of the original run. */
    boolean isComplete() {
        return !hasExtraSteps && expected.values().stream().allMatch(Deque::isEmpty);
    }

    /** The numbers of the original messages that are not matched. */
    Set<Long> unmatched() {
        return expected.values().stream().flatMap(Deque::stream).map(Step::event)
                .flatMap(event -> event instanceof Event.Send send ? Stream.of(send.id()) : Stream.empty())
                .collect(Collectors.toSet());
    }
}
