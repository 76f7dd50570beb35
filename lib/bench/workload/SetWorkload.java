package bench.workload;

import module java.base;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.SetFull;
import bench.check.UnwrittenValueChecker;
import bench.workload.backlog.SetBacklog;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.Renaming;
import bench.workload.generator.Requests;
import bench.workload.generator.StrictFinalReads;
import bench.workload.larger.NumberOperations;
import bench.workload.larger.Ranges;
import bench.workload.model.Model;
import bench.workload.model.SetModel;

/**
 * The common part of the workloads {@code broadcast} and {@code g-set}: a set that only grows, which all nodes share.
 * Clients add the elements 0, 1, 2, … and read the set. After the last addition, each client makes a final read.
 */
public abstract sealed class SetWorkload implements Workload permits Broadcast, GSet {

    final Settings settings;
    private final String addType;
    private final String elementField;
    private final String readField;
    private final Invocation finalRead;

    /**
     * @param addType      the type of the request that adds an element, such as {@code broadcast}
     * @param elementField the field of that request that has the element, such as {@code message}
     * @param readField    the field of a read's reply that has all elements, such as {@code messages}
     * @param finalRead    the operation for a final read, which only {@code broadcast} flags as final
     */
    SetWorkload(Settings settings, String addType, String elementField, String readField, Invocation finalRead) {
        this.settings = settings;
        this.addType = addType;
        this.elementField = elementField;
        this.readField = readField;
        this.finalRead = finalRead;
    }

    @Override
    public Requests requests() {
        Ranges ranges = Ranges.of("set", "value").withBacklog();
        return Requests.of(this::generator)
                .withFinalPhase(FinalPhase.ofReads(settings, finalRead, StrictFinalReads::new))
                .withLargerRuns(ranges, (_, _) -> new NumberOperations(settings, addType, newElements()))
                .renamedBy(SetWorkload::renameElement);
    }

    /** Returns a generator of additions and reads, which are equally likely. */
    private Generator generator(RandomGenerator random) {
        LongSupplier elements = newElements();
        Supplier<Invocation> add = () -> new Invocation(addType, elements.getAsLong());
        Supplier<Invocation> read = () -> new Invocation("read", null);
        return Generator.mix(random, List.of(add, read));
    }

    /** Returns a new supplier of 0, 1, 2 and so on. */
    private static LongSupplier newElements() {
        return new AtomicLong()::getAndIncrement;
    }

    private static Invocation renameElement(Renaming renaming, Invocation operation) {
        return operation.withValue(renaming.value(operation.value()));
    }

    @Override
    public Client client() {
        return Client.ofNumbers(elementField, readField, ClientStep.Reply::list);
    }

    @Override
    public Model model() {
        return new SetModel(addType, elementField, readField);
    }

    @Override
    public Checkers checkers() {
        SafetyChecker unwritten = SafetyChecker.of(history -> UnwrittenValueChecker.unwritten(history, this::accesses));
        return Checkers.of(new SetFull(addType), unwritten.and(SafetyChecker.of(ReadChecker::findRepeatedElement)));
    }

    @Override
    public Audits audits() {
        return Audits.ofBacklogs(
                history -> SetBacklog.findAll(history, settings, readField), Audits.renewing(elementField));
    }
}
