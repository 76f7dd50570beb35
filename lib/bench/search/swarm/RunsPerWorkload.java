package bench.search.swarm;

import module java.base;
import bench.engine.sim.Player;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.workload.OfficialTest;
import bench.workload.StressConfiguration;
import bench.workload.UniqueIds;
import bench.workload.Workload;

/**
 * The tests that a search draws its runs from: the {@link Workload#stressConfigurations} of the official test.
 *
 * @param tests          each gets the same share of the work
 * @param maxRuns        for some of them, the number of runs beyond which they add nothing
 * @param chaos          the {@link ChaosRuns}, which have a budget of their own
 * @param fewestFailures how many runs must fail before the node is to blame
 * @param shortIds       what speaks against the node even if no run fails
 */
public record RunsPerWorkload(List<TestOptions> tests, Map<TestOptions, Integer> maxRuns, List<TestOptions> chaos,
                              int fewestFailures, Optional<IdEntropyEstimator> shortIds) {

    public RunsPerWorkload(List<TestOptions> tests, int fewestFailures) {
        this(tests, Map.of(), List.of(), fewestFailures, Optional.empty());
    }

    /** Whether a correct node can fail like this, however rarely. */
    public static boolean canBeChance(RunResult run) {
        return run.failure().isEmpty() && run.cause().anomalies().equals(List.of("duplicate-id"));
    }

    /**
     * Those that belong to this official test. For unique ids, the node is run to see how long its ids are. If they are
     * long enough, one duplicate can be chance: a UUID with the time has only 14 random bits besides.
     */
    public static RunsPerWorkload of(TestOptions test, Player player) {
        Workload workload = test.newWorkload();
        boolean hasIds = workload instanceof UniqueIds;
        Optional<IdEntropyEstimator> shortIds = hasIds ? IdEntropyEstimator.of(test, player) : Optional.empty();
        if (shortIds.isPresent()) {
            return new RunsPerWorkload(apply(UniqueIds.forShortIds(), test), Map.of(), List.of(), 1, shortIds);
        }
        OfficialTest official = new OfficialTest(test.rate(), test.nemesis(), !test.limits().none(),
                test.settings().nodes().size() > 1);
        List<StressConfiguration> kinds = workload.stressConfigurations(official);
        return new RunsPerWorkload(apply(kinds, test), test.follows(Rule.CAP_RUNS) ? caps(kinds, test) : Map.of(),
                ChaosRuns.of(test, player), hasIds ? 2 : 1, Optional.empty());
    }

    private static Map<TestOptions, Integer> caps(List<StressConfiguration> kinds, TestOptions official) {
        Map<TestOptions, Integer> caps = new HashMap<>();
        for (StressConfiguration kind : kinds) {
            if (kind instanceof StressConfiguration.Capped capped) {
                caps.merge(apply(kind, official), capped.maxRuns(), Math::max);
            }
        }
        return caps;
    }

    private static List<TestOptions> apply(List<StressConfiguration> configurations, TestOptions official) {
        return configurations.stream().map(configuration -> apply(configuration, official)).toList();
    }

    private static TestOptions apply(StressConfiguration configuration, TestOptions official) {
        TestOptions test = switch (configuration) {
            case StressConfiguration.Capped capped -> apply(capped.kind(), official);
            case StressConfiguration.Shortened shortened -> official.shortened(shortened.seconds());
            case StressConfiguration.Reordered reordered -> withRandomLatency(official.withoutFaults())
                    .stressed(1, reordered.rate(), official.nemesisIntervalSeconds());
            case StressConfiguration.Stressed stressed -> (stressed.hasFaults() ? official : official.withoutFaults())
                    .stressed(stressed.seconds(), stressed.rate(), stressed.faultIntervalSeconds());
        };
        return configuration.hasOneKey() ? test.with(TestOption.KEY_COUNT, 1) : test;
    }

    private static TestOptions withRandomLatency(TestOptions test) {
        return test.withLatency(StressConfiguration.Reordered.LATENCY);
    }
}
