package bench.search;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.Engine;
import bench.engine.sim.Player;
import bench.history.History;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.scenario.ScheduleRecorder;
import bench.search.shrink.WitnessSlices;

/** A run of a test, with all that is needed to make it smaller. */
public record RecordedRun(TestOptions test, Player.Judged judged, ScheduleRecorder planner, Duration took) {

    public static RecordedRun of(TestOptions test, Player player) {
        ScheduleRecorder planner = new ScheduleRecorder();
        long begin = System.nanoTime();
        Player.Judged judged = player.play(test, planner);
        return new RecordedRun(test, judged, planner, Duration.ofNanos(System.nanoTime() - begin));
    }

    /** How it ends. Of few operations, maybe none of a kind succeeds. That is a reason only if there is no other. */
    public Reason reason() {
        Reason other = judged.without("stats").reason();
        return other.isValid() ? judged.reason() : other;
    }

    public long operations() {
        return history().invocations().count();
    }

    /** The same run as a test with a plan. */
    public TestOptions scenario() {
        return test.plan() != null ? test : test.withPlan(planner.plan(test, history()));
    }

    /** If there is no verdict, the operations show why. A run without any has no verdict, either. */
    public boolean failsLike(Player.Judged other) {
        return reason().isSharedBy(other.reason())
                && (reason().ending() != Status.UNKNOWN || mostUncertain(judged).equals(mostUncertain(other)));
    }

    /** The same for a run that was stored. Its cases do not name limits. */
    boolean failsLike(Engine.Result other) {
        return reason().isOnlyLimits() ? other.ending() == Status.INVALID
                : reason().isSharedBy(new Reason(other.ending(), List.copyOf(other.cases().keySet())));
    }

    /**
     * Parts of its {@link #scenario}. They begin with the operations that prove the failure. If a node has broken the
     * run, that is the last one.
     */
    public Stream<TestOptions> guesses(TestOptions scenario) {
        return WitnessSlices.of(scenario, history(), judged.outcome().broken() != null
                ? history().invocations().reduce((_, later) -> later).stream().toList()
                : reason().shownBy(judged.verdicts()).values().stream().flatMap(each -> each.violations().stream())
                        .findFirst().map(Violation::operations).orElse(List.of()));
    }

    private History history() {
        return judged.outcome().history();
    }

    private static Optional<Op.Type> mostUncertain(Player.Judged run) {
        return run.outcome().history().clientOps().map(Op::type).max(Comparator.naturalOrder());
    }
}
