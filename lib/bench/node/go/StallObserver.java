package bench.node.go;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;

/**
 * Finds out when and where the goroutines of a Go program were stalled, so that a trace can show it. A stall is a short
 * sleep that the patched runtime injects, as if a real scheduler had preempted the goroutine.
 *
 * <p>At the start of each turn, the program reports all goroutines that have slept since the previous turn. A stall may
 * span several turns, so consecutive reports of a goroutine with the same stack are joined. The listener gets the stall
 * once a whole turn has passed without such a report.
 */
final class StallObserver {

    /**
     * The file of Go's runtime that {@code virtual_time.go} replaces, and under whose name it appears in stacks. A
     * goroutine sleeps in this file only during a stall.
     */
    private static final String VIRTUAL_TIME_FILE = "runtime/time_fake.go";

    private final String nodeId;
    private final Consumer<Stall> listener;

    /** By goroutine, the stalls that lasted until the previous turn, and that the current turn has not extended. */
    private Map<Long, Stall> previousStalls = new LinkedHashMap<>();

    /** By goroutine, the stalls that have lasted until the current turn. */
    private Map<Long, Stall> currentStalls = new LinkedHashMap<>();

    private long previousTurnNanos;
    private long currentTurnNanos;

    StallObserver(String nodeId, Consumer<Stall> listener) {
        this.nodeId = nodeId;
        this.listener = listener;
    }

    /** Starts a turn at this time of the run, and reports the stalls that are now known to have ended. */
    void beginTurn(long nanos) {
        previousStalls.values().forEach(listener);
        previousStalls = currentStalls;
        currentStalls = new LinkedHashMap<>();

        previousTurnNanos = currentTurnNanos;
        currentTurnNanos = nanos;
    }

    /**
     * Notes that a goroutine has slept from the previous turn until the current one. The program's own sleeps are
     * ignored.
     *
     * @param origin the cause of the turn in which the goroutine was started
     */
    void noteSleep(long goroutine, Cause origin, List<Frame> stack) {
        boolean isStall = stack.stream().anyMatch(frame -> frame.file().endsWith(VIRTUAL_TIME_FILE));
        if (!isStall) {
            return;
        }

        long beginNanos = previousTurnNanos;
        Stall previous = previousStalls.get(goroutine);
        boolean continuesPrevious = previous != null && previous.stack().equals(stack);
        if (continuesPrevious) {
            previousStalls.remove(goroutine);
            beginNanos = previous.beginNanos();
        }
        currentStalls.put(goroutine, new Stall(nodeId, beginNanos, currentTurnNanos, origin, stack));
    }

    /** Reports the stalls that have not been reported yet. Call this when the program ends. */
    void reportRemaining() {
        previousStalls.values().forEach(listener);
        currentStalls.values().forEach(listener);
    }
}
