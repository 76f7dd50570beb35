//RUNTIME_OPTIONS -Djdk.virtualThreadScheduler.parallelism=1 -Djdk.trackAllThreads=false -XX:+UseSerialGC

import bench.engine.CostModel;
import bench.search.exhaustive.Exhaustive;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SimulationPool;

// Plays every run of the scenarios in tests/exhaustive in which messages are lost or late, up to the bound that each
// names in its head, and prints a table. The command in a scenario's head plays one alone. Random faults can miss the
// one combination that matters, but in a small scenario, an exhaustive search can try them all.
//
//     lib/bin/jbang tests/tools/Run.java EveryRun [only scenarios whose name begins so]

static final Pattern BOUND = Pattern.compile("--bound ([0-9]+)");

void main(String... args) throws Exception {
    List<KeptScenario> scenarios = Stream.of("exhaustive", "exhaustive/records")
            .flatMap(folder -> KeptScenario.in(folder).stream())
            .filter(scenario -> scenario.name().startsWith(args.length > 0 ? args[0] : "")).toList();
    int cores = Runtime.getRuntime().availableProcessors();
    IO.println("| scenario | messages | lost or late | runs | seconds | verdict |");
    IO.println("| --- | --- | --- | --- | --- | --- |");
    boolean failed = false;
    for (KeptScenario scenario : scenarios) {
        Scripts scripts = Scripts.compile(List.of(scenario.script()), Files.createTempDirectory("every-run"));
        long startNanos = System.nanoTime();
        ExhaustiveResult result;
        try (SimulationPool pool = new SimulationPool(cores, () -> scripts.player(scenario.scriptName()))) {
            result = new Exhaustive(pool, Scripts.parse(scenario.scenario()), () -> false, CostModel.IN_JVM, _ -> { })
                    .explore(bound(scenario));
        }
        failed |= result.counterexample().isPresent();
        IO.println(String.format(Locale.ROOT, "| %s | %d | %s | %,d | %.1f | %s |", scenario, result.messages(),
                result.isEverything() ? "any" : "up to " + result.levels().getLast().messages(), result.runs(),
                (System.nanoTime() - startNanos) / 1e9,
                result.counterexample().map(found -> found.reason().toString()).orElse("valid")));
    }
    System.exit(failed ? 1 : 0);
}

int bound(KeptScenario scenario) {
    Matcher bound = BOUND.matcher(scenario.scenario().title());
    return bound.find() ? Integer.parseInt(bound.group(1)) : Integer.MAX_VALUE;
}
