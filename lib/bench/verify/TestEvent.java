package bench.verify;

import module java.base;
import bench.engine.Engine;
import bench.finding.Finding;
import bench.history.Event;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis.Race;
import bench.verify.plan.TestPlan;

/** How far a test has come, as a {@link TestListener} gets it. */
public sealed interface TestEvent {

    record Built(TestPlan plan) implements TestEvent {}

    /** An official run begins, or a quiet run that is shown. */
    record RunBegan(Engine engine, Engine.Request request) implements TestEvent {}

    /** @param getsShrunk whether a {@link Shrunk} will follow, with the explanation */
    record RunEnded(Engine engine, RunReport report, boolean getsShrunk) implements TestEvent {}

    /** An event of an official run's journal, if the test has a flag that logs them. */
    record Recorded(long nanos, Event event) implements TestEvent {}

    record UpstreamOutput(byte[] bytes, boolean isError) implements TestEvent {}

    /** The quiet run with which a level begins has found nothing. */
    record ModelMatched(long requests) implements TestEvent {}

    /** The warnings of a quiet run that does not fail the test. */
    record Warned(Explanations warnings) implements TestEvent {}

    record Searched(SearchResult result) implements TestEvent {}

    /** A failing run will be shrunk. If the test remembers failures, it has remembered this one. */
    record ShrinkingBegan(RunResult original) implements TestEvent {}

    /** The smallest run so far that shows the failure. */
    record FoundSmaller(ShrinkResult soFar, RunResult run) implements TestEvent {}

    /** @param race present if it fails only with stalls */
    record Shrunk(Counterexample counterexample, RunReport replay, Optional<Race> race) implements TestEvent {}

    /** A finding that belongs to no single run. */
    record Noticed(Finding finding) implements TestEvent {}

    /** Why there is another run. */
    enum Restart implements TestEvent {
        /** The test asks for several. */
        REPETITION,
        /** The last one has not tested what its level is about. */
        INCONCLUSIVE,
        /** The last one has overloaded the simulator, and one without faults shows why. */
        WITHOUT_FAULTS,
        /** The simulator gave up. */
        REAL_TIME,
        /** The nodes behave differently in the bench's JVM. */
        PROCESSES,
        /** A run has failed only in parallel with others. */
        SERIAL
    }

    /** A step is under way. */
    sealed interface Progress extends TestEvent {}

    record Running(String phase) implements Progress {}

    /** The run has its verdict. A long one takes a while until its {@link RunEnded}. */
    record Explaining(RunResult run) implements Progress {}

    /** The official run has passed, and its cost is counted before the search goes on. */
    record Profiling() implements Progress {}

    /** @param runs how many randomized runs have got a verdict */
    record Searching(long runs) implements Progress {}

    /**
     * @param operations those of the smallest run so far that fails
     * @param runs       how many candidates have been tried, with the one that is running
     */
    record Shrinking(RunResult original, long operations, int runs) implements Progress {}

    /** The step that was under way has ended. */
    record Idle() implements Progress {}
}
