package bench.verify;

import static bench.verify.Step.Kind.OFFICIAL_RUN;
import static bench.verify.Step.Kind.QUIET_RUN;
import static bench.verify.Step.Kind.SEARCH;

import module java.base;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engines;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.verify.TestSpec.Policy;

/** Carries out the steps of a {@link TestPlan}. A failure ends the test, unless {@link #replan} adds another step. */
final class PlanRunner {

    private final Engines engines;
    private final TestPlan plan;
    private final TestSpec spec;
    private final TestListener listener;
    private final int cores;
    private final TestRuns runs;
    private final QuietCheck quiet;
    private final FailureSearch search;
    private final List<Step> remaining;
    private SearchResult found;
    private TestResult result;

    PlanRunner(Engines engines, TestPlan plan, TestListener listener, int cores) throws IOException {
        this.engines = engines;
        this.plan = plan;
        this.spec = plan.spec();
        this.listener = listener;
        this.cores = cores;
        this.runs = new TestRuns(engines, plan, listener);
        this.quiet = new QuietCheck(runs);
        this.search = new FailureSearch(runs, cores);
        this.remaining = new ArrayList<>(plan.steps());
        this.found = SearchResult.empty(search.seed(), 0);
        this.result = runs.withoutRun();
    }

    /** Empty if a run has failed only beside others: correct nodes may use a fixed file or port. */
    Optional<TestResult> run() throws IOException, InterruptedException {
        plan.fallbacks().forEach(runs::noticeOnceStarted);
        try {
            return carryOutAll();
        } finally {
            runs.awaitPages();
        }
    }

    private Optional<TestResult> carryOutAll() throws IOException, InterruptedException {
        while (!remaining.isEmpty()) {
            Step step = remaining.removeFirst();
            TestResult before = result;
            carryOut(step);
            if (isOfSearch(step)) {
                // A wrong answer matters more than an exceeded limit, so after the latter the search goes on.
                boolean isDecided = search.hasWrongAnswer() || !result.isValid() && !result.exceedsOnlyLimits();
                if (!isDecided && remaining.stream().anyMatch(this::isOfSearch)) {
                    continue;
                } else if (!concludeSearch()) {
                    return Optional.empty();
                }
            } else if (runs.takeUnshrunk(result).orElse(null) instanceof RecordedRun failed) {
                Counterexample small = runs.shrink(failed);
                result = show(small, replay(small));
            }
            if (!result.isValid()) {
                replan(step, before);
            }
        }
        return Optional.of(runs.finish(result.isValid() ? result.and(BlindSpots.of(runs, result, found, quiet))
                : result, found));
    }

    private void carryOut(Step step) throws IOException, InterruptedException {
        switch (step.kind()) {
            case QUIET_RUN -> result = quiet.isDue() && spec.level().isPresent() ? beginLevel(step)
                    : quiet.afterOtherRuns(result);
            case OFFICIAL_RUN -> result = runs.official(step, isOfSearch(step) ? search.officialSeed() : search.seed())
                    .and(result.findings().asWarnings());
            case REMEMBERED_RUN -> search.replayRemembered();
            case EARLY_RUNS -> search.playEarlyRuns();
            case SEARCH -> search.playAll();
            case RACE_CHECK -> search.checkRaces();
        }
    }

    /** A crash or a warning counts only after the bench's other runs, which have fallbacks and may say the same. */
    private TestResult beginLevel(Step step) throws IOException, InterruptedException {
        remaining.add(remaining.size() - (plan.has(SEARCH) && remaining.getLast().isUpstream() ? 1 : 0), step);
        return quiet.beforeOtherRuns().orElse(result);
    }

    /** The official run on the simulator belongs to the search, too: it has its seed, and can be remembered. */
    private boolean isOfSearch(Step step) {
        return plan.has(SEARCH) && step.kind() != QUIET_RUN && step.engine() == engines.sim();
    }

    /** Shrinks, explains and stores the run that shows a bug. Returns false if that run does not fail alone. */
    private boolean concludeSearch() throws IOException, InterruptedException {
        found = search.conclude(result, runs.takeUnshrunk(result));
        listener.on(new TestEvent.Searched(found));
        if (found.failure().isEmpty()) {
            result = result.and(found.problems());
            return true;
        }
        Counterexample small = runs.shrink(found.failure().get());
        RunResult replay = replay(small);
        if (!small.isShownBy(replay) && cores > 1) {
            return false;
        }
        result = search.remember(small, show(small, replay));
        return true;
    }

