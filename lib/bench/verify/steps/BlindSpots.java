package bench.verify.steps;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Requirement;
import bench.check.raft.RaftChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RaftCheck;
import bench.search.swarm.ChaosRuns;
import bench.search.swarm.LargerRuns;
import bench.search.swarm.SwarmResult;
import bench.verify.SearchResult;
import bench.verify.TestSpec;
import bench.verify.plan.Step;
import bench.workload.larger.Dimension;
import bench.workload.larger.Ranges;
import bench.workload.larger.Sizes;

/** Tells which kinds of bugs a test without a wrong answer could not have found. */
final class BlindSpots {

    /** A bug that shows in one run of ten survives fewer runs in more than one search of ten. */
    private static final int FEW_RUNS = 20;

    private BlindSpots() {}

    /** A test that only exceeds a limit reports that its search found no wrong answer, and so also what it cut. */
    static List<Finding> of(TestRuns runs, TestState ended) {
        if (ended.result().isValid()) {
            return ofPass(runs, ended);
        }
        return ended.result().exceedsOnlyLimits() ? runsLeftOut(ended.search()) : List.of();
    }

    private static List<Finding> ofPass(TestRuns runs, TestState passed) {
        SearchResult search = passed.search();
        TestSpec spec = runs.test.spec();
        TestOptions test = spec.options();
        if (test.hasPlan()) { // a scenario claims nothing beyond its own steps, and the rules that it asks for
            return passed.result().run().stream()
                    .flatMap(run ->
                            Stream.concat(
                                    RaftCheck.notesOn(run).stream(),
                                    run.findings().stream().filter(note -> note.is(Code.SYNCS_GUESSED))))
                    .filter(note -> note.kind() == Finding.Kind.UNCHECKED)
                    .toList();
        }
        List<Finding> found = new ArrayList<>();
        if (search.swarm().isEmpty() && !search.showsBug()) {
            found.add(Finding.of(Code.NO_SEARCH));
        } else if (!search.showsBug() && search.swarm().get().valid() < FEW_RUNS && spec.randomizedRuns().isEmpty()) {
            found.add(Finding.of(Code.FEW_RUNS));
        }
        found.addAll(runsLeftOut(search));
        int givenUp = search.swarm().map(swarm -> swarm.givenUp() + swarm.remade()).orElse(0);
        if (givenUp > 0) {
            found.add(Finding.of(Code.RUNS_GIVEN_UP).with("runs", Nouns.count(givenUp, "randomized run")));
        }
        search.swarm()
                .filter(swarm -> !search.showsBug() && swarm.warning().isEmpty())
                .flatMap(swarm -> sizesNotReached(test, swarm.reached()))
                .ifPresent(found::add);
        found.addAll(runs.parity.gaps());
        found.addAll(runs.test.omissions(Finding.Kind.UNCHECKED));
        if (runs.test.has(Step.Kind.QUIET_RUN) && passed.quietRun().filter(BlindSpots::isComplete).isEmpty()) {
            found.add(Finding.of(Code.NO_QUIET_RUN));
        }
        passed.result().run().ifPresent(run -> found.addAll(run.findings(Finding.Kind.UNCHECKED)));
        if (search.swarm().isPresent() && search.swarm().get().hasTornWrites()) {
            found.removeIf(note -> note.is(Code.TORN_WRITES)); // that note is only about the official run
        }
        search.swarm()
                .ifPresent(swarm ->
                        swarm.raftFindings().stream()
                                .filter(finding -> finding.kind() == Finding.Kind.UNCHECKED)
                                .forEach(found::add));
        if (ChaosRuns.needsConsensus(test)
                && test.required().contains(Requirement.NO_SERVICES)
                && runs.engines.sim().invariants().isEmpty()
                && !test.checksRaft()) {
            found.add(
                    Finding.of(Code.NO_INVARIANTS)
                            .with(
                                    "advice",
                                    passed.official()
                                            .filter(BlindSpots::looksLikeRaft)
                                            .map(_ -> "these messages look like Raft's, so add --invariants raft")
                                            .orElse("see \"Invariants\" in the manual's junit.md")));
        }
        if (ChaosRuns.needsDurability(test) && search.swarm().isPresent()) {
            if (!test.losesPower()) {
                found.add(Finding.of(Code.POWER_LOSS));
            }
            whyOnlyBetweenSteps(runs).ifPresent(why -> found.add(Finding.of(Code.KILLS_INSIDE_STEPS).with("why", why)));
        }
        return found;
    }

    private static boolean looksLikeRaft(RunReport official) {
        RaftChecker raft = new RaftChecker(official.run().test().settings().nodes());
        official.explainer()
                .run
                .replay((nanos, event) -> {
                    if (!raft.hasSeenLeader()) {
                        raft.record(nanos, event);
                    }
                });
        return raft.hasSeenLeader();
    }

    private static List<Finding> runsLeftOut(SearchResult search) {
        int count = search.swarm().map(SwarmResult::leftOut).orElse(0);
        return count == 0
                ? List.of()
                : List.of(Finding.of(Code.LARGE_MESSAGES).with("runs", Nouns.count(count, "randomized run")));
    }

    private static Optional<String> whyOnlyBetweenSteps(TestRuns runs) {
        if (!runs.engines.sim().sharesJvm(runs.test.request())) {
            return Optional.of("the nodes run as separate processes, not as in-process Java");
        }
        return runs.test.spec().options().canAim() ? Optional.empty() : Optional.of("--sim-version is below 3");
    }

    /** Slow services come with the overlapping requests, and count as reached only if the nodes use any. */
    private static Optional<Finding> sizesNotReached(TestOptions test, Sizes reached) {
        Ranges ranges = test.ranges();
        List<String> options = new LargerRuns(test).turnedOffBy();
        if (!options.isEmpty() && ranges.ends().has(Dimension.OVERLAP)) {
            return Optional.of(Finding.of(Code.NO_LARGER_RUNS).with("options", Nouns.list(options)));
        }
        String missed =
                ranges.describeRuns(
                        ranges.ends()
                                .only(each ->
                                        each != Dimension.SERVICE_LATENCY
                                                && reached.get(each) < ranges.ends().get(each)));
        return missed.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.of(Code.SIZES_NOT_REACHED).with("sizes", missed));
    }

    private static boolean isComplete(RunReport quiet) {
        return quiet.run().failure().isEmpty() && !quiet.run().advice().containsKey(Requirement.LIVENESS.toString());
    }
}
