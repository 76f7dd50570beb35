package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.check.linear.RegisterCall;

/** A map of registers. Nothing may lag. */
public final class RegisterModel implements Model {

    private static final Due NO_SUCH_KEY = Due.error(RegisterCall.NO_SUCH_KEY);
    private static final Due OTHER_VALUE = Due.error(RegisterCall.PRECONDITION_FAILED);

    private final Map<Long, Long> values = new HashMap<>();

    @Override
    public void exercise(QuietClient client) {
        int keys = client.turns().size();
        for (int key = 0; key < keys; key++) {
            client.forgetChanges();
            cas(client, client.node(key), key, 0, 1);
            write(client, client.node(key), key, 3);
            cas(client, client.node(key + 1), key, 1, 2);
            cas(client, client.node(key + 2), key, 3, 0);
            write(client, client.node(key + 1), key, 1_000 + key); // beyond the numbers that Java and Python cache
            cas(client, client.node(key), key, 1_000 + key, key);
        }
        client.forgetChanges();
        for (int key = 0; key < keys; key++) {
            readEverywhere(client, key);
        }
    }

    private void write(QuietClient client, String node, long key, long value) {
        client.change(node, body("write", "key", key, "value", value), Due.OK);
        values.put(key, value);
        readEverywhere(client, key);
    }

    private void cas(QuietClient client, String node, long key, long from, long to) {
        Due due = NO_SUCH_KEY.warningOf(reply -> OTHER_VALUE.accepts().test(reply.get("code")));
        if (values.containsKey(key)) {
            due = values.replace(key, from, to) ? Due.OK : OTHER_VALUE;
        }
        client.change(node, body("cas", "key", key, "from", from, "to", to), due);
        readEverywhere(client, key);
    }

    private void readEverywhere(QuietClient client, long key) {
        Due due = values.containsKey(key) ? Due.value("value", values.get(key))
                : NO_SUCH_KEY.warningOf(body("read_ok", "value", null)::equals);
        client.nodes().forEach(node -> client.ask(node, body("read", "key", key), due));
    }
}
