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
 * The result of a run, together with all that is needed to replay the run as a scenario. Shrinking starts from this.
 * The history and the schedule stay in memory, with no limit on their size.
 *
 * @param schedule the faults of the run, and the messages that were lost, duplicated or delayed
 * @param log the beginning of what the nodes have logged
 */
public record RecordedRun(RunResult result, ScheduleRecorder schedule, LogHead log) {

    /** Simulates a test, and records the run. */
    public static RecordedRun of(TestOptions test, Player player) {
        return of(test, player, Journal.NOBODY);
    }

    /** Simulates a test, records the run, and also passes its events to an observer. */
    public static RecordedRun of(TestOptions test, Player player, Journal observer) {
        return record(recorder -> player.play(test, Journal.all(List.of(recorder, observer))));
    }

    /** Reads the schedule and the log of a stored run from its journal, without simulating it again. */
    public static RecordedRun ofStored(RunResult run) {
        return record(recorder -> {
            run.store().orElseThrow().recording().replay(recorder);
            return run;
        });
    }

    /** @param source writes the events of a run to the given journal, and returns the run's result */
    private static RecordedRun record(Function<Journal, RunResult> source) {
        ScheduleRecorder schedule = new ScheduleRecorder();
        LogHead log = new LogHead();
        RunResult result = source.apply(Journal.all(List.of(schedule, log)));
        return new RecordedRun(result, schedule, log);
    }

    public TestOptions test() {
        return result.test();
    }

    /** Whether the run has no wrong answer, but too many messages or too much latency. */
    public boolean exceedsOnlyLimits() {
        return result.cause().isOnlyLimits();
    }

    /**
     * Returns a finding with this code that describes the run's failure. It is used if no replay reproduces the
     * failure. The values "breakdown" and "exception" are "" if no node ended the run or logged an exception.
     */
    public Finding failureFinding(Code code) {
        String nodeFailure = result.failure().map(failure -> failure.node() + " " + failure.reason()).orElse("");
        return Finding.of(code)
                .with("cause", result.cause())
                .with("breakdown", nodeFailure)
                .with("exception", log.firstException().orElse(""));
    }

    /** Returns this run as a scenario: a test with a plan, which lists all operations and faults. */
    public TestOptions scenario() {
        TestOptions test = test();
        return test.hasPlan() ? test : test.withPlan(schedule.plan(test, result.history()));
    }
}
