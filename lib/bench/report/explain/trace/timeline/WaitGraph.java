package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;

/** Follows which task waits for which, over all nodes, through the turns of a replay. */
public final class WaitGraph {
    /** Enough for a cycle through five nodes, with a lock, a fork and a call on each. */
    private static final int MAX_LINKS = 15;

    /** The last turn of each task that waits. */
    private final Map<TaskId, Turn> waiting = new LinkedHashMap<>();

    /** By message, the task that handles it. */
    private final Map<Long, TaskId> handlers = new HashMap<>();

    private record TaskId(String node, long number) {

        static TaskId of(Turn turn) {
            return new TaskId(turn.node(), turn.task().number());
        }
    }

    public record Link(String node, Task task, Wait waitsFor) {}

    /**
     * Tasks of which each waits for the next.
     *
     * @param isCycle whether the last one waits for the first
     */
    public record Chain(List<Link> links, boolean isCycle) {

        public Link first() {
            return links.getFirst();
        }

        /** Whether they wait only because the simulator holds the last one up for a moment. */
        boolean endsWithStall() {
            return links.getLast().waitsFor.isStall();
        }

        public boolean hasOnlyLocks() {
            return links.stream().allMatch(link -> link.waitsFor.target() instanceof Wait.Lock);
        }

        /** The line at which each task waits. */
        public List<Frame> lines() {
            return links.stream().flatMap(link -> link.waitsFor.stack().stream().limit(1)).toList();
        }
    }

    /** Takes the next turn. */
    void add(Turn turn) {
        if (turn.cause() == Cause.START) {
            waiting.keySet().removeIf(task -> task.node.equals(turn.node()));
            handlers.values().removeIf(task -> task.node.equals(turn.node()));
        }
        if (turn.task().origin() instanceof Cause.Arrival(long message)) {
            handlers.putIfAbsent(message, TaskId.of(turn));
        }
        waiting.compute(TaskId.of(turn), (_, _) -> turn.waitsFor().isPresent() ? turn : null);
    }

    /** The chain that begins with the wait of the last turn. Of several, it is one that is a cycle, if any is. */
    Chain from(Turn last) {
        return extend(List.of(last), new HashSet<>());
    }

    private Chain extend(List<Turn> path, Set<TaskId> visited) {
        Optional<Chain> firstBranch = Optional.empty();
        for (Turn next : awaitedBy(path.getLast())) {
            if (next == path.getFirst()) {
                return chain(path, true);
            } else if (visited.add(TaskId.of(next)) && path.size() < MAX_LINKS) {
                Chain longer = extend(Stream.concat(path.stream(), Stream.of(next)).toList(), visited);
                if (longer.isCycle) {
                    return longer;
                }
                firstBranch = Optional.of(firstBranch.orElse(longer));
            }
        }
        return firstBranch.orElseGet(() -> chain(path, false));
    }

    private static Chain chain(List<Turn> path, boolean isCycle) {
        return new Chain(
                path.stream().map(turn -> new Link(turn.node(), turn.task(), turn.waitsFor().orElseThrow())).toList(),
                isCycle);
    }

    /** The tasks that must go on before this one can, and that wait themselves. */
    private List<Turn> awaitedBy(Turn turn) {
        Stream<Turn> awaited =
                switch (turn.waitsFor().orElseThrow().target()) {
                    case Wait.Lock lock -> Stream.ofNullable(waiting.get(new TaskId(turn.node(), lock.holder())));
                    case Wait.Reply _ ->
                            turn.sent().reversed().stream()
                                    .limit(1)
                                    .map(handlers::get)
                                    .map(waiting::get)
                                    .filter(Objects::nonNull);
                    case Wait.Children _ ->
                            waiting.values().stream()
                                    .filter(other ->
                                            other.node().equals(turn.node())
                                                    && other.task().parent() == turn.task().number()
                                                    && other.task().setAt().isEmpty());
                    case Wait.BlockingSleep _, Wait.Stalled _, Wait.Other _ -> Stream.empty();
                };
        return awaited.toList();
    }
}