    /** The stored run that shows a counterexample. */
    private RunResult replay(Counterexample small) throws IOException, InterruptedException {
        if (small.shrunk().isPresent() || small.original().store().isEmpty()) {
            return runs.simulate(small.test());
        }
        runs.awaitPages();
        return small.original();
    }

    /** Explains a counterexample, and gives the verdict on it. The metrics stay those of the official run. */
    private TestResult show(Counterexample small, RunResult replay) throws IOException {
        RunReport report = runs.explain(replay).asPartOf(small.original()).storeResults();
        listener.on(new TestEvent.Shrunk(small, report, runs.isRace(report)));
        runs.storePage(report);
        TestResult shown = runs.resultOf(report).withFiguresOf(result);
        return !shown.isValid() ? shown
                : shown.and(List.of(Finding.of(Code.VALID_REPLAY).with("cause", small.original().cause())));
    }

    /** Drops the remaining steps after one has failed, and may add an official run on another engine. */
    private void replan(Step failed, TestResult before) throws IOException, InterruptedException {
        boolean mayHideWrongAnswer = failed.decides() && result.exceedsOnlyLimits();
        remaining.removeIf(step -> !(mayHideWrongAnswer && step.kind() == QUIET_RUN && step.decides()));
        Optional<RunResult> stopped = result.run().filter(run -> run.gaveUp() || run.isRunaway());
        if (!failed.decides()) {
            restart(plan.engine(), runs.withoutRun().and(List.of(Finding.of(Code.FAILS_IN_SIMULATION))));
        } else if (result.ending() == Status.REFUSED && plan.isConfirmedUpstream()) { // it lacks one of the faults
            result = before;
        } else if (result.ending() == Status.REFUSED && spec.level().isPresent() && spec.engine().isEmpty()) {
            restart(engines.quickest(plan.request()), before);
        } else if (stopped.isPresent() && !failsForItsTraffic(stopped.get()) && mayLeaveSimulator(failed)) {
            listener.on(TestEvent.Restart.REAL_TIME);
            NodeFailure failure = stopped.get().failure().orElseThrow();
            Finding why = Finding.of(Code.REAL_TIME).at(List.of(failure.node()), OptionalLong.empty())
                    .with("failure", failure.firstClause());
            restart(plan.engine().isRepeatable() ? engines.liveBecause(why) : plan.engine(),
                    stopped.get().isRunaway() ? result : runs.withoutRun());
        }
    }

    /** @param warnings its findings stay, as warnings */
    private void restart(Engine engine, TestResult warnings) {
        result = warnings;
        remaining.add(new Step(OFFICIAL_RUN, engine, true));
    }

    private boolean mayLeaveSimulator(Step failed) {
        return failed.engine().isRepeatable() && spec.engine().isEmpty() && spec.policy() != Policy.SEEDED;
    }

    /** Traffic without end fails a graded test. Upstream Maelstrom accepts any amount, so otherwise it is a warning. */
    private boolean failsForItsTraffic(RunResult run) throws IOException, InterruptedException {
        if (spec.isGraded() && (run.isRunaway() || showsRunawayWithoutFaults(run))) {
            result = result.withEnding(Status.INVALID);
            return true;
        } else if (spec.level().isPresent() && spec.engine().isEmpty() && run.hasExhaustedMessageLimit()) {
            Finding flood = Finding.of(Code.FLOOD).with("limit", run.test().limits().maxMsgsPerOp())
                    .with("reached", run.stats().serverMessagesPerOp(Math.max(1, run.operations())));
            runs.notice(flood); // real time would measure only the load
            result = result.and(List.of(flood));
            return true;
        }
        return false;
    }

    /** During a fault, leaked timers look like the retries of a correct node. A run without faults tells them apart. */
    private boolean showsRunawayWithoutFaults(RunResult run) throws IOException, InterruptedException {
        TestOptions test = spec.options().withSeed(search.seed());
        if (run.failure().orElseThrow().kind() != NodeFailure.Kind.OVERLOAD || test.nemesis().isEmpty()) {
            return false;
        }
        RunReport report = runs.store(runs.explain(runs.simulate(test.withoutFaults())));
        if (report.run().isRunaway()) {
            listener.on(TestEvent.Restart.WITHOUT_FAULTS);
            listener.on(new TestEvent.RunEnded(report, false));
            result = runs.resultOf(report);
        }
        return report.run().isRunaway();
    }
}
