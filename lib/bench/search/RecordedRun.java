package bench.search;

import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.ScheduleRecorder;

/** A run with the schedule that replays it: what the shrinker starts from. */
public record RecordedRun(RunResult result, ScheduleRecorder schedule) {

    /** Simulates a test and records its schedule. */
    public static RecordedRun of(TestOptions test, Player player) {
        ScheduleRecorder schedule = new ScheduleRecorder();
        return new RecordedRun(player.play(test, schedule), schedule);
    }

    public TestOptions test() {
        return result.test();
    }

    /** The same run as a test with a plan. */
    public TestOptions scenario() {
        return test().plan() != null ? test() : test().withPlan(schedule.plan(test(), result.history()));
    }
}
