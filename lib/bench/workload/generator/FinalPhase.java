package bench.workload.generator;

import module java.base;
import bench.history.Op;
import bench.workload.Settings;

/**
 * What a workload's clients do at the end of a run, after the faults are healed and the nodes have had time to recover.
 * Usually they read everything once more, so that the checker can see what was lost.
 *
 * @param official makes the generator of Maelstrom's own final operations
 * @param strict makes the generator for a run under stress, in which the order of the final operations must not hide
 *     what a node lacks
 * @param finalOperationsForScenario given the operations of a scenario, returns the final operations with which one
 *     client sees all that a correct node has kept
 * @param isFirstOperation recognizes the first operation of the phase, for a workload that does not flag them as final
 */
public record FinalPhase(
        Supplier<Generator> official,
        Supplier<Generator> strict,
        UnaryOperator<List<Invocation>> finalOperationsForScenario,
        Predicate<Op> isFirstOperation) {

    /**
     * Returns a phase in which each client invokes this read once.
     *
     * @param makeStrict wraps the generator for a run under stress, and may add further reads
     */
    public static FinalPhase ofReads(Settings settings, Invocation read, UnaryOperator<Generator> makeStrict) {
        Supplier<Generator> official = () -> new DealtOperations(settings.concurrency(), List.of(read));
        Supplier<Generator> strict = () -> makeStrict.apply(official.get());
        UnaryOperator<List<Invocation>> ofScenario = _ -> List.of(Invocation.FINAL_READ);
        Predicate<Op> beginsWith = _ -> false; // no special operation begins this phase
        return new FinalPhase(official, strict, ofScenario, beginsWith);
    }

    /** Returns a phase in which the first client of each node invokes these operations, which are flagged as final. */
    public static FinalPhase onEachNode(Settings settings, List<Invocation> operations) {
        int nodes = settings.nodes().size();
        List<Invocation> deck = operations.stream().flatMap(each -> Collections.nCopies(nodes, each).stream()).toList();
        Supplier<Generator> dealt = () -> new DealtOperations(nodes, deck);
        return new FinalPhase(dealt, dealt, _ -> operations, _ -> false);
    }
}
