//DEPS org.pitest:pitest-command-line:1.31.0
//RUNTIME_OPTIONS -Djdk.virtualThreadScheduler.parallelism=1 -Djdk.trackAllThreads=false -XX:+UseSerialGC

import bench.course.Catalogue;
import bench.course.Solution;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;

// Measures how soon a search detects each buggy node and each mutant, and which kinds of runs do so.
//
//     lib/bin/jbang tests/tools/Run.java Detections [seeds, 10 by default] [targets ...]
//
// A target is a file, a folder, or a level whose simple solution is mutated. A leading number is the number of seeds,
// so level 4 alone is `10 4`. To use more processors, run several targets side by side.
//
// The official run is made only with the seeds whose search misses the bug. A mutant gets no search if it fails the
// quiet run, or if tests/mutants/equivalent_levels.txt lists it.
//
// To add a buggy node, put it into tests/broken with a line such as `// level: 3c`; tests/support/Specimen.java has the
// other lines of its header. The nodes in tests/broken/claims are left out: each violates one sentence of a level, for
// LevelClaimsTest.
//
// Run this after a change to the search. The exit status is 1 if more seeds miss a bug than in
// tests/baselines/detections.txt, and 2 for a miss in a target that the file lacks. REWRITE=1 records the targets that
// were run. In that file, "4 passes the search" means that the search misses the bug with four of the first ten seeds,
// and "4 passes all runs" that the official run misses it, too.

static final List<String> ALL_TARGETS = List.of("tests/broken", "3b", "3c", "4", "5b", "6c", "7a");
/** The baseline counts the misses of this many seeds. Fewer cannot have more misses, and later ones do not count. */
static final int BASELINE_SEEDS = 10;

/** @param run the number of the first failing run, from 1 */
record Detection(int run, String kind) {
}

/** By level and cost model, which together decide a plan. */
final Map<String, KindTally> tables = new TreeMap<>();
final Baseline baseline = Baseline.named("detections");
int seeds;

void main(String... args) throws Exception {
    ToolArguments arguments = new ToolArguments(args);
    seeds = arguments.takeNumber().orElse(BASELINE_SEEDS);
    if (TestSwitch.REWRITE.isOnForTool() && seeds < BASELINE_SEEDS) {
        System.err.println("The baseline is written with " + BASELINE_SEEDS + " seeds");
        System.exit(2);
    }
    IO.println("| node | level | quiet run | detected | median run | latest run | official run detects | kinds |");
    IO.println("| --- | --- | --- | ---: | ---: | ---: | ---: | --- |");
    for (String target : arguments.restOr(ALL_TARGETS)) {
        if (target.matches("[1-9][a-e]?")) {
            measureMutants(Catalogue.require(target));
        } else {
            for (NodeAtLevel node : NodeAtLevel.in(target)) {
                BuiltNode built = node.build();
                String name = node.file().getFileName().toString();
                baseline.add(subject(name, node), measure(name, node, built, failsQuietRun(node, built)));
            }
        }
    }
    tables.forEach((title, kinds) -> IO.print("\n" + title + "\n\n" + kinds.table()));
    IO.println();
    System.exit(baseline.report(IO::println));
}

String subject(String name, NodeAtLevel node) {
    return name + ", " + node.level();
}

