package bench.verify;

import module java.base;
import bench.base.UsageException;
import bench.engine.EngineKind;
import bench.engine.ProcessDifference;
import bench.engine.RunFlag;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.pool.NodeProgram;

/**
 * What to test, and how. Begin with {@link #of}; each {@code with} method returns a changed copy.
 *
 * @param bin           the node: a script, an executable, or a command
 * @param options       workload, cluster and faults. Their seed decides the official run and the search
 * @param asksForShrink whether the user has asked to shrink one run, with {@code --shrink} or {@code why}
 * @param shrinkTime    the user's limit for any shrinking, also for that which a test starts by itself
 */
public record TestSpec(
        String bin,
        TestOptions options,
        List<String> args,
        String name,
        Optional<String> level,
        Optional<EngineKind> engine,
        int testCount,
        OptionalInt randomizedRuns,
        boolean asksForShrink,
        Optional<Duration> shrinkTime,
        Set<RunFlag> flags,
        Policy policy,
        boolean isGraded,
        boolean avoidsUpstream,
        Optional<ProcessDifference> difference) {

    /** How long {@code --shrink} and {@code why} shrink without a {@link #shrinkTime}. The user is waiting. */
    public static final int DEFAULT_SHRINK_SECONDS = 30;

    /** Which runs a test makes besides the official one. */
    public enum Policy {
        /** None. */
        ONCE,
        /** None. A seed names the run, so once it has begun on the simulator it does not restart in real time. */
        SEEDED,
        /** None, and a program that does not use the helper runs live, without timeouts and faults, for a debugger. */
        DEBUG,
        /** A remembered failure, and then a search, which does not wait for Go's first race build. */
        QUICK,
        /** A remembered failure, and then a search whose verdict does not depend on the build cache. */
        THOROUGH,
        /** A thorough search, and only then a remembered failure, so that the seed repeats an earlier search. */
        REPEAT,
        /** A thorough search that neither replays nor remembers a failure. */
        STATELESS;

        public boolean searches() {
            return this != ONCE && this != SEEDED && this != DEBUG;
        }
    }

    public TestSpec {
        UsageException.requireRange("--test-count", testCount, 1, 1_000_000);
        args = List.copyOf(args);
        flags = Set.copyOf(flags);
    }

    /** One official run and a search, on the default engine. */
    public static TestSpec of(String bin, TestOptions options) {
        return new TestSpec(
                bin,
                options,
                List.of(),
                options.workload(),
                Optional.empty(),
                Optional.empty(),
                1,
                OptionalInt.empty(),
                false,
                Optional.empty(),
                Set.of(),
                Policy.QUICK,
                false,
                false,
                Optional.empty());
    }

    public NodeProgram program() {
        return new NodeProgram(bin, args, difference);
    }

    public TestSpec withOptions(TestOptions other) {
        return changed(draft -> draft.options = other);
    }

    /** The arguments that every node gets. */
    public TestSpec withArgs(List<String> other) {
        return changed(draft -> draft.args = other);
    }

    /** What the result calls the test. Default: the workload. */
    public TestSpec withName(String other) {
        return changed(draft -> draft.name = other);
    }

    /** Makes this the graded test of a level such as 3c. The options must be those of the level. */
    public TestSpec withLevel(String other) {
        return changed(draft -> draft.level = Optional.of(other)).withName(other).graded();
    }

    /** Uses only this engine. By default, another one takes over if the first cannot run the node. */
    public TestSpec withEngine(EngineKind kind) {
        return changed(draft -> draft.engine = Optional.of(kind));
    }

    /** How many official runs there are, with consecutive seeds. */
    public TestSpec withTestCount(int count) {
        return changed(draft -> draft.testCount = count);
    }

    /** The size of the search. By default, it depends on the test and the kind of node. */
    public TestSpec withRandomizedRuns(int count) {
        return changed(draft -> draft.randomizedRuns = OptionalInt.of(count));
    }

    public TestSpec withSeed(long seed) {
        return withOptions(options.withSeed(seed));
    }

    /** Makes only the official run, on the simulator, and leaves its failure to an {@link bench.verify.steps.Investigation}. */
    public TestSpec askingForShrink() {
        return changed(draft -> draft.asksForShrink = true);
    }

    /** Limits the real time that shrinking takes. It changes neither the steps of the test nor their engines. */
    public TestSpec withShrinkTime(Duration time) {
        return changed(draft -> draft.shrinkTime = Optional.of(time));
    }

    public TestSpec withFlags(Set<RunFlag> other) {
        return changed(draft -> draft.flags = other);
    }

    public TestSpec with(Policy other) {
        return changed(draft -> draft.policy = other);
    }

    /** Makes a quick search thorough, and leaves any other policy as it is. */
    public TestSpec thorough() {
        return policy == Policy.QUICK ? with(Policy.THOROUGH) : this;
    }

    /** A runaway node or a failure in the search fails the test, even if upstream Maelstrom would accept it. */
    public TestSpec graded() {
        return changed(draft -> draft.isGraded = true);
    }

    /** Upstream Maelstrom is not the default engine, even if it is installed. */
    public TestSpec avoidingUpstream() {
        return changed(draft -> draft.avoidsUpstream = true);
    }

    /** With a difference, the nodes are processes, even if they could share the bench's JVM. */
    public TestSpec withDifference(Optional<ProcessDifference> found) {
        return changed(draft -> draft.difference = found);
    }

    private TestSpec changed(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new TestSpec(
                bin,
                draft.options,
                draft.args,
                draft.name,
                draft.level,
                draft.engine,
                draft.testCount,
                draft.randomizedRuns,
                draft.asksForShrink,
                draft.shrinkTime,
                draft.flags,
                draft.policy,
                draft.isGraded,
                draft.avoidsUpstream,
                draft.difference);
    }

    /** A mutable copy of the settings. */
    private final class Draft {
        TestOptions options = options();
        List<String> args = args();
        String name = name();
        Optional<String> level = level();
        Optional<EngineKind> engine = engine();
        int testCount = testCount();
        OptionalInt randomizedRuns = randomizedRuns();
        boolean asksForShrink = asksForShrink();
        Optional<Duration> shrinkTime = shrinkTime();
        Set<RunFlag> flags = flags();
        Policy policy = policy();
        boolean isGraded = isGraded();
        boolean avoidsUpstream = avoidsUpstream();
        Optional<ProcessDifference> difference = difference();
    }

    /** Whether this run shows a Raft that does not serve clients yet, whose elections a level then tests alone. */
    public boolean testsElectionsAfter(RunResult run) {
        if (level.isEmpty() || !options.checksRaft() || policy == Policy.DEBUG || asksForShrink) {
            return false;
        }
        return run.cause().shownBy(run.verdicts()).values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .flatMap(violation -> violation.operations().stream())
                .anyMatch(op -> op.error() != null && op.error().isNotSupported());
    }
}
