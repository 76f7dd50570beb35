package bench.search.swarm;

import module java.base;
import bench.check.Requirement;
import bench.run.TestOptions;
import bench.workload.StressConfiguration;

/**
 * The runs that a search adds for the requirements of a test. Liveness shows only in long periods without a change of
 * faults, which neither the short randomized runs nor an official run with faults need have.
 */
final class RequirementRuns {

    /** Ten seconds for an election, and ten in which nodes must serve. */
    private static final int STEADY_SECONDS = 20;

    /** With these times, many runs have a long period after recovery. */
    private static final int RECOVERY_SECONDS = 40;
    private static final int RECOVERY_INTERVAL_SECONDS = 20;
    private static final int RECOVERY_RUNS = 4;

    /** Two of nine partitions isolate a given one of three nodes, so fewer than 1 % of searches never do. */
    private static final int MAJORITY_RUNS = 20;

    /** Operations a second: every node gets dozens of requests of each kind. */
    private static final int RATE = 20;

    private RequirementRuns() {
    }

    static List<TestOptions> of(TestOptions official) {
        List<TestOptions> runs = new ArrayList<>();
        boolean hasFaults = !official.nemesis().isEmpty();
        double rate = Math.min(official.rate(), RATE);
        if (official.required().contains(Requirement.LIVENESS) && official.availability() == null) {
            if (hasFaults || official.timeLimitSeconds() < STEADY_SECONDS) {
                runs.add(official.withoutFaults().shortened(STEADY_SECONDS));
            }
            if (hasFaults && official.newWorkload().finalGenerator() == null) { // or final reads show the recovery
                runs.addAll(Collections.nCopies(RECOVERY_RUNS,
                        official.stressed(RECOVERY_SECONDS, rate, RECOVERY_INTERVAL_SECONDS)));
            }
        }
        runs.addAll(forMajority(official));
        return runs;
    }

    static List<TestOptions> forMajority(TestOptions official) {
        if (!official.required().contains(Requirement.MAJORITY) || official.nemesis().isEmpty()) {
            return List.of();
        }
        return Collections.nCopies(MAJORITY_RUNS,
                official.stressed(STEADY_SECONDS, Math.min(official.rate(), RATE), StressConfiguration.UNBROKEN));
    }
}
