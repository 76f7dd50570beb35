package bench.workload;

import static bench.workload.StressConfiguration.UNBROKEN;

import module java.base;

/**
 * What a workload needs to know of the test that was asked for, to choose its stress configurations.
 *
 * @param rate      operations a second
 * @param faults    the names of the faults; randomized runs have no others
 * @param hasLimits whether fly.io's limits on messages or latency apply
 * @param hasPeers  whether there are several nodes
 */
public record OfficialTest(double rate, Set<String> faults, boolean hasLimits, boolean hasPeers) {

    /** The most operations a second in a brief run. */
    private static final int BRIEF_RATE = 100;
    /** Enough to keep several messages on one link, and so few that a slow node can read them all at the end. */
    private static final int MAX_REORDERED_RATE = 300;

    /**
     * A workload's brief configurations, and those that this test's faults and rate call for. A node may give up after
     * some tries, or after a minute, or wait longer and longer before the next try, so partitions also come long.
     */
    List<StressConfiguration> extend(StressConfiguration... brief) {
        if (faults.contains("kill")) { // after a long absence, clients ask for other keys
            return List.of(StressConfiguration.of(5, 100, 0.3).atMost(8),
                    StressConfiguration.of(30, 3, 2).atMost(14));
        }
        List<StressConfiguration> mix = new ArrayList<>(List.of(brief));
        if (faults.contains("partition")) {
            mix.add(1, StressConfiguration.of(20, Math.min(rate, 10), UNBROKEN).atMost(5));
            mix.add(3, StressConfiguration.of(100, 0.3, UNBROKEN).atMost(3));
        }
        mix.addAll(reordered());
        if (isBusy()) {
            List<StressConfiguration> narrow = Stream.of(brief).map(StressConfiguration::withOneKey).toList();
            Collections.nCopies(2, narrow).forEach(mix::addAll); // first, because the rest takes a slow node seconds
            mix.addAll(busy());
        }
        return mix;
    }

    /** Whether it has more operations per second than any brief run. */
    boolean isBusy() {
        return rate > BRIEF_RATE;
    }

    /** The runs in which messages between two nodes overtake each other. */
    List<StressConfiguration> reordered() {
        return hasPeers ? List.of(new StressConfiguration.Reordered(Math.min(rate, MAX_REORDERED_RATE)).atMost(8))
                : List.of();
    }

    /**
     * Some things happen once in thousands of operations, and do harm only if others use the same key then. And some
     * queues are full only after thousands of operations in a partition. Only version 1 has these runs: the official
     * run and the long runs of a workload's ranges find the same.
     */
    private List<StressConfiguration> busy() {
        StressConfiguration crowded = StressConfiguration.of(10, rate, 1).withoutFaults().withOneKey().atMost(0);
        return faults.isEmpty() ? List.of(crowded)
                : List.of(crowded, StressConfiguration.of(5, rate, UNBROKEN).atMost(0));
    }
}
