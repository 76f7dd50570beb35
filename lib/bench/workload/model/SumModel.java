package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Kind;

/**
 * The sequential reference {@link Model} of the workloads {@code g-counter} and {@code pn-counter}: the sum of all
 * additions. Reads may lag.
 */
public final class SumModel implements Model {

    /**
     * The script adds these in turn. They are within the range that Maelstrom's clients use. Two equal ones follow each
     * other, to catch a node that takes the second for a duplicate.
     */
    private static final List<Long> DELTAS = List.of(3L, 1L, 1L, -4L, 0L, 2L, -2L);

    /**
     * How many additions the script makes between its first reads. A wrong sum does not tell which addition it lacks,
     * so short batches come first: a trace can show all of their additions.
     */
    private static final List<Integer> SHORT_BATCH_SIZES = List.of(0, 1, 2, 2, 2, 3, 3);

    /** How many batches follow in which every node gets an addition. With two, each node adds more than once. */
    private static final int FULL_BATCHES = 2;

    private final boolean onlyGrows;
    private long sum;
    private int additions;

    /** For each node, how many additions there were at its last correct read. */
    private final Map<String, Integer> additionsAtLastRead = new HashMap<>();

    /** @param onlyGrows true for {@code g-counter}, whose clients add no negative numbers */
    public SumModel(boolean onlyGrows) {
        this.onlyGrows = onlyGrows;
    }

    @Override
    public void exercise(QuietClient client) {
        for (int batchSize : SHORT_BATCH_SIZES) {
            addBatch(client, batchSize);
            readFrom(client, client.nodes());
        }
        for (int batch = 0; batch < FULL_BATCHES; batch++) {
            addBatch(client, client.roundRobinNodes().size());
            readFrom(client, client.roundRobinNodes());
        }
    }

    private void addBatch(QuietClient client, int batchSize) {
        for (int i = 0; i < batchSize; i++) {
            long signedDelta = DELTAS.get(additions % DELTAS.size());
            long delta = onlyGrows ? Math.abs(signedDelta) : signedDelta;
            // Begins with the second node, so that the reads which follow ask idle nodes before and after the writer.
            String node = client.nodeForTurn(additions + 1);
            client.sendUntilAccepted(node, body("add", "delta", delta));
        }
    }

    private static void readFrom(QuietClient client, List<String> nodes) {
        for (String node : nodes) {
            client.sendUntilAccepted(node, body("read"));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (request.type().equals("read")) {
            return Optional.of(Expected.exactly(Kind.LAGGING_READ, "value", sum));
        }
        boolean isAddition = request.type().equals("add") && isAllowedDelta(request.get("delta"));
        return isAddition ? Optional.of(Expected.ACKNOWLEDGED_CHANGE) : Optional.empty();
    }

    private boolean isAllowedDelta(Object value) {
        return value instanceof Long delta && (delta >= 0 || !onlyGrows);
    }

    @Override
    public void apply(Exchange exchange) {
        Request request = exchange.request();
        if (request.type().equals("add")) {
            sum += (Long) request.get("delta");
            additions++;
        } else {
            additionsAtLastRead.put(request.node(), additions);
        }
    }

    /** Returns the additions since the node's last correct read. If there are none, returns all additions. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        int alreadyRead = additionsAtLastRead.getOrDefault(failed.node(), 0);
        List<Exchange> unread = changes.subList(alreadyRead, changes.size());
        return unread.isEmpty() ? changes : unread;
    }

    /** A read proves the election here, because this script begins with reads. */
    @Override
    public boolean provesElection(Expected served) {
        return !served.isChange();
    }
}
