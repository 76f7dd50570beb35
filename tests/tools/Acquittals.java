//RUNTIME_OPTIONS -Djdk.trackAllThreads=false -XX:+UseSerialGC

import bench.program.ShellWords;
import bench.rules.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;

// Gives each correct node a whole search with each of the first seeds, one by default. No run may fail. For each that
// does, this prints the command that repeats it, and exits with 1.
//
//     lib/bin/jbang tests/tools/Run.java Acquittals [--sim-version N] [--seeds N] [runs] [folders and files ...]
//
// A search keeps to its budget, as in `maelstrom challenge`. With a number of runs, it makes all runs of its plan and
// at least that many, whatever they cost. Each processor searches one node at a time.

int simVersion;
int seeds;
OptionalInt runs;

void main(String... args) throws Exception {
    ToolArguments arguments = new ToolArguments(args);
    simVersion = arguments.takeOption("--sim-version", SimVersion.LATEST);
    seeds = arguments.takeOption("--seeds", 1);
    runs = arguments.takeNumber();
    List<NodeAtLevel> nodes = NodeAtLevel.correctIn(arguments.restOr(List.of()));
    ExecutorService threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().daemon().factory());
    Queue<Future<List<SwarmResult>>> searches = new ArrayDeque<>();
    nodes.forEach(node -> searches.add(threads.submit(() -> searchWithEachSeed(node))));
    boolean allPass = true;
    IO.println("| node | level | runs | failed searches |");
    IO.println("| --- | --- | ---: | ---: |");
    for (NodeAtLevel node : nodes) {
        allPass &= report(node, SimulationPool.await(searches.remove()));
    }
    System.exit(allPass ? 0 : 1);
}

List<SwarmResult> searchWithEachSeed(NodeAtLevel node) throws IOException, InterruptedException {
    BuiltNode built = build(node);
    List<SwarmResult> results = new ArrayList<>();
    for (int seed = 1; seed <= seeds; seed++) {
        results.add(search(built, node.test().with(TestOption.SIM_VERSION, simVersion).withSeed(seed)));
    }
    return results;
}

/** All nodes share one builder. */
synchronized BuiltNode build(NodeAtLevel node) throws IOException {
    return node.build();
}

/** Prints a node's row and its failures. Returns whether it has passed. */
boolean report(NodeAtLevel node, List<SwarmResult> results) throws IOException {
    long failed = results.stream().filter(result -> result.showsBug() || result.warning().isPresent()).count();
    IO.println("| %s | %s | %d | %d/%d |".formatted(node.file(), node.level(),
            results.stream().mapToInt(SwarmResult::played).sum(), failed, seeds));
    for (SwarmResult result : results) {
        printFailures(node, result);
    }
    return failed == 0;
}

SwarmResult search(BuiltNode node, TestOptions official) throws InterruptedException {
    SwarmSearch search = node.search(official);
    OptionalInt count = runs.isEmpty() ? runs : OptionalInt.of(Math.max(runs.getAsInt(), search.plan().size()));
    try (SimulationPool pool = node.pool()) {
        return search.play(count, SwarmSearch.Until.FAILURE, pool, (_, _) -> { });
    }
}

void printFailures(NodeAtLevel node, SwarmResult result) throws IOException {
    for (SwarmResult.Failure failure : Stream.concat(result.failures().stream(), result.warning().stream()).toList()) {
        RecordedRun run = failure.run();
        IO.println(run.result().cause() + ":  maelstrom " + ShellWords.join(
                CommandWriter.write(run.test(), true, List.of("--bin", node.file().toString()), node.args())));
    }
    result.shortIds().filter(IdEntropyEstimator::areProven).map(IdEntropyEstimator::odds).ifPresent(IO::println);
}
