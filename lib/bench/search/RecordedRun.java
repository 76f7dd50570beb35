package bench.search;

import module java.base;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.ScheduleRecorder;

/** A run with the schedule that replays it: what the shrinker starts from. */
public record RecordedRun(RunResult result, ScheduleRecorder schedule, Duration took) {

    /** Simulates a test and records its schedule. */
    public static RecordedRun of(TestOptions test, Player player) {
        ScheduleRecorder schedule = new ScheduleRecorder();
        long begin = System.nanoTime();
        RunResult result = player.play(test, schedule);
        return new RecordedRun(result, schedule, Duration.ofNanos(System.nanoTime() - begin));
    }

    public TestOptions test() {
        return result.test();
    }

    /** The same run as a test with a plan. */
    public TestOptions scenario() {
        return test().plan() != null ? test() : test().withPlan(schedule.plan(test(), result.history()));
    }
}
