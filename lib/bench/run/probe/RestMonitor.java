package bench.run.probe;

import module java.base;
import bench.base.text.Times;
import bench.check.liveness.ProbeChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.net.EventLoop;
import bench.net.Network;

/**
 * Waits until the traffic of an idle cluster has come to rest, and warns if it never does. For example, a leader may
 * send a follower the same entries again and again, until a write ends the exchange.
 *
 * <p>Traffic is at rest if it is not much higher than the <i>baseline</i>, which is the last measurement at rest. The
 * baseline may rise from round to round, because a correct node may send a heartbeat for each key. For the same reason,
 * the size of messages does not count.
 */
public final class RestMonitor {

    /** How long traffic may stay high: as long as a probe may take, because nodes may poll until a lease expires. */
    private static final long MAX_WAIT_SECONDS = TimeUnit.NANOSECONDS.toSeconds(ProbeChecker.LIMIT_NANOS);

    /** Traffic is at rest up to this multiple of the baseline. */
    private static final int MAX_FACTOR = 3;

    /** This is added to the baseline, so that nodes which were silent may send a few messages. */
    private static final int EXTRA_MESSAGES_PER_SECOND = 10;

    private static final double NANOS_PER_SECOND = 1e9;

    private final EventLoop loop;
    private final Network network;
    private final long windowNanos;
    private final Consumer<Finding> warnings;
    private double baselinePerSecond;
    private boolean hasWarned;

    /** @param windowNanos how long one measurement lasts. It must also be enough for an election */
    public RestMonitor(EventLoop loop, Network network, long windowNanos, Consumer<Finding> warnings) {
        this.loop = loop;
        this.network = network;
        this.windowNanos = windowNanos;
        this.warnings = warnings;
    }

    /** Measures the traffic of a cluster that is idle and has had no fault. */
    public void calibrate() {
        baselinePerSecond = measure();
    }

    /**
     * Waits until the traffic is at rest, or the time for that is over. The first measurement begins one window from
     * now, because nodes that have no leader yet send little.
     */
    public void awaitRest() {
        long idleSinceNanos = loop.now();
        loop.sleep(windowNanos);
        do {
            double messagesPerSecond = measure();
            if (messagesPerSecond <= MAX_FACTOR * (baselinePerSecond + EXTRA_MESSAGES_PER_SECOND)) {
                baselinePerSecond = messagesPerSecond;
                return;
            }
            boolean isTimeOver = loop.now() - idleSinceNanos >= TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
            if (isTimeOver && !hasWarned) {
                warn(idleSinceNanos, messagesPerSecond);
            }
        } while (!hasWarned); // a run has one warning, so another long wait would only cost time
    }

    /** Counts the messages of the next window, and returns their number per second. */
    private double measure() {
        long sentBefore = network.stats().sent();
        loop.sleep(windowNanos);
        return (network.stats().sent() - sentBefore) * NANOS_PER_SECOND / windowNanos;
    }

    private void warn(long idleSinceNanos, double messagesPerSecond) {
        hasWarned = true;
        warnings.accept(
                Finding.of(Code.NEVER_AT_REST)
                        .with("since", Times.seconds(idleSinceNanos))
                        .with("seconds", MAX_WAIT_SECONDS)
                        .with("busy", Math.round(messagesPerSecond))
                        .with("rest", Math.round(baselinePerSecond)));
    }
}
