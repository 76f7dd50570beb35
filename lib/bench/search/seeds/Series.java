package bench.search.seeds;

import module java.base;
import bench.run.TestOptions;

/**
 * The numbered runs of {@code --seeds} or of a soak. A number means the same run on every machine.
 *
 * @param runs      the run with each number, from 1
 * @param first     the number of the run that also stands for what follows
 * @param checks    the quiet or official runs that a node must pass once
 * @param objection what fails the node without any failing run
 */
public record Series(LongFunction<Run> runs, long first, List<Run> checks, Optional<Tally.Failure> objection) {

    /** Where a run comes from, which decides how strictly it is judged. */
    public enum Origin {
        /** The user has asked for it, so every checker counts. */
        REQUEST,
        /** Only in versions 1 to 4: a short run whose faults can keep a correct node from serving some request. */
        STARVING_FAULTS,
        /** It is a variant, which may be too short for the stats checker. */
        VARIANT,
        /** It counts as in the search of a test: only if it shows a bug. */
        SEARCH,
        /** The same, for a node whose ids are so long that a single duplicate can be chance. */
        SEARCH_OF_LONG_IDS
    }

    public record Run(TestOptions test, Origin origin) {}

    public static Series of(Variants variants) {
        return new Series(variants::run, 1, List.of(), Optional.empty());
    }
}
