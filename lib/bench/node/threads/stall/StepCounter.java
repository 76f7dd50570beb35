package bench.node.threads.stall;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.ThreadedNode;

/**
 * Identifies each step of a node's threads by its source line and a count, such as the third step on
 * {@code Node.java:12}. A step is a thread's pass of a stall site. With these names, a stall can be recorded in one run
 * and repeated in another.
 */
final class StepCounter {
    private final ThreadedNode node;

    /** For each thread, how it came to its latest site. */
    private final Map<Fiber, Route> lastRoutes = new HashMap<>();

    /** Caches the source line of each route, because finding a line takes a walk of the stack. */
    private final Map<Route, Optional<String>> lines = new HashMap<>();

    /** The number of steps on each source line so far. */
    private final Map<String, Integer> counts = new HashMap<>();

    /**
     * A site, and the last other site that the thread has passed before it. A site alone does not determine a line: one
     * in a library gets the line of the program that has called the library. The previous site tells the callers apart.
     */
    private record Route(int previousSite, int site) {}

    StepCounter(ThreadedNode node) {
        this.node = node;
    }

    /** Counts a step of the running thread, and returns it. Returns empty if the stack has no line of the program. */
    Optional<ExactStall.Step> count(Fiber fiber, int site) {
        Route route = advance(fiber, site);
        Optional<String> line = lines.computeIfAbsent(route, _ -> node.stack.currentLine());
        if (line.isEmpty()) {
            return Optional.empty();
        }
        int number = counts.merge(line.get(), 1, Integer::sum);
        return Optional.of(new ExactStall.Step(line.get(), node.id(), number));
    }

    /** Records that a thread has come to a site, and returns its route there. */
    private Route advance(Fiber fiber, int site) {
        Route last = lastRoutes.get(fiber);
        if (last != null && last.site == site) {
            return last; // a loop around a single site
        }
        int previousSite = last == null ? site : last.site;
        Route route = new Route(previousSite, site);
        lastRoutes.put(fiber, route);
        return route;
    }
}
