package bench.search.shrink;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessFallback;
import bench.node.NodeFactory;
import bench.node.threads.ThreadedProgram;
import bench.node.threads.stall.ExactStall;
import bench.node.threads.stall.StallPlaces;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.RecordedRun;
import bench.search.why.RaceDiagnosis;

/**
 * Finds the few thread stalls that a Java program's race condition needs. A <i>stall</i> is a short pause that the
 * simulator forces on a thread, so that other threads overtake it. A stressed run has many of them. Without the
 * unnecessary ones, its trace shows the race and little else.
 *
 * <p>The result names stalls by their source lines, which any edit moves. So it is shown to the user, but not stored as
 * a regression test.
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
    private final RecordedRun originalRun;

    /** The fewest stalls with which the run has failed. At first, these are all stalls of the original run. */
    private List<ExactStall> stalls;

    private double spentMillis;

    /**
     * Returns the failing test with a {@code --stall-at} for each stall that it needs. Returns the test unchanged if
     * its failure is no race between Java's threads, or if no short list of stalls reproduces the failure.
     *
     * @param isOutOfTime whether the user's time limit for shrinking is over
     */
    public static TestOptions withFewStalls(SimEngine engine, Request request, BooleanSupplier isOutOfTime) {
        TestOptions original = request.options();
        if (isOutOfTime.getAsBoolean()) {
            return original;
        }
        if (!(engine.chooseRuntime(request) instanceof NodeRuntime.ThreadedJvm jvm) || !original.stallAt().isEmpty()) {
            return original;
        }
        boolean isRace = RaceDiagnosis.diagnose(engine, request).isPresent(); // runs the test without stalls
        if (!isRace) {
            return original;
        }

        CostModel costs = CostModel.of(engine, request);
        Recording recording = replayAndRecordStalls(engine, original, jvm.program());
        return new StallRemover(engine, request, costs, recording, isOutOfTime).minimize();
    }

    /** A failing run, with all stalls that the simulator has injected into it. */
    private record Recording(RecordedRun run, List<ExactStall> stalls) {}

    private static Recording replayAndRecordStalls(SimEngine engine, TestOptions test, ThreadedProgram program) {
        List<ExactStall> stalls = new ArrayList<>();
        NodeFactory nodes = program.withStallStrategy(StallPlaces.watched(stalls::add));
        Duration timeout = engine.context().stuckTimeout();
        Optional<ProcessFallback> noFallback = Optional.empty();
        Player player = new Player(nodes, timeout, engine.invariants(), noFallback, engine.longTurns());
        return new Recording(RecordedRun.of(test, player), stalls);
    }

    private StallRemover(
            SimEngine engine, Request request, CostModel costs, Recording original, BooleanSupplier isOutOfTime) {
        this.engine = engine;
        this.request = request;
        this.costs = costs;
        this.isOutOfTime = isOutOfTime;
        this.originalRun = original.run();
        this.stalls = original.stalls();
    }

    /** Removes stalls until each one is needed, and then tries to replace those with a single long stall. */
    private TestOptions minimize() {
        boolean failsWithRecordedStalls = tryStalls(stalls);
        if (!failsWithRecordedStalls) {
            return request.options();
        }

        int countBefore;
        do {
            countBefore = stalls.size();
            DeltaDebugging.reduce(() -> stalls, this::tryRemove, this::isOver);
        } while (stalls.size() < countBefore);

        for (ExactStall stall : stalls.reversed()) {
            trySingleLongStall(stall.step());
        }
        return stalls.size() <= MAX_STALLS ? testWith(stalls) : request.options();
    }

    private boolean tryRemove(List<ExactStall> group) {
        Set<ExactStall> removed = Set.copyOf(group);
        return tryStalls(stalls.stream().filter(stall -> !removed.contains(stall)).toList());
    }

    /**
     * Tries to replace all stalls with one long stall at this step. The steps on a line are numbered across all
     * threads. Without the other stalls, the thread may reach the line earlier: it was the fifth to get there, and is
     * now the third. So lower numbers are tried, too.
     */
    private void trySingleLongStall(ExactStall.Step step) {
        int lowestNumber = Math.max(1, step.number() - STEP_NUMBERS_TO_TRY + 1);
        for (int number = step.number(); number >= lowestNumber; number--) {
            if (stalls.size() <= 1 || isOver()) {
                return;
            }
            ExactStall.Step shifted = new ExactStall.Step(step.line(), step.node(), number);
            tryStalls(List.of(new ExactStall(shifted, LONG_STALL_NANOS)));
        }
    }

    /** Runs the test with exactly these stalls. If it fails like the original run, adopts them and returns true. */
    private boolean tryStalls(List<ExactStall> candidateStalls) {
        if (candidateStalls.isEmpty()) {
            return false;
        }
        TestOptions candidate = testWith(candidateStalls);
        RecordedRun run = RecordedRun.of(candidate, engine.player(request.withOptions(candidate)));
        spentMillis += costs.millis(run.result());

        boolean showsSameBug =
                originalRun.result().failsLike(run.result()) && Symptoms.of(originalRun).areKeptBy(Symptoms.of(run));
        if (showsSameBug) {
            stalls = candidateStalls;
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
