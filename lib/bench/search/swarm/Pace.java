package bench.search.swarm;

import bench.run.TestOptions;

/**
 * How long a stressed run lasts, and how quickly its requests and faults come.
 *
 * @param rate in operations per second
 */
record Pace(long seconds, double rate, double faultIntervalSeconds) {

    /** The usual rate of a stressed run, in operations per second. */
    static final int USUAL_RATE = 100;

    /** Returns a pace with the {@link #USUAL_RATE}, at which faults begin or end once a second. */
    static Pace forSeconds(long seconds) {
        return new Pace(seconds, USUAL_RATE, 1);
    }

    Pace atRate(double newRate) {
        return new Pace(seconds, newRate, faultIntervalSeconds);
    }

    Pace faultsEvery(double intervalSeconds) {
        return new Pace(seconds, rate, intervalSeconds);
    }

    /** Returns this pace with a single fault, which lasts for as long as clients work. */
    Pace withEndlessFault() {
        return faultsEvery(RunKind.ENDLESS_FAULT_SECONDS);
    }

    /** Returns a test under stress, at this pace. */
    TestOptions applyTo(TestOptions test) {
        return test.stressed(seconds, rate, faultIntervalSeconds);
    }
}
