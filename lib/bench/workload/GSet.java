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
public record GSet(Settings settings) implements Workload {

    @Override
    public List<String> operations() {
        return List.of("add 7", "read nil");
    }

    @Override
    public Generator generator(RandomGenerator random) {
        return Generator.counting(random, "add");
    }

    @Override
    public Generator finalGenerator() {
        return Generator.once(settings.concurrency(), new Invocation("read", null));
    }

    @Override
    public Generator strictFinalGenerator() {
        return new StrictFinalReads(finalGenerator());
    }

    @Override
    public List<Backlog> backlogs(History history) {
        return SetBacklog.in(history, settings, "value");
    }

    @Override
    public Client client() {
        return Client.ofNumbers("element", "value", ClientStep.Reply::list);
    }

    @Override
    public Ranges ranges() {
        return Ranges.of("set", "value").withBacklog();
    }

    @Override
    public Operations largerRunOperations(Keys keys, RandomGenerator random) {
        return NumberOperations.ofSet(settings, "add");
    }

    @Override
    public void renew(ObjectNode request, LongSupplier unusedValues) {
        if (request.has("element")) {
            request.put("element", unusedValues.getAsLong());
        }
    }

    @Override
    public Model model() {
        return new SetModel("add", "element", "value");
    }

    @Override
    public Checker checker() {
        return new SetFull("add");
    }

    @Override
    public SafetyChecker safetyChecker() {
        return SafetyChecker.of(DurabilityChecker::unwritten);
    }

    @Override
    public Optional<Violation> oddReply(History history) {
        return ReadChecker.repeatedElement(history);
    }

    /** As in Maelstrom, even after a definite error the outcome of an operation counts as unknown. */
    @Override
    public boolean failsOn(String f, boolean definite) {
        return false;
    }
}
