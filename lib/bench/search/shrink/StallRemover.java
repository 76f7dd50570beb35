package bench.search.shrink;

import module java.base;
import bench.engine.CostModel;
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
    /** This search may take this fraction of the usual budget for shrinking, in addition to that budget. */
    private static final double BUDGET_FRACTION = 0.8;

    /** One stall of 20 ms can replace several that only add up to it. Randomized runs have stalls this long, too. */
    private static final long LONG_STALL_NANOS = 20_000_000;

    /** More stalls than this tell a reader nothing, and make the command too long. */
    private static final int MAX_STALLS = 10;

    /** How many step numbers are tried for a single stall: about the steps that two other threads make on one line. */
    private static final int STEP_NUMBERS_TO_TRY = 8;

    private final SimEngine engine;
    private final Request request;
    private final CostModel costs;
    private final BooleanSupplier isOutOfTime;
    private final Predicate<RecordedRun> isSameBug;

    /** The fewest stalls with which the run has failed. At first, these are all stalls of the original run. */
    private List<ExactStall> stalls;

    /** The run that has failed with exactly these stalls. Empty until one has. */
    private Optional<RecordedRun> failingRun = Optional.empty();

    private double spentMillis;

    /**
     * Returns a failing run of the test with a {@code --stall-at} for each stall that it needs. Returns empty if the
     * failure needs no stall, or if no short list of stalls reproduces it.
     *
     * @param isOutOfTime whether the user's time limit for shrinking is over
     */
    public static Optional<RecordedRun> withFewStalls(SimEngine engine, Request request, BooleanSupplier isOutOfTime) {
        if (isOutOfTime.getAsBoolean() || !request.options().stallAt().isEmpty()) {
            return Optional.empty();
        }
        boolean isRace = RaceDiagnosis.diagnose(engine, request).isPresent(); // runs the test without stalls
        return isRace ? new StallRemover(engine, request, isOutOfTime).minimize() : Optional.empty();
    }

    /** Repeats the failing test, and records all stalls that the simulator injects into it. */
    private StallRemover(SimEngine engine, Request request, BooleanSupplier isOutOfTime) {
        this.engine = engine;
        this.request = request;
        this.costs = CostModel.of(request.host());
        this.isOutOfTime = isOutOfTime;

        List<ExactStall> recorded = new ArrayList<>();
        RecordedRun original = RecordedRun.of(request.options(), engine.playerWatchingStalls(request, recorded::add));
        this.isSameBug = Symptoms.sameBugAs(original);
        this.stalls = recorded;
    }

    /** Removes stalls until each one is needed, and then tries to replace those with a single long stall. */
    private Optional<RecordedRun> minimize() {
        boolean failsWithRecordedStalls = tryStalls(stalls);
        if (!failsWithRecordedStalls) {
            return Optional.empty();
        }

        int countBefore;
        do {
            countBefore = stalls.size();
            DeltaDebugging.reduce(() -> stalls, this::tryRemove, this::isOver);
        } while (stalls.size() < countBefore);

        for (ExactStall stall : stalls.reversed()) {
            boolean isEnough = trySingleLongStall(stall.step());
            if (isEnough) {
                break;
            }
        }
        return stalls.size() <= MAX_STALLS ? failingRun : Optional.empty();
    }

    private boolean tryRemove(List<ExactStall> group) {
        Set<ExactStall> removed = Set.copyOf(group);
        return tryStalls(stalls.stream().filter(stall -> !removed.contains(stall)).toList());
    }

    /**
     * Tries to replace all stalls with one long stall on the line of this step, and returns whether that has worked.
     *
     * <p>The steps on a line are numbered across all threads, and lower numbers are tried first. Without the other
     * stalls, the thread may reach the line earlier: it was the fifth to get there, and is now the third. Besides, a
     * stall at the fifth step needs the operations that make the first four.
     */
    private boolean trySingleLongStall(ExactStall.Step step) {
        int lowestNumber = Math.max(1, step.number() - STEP_NUMBERS_TO_TRY + 1);
        for (int number = lowestNumber; number <= step.number() && !isOver(); number++) {
            ExactStall.Step shifted = new ExactStall.Step(step.line(), step.node(), number);
            boolean fails = tryStalls(List.of(new ExactStall(shifted, LONG_STALL_NANOS)));
            if (fails) {
                return true;
            }
        }
        return false;
    }

    /** Runs the test with exactly these stalls. If it fails like the original run, adopts them and returns true. */
    private boolean tryStalls(List<ExactStall> candidateStalls) {
        if (candidateStalls.isEmpty()) {
            return false;
        }
        TestOptions candidate = testWith(candidateStalls);
        RecordedRun run = RecordedRun.of(candidate, engine.player(request.withOptions(candidate)));
        spentMillis += costs.millis(run.result());

        boolean showsSameBug = isSameBug.test(run);
        if (showsSameBug) {
            stalls = candidateStalls;
            failingRun = Optional.of(run);
        }
        return showsSameBug;
    }

    private TestOptions testWith(List<ExactStall> exactStalls) {
        return request.options().with(TestOption.STALL_AT, exactStalls.stream().map(ExactStall::toString).toList());
    }

    private boolean isOver() {
        return isOutOfTime.getAsBoolean() || spentMillis > BUDGET_FRACTION * costs.shrinkBudgetMillis();
    }
}
