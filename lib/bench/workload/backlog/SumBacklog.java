package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.workload.ClientStep;
import bench.workload.CounterTotal;
import bench.workload.Settings;

/**
 * How far a node's value of a counter is from the sum of the additions. It begins with the node's final read, and
 * follows the reads that the bench makes after the test.
 */
public final class SumBacklog implements Backlog {

    private final String node;
    private final Op finalRead;
    private final CounterTotal total;

    /** The value that the node has returned most recently. */
    private long latestValue;

    private SumBacklog(String node, Op finalRead, CounterTotal total) {
        this.node = node;
        this.finalRead = finalRead;
        this.total = total;
        this.latestValue = ((Number) finalRead.value()).longValue();
    }

    /**
     * Returns the backlog of each node that has a wrong value in the last round of final reads, sorted by node. If a
     * node has several wrong reads, uses the earliest.
     */
    public static List<Backlog> findAll(History history, Settings settings) {
        List<Op> ops = history.clientOps().toList();
        CounterTotal total = CounterTotal.of(ops);
        List<Op> lastRoundNewestFirst = ops.reversed().stream().takeWhile(Op::isFinal).toList();

        Map<String, Backlog> byNode = new TreeMap<>();
        for (Op op : lastRoundNewestFirst) {
            if (op.isOk() && op.f().equals("read")) {
                SumBacklog backlog = new SumBacklog(settings.nodeOf(op.process()), op, total);
                if (backlog.size() > 0) {
                    byNode.put(backlog.node, backlog);
                }
            }
        }
        return List.copyOf(byNode.values());
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return total.distanceToAcceptable(latestValue);
    }

    @Override
    public ClientStep.Ask request() {
        return new ClientStep.Ask(ClientStep.request("read"), "value", this::onReply);
    }

    private ClientStep onReply(ClientStep.Reply reply) {
        latestValue = reply.integer();
        return new ClientStep.Done(null);
    }

    /** Returns the violation of the final read, with one more sentence on what the node has returned since. */
    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (size() == 0) {
            return Optional.empty();
        }
        Violation wrongTotal = total.violationFor(finalRead);
        String waited = Times.seconds(waitedNanos);
        String noProgress = "%s later, %s read %d, and made no progress.".formatted(waited, node, latestValue);
        Violation.Proof proof = clients -> append(wrongTotal.proof().lines(clients), noProgress);
        return Optional.of(new Violation(wrongTotal.anomaly(), wrongTotal.values(), wrongTotal.operations(), proof));
    }

    private static List<String> append(List<String> lines, String lastLine) {
        return Stream.concat(lines.stream(), Stream.of(lastLine)).toList();
    }
}
