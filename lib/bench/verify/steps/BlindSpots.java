package bench.verify.steps;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Requirement;
import bench.check.raft.RaftChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RaftCheck;
import bench.run.result.RunResult;
import bench.search.swarm.ChaosRuns;
import bench.search.swarm.LargerRuns;
import bench.search.swarm.SwarmResult;
import bench.verify.SearchResult;
import bench.verify.TestResult;
import bench.verify.plan.Step;
import bench.workload.larger.Dimension;
import bench.workload.larger.Ranges;
import bench.workload.larger.Sizes;

/**
 * Lists the kinds of bugs that a test could not have found, so that a pass does not promise more than it has shown. For
 * example, a test without {@code --power-loss} says nothing about missing syncs. Each blind spot is a note in the
 * result.
 */
final class BlindSpots {

    /**
     * A search with fewer valid runs than this gets a note. It would miss a bug that shows in one run of ten with a
     * probability of more than 10 %.
     */
    private static final int FEW_RUNS = 20;

    private final TestRuns runs;
    private final TestState state;
    private final SearchResult search;
    private final TestOptions options;
    private final List<Finding> notes = new ArrayList<>();

    private BlindSpots(TestRuns runs, TestState state) {
        this.runs = runs;
        this.state = state;
        this.search = state.search();
        this.options = runs.plan.spec().options();
    }

    /** Returns the blind spots of a test that has passed, or has only exceeded a limit. Any other test has none. */
    static List<Finding> of(TestRuns runs, TestState finalState) {
        BlindSpots spots = new BlindSpots(runs, finalState);
        TestResult result = finalState.result();
        if (result.isValid()) {
            spots.addForPass();
        } else if (result.exceedsOnlyLimits()) {
            // Such a test says that its search found no wrong answer, so it must also say what the search left out.
            spots.addRunsLeftOut();
        }
        return spots.notes;
    }

    private void addForPass() {
        if (options.hasPlan()) {
            state.result().run().ifPresent(this::addForScenario);
            return;
        }
        addMissingOrShortSearch();
        addRunsLeftOut();
        addRunsGivenUp();
        addSizesNotReached();
        notes.addAll(runs.parity.gaps());
        notes.addAll(runs.plan.omissions(Finding.Kind.UNCHECKED));
        addIncompleteQuietRun();
        addNotesOfRuns();
        addMissingInvariants();
        addUntestedDurability();
    }

    /** A scenario claims nothing beyond its own steps. So it only gets notes on the checks that it asks for. */
    private void addForScenario(RunResult run) {
        addUnchecked(RaftCheck.notesOn(run));
        addUnchecked(run.findings().stream().filter(note -> note.is(Code.SYNCS_GUESSED)).toList());
    }

    private void addUnchecked(List<Finding> findings) {
        findings.stream().filter(finding -> finding.kind() == Finding.Kind.UNCHECKED).forEach(notes::add);
    }

    private void addMissingOrShortSearch() {
        if (search.showsBug()) {
            return;
        }
        boolean hasUserChosenSize = runs.plan.spec().randomizedRuns().isPresent();
        if (search.swarm().isEmpty()) {
            notes.add(Finding.of(Code.NO_SEARCH));
        } else if (search.swarm().get().valid() < FEW_RUNS && !hasUserChosenSize) {
            notes.add(Finding.of(Code.FEW_RUNS));
        }
    }

    /** Notes the randomized runs that were not made, because large messages had used up the search's budget. */
    private void addRunsLeftOut() {
        int count = search.swarm().map(SwarmResult::leftOut).orElse(0);
        if (count > 0) {
            notes.add(Finding.of(Code.LARGE_MESSAGES).with("runs", Nouns.count(count, "randomized run")));
        }
    }

    /** Notes the randomized runs on which the simulator gave up, even if they were then valid as processes. */
    private void addRunsGivenUp() {
        int count = search.swarm().map(swarm -> swarm.givenUp() + swarm.remade()).orElse(0);
        if (count > 0) {
            notes.add(Finding.of(Code.RUNS_GIVEN_UP).with("runs", Nouns.count(count, "randomized run")));
        }
    }

