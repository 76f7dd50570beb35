package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.workload.ClientStep;
import bench.workload.CounterTotal;
import bench.workload.Settings;

/** The difference between a node's final read of a counter and the sum of the additions. */
public final class SumBacklog implements Backlog {

    private final String node;
    private final Op read;
    private final CounterTotal total;
    private long value;

    private SumBacklog(String node, Op read, CounterTotal total) {
        this.node = node;
        this.read = read;
        this.total = total;
        this.value = ((Number) read.value()).longValue();
    }

    /** The backlog of each node that has one, after the last round of final reads. */
    public static List<Backlog> in(History history, Settings settings) {
        List<Op> ops = history.clientOps().toList();
        CounterTotal total = CounterTotal.of(ops);
        Map<String, Backlog> byNode = new TreeMap<>();
        ops.reversed().stream()
                .takeWhile(Op::isFinal)
                .filter(op -> op.isOk() && op.f().equals("read"))
                .map(read -> new SumBacklog(settings.nodeOf(read.process()), read, total))
                .filter(backlog -> backlog.size() > 0)
                .forEach(backlog -> byNode.put(backlog.node, backlog));
        return List.copyOf(byNode.values());
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return total.distance(value);
    }

    @Override
    public ClientStep.Ask request() {
        return new ClientStep.Ask(
                ClientStep.request("read"),
                "value",
                reply -> {
                    value = reply.integer();
                    return new ClientStep.Done(null);
                });
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (size() == 0) {
            return Optional.empty();
        }
        Violation wrong = total.violatedBy(read);
        String later = "%s later, %s read %d, and made no progress.".formatted(Times.seconds(waitedNanos), node, value);
        return Optional.of(
                new Violation(
                        wrong.anomaly(),
                        wrong.values(),
                        wrong.operations(),
                        clients -> Stream.concat(wrong.proof().lines(clients).stream(), Stream.of(later)).toList()));
    }
}
