package bench.workload;

import module java.base;
import bench.check.DurabilityChecker;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.SetFull;
import bench.workload.backlog.SetBacklog;
import bench.workload.generator.FinalPhase;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.generator.StrictFinalReads;
import bench.workload.larger.NumberOperations;
import bench.workload.larger.Ranges;
import bench.workload.model.Model;
import bench.workload.model.SetModel;

/** A set that only grows. Clients add 0, 1, 2, …, read all the time, and read once more at the end. */
public abstract sealed class SetWorkload implements Workload permits Broadcast, GSet {

    final Settings settings;
    private final String add;
    private final String elementField;
    private final String readField;
    private final Invocation finalRead;

    /** Takes the type of the request that adds, its field for the element, and the field of a read's reply. */
    SetWorkload(Settings settings, String add, String elementField, String readField, Invocation finalRead) {
        this.settings = settings;
        this.add = add;
        this.elementField = elementField;
        this.readField = readField;
        this.finalRead = finalRead;
    }

    @Override
    public Requests requests() {
        return Requests.of(this::generator)
                .withFinalPhase(FinalPhase.ofReads(settings, finalRead, StrictFinalReads::new))
                .withLargerRuns(
                        Ranges.of("set", "value").withBacklog(),
                        (_, _) -> new NumberOperations(settings, add, new AtomicLong()::getAndIncrement))
                .renamedBy((names, operation) -> operation.withValue(names.value(operation.value())));
    }

    private Generator generator(RandomGenerator random) {
        AtomicLong next = new AtomicLong();
        return Generator.mix(
                random, List.of(() -> new Invocation(add, next.getAndIncrement()), () -> new Invocation("read", null)));
    }

    @Override
    public Client client() {
        return Client.ofNumbers(elementField, readField, ClientStep.Reply::list);
    }

    @Override
    public Model model() {
        return new SetModel(add, elementField, readField);
    }

    @Override
    public Checkers checkers() {
        SafetyChecker safety = SafetyChecker.of(history -> DurabilityChecker.unwritten(history, this::accesses));
        return Checkers.of(new SetFull(add), safety).withOddReply(ReadChecker::repeatedElement);
    }

    @Override
    public Audits audits() {
        return new Audits(
                history -> SetBacklog.in(history, settings, readField),
                List::of,
                Optional.empty(),
                Audits.renewing(elementField));
    }
}
