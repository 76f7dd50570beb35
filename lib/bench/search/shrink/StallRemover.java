package bench.search.shrink;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.node.threads.stall.ExactStall;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.RecordedRun;
import bench.search.why.RaceDiagnosis;

/**
 * Finds the few stalls that a race condition needs. A <i>stall</i> is a short pause that the simulator forces on a Java
 * thread or a goroutine, so that others overtake it. A stressed run has many of them. Without the unnecessary ones, its
 * trace shows the race and little else.
 *
 * <p>The result names stalls by their source lines, which any edit moves. So it is shown to the user, but not
 * remembered as a regression test.
 */
public final class StallRemover {
    /** One stall of 20 ms can replace several that only add up to it. Randomized runs have stalls this long, too. */
    private static final long LONG_STALL_NANOS = 20_000_000;

    /** More stalls than this tell a reader nothing, and make the command too long. */
    private static final int MAX_STALLS = 10;

    /** How many step numbers are tried for a single stall: about the steps that two other threads make on one line. */
    private static final int STEP_NUMBERS_TO_TRY = 8;

    private final TestOptions test;
    private final CandidateRunner runner;

    /** The fewest stalls with which the run has failed. At first, these are all stalls of the original run. */
    private List<ExactStall> stalls;

    /**
     * Returns a failing run of the test with a {@code --stall-at} for each stall that it needs. Returns empty if the
     * failure needs no stall, or if no short list of stalls reproduces it.
     */
    public static Optional<RecordedRun> withFewStalls(
            SimEngine engine, Request request, CandidatePool pool, ShrinkBudget budget) {
        if (budget.isOutOfTime() || !request.options().stallAt().isEmpty()) {
            return Optional.empty();
        }
        boolean isRace = RaceDiagnosis.diagnose(engine, request).isPresent(); // runs the test without stalls
        return isRace ? new StallRemover(engine, request, pool, budget).minimize() : Optional.empty();
    }

    /** Repeats the failing test, and records all stalls that the simulator injects into it. */
    private StallRemover(SimEngine engine, Request request, CandidatePool pool, ShrinkBudget budget) {
        List<ExactStall> recorded = new ArrayList<>();
        this.test = request.options();
        RecordedRun original = RecordedRun.of(test, engine.playerWatchingStalls(request, recorded::add));
        this.runner = new CandidateRunner(original, pool, budget, _ -> {});
        this.stalls = recorded;
    }

    /** Removes stalls until each one is needed, and then tries to replace those with a single long stall. */
    private Optional<RecordedRun> minimize() {
        boolean failsWithRecordedStalls = attempt(testWith(stalls));
        if (!failsWithRecordedStalls) {
            return Optional.empty();
        }

        var debugging = new DeltaDebugging<>(() -> stalls, this::testWithout, this::attempt, runner::isBudgetUsedUp);
        int countBefore;
        do {
            countBefore = stalls.size();
            debugging.reduce(lookahead());
        } while (stalls.size() < countBefore);

        Stream<TestOptions> singles =
                stalls.reversed().stream().flatMap(stall -> testsWithSingleLongStall(stall.step()));
        boolean needsOnlyOne =
                lookahead().over(singles).takeWhile(_ -> !runner.isBudgetUsedUp()).anyMatch(this::attempt);
        boolean isShort = needsOnlyOne || stalls.size() <= MAX_STALLS;
        return isShort ? runner.confirm(testWith(stalls)).map(Failure::run) : Optional.empty();
    }

    /**
     * Returns the tests in which one long stall on the line of this step replaces all stalls.
     *
     * <p>The steps on a line are numbered across all threads, and lower numbers are tried first. Without the other
     * stalls, the thread may reach the line earlier: it was the fifth to get there, and is now the third. Besides, a
     * stall at the fifth step needs the operations that make the first four.
     */
    private Stream<TestOptions> testsWithSingleLongStall(ExactStall.Step step) {
        int lowestNumber = Math.max(1, step.number() - STEP_NUMBERS_TO_TRY + 1);
        return IntStream.rangeClosed(lowestNumber, step.number())
                .mapToObj(number -> new ExactStall.Step(step.line(), step.node(), number))
                .map(shifted -> testWith(List.of(new ExactStall(shifted, LONG_STALL_NANOS))));
    }

    /** Runs a test. If it fails like the original run, adopts its stalls and returns true. */
    private boolean attempt(TestOptions candidate) {
        boolean showsSameBug = hasStalls(candidate) && runner.runUnlessTried(candidate).isPresent();
        if (showsSameBug) {
            stalls = candidate.stallAt().stream().map(stall -> ExactStall.parse(stall).orElseThrow()).toList();
        }
        return showsSameBug;
    }

    private Lookahead lookahead() {
        return runner.lookahead(Optional::of).only(StallRemover::hasStalls);
    }

    /** Whether a test names any stall. If it names none, its seed draws them again. */
    private static boolean hasStalls(TestOptions candidate) {
        return !candidate.stallAt().isEmpty();
    }

    private TestOptions testWithout(List<ExactStall> group) {
        Set<ExactStall> removed = Set.copyOf(group);
        return testWith(stalls.stream().filter(stall -> !removed.contains(stall)).toList());
    }

    private TestOptions testWith(List<ExactStall> exactStalls) {
        return test.with(TestOption.STALL_AT, exactStalls.stream().map(ExactStall::toString).toList());
    }
}
