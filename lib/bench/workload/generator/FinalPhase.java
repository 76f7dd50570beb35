package bench.workload.generator;

import module java.base;
import bench.history.Op;
import bench.workload.Settings;

/**
 * What clients do after the faults are healed, and the nodes have had time to recover.
 *
 * @param strict     for a run under stress, where no luck in the order of operations may hide what a node lacks
 * @param ofScenario given a scenario's operations, what one client must do to see all that a correct node has kept
 * @param beginsWith recognizes the first operation of a phase whose operations are not flagged as final
 */
public record FinalPhase(
        Supplier<Generator> official,
        Supplier<Generator> strict,
        UnaryOperator<List<Invocation>> ofScenario,
        Predicate<Op> beginsWith) {

    /** Each client reads once. Under stress, {@code stricter} may add further reads. */
    public static FinalPhase ofReads(Settings settings, Invocation read, UnaryOperator<Generator> stricter) {
        Supplier<Generator> reads = () -> Generator.deal(settings.concurrency(), List.of(read));
        return new FinalPhase(
                reads, () -> stricter.apply(reads.get()), _ -> List.of(Invocation.FINAL_READ), _ -> false);
    }
}
