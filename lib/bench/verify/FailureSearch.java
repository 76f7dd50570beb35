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
import bench.history.Op;
import bench.run.InvariantChecker;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.TestService.SearchRole;
import bench.verify.TestSpec.Policy;

/**
 * Looks for a failure that the official run may miss: in the remembered run, in a {@link SwarmSearch}, and for a Go
 * node with a {@link RaceCheck}.
 */
final class FailureSearch {

    private final TestRuns runs;
    private final TestSpec spec;
    private final SearchRole role;
    private final SimEngine engine;
    private final int cores;
    private final Optional<FailureMemory> memory;
    private final Optional<FailureMemory.Failure> remembered;

    /** Whether the remembered run differs from the official one only in its seed, and so serves as that. */
    private final boolean isOfficialRemembered;
    private final Request request;
    private final Supplier<SwarmSearch> swarm;

    private int played;
    private boolean hasOfficialRun;
    /** Whether a replay of the remembered failure had no verdict. */
    private boolean isUndecided;

    FailureSearch(TestRuns runs, int cores) throws IOException {
        this.runs = runs;
        this.spec = runs.test.spec();
        this.role = runs.test.search();
        this.engine = runs.engines.sim();
        this.cores = cores;
        this.memory = role == SearchRole.NONE || spec.policy() == Policy.STATELESS ? Optional.empty()
                : Optional.of(FailureMemory.of(runs.context, spec, runs.test.request(), runs::notice));
        this.remembered = memory.isPresent() ? memory.get().recall() : Optional.empty();
        Optional<TestOptions> like = remembered.flatMap(FailureMemory.Failure::run).filter(this::isLikeOfficial);
        this.isOfficialRemembered = like.isPresent() && role == SearchRole.DECIDES && spec.policy() != Policy.REPEAT;
        this.request = isOfficialRemembered ? runs.test.request().withSeed(like.get().seed()) : runs.test.request();
        this.swarm = new Lazy<>(() -> new SwarmSearch(request.options(),
                RunsPerWorkload.of(request.options(), engine.player(request)), CostModel.of(engine, request)));
    }

    private boolean isLikeOfficial(TestOptions run) {
        return run.identity().equals(spec.options().identity());
    }

    /** Skips the seeds whose run may lack a real partition: a test with requirements would have to repeat it. */
    long officialSeed() {
        TestOptions test = request.options();
        boolean isFree = !isOfficialRemembered && !test.required().isEmpty() && test.get(TestOption.NODE_COUNT) > 1;
        while (isFree && TestRun.beginsWithEmptyPartition(test)) {
            test = test.withSeed(test.seed() + 1);
        }
        return test.seed();
    }

    /** Replays the remembered run, unless the seed of the search is given. Then makes the early randomized runs. */
    SearchResult beforeOfficialRun() throws InterruptedException {
        if (role == SearchRole.NONE || isOfficialRemembered) {
            return nothing();
        }
        SearchResult replayed = spec.policy() == Policy.REPEAT ? nothing() : withRememberedRun(nothing());
        if (replayed.showsBug() || role == SearchRole.ADVISES || swarm.get().plan().earlyRuns() == 0) {
            return replayed;
        }
        return randomizedRuns(true).showsBug() ? randomizedRuns(false) : nothing();
    }

    /** Makes the other randomized runs if the official run is valid, and otherwise remembers that. */
    SearchResult afterOfficialRun(TestResult official) throws IOException, InterruptedException {
        hasOfficialRun = true;
        if (role == SearchRole.NONE) {
            return nothing();
        } else if (!official.isValid()) {
            return afterFailure(official.run().orElseThrow());
        }
        Optional<RaceCheck> races = RaceCheck.begin(runs, request, spec.policy() != Policy.QUICK);
        SearchResult found = randomizedRuns(false);
        if (!found.showsBug() && races.isPresent()) {
            found = races.get().addTo(found, cores);
        }
        if (!found.showsBug() && spec.policy() == Policy.REPEAT) {
            found = withRememberedRun(found);
        }
        return found.showsBug() || remembered.isEmpty() ? found
                : found.withRemembered(settleMemory(), Optional.empty());
    }

