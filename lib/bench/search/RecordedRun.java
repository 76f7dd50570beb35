package bench.search;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.ScheduleRecorder;

/**
 * A run with the schedule that replays it: what the shrinker starts from.
 *
 * @param log the first lines that its nodes logged
 */
public record RecordedRun(RunResult result, ScheduleRecorder schedule, List<Event.Log> log) {

    /** Bounds the memory that a node can fill by logging. */
    private static final int MAX_LOG_CHARACTERS = 2_000_000;

    /** Simulates a test and records its schedule. */
    public static RecordedRun of(TestOptions test, Player player) {
        ScheduleRecorder schedule = new ScheduleRecorder();
        List<Event.Log> log = new ArrayList<>();
        AtomicLong logged = new AtomicLong();
        RunResult result = player.play(test, (nanos, event) -> {
            schedule.record(nanos, event);
            if (event instanceof Event.Log line && logged.addAndGet(line.line().length() + 1) <= MAX_LOG_CHARACTERS) {
                log.add(line);
            }
        });
        return new RecordedRun(result, schedule, log);
    }

    public TestOptions test() {
        return result.test();
    }

    /** The same run as a test with a plan. */
    public TestOptions scenario() {
        return test().hasPlan() ? test() : test().withPlan(schedule.plan(test(), result.history()));
    }
}
