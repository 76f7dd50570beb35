//RUNTIME_OPTIONS -Djdk.virtualThreadScheduler.parallelism=1 -Djdk.trackAllThreads=false -XX:+UseSerialGC

import bench.program.ShellWords;
import bench.scenario.CommandWriter;
import bench.search.pool.SimulationPool;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;

// Gives right nodes a whole search, and then more randomized runs up to the given number. None may
// fail. For each that does, this prints the command that repeats it, and ends with 1.
//
//     lib/bin/jbang tests/tools/Run.java Acquittals [runs, 1000 by default] [folders and files ...]

void main(String... args) throws Exception {
    int runs = args.length > 0 ? Integer.parseInt(args[0]) : 1_000;
    boolean areAllAcquitted = true;
    IO.println("| node | level | runs | failed |");
    IO.println("| --- | --- | --- | --- |");
    for (NodeAtLevel node : NodeAtLevel.in(args.length > 1 ? List.of(args).subList(1, args.length)
            : List.of(".", "lib/records", "tests/good"))) {
        areAllAcquitted &= isAcquitted(node, runs);
    }
    System.exit(areAllAcquitted ? 0 : 1);
}

boolean isAcquitted(NodeAtLevel node, int count) throws InterruptedException {
    SwarmSearch search = new SwarmSearch(node.test(), RunsPerWorkload.of(node.test(), node.player()), node.costs());
    try (SimulationPool pool = node.pool()) {
        SwarmResult result = search.playUntil(Math.max(count, search.plan().size()), pool, (_, _) -> { });
        IO.println("| %s | %s | %d | %d |".formatted(node.file().normalize(), node.challenge().level(), result.played(),
                result.failures().size()));
        result.failures().stream().map(SwarmResult.Failure::run).forEach(run -> IO.println(run.result().cause()
                + ":  maelstrom " + ShellWords.join(CommandWriter.write(run.test(), true,
                        List.of("--bin", node.file().toString()), List.of()))));
        result.shortIds().filter(IdEntropyEstimator::areProven).map(IdEntropyEstimator::odds).ifPresent(IO::println);
        return !result.showsBug();
    }
}
