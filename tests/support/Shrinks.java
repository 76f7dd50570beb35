import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.search.RecordedRun;
import bench.search.shrink.CandidatePool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkBudget;
import bench.search.shrink.ShrinkResult;

/** Shrinks failing runs of scripts on the helper. Unless a test says otherwise, one candidate runs at a time. */
record Shrinks(Player player, ShrinkBudget budget, int cores, CounterexampleSearch.Listener listener) {

    /** Has the budget of a test that shrinks by itself, which is for one failure. */
    static Shrinks by(Player player) {
        return new Shrinks(player, ShrinkBudget.ofWork(CostModel.IN_JVM, Optional.empty()), 1, (_, _) -> {});
    }

    Shrinks outOfTime() {
        return new Shrinks(player, ShrinkBudget.until(() -> true, CostModel.IN_JVM), cores, listener);
    }

    Shrinks onCores(int count) {
        return new Shrinks(player, budget, count, listener);
    }

    Shrinks followedBy(CounterexampleSearch.Listener other) {
        return new Shrinks(player, budget, cores, other);
    }

    Optional<ShrinkResult> shrink(RecordedRun failing) {
        return search(failing, CounterexampleSearch::shrink);
    }

    Optional<ShrinkResult> shrinkWithSmallNumbers(RecordedRun failing) {
        return search(failing, search -> search.shrink().map(search::withSmallNumbers));
    }

    private <T> T search(RecordedRun failing, Function<CounterexampleSearch, T> steps) {
        try (CandidatePool pool = new CandidatePool(failing.result(), _ -> player, cores)) {
            return steps.apply(new CounterexampleSearch(failing, pool, budget, listener));
        }
    }
}
