package bench.workload;

import bench.net.nemesis.Fates.Latency;

/**
 * One kind of randomized run that a workload asks for. All options that it does not name are those of the official
 * test. A search draws each run near one of these.
 */
public sealed interface StressConfiguration {

    /** With this interval between faults, in seconds, a partition lasts as long as clients work. */
    int UNBROKEN = 3_000;

    /** @param rate operations a second */
    static Stressed of(long seconds, double rate, double faultIntervalSeconds) {
        return new Stressed(seconds, rate, faultIntervalSeconds, false, true);
    }

    /** A run with {@code --stress}, and without fly.io's limits. */
    record Stressed(long seconds, double rate, double faultIntervalSeconds, boolean hasOneKey, boolean hasFaults)
            implements StressConfiguration {

        @Override
        public Stressed withOneKey() {
            return new Stressed(seconds, rate, faultIntervalSeconds, true, hasFaults);
        }

        Stressed withoutFaults() {
            return new Stressed(seconds, rate, faultIntervalSeconds, hasOneKey, false);
        }
    }

    /**
     * A second of stress on one key, without faults, in which each message has a latency of its own. Only then does a
     * message overtake an earlier one from the same sender.
     */
    record Reordered(double rate) implements StressConfiguration {

        /** Several times as long as a delivery, and too short for any timeout. */
        public static final Latency LATENCY = new Latency(Latency.Distribution.EXPONENTIAL, 2);

        @Override
        public boolean hasOneKey() {
            return true;
        }

        @Override
        public Reordered withOneKey() {
            return this;
        }
    }

    /** The first seconds of the official test, which keep its limit on the latency of each operation. */
    record Shortened(long seconds, boolean hasOneKey) implements StressConfiguration {

        @Override
        public Shortened withOneKey() {
            return new Shortened(seconds, true);
        }
    }

    /**
     * A kind of which a search makes at most this many runs, because further ones add nothing. The caps are a few times
     * the runs that any node of {@code tests/broken} needs, as {@code Detections} measures. Version 1 ignores them.
     */
    record Capped(StressConfiguration kind, int maxRuns) implements StressConfiguration {

        @Override
        public boolean hasOneKey() {
            return kind.hasOneKey();
        }

        @Override
        public Capped withOneKey() {
            return new Capped(kind.withOneKey(), maxRuns);
        }
    }

    default StressConfiguration atMost(int runs) {
        return new Capped(this, runs);
    }

    /** Whether all clients use the same key, so that their operations conflict. */
    boolean hasOneKey();

    StressConfiguration withOneKey();
}
