package bench.verify;

import module java.base;
import bench.base.UsageException;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.run.TestOptions;

/**
 * What to test, and how. Begin with {@link #of}; each {@code with} method returns a changed copy.
 *
 * @param bin     the node: a script, an executable, or a command
 * @param options workload, cluster and faults. Their seed decides the official run and the search
 */
public record TestSpec(String bin, TestOptions options, List<String> args, String name, Optional<String> level,
                       Optional<EngineKind> engine, int testCount, OptionalInt randomizedRuns,
                       Optional<Duration> shrinkTime, Set<RunFlag> flags, Set<Rule> rules) {

    /** Ways in which a test can differ from a plain {@code maelstrom test}. */
    public enum Rule {
        /** There is only the official run, and no search. */
        ONCE,
        /** A runaway node or a failure in the search fails the test, even if upstream Maelstrom would accept it. */
        GRADED,
        /** No failure is remembered, and no remembered one is replayed. */
        NO_MEMORY,
        /** The search comes before a remembered failure, so that its seed repeats it. */
        SEARCH_FIRST,
        /** The search waits for Go's first race build, so that the verdict does not depend on the cache. */
        THOROUGH,
        /** Upstream Maelstrom is not the default engine, even if it is installed. */
        NO_UPSTREAM,
        /** A program that does not use the helper runs live, without timeouts and faults, for a debugger. */
        DEBUGGED
    }

    public TestSpec {
        UsageException.requireRange("--test-count", testCount, 1, 1_000_000);
        args = List.copyOf(args);
        flags = Set.copyOf(flags);
        rules = Set.copyOf(rules);
    }

    /** One official run and a search, on the default engine. */
    public static TestSpec of(String bin, TestOptions options) {
        return new TestSpec(bin, options, List.of(), options.workload(), Optional.empty(), Optional.empty(), 1,
                OptionalInt.empty(), Optional.empty(), Set.of(), Set.of());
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
        return changed(draft -> draft.level = Optional.of(other)).withName(other).with(Rule.GRADED);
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

    /** Repeats the search that had this seed. */
    public TestSpec withSearchSeed(long seed) {
        return withOptions(options.withSeed(seed)).with(Rule.SEARCH_FIRST, Rule.THOROUGH);
    }

    /** Shrinks a failing official run of the simulator, for at most this long. */
    public TestSpec withShrinkTime(Duration time) {
        return changed(draft -> draft.shrinkTime = Optional.of(time));
    }

    public TestSpec withFlags(Set<RunFlag> other) {
        return changed(draft -> draft.flags = other);
    }

    public TestSpec with(Rule... more) {
        return changed(draft -> draft.rules.addAll(List.of(more)));
    }

    public boolean has(Rule rule) {
        return rules.contains(rule);
    }

    private TestSpec changed(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new TestSpec(bin, draft.options, draft.args, draft.name, draft.level, draft.engine, draft.testCount,
                draft.randomizedRuns, draft.shrinkTime, draft.flags, draft.rules);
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
        Optional<Duration> shrinkTime = shrinkTime();
        Set<RunFlag> flags = flags();
        Set<Rule> rules = new HashSet<>(rules());
    }
}
