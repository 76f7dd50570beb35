package bench.verify;

import module java.base;
import bench.check.Status;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.races.RaceResult;
import bench.search.shrink.ShrinkResult;
import bench.search.swarm.SwarmResult;
import bench.search.why.NoReturn;

/** A step of a test, as a {@link TestListener} gets it. */
public sealed interface TestEvent {

    /** The events that carry no data. */
    enum Notice implements TestEvent {
        /** Randomized runs or shrinking have stopped for now. */
        PROGRESS_ENDED,
        /** A run has not tested what its level is about, and another one follows. */
        RUN_INCONCLUSIVE,
        /** A run has overloaded the simulator, and a run without faults, which shows why, follows. */
        OVERLOAD_EXPLAINED,
        RESTARTING_IN_REAL_TIME,
        /** A run has failed only in parallel with others. */
        RESTARTING_SERIALLY,
        /** The search has failed, but upstream Maelstrom decides the verdict. */
        FAILED_BEFORE_UPSTREAM,
        PASSED_BEFORE_UPSTREAM,
        REMEMBERED_FAILURE_FIXED,
        /** The failure needs goroutines that stall. */
        RACE_SUSPECTED,
        /** The answers are correct, but too slow or too costly. */
        ONLY_LIMITS_EXCEEDED
    }

    /** Randomized runs begin or continue, until there are at most this many. */
    record SearchBegan(int runs) implements TestEvent { }

    record SearchAdvanced(long runs, int failures) implements TestEvent { }

    /** The search has found a bug. If a run shows it, that run follows. */
    record SearchFailed(TestResult.Search search, String why, boolean afterOfficialRun) implements TestEvent { }

    /** @param suspect the command of a run that may have failed by chance */
    record SearchPassed(TestResult.Search search, SwarmResult result, Optional<String> warning,
                        Optional<String> suspect, boolean afterOfficialRun) implements TestEvent { }

    /** @param areHarmful whether stalls at the racing lines have caused a violation */
    record RacesChecked(RaceResult races, boolean areHarmful) implements TestEvent { }

    record RememberedRunFails(Path file) implements TestEvent { }

    record RememberedScenarioFails(Finding warning, Path file) implements TestEvent { }

    record RememberedRunUndecided(Finding warning, Path folder) implements TestEvent { }

    record Shrinking(long operations, int run) implements TestEvent { }

    record Shrunk(ShrinkResult result) implements TestEvent { }

    /** A failing run has ended differently when it was replayed. */
    record NotRepeated(String before, String now) implements TestEvent { }

    /** A shortened run has exceeded a limit of the official run. */
    record LimitExceeded(RunResult run, TestOptions.Limits official) implements TestEvent { }

    /** The command repeats the randomized run that was just shown. */
    record Repeatable(String command, boolean wasShrunk, boolean mayBeSmaller) implements TestEvent { }

    /** @param expected why the run from which the scenario was made has failed */
    record ScenarioFound(Scenario scenario, Reason expected, Reason actual, Findings findings) implements TestEvent { }

    record SourceLocated(Findings findings) implements TestEvent { }

    record ScenarioStored(Path file) implements TestEvent { }

    record ReportWritten(Path file) implements TestEvent { }

    /** The run that is to be explained has been replayed. */
    record Replayed(TestOptions test, Reason cause) implements TestEvent { }

    record DecisiveStepFound(NoReturn.Answer answer, Steps steps) implements TestEvent { }

    /** The nodes have sent too many messages for the level, so the run is not continued. */
    record Flooded(Finding error) implements TestEvent { }

    /** No run has tested what its level is about. */
    record Untested(Finding error) implements TestEvent { }

    /** Something that does not bear on the verdict has gone wrong. */
    record Note(String text) implements TestEvent { }

    /** One repetition of the test has a verdict that its engine has not announced. */
    record Judged(Status ending) implements TestEvent { }

    record Repeated(int wanted, int ran, int passed) implements TestEvent { }

    /** The result is final. Only events about shrinking or explaining it can follow. */
    record Finished(TestResult result) implements TestEvent { }

    /** The official run with this seed has failed in a way that {@link TestService#explain} can explain. */
    record Explainable(long seed) implements TestEvent { }
}