    private SearchResult afterFailure(RunResult official) {
        boolean fails = official.ending().isFailure() && !official.gaveUp();
        if (needsShrinking(official)) {
            return nothing().withFailure(RecordedRun.of(official.test(), engine.player(request)));
        } else if (isOfficialRemembered) {
            return nothing().withRemembered(fails ? stillFails() : undecided(), Optional.empty());
        } else if (fails) {
            memory.ifPresent(kept -> kept.keep(official.test(), official.test(), spec.args()));
        }
        return nothing();
    }

    /** No command could shrink a broken invariant later. And a proof of final reads alone gives no useful trace. */
    private boolean needsShrinking(RunResult official) {
        List<Op> proof = official.verdicts().values().stream().flatMap(verdict -> verdict.violations().stream())
                .flatMap(violation -> violation.operations().stream()).toList();
        return official.verdicts().containsKey(InvariantChecker.BROKEN_INVARIANT)
                || spec.level().isPresent() && !proof.isEmpty() && proof.stream().allMatch(Op::isFinal);
    }

    Counterexample shrink(RecordedRun run) {
        Counterexample small = Counterexample.of(run.result(), CounterexampleSearch.withWork(run,
                engine.player(request.withOptions(run.test())),
                (operations, count) -> runs.listener.on(new TestEvent.Shrinking(operations, count)),
                CostModel.of(engine, request)));
        runs.listener.on(new TestEvent.Idle());
        return small;
    }

    /** Gives the verdict on a counterexample, and remembers it. Not so for stalls: an edit moves their lines. */
    TestResult conclude(SearchResult found, Counterexample small, TestResult replayed) {
        TestResult result = !replayed.isValid() ? replayed
                : replayed.and(List.of(Finding.of(Code.VALID_REPLAY).with("cause", small.original().cause())));
        if (!hasOfficialRun && found.remembered().isEmpty()) { // the official run includes this check
            result = runs.confirmed(result);
        }
        if (small.test().stallAt().isEmpty() && !result.run().orElseThrow().gaveUp()) {
            memory.ifPresent(kept -> kept.keep(small.original().test(), small.test(), spec.args()));
        }
        return result;
    }

    private SearchResult nothing() {
        return SearchResult.empty(request.options().seed(), played);
    }

    /** Each call has a pool of its own, whose threads give their cores back when it ends. */
    private SearchResult randomizedRuns(boolean onlyEarly) throws InterruptedException {
        engine.fallbacks(request).forEach(runs::notice);
        SwarmSearch search = swarm.get();
        int count = spec.randomizedRuns().orElse(search.plan().size());
        SearchProgress progress = (done, failures) -> runs.listener.on(new TestEvent.Searching(done, count, failures));
        progress.update(played, 0);
        SwarmResult result;
        try (SimulationPool pool = new SimulationPool(cores, () -> engine.player(request))) {
            result = onlyEarly ? search.playEarlyRuns(count, pool, progress)
                    : spec.randomizedRuns().isPresent() ? search.playUntil(count, pool, progress)
                    : search.playPlan(pool, progress);
        }
        runs.listener.on(new TestEvent.Idle());
        played = result.played();
        return new SearchResult(request.options().seed(), played, Optional.of(result), Optional.empty(),
                result.evidence().stream().toList(), Optional.empty(), result.failure().map(SwarmResult.Failure::run));
    }

    private SearchResult withRememberedRun(SearchResult soFar) {
        Optional<RecordedRun> failure = remembered.flatMap(FailureMemory.Failure::run).flatMap(this::replay);
        if (failure.isEmpty()) {
            return soFar;
        }
        engine.fallbacks(request).forEach(runs::notice);
        return soFar.withRemembered(stillFails(), failure);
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