    /** Notes the sizes, such as the number of overlapping requests, that a search without failures has not reached. */
    private void addSizesNotReached() {
        if (search.swarm().isEmpty() || search.showsBug()) {
            return;
        }
        SwarmResult swarm = search.swarm().get();
        if (swarm.warning().isPresent()) {
            return;
        }

        Ranges ranges = options.ranges();
        Sizes goal = ranges.ends();
        List<String> blockingOptions = new LargerRuns(options).turnedOffBy();
        if (!blockingOptions.isEmpty() && goal.has(Dimension.OVERLAP)) {
            notes.add(Finding.of(Code.NO_LARGER_RUNS).with("options", Nouns.list(blockingOptions)));
            return;
        }

        Sizes missed = goal.only(dimension -> isMissed(dimension, swarm.reached(), goal));
        String description = ranges.describeRuns(missed);
        if (!description.isEmpty()) {
            notes.add(Finding.of(Code.SIZES_NOT_REACHED).with("sizes", description));
        }
    }

    /**
     * Whether the search has stayed below its goal in a dimension. Service latency never counts: it comes with the
     * overlapping requests, and nodes that use no service cannot reach it.
     */
    private static boolean isMissed(Dimension dimension, Sizes reached, Sizes goal) {
        return dimension != Dimension.SERVICE_LATENCY && reached.get(dimension) < goal.get(dimension);
    }

    private void addIncompleteQuietRun() {
        if (!runs.plan.has(Step.Kind.QUIET_RUN)) {
            return;
        }
        boolean isComplete = state.quietRun().isPresent() && hasServedAllRequests(state.quietRun().get().run());
        if (!isComplete) {
            notes.add(Finding.of(Code.NO_QUIET_RUN));
        }
    }

    private static boolean hasServedAllRequests(RunResult run) {
        return run.failure().isEmpty() && !run.advice().containsKey(Requirement.LIVENESS.toString());
    }

    /** Adds the blind spots that the deciding run and the randomized runs have noted themselves. */
    private void addNotesOfRuns() {
        state.result().run().ifPresent(run -> addUnchecked(run.findings()));
        if (search.swarm().isEmpty()) {
            return;
        }
        SwarmResult swarm = search.swarm().get();
        if (swarm.hasTornWrites()) {
            notes.removeIf(note -> note.is(Code.TORN_WRITES)); // the search has tested what the official run has not
        }
        addUnchecked(swarm.raftFindings());
    }

    /** Notes that the nodes implement consensus themselves, but that nothing has checked its internal rules. */
    private void addMissingInvariants() {
        boolean implementsConsensus =
                ChaosRuns.needsConsensus(options) && options.required().contains(Requirement.NO_SERVICES);
        boolean checksInvariants = !runs.engines.sim().invariants().isEmpty() || options.checksRaft();
        if (!implementsConsensus || checksInvariants) {
            return;
        }
        boolean isRaft = state.official().isPresent() && looksLikeRaft(state.official().get());
        String advice =
                isRaft
                        ? "these messages look like Raft's, so add --invariants raft"
                        : "see \"Invariants\" in the manual's junit.md";
        notes.add(Finding.of(Code.NO_INVARIANTS).with("advice", advice));
    }

    /** Whether the Raft checker recognizes a leader in the messages of a run. */
    private static boolean looksLikeRaft(RunReport report) {
        RaftChecker checker = new RaftChecker(report.run().test().settings().nodes());
        Journal untilFirstLeader =
                (nanos, event) -> {
                    if (!checker.hasSeenLeader()) {
                        checker.record(nanos, event);
                    }
                };
        report.explainer().run.replay(untilFirstLeader);
        return checker.hasSeenLeader();
    }

    /** If the nodes must keep their data through kills, notes the kinds of crash that the search has not tried. */
    private void addUntestedDurability() {
        if (!ChaosRuns.needsDurability(options) || search.swarm().isEmpty()) {
            return;
        }
        if (!options.losesPower()) {
            notes.add(Finding.of(Code.POWER_LOSS));
        }

        Finding noKillsInsideHandlers = Finding.of(Code.KILLS_INSIDE_STEPS);
        if (!runs.engines.sim().sharesJvm(runs.plan.request())) {
            notes.add(noKillsInsideHandlers.with("why", "the nodes run as separate processes, not as in-process Java"));
        } else if (!options.canAim()) {
            notes.add(noKillsInsideHandlers.with("why", "--sim-version is below 3"));
        }
    }
}
