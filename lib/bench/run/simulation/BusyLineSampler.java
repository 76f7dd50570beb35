package bench.run.simulation;

import module java.base;
import bench.base.ActivityListener.Activity;
import bench.node.SimulatedNode;

/** Names the line at which a Java node has been computing for about two seconds. It has no effect on the run. */
public final class BusyLineSampler implements AutoCloseable {

    public static final Duration INTERVAL = Duration.ofMillis(250);

    /** The first sample of a turn does not count, so these take two seconds. */
    private static final int BUSY_SAMPLES = 7;

    /** Fewer in a row may have fallen between the time slices of a thread. */
    private static final int IDLE_SAMPLES = 3;

    private final SimulatedLauncher launcher;
    private Activity alert = Activity.NONE;
    private long events = -1;
    private int busy;
    private int idle;

    public BusyLineSampler(SimulatedLauncher launcher) {
        this.launcher = launcher;
    }

    public void sample() {
        Optional<String> line = busyLine();
        idle = line.isPresent() ? 0 : idle + 1;
        if (idle == IDLE_SAMPLES) {
            close();
        } else if (line.isPresent() && ++busy == BUSY_SAMPLES) {
            alert = launcher.longTurns.listener.alert("still computing at " + line.get());
        }
    }

    /** Takes no stack trace while the run makes progress. */
    private Optional<String> busyLine() {
        long before = events;
        events = launcher.loop.handled();
        return launcher.nodes.values().stream()
                .filter(node -> events == before || node.continuesLoop())
                .map(SimulatedNode::runningLine)
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    public void close() {
        alert.close();
        alert = Activity.NONE;
        busy = 0;
    }
}
