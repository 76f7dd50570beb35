//RUNTIME_OPTIONS -Djdk.trackAllThreads=false -XX:+UseSerialGC

import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.search.pool.SimulationPool;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.Replacement;
import bench.search.swarm.RunFinding;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.search.swarm.WarningObserver;

// Gives each correct node its quiet run, and a whole search with each of the first seeds, one by default.
// No run may fail, no kind of run may stay without a verdict, and no randomized run may draw a warning that the
// official run lacks. For each run that does, this prints the command that repeats it, and exits with 1.
//
//     lib/bin/jbang tests/tools/Run.java Acquittals [--seeds N] [--plain] [runs] [folders and files ...]
//
// By default, it takes the solutions, lib/records, lib/examples and tests/good, each node at each of its levels. An
// example that is wrong on purpose needs a header line that begins with `// Buggy: `, and is then left out.
//
// With --plain, each node gets four tests without requirements instead, each with its official run: the options of its
// level, and the same with more load, with more latency, and with more nodes. A node that is designed for no latency
// has a header line that begins with `// No latency: `, and gets more clients instead.
//
// A search keeps to its budget, as in `maelstrom challenge`. With a number of runs, it makes all runs of its plan and
// at least that many, whatever they cost. Each processor searches one node at a time.

int seeds;
OptionalInt runs;
boolean isPlain;

/**
 * @param failedRuns  the quiet runs, and with --plain the official runs, that have failed
 * @param newWarnings the warnings of the searches that an official run does not draw
 */
record Results(List<RunResult> failedRuns, List<SwarmResult> searches, List<RunFinding> newWarnings) { }

void main(String... args) throws Exception {
    ToolArguments arguments = new ToolArguments(args);
    seeds = arguments.takeOption("--seeds", 1);
    isPlain = arguments.takeSwitch("--plain");
    runs = arguments.takeNumber();
    List<NodeAtLevel> nodes = NodeAtLevel.correctIn(arguments.restOr(List.of()));
    ExecutorService threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().daemon().factory());
    Queue<Future<Results>> searches = new ArrayDeque<>();
    nodes.forEach(node -> searches.add(threads.submit(() -> searchWithEachSeed(node))));
    boolean allPass = true;
    IO.println("| node | level | runs | failed searches |");
    IO.println("| --- | --- | ---: | ---: |");
    for (NodeAtLevel node : nodes) {
        allPass &= report(node, SimulationPool.await(searches.remove()));
    }
    System.exit(allPass ? 0 : 1);
}

Results searchWithEachSeed(NodeAtLevel node) throws IOException, InterruptedException {
    BuiltNode built = build(node);
    List<RunResult> singleRuns = new ArrayList<>();
    List<SwarmResult> searches = new ArrayList<>();
    List<RunFinding> newWarnings = new ArrayList<>();
    for (TestOptions test : isPlain ? plainTests(node) : List.of(node.test())) {
        for (int seed = 1; seed <= seeds; seed++) {
            searches.add(search(built, test.withSeed(seed)));
            newWarnings.addAll(newWarnings(searches.getLast(), built, test.withSeed(seed)));
        }
        if (test.without().isEmpty()) {
            singleRuns.add(built.run(test.quietRun()));
        }
        if (isPlain) {
            singleRuns.add(built.run(test));
        }
    }
    return new Results(singleRuns.stream().filter(run -> run.ending().isFailure()).toList(), searches, newWarnings);
}

/** Returns the warnings of a search, without those that the official run has, too. */
List<RunFinding> newWarnings(SwarmResult search, BuiltNode built, TestOptions official) {
    List<RunFinding> warnings = new ArrayList<>(search.runFindings());
    warnings.removeIf(RunFinding::isNote);
    if (!warnings.isEmpty()) {
        WarningObserver observer = new WarningObserver(official);
        for (RunFinding known : observer.warningsOf(built.player().play(official, observer))) {
            warnings.removeIf(warning -> warning.finding().isAboutSameAs(known.finding()));
        }
    }
    return warnings;
}

/** A node for a single-node level is not designed for more nodes, and gets more clients instead. */
List<TestOptions> plainTests(NodeAtLevel node) throws IOException {
    TestOptions plain = node.test().reset(TestOption.REQUIRE).withoutLimits();
    int nodes = plain.get(TestOption.NODE_COUNT);
    int clients = plain.settings().ownClients();
    TestOptions busy = plain.shortened(5).with(TestOption.RATE, 5 * plain.rate());
    TestOptions distant = plain.with(TestOption.LATENCY, plain.latency().meanMillis() + 20);
    TestOptions large = nodes == 1 ? plain.withClients(5 * clients) : plain.with(TestOption.NODE_COUNT, nodes + 2);
    boolean needsNoLatency = Files.readString(node.file()).contains("\n// No latency: ");
    return List.of(plain, busy, needsNoLatency ? plain.withClients(2 * clients) : distant, large);
}

/** All nodes share one builder. */
synchronized BuiltNode build(NodeAtLevel node) throws IOException {
    return node.build();
}

/** Prints a node's row and its failures. Returns whether it has passed. */
boolean report(NodeAtLevel node, Results all) throws IOException {
    List<SwarmResult> results = all.searches();
    long failed = results.stream()
            .filter(result -> result.showsBug() || result.validRuns() == 0 || !result.undecidedKinds().isEmpty())
            .count();
    IO.println("| %s | %s | %d | %d/%d |".formatted(node.file(), node.level(),
            results.stream().mapToInt(SwarmResult::endedRuns).sum(), failed, results.size()));
    for (SwarmResult result : results) {
        printFailures(node, result);
    }
    for (RunResult run : all.failedRuns()) {
        printFailure(node, run);
    }
    for (RunFinding warning : all.newWarnings()) {
        printCommand("warning " + warning.finding().code(), node, warning.shownBy());
    }
    return failed == 0 && all.failedRuns().isEmpty() && all.newWarnings().isEmpty();
}

SwarmResult search(BuiltNode node, TestOptions official) throws InterruptedException {
    SwarmSearch search = node.search(official);
    OptionalInt count = runs.isEmpty() ? runs : OptionalInt.of(Math.max(runs.getAsInt(), search.plan().size()));
    try (SimulationPool pool = node.pool()) {
        return search.runUntil(count, SwarmSearch.Until.FAILURE, pool, (_, _) -> { });
    }
}

void printFailures(NodeAtLevel node, SwarmResult result) throws IOException {
    for (SwarmResult.Failure failure : result.failures()) {
        printFailure(node, failure.run().result());
    }
    for (Replacement undecided : result.undecidedKinds()) {
        printCommand("no verdict", node, undecided.run());
    }
    if (result.validRuns() == 0) {
        IO.println("No run of this search was valid.");
    }
    result.shortIds().filter(IdEntropyEstimator::areProvenTooShort).map(IdEntropyEstimator::odds)
            .ifPresent(IO::println);
}

void printFailure(NodeAtLevel node, RunResult run) throws IOException {
    printCommand(run.cause().toString(), node, run.test());
}

void printCommand(String problem, NodeAtLevel node, TestOptions run) throws IOException {
    IO.println(problem + ":  maelstrom " + ShellWords.join(
            CommandWriter.write(run, List.of("--bin", node.file().toString()), node.args())));
}
