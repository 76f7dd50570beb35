package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;

/**
 * A map of registers or of lists, in which each transaction does its steps in order. Where reads may lag, that excuses
 * only transactions that write nothing: the others read new keys, or what they have written themselves.
 */
public final class TxnModel implements Model {

    /** Two writes that are closer in time may get the same timestamp, and then either may win. */
    private static final Duration TIE = Duration.ofMillis(1_100);
    private static final int MIN_ROUNDS = 4;

    private final boolean ofLists;
    private final boolean mayLag;
    private final Map<Object, List<Object>> writes = new HashMap<>();

    public TxnModel(boolean ofLists, boolean mayLag) {
        this.ofLists = ofLists;
        this.mayLag = mayLag;
    }

    @Override
    public void exercise(QuietClient client) {
        for (int round = 0; round < Math.max(MIN_ROUNDS, client.nodes().size()); round++) {
            long x = 2L * round;
            long y = x + 1;
            client.forgetChanges();
            List<List<List<Object>>> changes = List.of(
                    List.of(read(x), write(x, 5), read(x)),
                    List.of(write(y, 4), read(y), write(y, 3), read(y)),
                    List.of(write(x, 2), write(y, 6)),
                    List.of(write(x, 1), read(x)));
            for (int i = 0; i < changes.size(); i++) {
                client.change(client.node(round + i / 2), body("txn", "txn", changes.get(i)), apply(changes.get(i)));
                readEverywhere(client, List.of(read(x), read(y), read(0)));
                client.pause(TIE);
            }
        }
    }

    private void readEverywhere(QuietClient client, List<List<Object>> reads) {
        for (String node : client.nodes()) {
            if (mayLag) {
                client.await(node, body("txn", "txn", reads), apply(reads));
            } else {
                client.ask(node, body("txn", "txn", reads), apply(reads));
            }
        }
    }

    private Due apply(List<List<Object>> txn) {
        List<List<Object>> done = new ArrayList<>();
        for (List<Object> step : txn) {
            List<Object> written = writes.computeIfAbsent(step.get(1), _ -> new ArrayList<>());
            if (step.getLast() != null) {
                written.add(step.getLast());
                done.add(step);
            } else if (written.isEmpty()) {
                done.add(step);
            } else {
                done.add(List.of("r", step.get(1), ofLists ? List.copyOf(written) : written.getLast()));
            }
        }
        return Due.like("txn", done, actual -> done.equals(ofLists ? emptyAsNull(actual) : actual));
    }

    /** A list without appends may be read as null or as empty. */
    private static Object emptyAsNull(Object value) {
        if (value instanceof List<?> items) {
            return items.isEmpty() ? null : items.stream().map(TxnModel::emptyAsNull).toList();
        }
        return value;
    }

    private static List<Object> read(long key) {
        return Arrays.asList("r", key, null);
    }

    private List<Object> write(long key, long value) {
        return List.of(ofLists ? "append" : "w", key, value);
    }
}
