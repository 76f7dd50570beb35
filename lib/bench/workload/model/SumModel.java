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
        for (List<String> batch : List.of(List.<String>of(), List.of(client.node(0)), client.turns(), client.turns())) {
            for (String node : batch) {
                long signed = DELTAS.get(added++ % DELTAS.size());
                long delta = onlyGrows ? Math.abs(signed) : signed;
                client.change(node, body("add", "delta", delta), Due.OK);
                sum += delta;
            }
            for (String node : client.turns()) {
                client.await(node, body("read"), Due.value("value", sum));
            }
        }
    }
}