void measureMutants(Catalogue.Challenge level) throws IOException, InterruptedException {
    Path script = Shell.home().resolve(Solution.of(level.level()).script());
    NodeAtLevel node = new NodeAtLevel(script, Optional.of(level));
    Path originals = node.compile();
    Path classes = node.compile();
    List<MutatedClass> mutants = new PitEngine(originals, "DEFAULTS")
            .mutantsOf(script.getFileName().toString().replace(".java", ""));
    KnownEquivalents equivalents = KnownEquivalents.in(Shell.home().resolve("tests/mutants/equivalent_levels.txt"));
    List<String> keys = KnownEquivalents.keys(mutants.stream().map(MutatedClass::mutant).toList(),
            List.of(script.getParent()));
    List<String> misses = new ArrayList<>();
    for (int i = 0; i < mutants.size(); i++) {
        MutatedClass mutated = mutants.get(i);
        String name = "mutant " + (i + 1) + ", " + mutated.mutant();
        mutated.putInto(classes);
        BuiltNode built = BuiltNode.of(script, classes);
        if (failsQuietRun(node, built)) {
            IO.println("| %s | %s | fails | - | - | - | - | |".formatted(name, node.level()));
        } else if (equivalents.reason(keys.get(i)).isPresent()) {
            IO.println("| %s | %s | passes | equivalent | - | - | - | |".formatted(name, node.level()));
        } else {
            measure(name, node, built, false).forEach(miss -> misses.add(miss + ": " + mutated.mutant().name()));
        }
        mutated.restore(originals, classes);
    }
    baseline.add(subject("mutants of " + script.getFileName(), node), misses);
}

/** Prints the row of a node, and returns its misses for the baseline. */
List<String> measure(String name, NodeAtLevel node, BuiltNode built, boolean failsQuietRun)
        throws InterruptedException {
    KindTally kinds = node.challenge().isEmpty() ? new KindTally() // a node's own test gets no table
            : tables.computeIfAbsent("Level " + node.level() + ", " + built.costs(), _ -> new KindTally());
    List<Detection> detections = new ArrayList<>();
    List<String> misses = new ArrayList<>();
    int officialFailures = 0;
    for (int seed = 1; seed <= seeds; seed++) {
        TestOptions official = node.test().withSeed(seed);
        Optional<Detection> detection = search(name, built, official, kinds);
        if (detection.isPresent()) {
            detections.add(detection.get());
            continue;
        }
        boolean failsOfficialRun = fails(built.run(official));
        officialFailures += failsOfficialRun ? 1 : 0;
        if (seed <= BASELINE_SEEDS) {
            misses.add("passes the search");
            if (!failsOfficialRun && !failsQuietRun) {
                misses.add("passes all runs");
            }
        }
    }
    List<Integer> runs = detections.stream().map(Detection::run).sorted().toList();
    int missedSeeds = seeds - runs.size();
    IO.println("| %s | %s | %s | %d/%d | %s | %s | %s | %s |".formatted(name, node.level(),
            failsQuietRun ? "fails" : "passes", runs.size(), seeds,
            runs.isEmpty() ? "-" : runs.get(runs.size() / 2), runs.isEmpty() ? "-" : runs.getLast(),
            missedSeeds == 0 ? "-" : officialFailures + "/" + missedSeeds, describeKinds(detections)));
    return misses;
}

Optional<Detection> search(String name, BuiltNode node, TestOptions official, KindTally kinds)
        throws InterruptedException {
    SwarmSearch search = node.search(official);
    SwarmPlan plan = search.plan();
    kinds.addSearch(plan, node.costs());
    try (SimulationPool pool = node.pool()) {
        SwarmResult result = search.runUntil(OptionalInt.empty(), SwarmSearch.Until.FAILURE, pool, (_, _) -> { });
        if (result.failure().isEmpty()) {
            return result.showsBug() ? Optional.of(new Detection(result.endedRuns(), "short ids")) : Optional.empty();
        }
        SwarmResult.Failure failure = result.failure().get();
        kinds.addDetection(name, plan, failure.index());
        return Optional.of(new Detection(failure.number(), plan.kind(failure.index()).name()));
    }
}

boolean failsQuietRun(NodeAtLevel node, BuiltNode built) {
    return fails(built.run(node.test().withoutFaults().withoutLimits().with(TestOption.QUIET_RUN, true)));
}

boolean fails(RunResult run) {
    return run.failure().isPresent() || SwarmSearch.status(run).isFailure();
}

/** Each kind with its number of detections, the most frequent first. */
String describeKinds(List<Detection> detections) {
    Map<String, Long> counts = detections.stream()
            .collect(Collectors.groupingBy(Detection::kind, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(kind -> kind.getValue() + " by " + kind.getKey()).collect(Collectors.joining("; "));
}
