import module java.base;
import bench.engine.CostModel;
import bench.run.TestOptions;
import bench.search.swarm.BudgetSlice;
import bench.search.swarm.BudgetSlice.Position;
import bench.search.swarm.BudgetSlice.Split;
import bench.search.swarm.RunKind;
import bench.search.swarm.SwarmSearch;

/** Makes searches whose kinds of runs a test chooses. */
final class Searches {

    private Searches() {}

    /** The tests divide one budget evenly, and four official runs follow them. */
    static SwarmSearch of(TestOptions official, CostModel costs, TestOptions... tests) {
        List<RunKind> kinds =
                Stream.of(tests)
                        .map(test ->
                                test.stress()
                                        ? RunKind.varyingRateAndInterval("stressed", test, official)
                                        : RunKind.varyingOnlySeed("plain", test))
                        .toList();
        List<RunKind> repeats = Collections.nCopies(4, RunKind.varyingOnlySeed("official", official));
        return new SwarmSearch(
                official,
                List.of(
                        new BudgetSlice(Position.MAIN, Split.EVENLY, 1, kinds),
                        new BudgetSlice(Position.LAST, Split.IN_ORDER, 1, repeats)),
                costs,
                Optional.empty(),
                () -> false);
    }
}
