package bench.report.explain.trace.timeline;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;

/**
 * The wait-for graph of a replay: which task waits for which other task, across all nodes. A cycle in it is a deadlock.
 *
 * <p>A task can wait for the holder of a lock, for the handler of a request that it has sent, or for the tasks that it
 * has forked. The graph is fed the turns of the replay in order, and a waiting task is represented by its last turn.
 */
public final class WaitGraph {
    /** The limit of a chain. Enough for a cycle through five nodes, with a lock, a fork and a call on each. */
    private static final int MAX_LINKS = 15;

    /** The last turn of each task that is waiting now. */
    private final Map<TaskId, Turn> waiting = new LinkedHashMap<>();

    /** By the number of a message, the task that handles it. */
    private final Map<Long, TaskId> handlers = new HashMap<>();

    private record TaskId(String node, long number) {

        static TaskId of(Turn turn) {
            return new TaskId(turn.node(), turn.task().number());
        }
    }

    /** One waiting task in a {@link Chain}. */
    public record Link(String node, Task task, Wait waitsFor) {}

    /**
     * A list of tasks, each of which waits for the next.
     *
     * @param isCycle whether the last task waits for the first
     */
    public record Chain(List<Link> links, boolean isCycle) {

        public Link first() {
            return links.getFirst();
        }

        /** Whether the tasks wait only because the simulator holds up the last one for a moment. */
        boolean endsWithStall() {
            return links.getLast().waitsFor.isStall();
        }

        /** Whether every task waits for a lock. */
        public boolean hasOnlyLocks() {
            return links.stream().allMatch(link -> link.waitsFor.target() instanceof Wait.Lock);
        }

        /** Returns the source line at which each task waits, where that is known. */
        public List<Frame> lines() {
            return links.stream().flatMap(link -> link.waitsFor.stack().stream().limit(1)).toList();
        }
    }

    /** Updates the graph with the next turn of the replay. */
    void add(Turn turn) {
        if (turn.cause() == Cause.START) { // a restart ends all earlier tasks of the node
            waiting.keySet().removeIf(task -> task.node.equals(turn.node()));
            handlers.values().removeIf(task -> task.node.equals(turn.node()));
        }

        TaskId task = TaskId.of(turn);
        if (turn.task().origin() instanceof Cause.Arrival(long message)) {
            handlers.putIfAbsent(message, task);
        }
        if (turn.waitsFor().isPresent()) {
            waiting.put(task, turn);
        } else {
            waiting.remove(task);
        }
    }

    /** Returns a chain that begins with the wait of the turn that was added last. A cycle is preferred. */
    Chain chainFrom(Turn lastTurn) {
        return extend(List.of(lastTurn), new HashSet<>());
    }

    /**
     * Extends a path by depth-first search. Returns a cycle that leads back to the start of the path. If there is none,
     * follows the first branch as far as it goes.
     */
    private Chain extend(List<Turn> path, Set<TaskId> visited) {
        List<Chain> branches = new ArrayList<>();
        for (Turn next : awaitedBy(path.getLast())) {
            if (next == path.getFirst()) {
                return new Chain(linksOf(path), /* isCycle= */ true);
            }

            boolean isUnvisited = visited.add(TaskId.of(next));
            if (isUnvisited && path.size() < MAX_LINKS) {
                List<Turn> longerPath = Stream.concat(path.stream(), Stream.of(next)).toList();
                Chain branch = extend(longerPath, visited);
                if (branch.isCycle) {
                    return branch;
                }
                branches.add(branch);
            }
        }
        return branches.isEmpty() ? new Chain(linksOf(path), /* isCycle= */ false) : branches.getFirst();
    }

    private static List<Link> linksOf(List<Turn> path) {
        return path.stream().map(turn -> new Link(turn.node(), turn.task(), turn.waitsFor().orElseThrow())).toList();
    }

    /** Returns the tasks that must continue before the task of this turn can, and that are waiting themselves. */
    private List<Turn> awaitedBy(Turn turn) {
        return switch (turn.waitsFor().orElseThrow().target()) {
            case Wait.Lock lock -> ifWaiting(new TaskId(turn.node(), lock.holder()));
            case Wait.Reply _ -> waitingHandlerOfLastRequest(turn);
            case Wait.Children _ -> waiting.values().stream().filter(other -> isForkedBy(turn, other)).toList();
            case Wait.BlockingSleep _, Wait.Stalled _, Wait.Other _ -> List.of();
        };
    }

    private List<Turn> waitingHandlerOfLastRequest(Turn caller) {
        if (caller.sent().isEmpty()) {
            return List.of();
        }
        TaskId handler = handlers.get(caller.sent().getLast());
        return handler == null ? List.of() : ifWaiting(handler);
    }

    private List<Turn> ifWaiting(TaskId task) {
        return waiting.containsKey(task) ? List.of(waiting.get(task)) : List.of();
    }

    /** Whether the parent's task has started the other task to run at once. A timer that it has set does not count. */
    private static boolean isForkedBy(Turn parent, Turn other) {
        boolean isChild = other.node().equals(parent.node()) && other.task().parent() == parent.task().number();
        return isChild && other.task().setAt().isEmpty();
    }
}
