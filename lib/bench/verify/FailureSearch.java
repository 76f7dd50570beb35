package bench.verify;

import module java.base;
import bench.base.Lazy;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.TestSpec.Policy;

/**
 * Looks for a failure that the official run may miss: in the remembered run, in a {@link SwarmSearch}, and for a Go
 * node with a {@link RaceCheck}.
 */
final class FailureSearch {

    private final TestRuns runs;
    private final TestSpec spec;
    private final SimEngine engine;
    private final int cores;
    private final Optional<FailureMemory> memory;
    private final Optional<FailureMemory.Failure> remembered;

    /** Whether the remembered run differs from the official one only in its seed, and so serves as that. */
    private final boolean isOfficialRemembered;
    private final Request request;
    private final Supplier<SwarmSearch> swarm;

    private SearchResult found;
    private Optional<RaceCheck> races = Optional.empty();
    /** The replay of the remembered run, if it still fails. */
    private Optional<RecordedRun> replayed = Optional.empty();
    private boolean hasFailedEarly;
    /** Whether a replay of the remembered failure had no verdict. */
    private boolean isUndecided;

    FailureSearch(TestRuns runs, int cores) throws IOException {
        this.runs = runs;
        this.spec = runs.test.spec();
        this.engine = runs.engines.sim();
        this.cores = cores;
        this.memory = !runs.test.has(Step.Kind.REMEMBERED_RUN) ? Optional.empty()
                : Optional.of(FailureMemory.of(runs.context, spec, runs.test.request(), runs::notice));
        this.remembered = memory.isPresent() ? memory.get().recall() : Optional.empty();
        Optional<TestOptions> like = remembered.flatMap(FailureMemory.Failure::run).filter(this::isLikeOfficial);
        this.isOfficialRemembered = like.isPresent() && runs.test.steps().stream().map(Step::kind)
                .dropWhile(kind -> kind != Step.Kind.REMEMBERED_RUN).anyMatch(Step.Kind.EARLY_RUNS::equals);
        this.request = isOfficialRemembered ? runs.test.request().withSeed(like.get().seed()) : runs.test.request();
        this.swarm = new Lazy<>(() -> new SwarmSearch(request.options(),
                RunsPerWorkload.of(request.options(), engine.player(request)), CostModel.of(engine, request)));
        this.found = SearchResult.empty(seed(), 0);
    }

    private boolean isLikeOfficial(TestOptions run) {
        return run.identity().equals(spec.options().identity());
    }

    long seed() {
        return request.options().seed();
    }

    long officialSeed() {
        return isOfficialRemembered ? seed() : withRealPartition(request.options()).seed();
    }

    /** Skips the seeds whose run may lack a real partition: a test with requirements would have to repeat it. */
    static TestOptions withRealPartition(TestOptions official) {
        boolean needsOne = !official.required().isEmpty() && official.get(TestOption.NODE_COUNT) > 1;
        TestOptions test = official;
        while (needsOne && TestRun.beginsWithEmptyPartition(test)) {
            test = test.withSeed(test.seed() + 1);
        }
        return test;
    }

    void replayRemembered() {
        if (!isOfficialRemembered) {
            replayed = remembered.flatMap(FailureMemory.Failure::run).flatMap(this::replay);
            replayed.ifPresent(_ -> engine.fallbacks(request).forEach(runs::notice));
        }
    }

    void playEarlyRuns() throws InterruptedException {
        if (!isOfficialRemembered && swarm.get().plan().earlyRuns() > 0) {
            SearchResult early = randomizedRuns(true);
            hasFailedEarly = early.hasWrongAnswer();
            found = hasFailedEarly ? randomizedRuns(false) : SearchResult.empty(seed(), early.runs());
        }
    }

    void playAll() throws InterruptedException {
        races = runs.test.step(Step.Kind.RACE_CHECK) // its build goes on beside the runs
                .map(_ -> new RaceCheck(runs, request, spec.policy() != Policy.QUICK));
        found = randomizedRuns(false);
    }

    void checkRaces() throws IOException, InterruptedException {
        found = races.orElseThrow().addTo(found, cores);
    }

    boolean hasWrongAnswer() {
        return found.hasWrongAnswer() || replayed.filter(run -> !run.result().cause().isOnlyLimits()).isPresent();
    }

