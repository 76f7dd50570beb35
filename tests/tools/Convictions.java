//RUNTIME_OPTIONS -Djdk.virtualThreadScheduler.parallelism=1 -Djdk.trackAllThreads=false -XX:+UseSerialGC
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1

import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.search.pool.SimulationPool;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;

// How soon wrong nodes are convicted that may pass the official test of their level: processor seconds and runs until
// the first conviction, in the runs that follow a valid one and in official runs. Each try has other seeds.
//
//     lib/bin/jbang tests/tools/Run.java Convictions [tries, 5 by default] [folders and files ...]

static final double LIMIT_SECONDS = 4;

/** @param reason of what the node was convicted; empty if the time ran out */
record Try(double seconds, int runs, Optional<String> reason) {

    double secondsToConvict() {
        return reason.isPresent() ? seconds : Double.POSITIVE_INFINITY;
    }

    String cells() {
        return reason.isPresent() ? "%.2f | %d".formatted(seconds, runs) : "- | " + runs;
    }
}

void main(String... args) throws Exception {
    int tries = args.length > 0 ? Integer.parseInt(args[0]) : 5;
    List<Try> stressed = new ArrayList<>();
    List<Try> official = new ArrayList<>();
    IO.println("| node | level | convicted | median s | runs | official s | runs | reason |");
    IO.println("| --- | --- | --- | --- | --- | --- | --- | --- |");
    for (NodeAtLevel node : NodeAtLevel.in(args.length > 1 ? List.of(args).subList(1, args.length)
            : List.of("tests/broken"))) {
        List<Try> all = new ArrayList<>();
        for (long seed = 0; all.size() < tries; seed += 1_000) {
            TestOptions test = node.test().withSeed(seed);
            all.add(detect(node, test, player -> RunsPerWorkload.of(test, player)));
        }
        stressed.add(median(all));
        official.add(detect(node, node.test(), _ -> new RunsPerWorkload(List.of(node.test()), 1)));
        IO.println("| %s | %s | %d/%d | %s | %s | %s |".formatted(node.file().getFileName(), node.challenge().level(),
                convictions(all), tries, stressed.getLast().cells(), official.getLast().cells(),
                stressed.getLast().reason().orElse("")));
    }
    IO.println("%nWithin %.0f s, %d of %d nodes are convicted, the median after %.2f s; official runs: %d, %.2f s"
            .formatted(LIMIT_SECONDS, convictions(stressed), stressed.size(), median(stressed).seconds(),
                    convictions(official), median(official).seconds()));
    System.exit(0);
}

Try detect(NodeAtLevel node, TestOptions test, Function<Player, RunsPerWorkload> choice) throws InterruptedException {
    Player player = node.player();
    CostModel costs = node.costs();
    try (SimulationPool pool = node.pool()) {
        double begin = processorSeconds(); // the node is built by now
        SwarmSearch search = new SwarmSearch(test, choice.apply(player), costs);
        SwarmResult result = search.playUntil(0, pool, (_, _) -> { });
        BooleanSupplier isOver = () -> processorSeconds() - begin > LIMIT_SECONDS;
        while (!result.showsBug() && !isOver.getAsBoolean()) {
            result = playUnless(isOver, search, pool, result.played() + 1).orElse(result);
        }
        String reason = result.failure().map(failure -> failure.run().result().cause().toString()).orElse("short ids");
        return new Try(processorSeconds() - begin, result.played(),
                result.showsBug() ? Optional.of(reason) : Optional.empty());
    }
}

/** Empty if the time is over first: one run of a buggy node can take minutes. */
Optional<SwarmResult> playUnless(BooleanSupplier isOver, SwarmSearch search, SimulationPool pool, int count)
        throws InterruptedException {
    FutureTask<SwarmResult> runs = new FutureTask<>(() -> search.playUntil(count, pool, (_, _) -> { }));
    Thread thread = Thread.ofPlatform().start(runs);
    while (!thread.join(Duration.ofMillis(20))) {
        if (isOver.getAsBoolean()) {
            thread.interrupt();
            return Optional.empty();
        }
    }
    return Optional.of(runs.resultNow());
}

Try median(List<Try> tries) {
    return tries.stream().sorted(Comparator.comparingDouble(Try::secondsToConvict)).toList().get(tries.size() / 2);
}

long convictions(List<Try> tries) {
    return tries.stream().filter(each -> each.reason().isPresent()).count();
}

/** Those of this process, and of the nodes that have ended. */
double processorSeconds() {
    try {
        String[] fields = Files.readString(Path.of("/proc/self/stat")).replaceFirst(".*\\) ", "").split(" ");
        return IntStream.rangeClosed(11, 14).mapToLong(i -> Long.parseLong(fields[i])).sum() / 100.0;
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}
