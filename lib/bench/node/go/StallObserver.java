package bench.node.go;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;

/** Finds the stalls of a Go program, which reports at the start of each turn the goroutines that sleep. */
final class StallObserver {
    /** The file of Go's runtime that {@code virtual_time.go} stands in for. Only a stall sleeps in there. */
    private static final String VIRTUAL_TIME = "runtime/time_fake.go";

    private final String node;
    private final Consumer<Stall> listener;

    /** By goroutine, those that the last turn has reported, and those that this one has. */
    private Map<Long, Stall> earlier = new LinkedHashMap<>();

    private Map<Long, Stall> current = new LinkedHashMap<>();
    private long lastTurnNanos;
    private long turnNanos;

    StallObserver(String node, Consumer<Stall> listener) {
        this.node = node;
        this.listener = listener;
    }

    void beginTurn(long nanos) {
        earlier.values().forEach(listener);
        earlier = current;
        current = new LinkedHashMap<>();
        lastTurnNanos = turnNanos;
        turnNanos = nanos;
    }

    /** The goroutine has slept from the last turn until this one. */
    void sleeps(long goroutine, Cause origin, List<Frame> stack) {
        if (stack.stream().anyMatch(frame -> frame.file().endsWith(VIRTUAL_TIME))) {
            boolean goesOn = earlier.containsKey(goroutine) && earlier.get(goroutine).stack().equals(stack);
            long beginNanos = goesOn ? earlier.remove(goroutine).beginNanos() : lastTurnNanos;
            current.put(goroutine, new Stall(node, beginNanos, turnNanos, origin, stack));
        }
    }

    /** Reports those that are left when the program ends. */
    void end() {
        Stream.concat(earlier.values().stream(), current.values().stream()).forEach(listener);
    }
}
