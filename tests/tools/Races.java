//RUNTIME_OPTIONS -Djdk.virtualThreadScheduler.parallelism=2 -Djdk.trackAllThreads=false -XX:+UseSerialGC

// Gives each node of tests/races the search of its level with ten seeds, and its correct twin 1,000 runs. The exit
// status is 1 if more than a tenth of a node's searches miss its bug, or if a twin fails.
//
//     lib/bin/jbang tests/tools/Run.java Races [--seeds N] [--runs N] [names ...]

import bench.base.io.TemporaryFolder;
import bench.engine.sim.Player;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmResult.Ending;

void main(String... args) throws IOException, InterruptedException {
    ToolArguments arguments = new ToolArguments(args);
    int seeds = arguments.takeOption("--seeds", 10);
    int runs = arguments.takeOption("--runs", 1_000);
    boolean meetsGoals = true;
    IO.println("| node | level | detected | in runs | runs of the fixed version | fixed version |");
    IO.println("| --- | --- | ---: | --- | ---: | --- |");
    try (TemporaryFolder folder = TemporaryFolder.create("races-")) {
        for (String name : arguments.restOr(RacyNode.names())) {
            meetsGoals &= measure(RacyNode.named(name), seeds, runs, folder.path());
        }
    }
    System.exit(meetsGoals ? 0 : 1);
}

boolean measure(RacyNode node, int seeds, int runs, Path folder) throws IOException, InterruptedException {
    Player buggy = node.build(folder);
    List<Integer> detections = new ArrayList<>();
    for (int seed = 1; seed <= seeds; seed++) {
        node.search(buggy, seed, OptionalInt.empty()).failure().ifPresent(found -> detections.add(found.number()));
    }
    SwarmResult twin = node.search(node.twin().build(folder), 1, OptionalInt.of(runs));
    IO.println("| %s | %s | %d/%d | %s | %d | %s |".formatted(node.name(), node.level().level(), detections.size(),
            seeds, detections.stream().sorted().toList(), twin.endedRuns(),
            twin.failures().isEmpty() ? "passes" : twin.failures().getFirst().run().result().cause()));
    return 10 * detections.size() >= 9 * seeds && twin.failures().isEmpty() && twin.count(Ending.ABANDONED) == 0;
}
