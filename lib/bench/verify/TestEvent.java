package bench.verify;

import module java.base;
import bench.engine.Engine;
import bench.finding.Finding;
import bench.history.Event;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.verify.plan.TestPlan;

/**
 * Something that happens during a test. A test prints nothing itself: it sends these events to a {@link TestListener},
 * which may print them.
 */
public sealed interface TestEvent {

    /** The program is built, and the steps of the test are chosen. */
    record Built(TestPlan plan) implements TestEvent {}

    /** An official run begins, or a failing quiet run is repeated so that the user can see it. */
    record RunBegan(Engine engine, Engine.Request request) implements TestEvent {}

    /**
     * A run has been checked and explained.
     *
     * @param getsShrunk whether the run will be shrunk, so that a {@link Shrunk} with the explanation follows
     */
    record RunEnded(Engine engine, RunReport report, boolean getsShrunk) implements TestEvent {}

    /** A run has added an event to its journal. Sent only if the test has a logging flag, such as for stderr. */
    record Recorded(long nanos, Event event) implements TestEvent {}

    /** Upstream Maelstrom has printed these bytes, and has left no folder in which to keep them. */
    record UpstreamOutput(byte[] bytes) implements TestEvent {}

    /** In the quiet run with which a level begins, all replies have matched the workload's model. */
    record ModelMatched(long requests) implements TestEvent {}

    /** The quiet run has warnings, but does not fail the test. */
    record Warned(Explanations warnings) implements TestEvent {}

    /** The search for failures has ended. */
    record Searched(SearchResult result) implements TestEvent {}

    /** Shrinking of a failing run begins. If the test saves failures, it has saved this one already. */
    record ShrinkingBegan(RunResult original) implements TestEvent {}

    /** Shrinking has found a failing run that is smaller than all before it. */
    record FoundSmaller(ShrinkResult soFar, RunResult run) implements TestEvent {}

    /** Shrinking has ended, and the counterexample has been replayed and explained. */
    record Shrunk(Counterexample counterexample) implements TestEvent {}

    /** There is a finding that belongs to no single run, such as a fallback to a slower engine. */
    record Noticed(Finding finding) implements TestEvent {}

    /** The test makes another run, or begins again, for this reason. */
    enum Restart implements TestEvent {
        /** {@code --test-count} asks for several official runs. */
        REPETITION,
        /** The last run has not tested what its level is about, for example because no partition separated nodes. */
        INCONCLUSIVE,
        /** The last run has overloaded the simulator, and a run without faults shows why. */
        WITHOUT_FAULTS,
        /** The simulator gave up, so the run is repeated in real time. */
        REAL_TIME,
        /** The nodes behave differently in-process, so the test begins again with separate processes. */
        PROCESSES,
        /** A run has failed only in parallel with others, so the test begins again with one run at a time. */
        SERIAL
    }

    /** Says what the test is busy with, for a progress indicator. Each such event replaces the one before it. */
    sealed interface Progress extends TestEvent {}

    /** A run has entered this phase. */
    record Running(String phase) implements Progress {}

    /** A run has its verdict, and is being explained. For a long run, it takes a while until {@link RunEnded}. */
    record Explaining(RunResult run) implements Progress {}

    /** The official run has passed, and its cost is being profiled before the search goes on. */
    record Profiling() implements Progress {}

    /**
     * The randomized runs are in progress.
     *
     * @param runs how many of them have got a verdict
     */
    record Searching(long runs) implements Progress {}

    /**
     * A failing run is being shrunk.
     *
     * @param operations how many operations the smallest failing run so far has
     * @param runs       how many candidates have been tried, including the current one
     */
    record Shrinking(RunResult original, long operations, int runs) implements Progress {}

    /** The work that the last progress event announced has ended. */
    record Idle() implements Progress {}
}
