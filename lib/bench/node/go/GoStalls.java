package bench.node.go;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;
import bench.node.threads.stall.ExactStall;
import bench.program.go.GoModules;

/**
 * Follows the stalls of one running Go program. A stall is a short sleep that the patched runtime injects, as if a real
 * scheduler had preempted the goroutine.
 *
 * <p>Each step at which a goroutine may stall is named after the innermost line of the user's code, and a count, as in
 * "the third step on {@code main.go:12}". With these names, a {@link StallDirector} can record a stall in one run, and
 * repeat it in another.
 */
final class GoStalls {

    private final String nodeId;
    private final Optional<StallDirector> director;
    private final Consumer<Stall> listener;

    /** The number of steps on each source line so far. */
    private final Map<String, Integer> stepCounts = new HashMap<>();

    /** By goroutine, the stalls that have not ended yet, each with its planned end. */
    private final Map<Long, Stall> ongoing = new LinkedHashMap<>();

    private long turnNanos;

    GoStalls(String nodeId, Optional<StallDirector> director, Consumer<Stall> listener) {
        this.nodeId = nodeId;
        this.director = director;
        this.listener = listener;
    }

    /** Notes that the program begins a turn at this time of the run. */
    void beginTurn(long nanos) {
        turnNanos = nanos;
    }

    /**
     * Returns how many nanoseconds a goroutine stalls at a step, which may be 0.
     *
     * @param origin     the cause of the turn in which the goroutine was started
     * @param drawnNanos the length that the seed has drawn
     */
    long decide(long goroutine, Cause origin, List<Frame> stack, long drawnNanos) {
        long nanos = director.isPresent() ? askDirector(stack, drawnNanos) : drawnNanos;
        if (nanos > 0) {
            ongoing.put(goroutine, new Stall(nodeId, turnNanos, turnNanos + nanos, origin, stack));
        }
        return nanos;
    }

    /** A step outside the user's code has no name, so a director allows no stall there. */
    private long askDirector(List<Frame> stack, long drawnNanos) {
        Optional<Frame> userFrame = innermostUserFrame(stack);
        if (userFrame.isEmpty()) {
            return 0;
        }
        String line = Path.of(userFrame.get().file()).getFileName() + ":" + userFrame.get().line();
        ExactStall.Step step = new ExactStall.Step(line, nodeId, stepCounts.merge(line, 1, Integer::sum));
        return director.orElseThrow().nanosOf(new ExactStall(step, drawnNanos));
    }

    /**
     * Returns the innermost frame that belongs neither to Go's library nor to another module.
     *
     * @param stack a stack that begins in Go's package {@code runtime}, and so shows where the library is
     */
    private static Optional<Frame> innermostUserFrame(List<Frame> stack) {
        String runtimeFile = stack.getFirst().file();
        String library = runtimeFile.substring(0, runtimeFile.lastIndexOf("runtime/"));
        return stack.stream()
                .filter(frame -> !frame.file().startsWith(library) && !GoModules.isDependency(frame.file()))
                .findFirst();
    }

    /** Reports the stall of a goroutine that goes on in the current turn. */
    void end(long goroutine) {
        Stall planned = ongoing.remove(goroutine);
        listener.accept(new Stall(nodeId, planned.beginNanos(), turnNanos, planned.origin(), planned.stack()));
    }

    /** Reports the stalls that have not ended. Call this when the program ends. */
    void reportOngoing() {
        ongoing.values().forEach(listener);
    }
}
