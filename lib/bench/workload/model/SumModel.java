package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;

/** A counter. Reads may lag. */
public record SumModel(boolean onlyGrows) implements Model {

    /** Within the range of Maelstrom's clients. Equal ones in a row must all count. */
    private static final List<Long> DELTAS = List.of(3L, 1L, 1L, -4L, 0L, 2L, -2L);

    @Override
    public void exercise(QuietClient client) {
        long sum = 0;
        int added = 0;
        int all = client.turns().size();
        // A sum does not tell which addition it lacks. So short batches come first, whose trace can show them all.
        for (int batch : List.of(0, 1, 2, 2, 2, 3, 3, all, all)) {
            client.forgetChanges();
            for (int i = 0; i < batch; i++, added++) {
                long signed = DELTAS.get(added % DELTAS.size());
                long delta = onlyGrows ? Math.abs(signed) : signed;
                // The second node begins, so that the first reads have idle nodes both before and after it.
                client.change(client.node(added + 1), body("add", "delta", delta), Due.OK);
                sum += delta;
            }
            for (String node : batch < all ? client.nodes() : client.turns()) {
                client.await(node, body("read"), Due.value("value", sum));
            }
        }
    }
}
