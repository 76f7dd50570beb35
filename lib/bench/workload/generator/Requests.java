package bench.workload.generator;

import module java.base;
import bench.workload.larger.Keys;
import bench.workload.larger.Operations;
import bench.workload.larger.Ranges;

/**
 * What a workload's clients ask in each kind of run. Begin with {@link #of}, and add the kinds that differ.
 *
 * @param official      Maelstrom's operations, until the time limit
 * @param brief         for a short run under stress, where clients must come to the point at once
 * @param chaos         for {@code --chaos}, where a lost write must not hide among those that time out
 * @param singleUseKeys operations on {@link SingleUseKeys}, if a later write can hide a lost one from the audit
 * @param ranges        the sizes up to which a search tests the nodes, with the operations of {@code larger}
 * @param renamer       gives an operation other keys and values, where those are only names, unlike a counter's deltas
 */
public record Requests(
        Generator.Factory official,
        Generator.Factory brief,
        Generator.Factory chaos,
        Optional<Generator.Factory> singleUseKeys,
        Optional<FinalPhase> finalPhase,
        Ranges ranges,
        BiFunction<Keys, RandomGenerator, Operations> larger,
        BiFunction<Renaming, Invocation, Invocation> renamer) {

    public static Requests of(Generator.Factory official) {
        return new Requests(
                official,
                official,
                official,
                Optional.empty(),
                Optional.empty(),
                Ranges.NONE,
                (_, random) -> alike(official.create(random)),
                (_, operation) -> operation);
    }

    private static Operations alike(Generator generator) {
        return thread -> generator.next(thread, 0);
    }

    public Requests underStress(Generator.Factory brief, Generator.Factory chaos) {
        return new Requests(official, brief, chaos, singleUseKeys, finalPhase, ranges, larger, renamer);
    }

    public Requests withSingleUseKeys(Generator.Factory generator) {
        return new Requests(official, brief, chaos, Optional.of(generator), finalPhase, ranges, larger, renamer);
    }

    public Requests withFinalPhase(FinalPhase phase) {
        return new Requests(official, brief, chaos, singleUseKeys, Optional.of(phase), ranges, larger, renamer);
    }

    public Requests withLargerRuns(Ranges ranges, BiFunction<Keys, RandomGenerator, Operations> larger) {
        return new Requests(official, brief, chaos, singleUseKeys, finalPhase, ranges, larger, renamer);
    }

    public Requests renamedBy(BiFunction<Renaming, Invocation, Invocation> renamer) {
        return new Requests(official, brief, chaos, singleUseKeys, finalPhase, ranges, larger, renamer);
    }
}
