package bench.run.simulation;

import module java.base;
import bench.base.ActivityListener.Activity;
import bench.node.SimulatedNode;

/**
 * Shows the user the source line at which a Java node has been computing for about two seconds, so that an endless loop
 * is visible long before the watchdog stops it. The watchdog's thread takes the samples, which have no effect on the
 * run.
 */
public final class BusyLineSampler implements AutoCloseable {

    /** The real time between two samples. */
    public static final Duration INTERVAL = Duration.ofMillis(250);

    /** The first sample of a turn does not count, so this many take two seconds. */
    private static final int BUSY_SAMPLES_FOR_ALERT = 7;

    /** This many idle samples in a row end the alert. Fewer may have fallen between the time slices of a thread. */
    private static final int IDLE_SAMPLES_FOR_RESET = 3;

    private final SimulatedLauncher launcher;
    private Activity alert = Activity.NONE;

    /** How many events the loop had handled at the last sample; -1 before the first sample. */
    private long handledEvents = -1;

    private int busySamples;
    private int idleSamplesInRow;

    public BusyLineSampler(SimulatedLauncher launcher) {
        this.launcher = launcher;
    }

    /** Looks at the nodes, and shows or withdraws the alert. Call it once per {@link #INTERVAL}. */
    public void sample() {
        Optional<String> line = findBusyLine();
        if (line.isPresent()) {
            idleSamplesInRow = 0;
            busySamples++;
            if (busySamples == BUSY_SAMPLES_FOR_ALERT) {
                alert = launcher.longTurns.listener.alert("still computing at " + line.get());
            }
        } else {
            idleSamplesInRow++;
            if (idleSamplesInRow == IDLE_SAMPLES_FOR_RESET) {
                reset();
            }
        }
    }

    /**
     * Returns the line that a node is running, if the node is still in the same turn as at the last sample, or goes on
     * with a long loop of an earlier turn. So a run that makes progress does not pay for stack traces.
     */
    private Optional<String> findBusyLine() {
        long previouslyHandled = handledEvents;
        handledEvents = launcher.loop.handled();
        boolean isSameTurn = handledEvents == previouslyHandled;
        return launcher.nodes.values().stream()
                .filter(node -> isSameTurn || node.continuesLoop())
                .map(SimulatedNode::runningLine)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private void reset() {
        alert.close();
        alert = Activity.NONE;
        busySamples = 0;
    }

    @Override
    public void close() {
        reset();
    }
}
