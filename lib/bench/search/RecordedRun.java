package bench.search;

import module java.base;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.log.LogHead;
import bench.run.result.RunResult;
import bench.scenario.ScheduleRecorder;

/**
 * A run with the schedule that replays it: what the shrinker starts from. The history and the schedule stay in
 * memory, with no limit on their size.
 */
public record RecordedRun(RunResult result, ScheduleRecorder schedule, LogHead log) {

    /** Simulates a test and records its schedule. */
    public static RecordedRun of(TestOptions test, Player player) {
        return of(test, player, Journal.NOBODY);
    }

    /** @param also gets the events of the run, too */
    public static RecordedRun of(TestOptions test, Player player, Journal also) {
        return record(journal -> player.play(test, Journal.all(List.of(journal, also))));
    }

    /** Reads the schedule of a run from its stored journal. */
    public static RecordedRun ofStored(RunResult run) {
        return record(journal -> {
            run.store().orElseThrow().recording().replay(journal);
            return run;
        });
    }

    private static RecordedRun record(Function<Journal, RunResult> run) {
        ScheduleRecorder schedule = new ScheduleRecorder();
        LogHead log = new LogHead();
        RunResult result = run.apply(Journal.all(List.of(schedule, log)));
        return new RecordedRun(result, schedule, log);
    }

    public TestOptions test() {
        return result.test();
    }

    /** A finding with what is known of this run's failure, for when no replay shows it. */
    public Finding describeIn(Code code) {
        return Finding.of(code)
                .with("cause", result.cause())
                .with("breakdown", result.failure().map(broken -> broken.node() + " " + broken.reason()).orElse(""))
                .with("exception", log.firstException().orElse(""));
    }

    /** The same run as a test with a plan. */
    public TestOptions scenario() {
        return test().hasPlan() ? test() : test().withPlan(schedule.plan(test(), result.history()));
    }
}
