package bench.verify;

import module java.base;
import bench.engine.Engine;
import bench.finding.Finding;
import bench.history.Event;
import bench.report.RunReport;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.verify.plan.TestPlan;

/**
 * Something that happens during a test. Events serve only to show progress, logs and early notices. All that the end
 * of a test shows is in its last {@link TestState}.
 */
public sealed interface TestEvent {

    /** The program is built, and the steps of the test are chosen. */
    record Built(TestPlan plan) implements TestEvent {}

    /** An official run begins, or a failing quiet run is repeated so that the user can see it. */
    record RunBegan(Engine engine, Engine.Request request) implements TestEvent {}

    /** An official run or a repeated quiet run has been checked and explained. */
    record RunEnded(Engine engine, RunReport report) implements TestEvent {}

    /** A run has added an event to its journal. Sent only if the test has a logging flag, such as for stderr. */
    record Recorded(long nanos, Event event) implements TestEvent {}

    /** Upstream Maelstrom has printed these bytes, and has left no folder in which to keep them. */
    record UpstreamOutput(byte[] bytes) implements TestEvent {}

    /** In the quiet run with which a level begins, all replies have matched the workload's model. */
    record ModelMatched(RunResult quietRun) implements TestEvent {}

    /** A randomized run or the replay of a saved failure has failed. The run has yet to be shrunk and explained. */
    record FoundFailure(RunResult run) implements TestEvent {}

    /** Shrinking of a failing run begins. If the test saves failures, it has saved this one already. */
    record ShrinkingBegan(RunResult original) implements TestEvent {}

    /** Shrinking has found a failing run that is smaller than all before it. */
    record FoundSmaller(ShrinkResult soFar, RunResult run) implements TestEvent {}

    /** There is a finding that belongs to no single run, such as a fallback to a slower engine. */
    record Noticed(Finding finding) implements TestEvent {}

    /** The test makes another run, or begins again, for this reason. */
    enum Restart implements TestEvent {
        /** {@code --test-count} asks for several official runs. */
        REPETITION,
        /** The last run has not tested what its level is about, for example because no partition separated nodes. */
        INCONCLUSIVE,
        /** The simulator gave up, so the run is repeated in real time. */
        REAL_TIME,
        /** The nodes behave differently in-process, so the test begins again with separate processes. */
        PROCESSES,
        /** A run has failed only in parallel with others, so the test begins again with one run at a time. */
        SERIAL
    }

    // The remaining events say what the test is busy with. Each of them replaces the one before it.

    /** A run has entered this phase. */
    record Running(String phase) implements TestEvent {}

    /** A run has its verdict, and is being explained. For a long run, it takes a while until {@link RunEnded}. */
    record Explaining(RunResult run) implements TestEvent {}

    /** The official run has passed, and its cost is being profiled before the search goes on. */
    record Profiling() implements TestEvent {}

    /**
     * The randomized runs are in progress.
     *
     * @param runs how many of them have got a verdict
     */
    record Searching(long runs) implements TestEvent {}

    /**
     * A failing run is being shrunk.
     *
     * @param operations how many operations the smallest failing run so far has
     * @param runs       how many candidates have been tried, including the current one
     */
    record Shrinking(RunResult original, long operations, int runs) implements TestEvent {}

    /** The work that the last of these events announced has ended. */
    record Idle() implements TestEvent {}
}
