package bench.run.result;

import module java.base;
import bench.net.EventLoop.Lateness;

/** Facts about a test that a reader should know before trusting its verdict. */
public final class Caveats {

    /** If events are this late, the bench may distort a latency quantile noticeably. */
    private static final long LATE_MILLIS = 5;

    private Caveats() {
    }

    /** Says that the machine was too busy for exact latencies; empty if it was not. */
    public static Optional<String> lateness(Lateness lateness) {
        return Optional.of(lateness.quantileMillis(0.99)).filter(late -> late >= LATE_MILLIS)
                .map(late -> ("the bench itself was late because the machine is busy: 1 %% of events came at least "
                        + "%d ms late, so latencies may be too long by that much (at most %d ms)")
                        .formatted(late, lateness.quantileMillis(1)));
    }
}
