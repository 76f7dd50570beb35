package bench.workload.generator;

import module java.base;
import bench.workload.larger.Keys;
import bench.workload.larger.Operations;
import bench.workload.larger.Ranges;

/**
 * The generators of a workload, one for each kind of run. Begin with {@link #of}, which uses the same generator for all
 * kinds, and replace those that differ.
 *
 * @param official generates Maelstrom's own operations, until the time limit
 * @param shortRun generates those of a short run under stress, which has no time for a slow start
 * @param chaos generates those of {@code --chaos}, where a lost write must not hide among writes that time out
 * @param singleUseKeys generates operations on {@link SingleUseKeys}. It is present if a later write could otherwise
 *     hide a lost one from the audit
 * @param finalPhase what clients do after the faults are healed; empty if they do nothing more
 * @param ranges the sizes up to which a search tests the nodes in larger runs, such as the number of keys
 * @param larger makes the operations of such a larger run
 * @param renamer gives an operation other keys and values, for the shrinker. That is only possible where they are mere
 *     names: a counter's deltas are not
 */
public record Requests(
        Generator.Factory official,
        Generator.Factory shortRun,
        Generator.Factory chaos,
        Optional<Generator.Factory> singleUseKeys,
        Optional<FinalPhase> finalPhase,
        Ranges ranges,
        BiFunction<Keys, RandomGenerator, Operations> larger,
        BiFunction<Renaming, Invocation, Invocation> renamer) {

    /** Returns requests that all come from this generator, with no final phase, no ranges, and no renaming. */
    public static Requests of(Generator.Factory generator) {
        Optional<Generator.Factory> noSingleUseKeys = Optional.empty();
        Optional<FinalPhase> noFinalPhase = Optional.empty();
        BiFunction<Keys, RandomGenerator, Operations> larger = (_, random) -> asOperations(generator.create(random));
        BiFunction<Renaming, Invocation, Invocation> noRenaming = (_, operation) -> operation;
        return new Requests(
                generator, generator, generator, noSingleUseKeys, noFinalPhase, Ranges.NONE, larger, noRenaming);
    }

    /**
     * Adapts a generator so that it supplies both the reads and the writes of a larger run. {@link Operations} has no
     * clock, so the generator always gets the time 0.
     */
    private static Operations asOperations(Generator generator) {
        return thread -> generator.next(thread, 0);
    }

    public Requests underStress(Generator.Factory brief, Generator.Factory chaos) {
        return new Requests(official, brief, chaos, singleUseKeys, finalPhase, ranges, larger, renamer);
    }

    public Requests withSingleUseKeys(Generator.Factory generator) {
        return new Requests(official, shortRun, chaos, Optional.of(generator), finalPhase, ranges, larger, renamer);
    }

    public Requests withFinalPhase(FinalPhase phase) {
        return new Requests(official, shortRun, chaos, singleUseKeys, Optional.of(phase), ranges, larger, renamer);
    }

    public Requests withLargerRuns(Ranges ranges, BiFunction<Keys, RandomGenerator, Operations> larger) {
        return new Requests(official, shortRun, chaos, singleUseKeys, finalPhase, ranges, larger, renamer);
    }

    public Requests renamedBy(BiFunction<Renaming, Invocation, Invocation> renamer) {
        return new Requests(official, shortRun, chaos, singleUseKeys, finalPhase, ranges, larger, renamer);
    }
}
