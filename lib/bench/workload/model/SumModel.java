package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Kind;

/** A counter. Reads may lag. */
public final class SumModel implements Model {

    /** Within the range of Maelstrom's clients. Equal ones in a row must all count. */
    private static final List<Long> DELTAS = List.of(3L, 1L, 1L, -4L, 0L, 2L, -2L);

    private final boolean onlyGrows;
    private long sum;
    private int additions;

    /** For each node, how many additions there were at its last correct read. */
    private final Map<String, Integer> additionsRead = new HashMap<>();

    public SumModel(boolean onlyGrows) {
        this.onlyGrows = onlyGrows;
    }

    @Override
    public void exercise(QuietClient client) {
        int all = client.turns().size();
        // A sum does not tell which addition it lacks. So short batches come first, whose trace can show them all.
        for (int batch : List.of(0, 1, 2, 2, 2, 3, 3, all, all)) {
            for (int i = 0; i < batch; i++) {
                long signed = DELTAS.get(additions % DELTAS.size());
                // The second node begins, so that the first reads have idle nodes both before and after it.
                client.ask(client.node(additions + 1), body("add", "delta", onlyGrows ? Math.abs(signed) : signed));
            }
            for (String node : batch < all ? client.nodes() : client.turns()) {
                client.ask(node, body("read"));
            }
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (request.type().equals("read")) {
            return Optional.of(Expected.value(Kind.LAGGING_READ, "value", sum));
        }
        return request.type().equals("add") && request.get("delta") instanceof Long delta && (delta >= 0 || !onlyGrows)
                ? Optional.of(Expected.ACKNOWLEDGED_CHANGE)
                : Optional.empty();
    }

    @Override
    public void apply(Exchange exchange) {
        if (exchange.request().type().equals("add")) {
            sum += (Long) exchange.request().get("delta");
            additions++;
        } else {
            additionsRead.put(exchange.node(), additions);
        }
    }

    /** The additions since the node's last correct read, or else all of them. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        List<Exchange> unread = changes.subList(additionsRead.getOrDefault(failed.node(), 0), changes.size());
        return unread.isEmpty() ? changes : unread;
    }

    @Override
    public boolean provesElection(Expected served) {
        return !served.isChange();
    }
}
