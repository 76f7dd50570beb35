package bench.workload;

import module java.base;
import bench.check.Checker;
import bench.check.DurabilityChecker;
import bench.check.ReadChecker;
import bench.check.SafetyChecker;
import bench.check.SetFull;
import bench.check.Violation;
import bench.history.History;
import bench.workload.larger.Keys;
import bench.workload.larger.NumberOperations;
import bench.workload.larger.Operations;
import bench.workload.larger.Ranges;
import bench.workload.model.Model;
import bench.workload.model.SetModel;
import tools.jackson.databind.node.ObjectNode;

/** A set that only grows. Clients add 0, 1, 2, …, read all the time, and read once more at the end. */
public abstract sealed class SetWorkload implements Workload permits Broadcast, GSet {

    final Settings settings;
    private final String add;
    private final String elementField;
    private final String readField;

    /** Takes the type of the request that adds, its field for the element, and the field of a read's reply. */
    SetWorkload(Settings settings, String add, String elementField, String readField) {
        this.settings = settings;
        this.add = add;
        this.elementField = elementField;
        this.readField = readField;
    }

    @Override
    public List<String> operations() {
        return List.of(add + " 7", "read nil");
    }

    @Override
    public Generator generator(RandomGenerator random) {
        AtomicLong next = new AtomicLong();
        return Generator.mix(random, List.of(
                () -> new Invocation(add, next.getAndIncrement()),
                () -> new Invocation("read", null)));
    }

    @Override
    public Generator strictFinalGenerator() {
        return new StrictFinalReads(finalGenerator());
    }

    @Override
    public List<Backlog> backlogs(History history) {
        return SetBacklog.in(history, settings, readField);
    }

    @Override
    public Client client() {
        return Client.ofNumbers(elementField, readField, ClientStep.Reply::list);
    }

    @Override
    public Ranges ranges() {
        return Ranges.of("set", "value").withBacklog();
    }

    @Override
    public Operations largerRunOperations(Keys keys, RandomGenerator random) {
        return new NumberOperations(settings, add, new AtomicLong()::getAndIncrement);
    }

    @Override
    public void renew(ObjectNode request, LongSupplier unusedValues) {
        if (request.has(elementField)) {
            request.put(elementField, unusedValues.getAsLong());
        }
    }

    @Override
    public Invocation renamed(Invocation operation, LongUnaryOperator keys, LongUnaryOperator values) {
        return operation.withValue(Renaming.apply(values, operation.value()));
    }

    @Override
    public Model model() {
        return new SetModel(add, elementField, readField);
    }

    @Override
    public Checker checker() {
        return new SetFull(add);
    }

    @Override
    public SafetyChecker safetyChecker() {
        return SafetyChecker.of(DurabilityChecker::unwritten);
    }

    @Override
    public Optional<Violation> oddReply(History history) {
        return ReadChecker.repeatedElement(history);
    }
}
