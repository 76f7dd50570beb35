package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.term.TerminalStream;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.engine.EngineKind;
import bench.search.pool.WorkerMessage;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.TestState;

/**
 * Warms up the JIT compiler of a worker process while the worker waits for the user's next save, so that the next test
 * is faster.
 *
 * <p>Each round of warming up tests this project's own solution for the user's workload. The user's own program is not
 * used, because it may fail at its first request, as a starter file does, and then most of the bench's code never runs.
 * A round prints nothing, and leaves no files behind.
 */
public final class WarmUp {

    /** The rounds for each workload. A fourth test of the same workload is hardly faster than the third. */
    private static final int MAX_ROUNDS = 3;

    private final Context context;

    /** The rounds that were handed out for each workload. A round's result is whether its test has passed. */
    private final Map<String, List<FutureTask<Boolean>>> roundsByWorkload = new HashMap<>();

    /** The level to warm up for. Empty before the first test, and if no level has that test's workload. */
    private Optional<Challenge> expectedLevel = Optional.empty();

    /** A job that only chooses the level. The learner has not begun it yet, and the first save should be quick, too. */
    public record ForLevel(String level) implements WorkerMessage.Job {}

    public WarmUp(Context process) {
        TerminalStream discarded = process.out().redirectedTo(OutputStream.nullOutputStream());
        this.context = process.withStdoutAndStderr(discarded).with(ActivityListener.NONE);
    }

    /**
     * Chooses the level that the following rounds test. That is the level of the user's latest test, or else the first
     * level with the same workload, because the next save will probably run that test again.
     */
    public void chooseLevelFor(TestSpec spec) {
        Optional<Challenge> ownLevel = spec.level().flatMap(Catalogue::named);
        expectedLevel = ownLevel.or(() -> firstLevelOf(spec.options().workload()));
    }

    public void chooseLevel(String level) {
        expectedLevel = Catalogue.named(level);
    }

    private static Optional<Challenge> firstLevelOf(String workload) {
        return Catalogue.levels().stream().filter(level -> level.workload().equals(workload)).findFirst();
    }

    /**
     * Returns the next round, which the caller runs. A round that is cancelled or never run does not count.
     *
     * <p>Returns empty after enough rounds, and after a round that has not passed, as happens while somebody is editing
     * the solution.
     */
    public Optional<FutureTask<Boolean>> nextRound() {
        if (expectedLevel.isEmpty()) {
            return Optional.empty();
        }
        Challenge level = expectedLevel.get();

        List<FutureTask<Boolean>> rounds = roundsByWorkload.computeIfAbsent(level.workload(), _ -> new ArrayList<>());
        rounds.removeIf(round -> !round.isDone() || round.isCancelled());
        if (rounds.size() == MAX_ROUNDS || rounds.stream().anyMatch(WarmUp::hasFailed)) {
            return Optional.empty();
        }

        long seed = rounds.size();
        FutureTask<Boolean> round = new FutureTask<>(() -> testSolution(level, seed));
        rounds.add(round);
        return Optional.of(round);
    }

    /** Whether a finished round has thrown an exception, or its test has not passed. */
    private static boolean hasFailed(FutureTask<Boolean> round) {
        return round.state() == Future.State.FAILED || !round.resultNow();
    }

    /** Tests the level's solution on the simulator, and returns whether it passes. */
    private boolean testSolution(Challenge level, long seed) throws IOException, InterruptedException {
        String script = context.home().resolve(level.script()).toAbsolutePath().toString();
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            // With an empty build cache, the script must be compiled, which warms up the Java compiler too.
            Context scratchContext = context.in(scratch.path()).withCache(scratch.path().resolve("cache"));
            TestService service = new TestService(scratchContext);
            TestSpec spec =
                    level.benchSpec(scratchContext, script, seed).with(Policy.STATELESS).withEngine(EngineKind.SIM);

            Optional<TestState> end = service.runPlan(service.prepare(spec), TestListener.NONE);
            return end.isPresent() && end.get().result().isValid();
        }
    }
}
