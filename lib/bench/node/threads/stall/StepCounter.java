package bench.node.threads.stall;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.ThreadedNode;

/** Names the steps of a node's threads by their source lines, to record stalls and to repeat them. */
final class StepCounter {
    private final ThreadedNode node;
    private final Map<Fiber, Route> lastRoutes = new HashMap<>();

    /** A line takes a walk of the stack. */
    private final Map<Route, Optional<String>> lines = new HashMap<>();

    private final Map<String, Integer> counts = new HashMap<>();

    /** A site in a library has the line of its caller, which the site before it tells apart. */
    private record Route(int siteBefore, int site) {}

    StepCounter(ThreadedNode node) {
        this.node = node;
    }

    /** Counts a step of the running thread. Returns none if its stack has no line of the program. */
    Optional<ExactStall.Step> count(Fiber fiber, int site) {
        Route route =
                lastRoutes.merge(
                        fiber,
                        new Route(site, site),
                        (last, _) -> last.site == site ? last : new Route(last.site, site));
        return lines.computeIfAbsent(route, _ -> node.stack.line())
                .map(line -> new ExactStall.Step(line, node.id(), counts.merge(line, 1, Integer::sum)));
    }
}
