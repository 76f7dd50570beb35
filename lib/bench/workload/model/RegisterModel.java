package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.history.OpError;
import bench.workload.model.Expected.Kind;

/**
 * The sequential reference {@link Model} of the workload {@code lin-kv}: a map whose keys can be read, written, and
 * changed by compare-and-set (CAS). The store is linearizable, so no read may lag.
 */
public final class RegisterModel implements Model {

    /** Beyond the small integers that Java and Python cache. A node that compares by identity then fails its CAS. */
    private static final int LARGE_VALUE = 1_000;

    private static final Expected CAS_OF_OTHER_VALUE = Expected.error(Kind.CHANGE, OpError.PRECONDITION_FAILED);

    /** A CAS of a missing key must say that the key does not exist. "Precondition failed" gets only a warning. */
    private static final Expected CAS_OF_MISSING_KEY =
            Expected.error(Kind.CHANGE, OpError.KEY_DOES_NOT_EXIST)
                    .tolerating(reply -> CAS_OF_OTHER_VALUE.accepts().test(reply.get("code")));

    /** A read of a missing key must say that the key does not exist. A successful read of null gets only a warning. */
    private static final Expected READ_OF_MISSING_KEY =
            Expected.error(Kind.READ, OpError.KEY_DOES_NOT_EXIST).tolerating(body("read_ok", "value", null)::equals);

    private final Map<Object, Object> values = new HashMap<>();

    /** Takes each key through the same changes on different nodes, and reads it on all nodes after each change. */
    @Override
    public void exercise(QuietClient client) {
        int keyCount = client.roundRobinNodes().size();
        for (int key = 0; key < keyCount; key++) {
            String firstNode = client.nodeForTurn(key);
            String secondNode = client.nodeForTurn(key + 1);
            String thirdNode = client.nodeForTurn(key + 2);
            casAndRead(client, firstNode, key, 0, 1); // fails, because the key does not exist
            writeAndRead(client, firstNode, key, 3);
            casAndRead(client, secondNode, key, 1, 2); // fails, because the value is 3
            casAndRead(client, thirdNode, key, 3, 0);
            writeAndRead(client, secondNode, key, LARGE_VALUE + key);
            casAndRead(client, firstNode, key, LARGE_VALUE + key, key);
        }

        // Each key now has a value of its own, which the changes of later keys must not have touched.
        for (int key = 0; key < keyCount; key++) {
            readEverywhere(client, key);
        }
    }

    private static void writeAndRead(QuietClient client, String node, long key, long value) {
        client.sendUntilAccepted(node, body("write", "key", key, "value", value));
        readEverywhere(client, key);
    }

    private static void casAndRead(QuietClient client, String node, long key, long from, long to) {
        client.sendUntilAccepted(node, body("cas", "key", key, "from", from, "to", to));
        readEverywhere(client, key);
    }

    private static void readEverywhere(QuietClient client, long key) {
        for (String node : client.nodes()) {
            client.sendUntilAccepted(node, body("read", "key", key));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (!isWellFormed(request)) {
            return Optional.empty();
        }
        Object current = values.get(request.get("key"));
        return switch (request.type()) {
            case "read" -> Optional.of(expectRead(current));
            case "cas" -> Optional.of(expectCas(current, request.get("from")));
            default -> Optional.of(Expected.ACKNOWLEDGED_CHANGE); // a write
        };
    }

    private static boolean isWellFormed(Request request) {
        return switch (request.type()) {
            case "read" -> hasIntegers(request, "key");
            case "write" -> hasIntegers(request, "key", "value");
            case "cas" -> hasIntegers(request, "key", "from", "to");
            default -> false;
        };
    }

    private static boolean hasIntegers(Request request, String... fields) {
        return Stream.of(fields).map(request::get).allMatch(Long.class::isInstance);
    }

    /** @param current the value of the key, or null if the key does not exist */
    private static Expected expectRead(Object current) {
        return current == null ? READ_OF_MISSING_KEY : Expected.exactly(Kind.READ, "value", current);
    }

    /** @param current the value of the key, or null if the key does not exist */
    private static Expected expectCas(Object current, Object from) {
        if (current == null) {
            return CAS_OF_MISSING_KEY;
        }
        return current.equals(from) ? Expected.ACKNOWLEDGED_CHANGE : CAS_OF_OTHER_VALUE;
    }

    @Override
    public void apply(Exchange exchange) {
        Request request = exchange.request();
        switch (request.type()) {
            case "write" -> values.put(request.get("key"), request.get("value"));
            case "cas" -> values.replace(request.get("key"), request.get("from"), request.get("to"));
            default -> {}
        }
    }

    /** Returns the changes of the same key. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        Object key = failed.request().get("key");
        return changes.stream().filter(change -> change.request().get("key").equals(key)).toList();
    }

    /** Returns the change that gave the key its value, unless the wrong reply is that to a write. */
    @Override
    public Optional<MissedWrite> missedWrite(Exchange failed, List<Exchange> changes) {
        List<Exchange> writes = causes(failed, changes).stream().filter(change -> change.end().isOk()).toList();
        if (writes.isEmpty() || failed.request().type().equals("write")) {
            return Optional.empty();
        }
        Object key = failed.request().get("key");
        return Optional.of(writes.getLast().missedBy(failed, KeyAccess.write(key, values.get(key))));
    }
}
