package bench.search.shrink;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.Player;
import bench.node.NodeFactory;
import bench.node.threads.ThreadedProgram;
import bench.node.threads.stall.ExactStall;
import bench.node.threads.stall.StallPlaces;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.RecordedRun;
import bench.search.why.RaceDiagnosis;

/**
 * Finds the few stalls of a Java program's threads that a run needs to fail. Without the others, a trace shows the race
 * and little else. An edit moves their lines, so the result is for showing, and not for keeping.
 */
public final class StallRemover {
    /** The share of the budget for shrinking that this may take besides. */
    private static final double EFFORT = 0.8;

    /** One stall of this length can stand in for several that only add up to it. A search has such stalls, too. */
    private static final long LONG_NANOS = 20_000_000;

    /** More tell a reader nothing, and make a command too long. */
    private static final int MAX_STALLS = 10;

    /** About the steps that two other threads make on one line. */
    private static final int MAX_SHIFT = 8;

    private final SimEngine engine;
    private final Request request;
    private final RecordedRun failing;
    private final CostModel costs;
    private final BooleanSupplier isLate;
    private List<ExactStall> stalls = new ArrayList<>();
    private double spentMillis;

    private StallRemover(SimEngine engine, Request request, ThreadedProgram program, BooleanSupplier isLate) {
        this.engine = engine;
        this.request = request;
        this.costs = CostModel.of(engine, request);
        this.isLate = isLate;
        NodeFactory watched = program.stallingAt(StallPlaces.watched(stalls::add));
        this.failing =
                RecordedRun.of(
                        request.options(),
                        new Player(
                                watched,
                                engine.context().patience(),
                                engine.invariants(),
                                Optional.empty(),
                                engine.longTurns()));
    }

    /**
     * A test with {@code --stall-at} that fails like this one, or else this one.
     *
     * @param isLate whether the user's time limit for shrinking is over
     */
    public static TestOptions withFewStalls(SimEngine engine, Request request, BooleanSupplier isLate) {
        if (isLate.getAsBoolean()
                || !(engine.runtime(request) instanceof NodeRuntime.ThreadedJvm jvm)
                || !request.options().stallAt().isEmpty()
                || RaceDiagnosis.of(engine, request).isEmpty()) {
            return request.options();
        }
        return new StallRemover(engine, request, jvm.program(), isLate).reduce();
    }

    private TestOptions reduce() {
        if (!attempt(stalls)) {
            return request.options();
        }
        int before;
        do {
            before = stalls.size();
            DeltaDebugging.reduce(() -> stalls, this::remove, this::isOver);
        } while (stalls.size() < before);
        for (ExactStall stall : stalls.reversed()) {
            tryAlone(stall.step());
        }
        return stalls.size() <= MAX_STALLS ? testWith(stalls) : request.options();
    }

    private boolean remove(List<ExactStall> group) {
        return attempt(stalls.stream().filter(Predicate.not(Set.copyOf(group)::contains)).toList());
    }

    /** Without the other stalls, its thread may come to the line earlier, so that the step has a lower number. */
    private void tryAlone(ExactStall.Step step) {
        for (int number = step.number(); number > Math.max(0, step.number() - MAX_SHIFT); number--) {
            if (stalls.size() > 1 && !isOver()) {
                attempt(List.of(new ExactStall(new ExactStall.Step(step.line(), step.node(), number), LONG_NANOS)));
            }
        }
    }

    private boolean isOver() {
        return isLate.getAsBoolean() || spentMillis > EFFORT * costs.shrinkMillis();
    }

    private TestOptions testWith(List<ExactStall> some) {
        return request.options().with(TestOption.STALL_AT, some.stream().map(ExactStall::toString).toList());
    }

    private boolean attempt(List<ExactStall> fewer) {
        if (fewer.isEmpty()) {
            return false;
        }
        TestOptions candidate = testWith(fewer);
        RecordedRun run = RecordedRun.of(candidate, engine.player(request.withOptions(candidate)));
        spentMillis += costs.millis(run.result());
        boolean fails = failing.result().failsLike(run.result()) && Symptoms.of(failing).areKeptBy(Symptoms.of(run));
        if (fails) {
            stalls = fewer;
        }
        return fails;
    }
}
