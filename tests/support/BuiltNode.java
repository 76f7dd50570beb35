import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmSearch;

/** A node or a mutant that is ready to be simulated. All its runs share one player, so its classes load only once. */
record BuiltNode(Player player, CostModel costs) {

    /** A script on the helper, in a folder of classes. */
    static BuiltNode of(Path script, Path classes) {
        String name = script.getFileName().toString().replace(".java", "");
        return new BuiltNode(Scripts.in(classes).player(name), CostModel.IN_JVM);
    }

    RunResult run(TestOptions test) {
        return player.play(test, Journal.NOBODY);
    }

    SwarmSearch search(TestOptions official) {
        return SwarmSearch.of(official, player, costs);
    }

    /** Has one thread, which wastes the least work on runs after a failure. */
    SimulationPool pool() {
        return new SimulationPool(1, () -> player);
    }
}
