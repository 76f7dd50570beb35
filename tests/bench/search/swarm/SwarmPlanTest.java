import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.swarm.RunKind;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which runs a search has, and in which order. */
class SwarmPlanTest {

    private static TestOptions official(String level) {
        return Scripts.parse(Catalogue.named(level).orElseThrow().options(), 1);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "3c, false", "4, false", "5a, true", "5b, true", "6a, true", "6c, true"})
    void shortRunsWorthATwentiethOfALongOfficialRunComeBeforeIt(String level, boolean isLong) {
        TestOptions official = official(level);
        TestOptions brief = official.stressed(1, 20, 1);
        CostModel costs = CostModel.IN_JVM;
        SwarmPlan plan = Searches.of(official, costs, brief).plan();
        assertEquals(isLong ? 0.05 : 0, plan.earlyRunCount() * costs.millis(brief) / costs.millis(official), 0.01);
        assertTrue(plan.earlyRunCount() < plan.size());
    }

    @Test
    void onlyJavaThreadsGetRunsWithStallsAndFurtherClients() {
        TestOptions official = Catalogue.require("3a").test().withSeed(1);
        for (CostModel costs : CostModel.values()) {
            SwarmPlan plan = SwarmSearch.of(official, null, costs).plan();
            List<TestOptions> crowded =
                    IntStream.range(0, plan.size())
                            .filter(i -> !plan.kind(i).isLarger())
                            .mapToObj(plan::drawOptions)
                            .filter(run -> run.settings().ownClients() > 1)
                            .filter(run -> !run.has(TestOption.BULK_INPUT))
                            .toList();
            assertEquals(
                    Map.of(
                                    CostModel.THREADED_JVM,
                                    60,
                                    CostModel.THREADED_JVM_WITH_RESET_LIBRARIES,
                                    40,
                                    CostModel.THREADED_JVM_WITH_LIBRARIES,
                                    28)
                            .getOrDefault(costs, 0),
                    crowded.size());
            assertTrue(crowded.stream().allMatch(run -> run.rules().stress().stallsThreads()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-w broadcast --nemesis partition, true",
        "-w broadcast --nemesis partition --max-msgs-per-op 30, true",
        "-w g-set --nemesis partition, true",
        "-w broadcast --nemesis partition --stress --aim, false",
        "-w broadcast, false",
        "-w g-counter --nemesis partition, false"
    })
    void aSetUnderPartitionsGetsRunsWithTwoWrites(String options, boolean getsThem) {
        TestOptions official = Scripts.parse(List.of((options + " --node-count 3").split(" ")), 1);
        SwarmPlan plan = SwarmSearch.of(official, null, CostModel.IN_JVM).plan();
        assertEquals(getsThem, plan.runs().stream().anyMatch(kind -> kind.name().equals("two writes")));
    }

    @Test
    void runsVaryAroundTheirTest() {
        TestOptions official = official("6c");
        RunKind tiny = RunKind.varyingRateAndInterval("tiny", official.stressed(1, 10, 1), official);
        SwarmPlan plan = new SwarmPlan(official, List.of(tiny), 0);
        List<TestOptions> runs = IntStream.range(0, 1_000).mapToObj(plan::drawOptions).toList();
        assertEquals(List.of(0.7, 1.3), rangeOf(runs, run -> run.rate() / 10));
        assertEquals(List.of(0.7, 1.5), rangeOf(runs, TestOptions::nemesisIntervalSeconds));
    }

    private static List<Double> rangeOf(List<TestOptions> runs, ToDoubleFunction<TestOptions> factor) {
        DoubleSummaryStatistics all = runs.stream().mapToDouble(factor).summaryStatistics();
        return List.of(all.getMin(), all.getMax());
    }
}