    /**
     * What leads: a wrong answer, then the official run's failure, then an exceeded limit in another run.
     *
     * @param toShrink the official run, if it has failed and can be shrunk
     */
    SearchResult conclude(TestResult official, Optional<RecordedRun> toShrink) {
        if (!hasWrongAnswer() && !official.isValid()) {
            SearchResult rest = afterFailure(official.run().orElseThrow());
            return toShrink.map(rest::withFailure).orElse(rest);
        } else if (replayed.isPresent() && !found.hasWrongAnswer()) {
            return found.withoutFailure().withRemembered(stillFails(), replayed);
        }
        return found.showsBug() || remembered.isEmpty() ? found
                : found.withRemembered(settleMemory(), Optional.empty());
    }

    private SearchResult afterFailure(RunResult official) {
        SearchResult rest = found.withoutFailure();
        boolean fails = official.ending().isFailure() && !official.gaveUp();
        if (isOfficialRemembered) {
            return rest.withRemembered(fails ? stillFails() : undecided(), Optional.empty());
        } else if (fails) {
            memory.ifPresent(kept -> kept.keep(official.test(), official.test(), spec.args()));
        }
        return rest;
    }

    /** Remembers a counterexample. Not so for stalls: an edit moves their lines. */
    TestResult remember(Counterexample small, TestResult shown) {
        TestResult result = shown;
        if (hasFailedEarly) { // the official run includes this check
            result = runs.confirmed(result);
        }
        if (small.test().stallAt().isEmpty() && !result.run().orElseThrow().gaveUp()) {
            memory.ifPresent(kept -> kept.keep(small.original().test(), small.test(), spec.args()));
        }
        return result;
    }

    /** Each call has a pool of its own, whose threads give their cores back when it ends. */
    private SearchResult randomizedRuns(boolean onlyEarly) throws InterruptedException {
        engine.fallbacks(request).forEach(runs::notice);
        SwarmSearch search = swarm.get();
        int count = spec.randomizedRuns().orElse(search.plan().size());
        SearchProgress progress = (done, _) -> runs.listener.on(new TestEvent.Searching(done));
        progress.update(found.runs(), 0);
        SwarmResult result;
        try (SimulationPool pool = new SimulationPool(cores, () -> engine.player(request))) {
            result = onlyEarly ? search.playEarlyRuns(count, pool, progress)
                    : spec.randomizedRuns().isPresent() ? search.playUntil(count, pool, progress)
                    : search.playPlan(pool, progress);
        }
        runs.listener.on(new TestEvent.Idle());
        return new SearchResult(seed(), result.played(), Optional.of(result), Optional.empty(),
                result.evidence().stream().toList(), Optional.empty(), result.failure().map(SwarmResult.Failure::run));
    }

    /** Empty unless it fails. Once its bug is fixed, a short run may give the checkers too little to judge. */
    private Optional<RecordedRun> replay(TestOptions test) {
        RecordedRun recorded = RecordedRun.of(test, engine.player(request));
        RunResult run = recorded.result().asVariant();
        isUndecided |= run.gaveUp() || run.ending() == Status.UNKNOWN && !test.hasPlan() && !run.hasNothingToJudge();
        return SwarmSearch.status(recorded.result(), request.options()).isFailure() ? Optional.of(recorded)
                : Optional.empty();
    }

    /**
     * Forgets a failure, unless a replay had no verdict, or its scenario still fails. The latter is only a warning: a
     * scenario was shrunk to fit the old code, and may leave new code too little time.
     */
    private Finding settleMemory() {
        if (remembered.flatMap(FailureMemory.Failure::scenario).flatMap(this::replay).isPresent()) {
            return Finding.of(Code.REMEMBERED_SCENARIO_FAILS)
                    .with(new Detail.Remembered(memory.orElseThrow().scenarioFile()));
        } else if (isUndecided) {
            return undecided();
        }
        memory.orElseThrow().forget();
        return Finding.of(Code.REMEMBERED_FAILURE_FIXED);
    }

    private Finding stillFails() {
        return Finding.of(Code.REMEMBERED_RUN_FAILS).with(new Detail.Remembered(memory.orElseThrow().commandFile()));
    }

    private Finding undecided() {
        return Finding.of(Code.REMEMBERED_RUN_UNDECIDED).with(new Detail.Remembered(memory.orElseThrow().folder()));
    }
}
