package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.workload.model.Expected.Kind;

/** A map of registers. Nothing may lag. */
public final class RegisterModel implements Model {

    private static final Expected OTHER_VALUE = Expected.error(Kind.CHANGE, RegisterCall.PRECONDITION_FAILED);
    private static final Expected NO_KEY_TO_CHANGE =
            Expected.error(Kind.CHANGE, RegisterCall.NO_SUCH_KEY)
                    .warningOf(reply -> OTHER_VALUE.accepts().test(reply.get("code")));
    private static final Expected NO_KEY_TO_READ =
            Expected.error(Kind.READ, RegisterCall.NO_SUCH_KEY).warningOf(body("read_ok", "value", null)::equals);

    private final Map<Object, Object> values = new HashMap<>();

    @Override
    public void exercise(QuietClient client) {
        int keys = client.turns().size();
        for (int key = 0; key < keys; key++) {
            cas(client, client.node(key), key, 0, 1);
            write(client, client.node(key), key, 3);
            cas(client, client.node(key + 1), key, 1, 2);
            cas(client, client.node(key + 2), key, 3, 0);
            write(client, client.node(key + 1), key, 1_000 + key); // beyond the numbers that Java and Python cache
            cas(client, client.node(key), key, 1_000 + key, key);
        }
        for (int key = 0; key < keys; key++) {
            readEverywhere(client, key);
        }
    }

    private static void write(QuietClient client, String node, long key, long value) {
        client.ask(node, body("write", "key", key, "value", value));
        readEverywhere(client, key);
    }

    private static void cas(QuietClient client, String node, long key, long from, long to) {
        client.ask(node, body("cas", "key", key, "from", from, "to", to));
        readEverywhere(client, key);
    }

    private static void readEverywhere(QuietClient client, long key) {
        client.nodes().forEach(node -> client.ask(node, body("read", "key", key)));
    }

    @Override
    public Optional<Expected> expect(Request request) {
        Object value = values.get(request.get("key"));
        return switch (request.type()) {
            case "read" ->
                    withNumbers(request, "key")
                            .map(_ -> value == null ? NO_KEY_TO_READ : Expected.value(Kind.READ, "value", value));
            case "write" -> withNumbers(request, "key", "value").map(_ -> Expected.ACKNOWLEDGED_CHANGE);
            case "cas" -> withNumbers(request, "key", "from", "to").map(cas -> ofCas(value, cas.get("from")));
            default -> Optional.empty();
        };
    }

    /** The request, if each of these fields is an integer. */
    private static Optional<Request> withNumbers(Request request, String... fields) {
        return Stream.of(fields).map(request::get).allMatch(Long.class::isInstance)
                ? Optional.of(request)
                : Optional.empty();
    }

    private static Expected ofCas(Object value, Object from) {
        if (value == null) {
            return NO_KEY_TO_CHANGE;
        }
        return value.equals(from) ? Expected.ACKNOWLEDGED_CHANGE : OTHER_VALUE;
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

    /** The changes of the same key. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return changes.stream()
                .filter(change -> change.request().get("key").equals(failed.request().get("key")))
                .toList();
    }
}
