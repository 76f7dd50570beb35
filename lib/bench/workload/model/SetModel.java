package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Kind;

/** A set that only grows. Reads may lag, and may list the elements in any order. */
public final class SetModel implements Model {

    private final String addType;
    private final String addField;
    private final String readField;
    private final SortedSet<Long> set = new TreeSet<>();

    public SetModel(String addType, String addField, String readField) {
        this.addType = addType;
        this.addField = addField;
        this.readField = readField;
    }

    @Override
    public void exercise(QuietClient client) {
        for (List<String> batch : List.of(List.<String>of(), List.of(client.node(0)), client.turns())) {
            for (String node : batch) {
                long element = set.size() ^ 1; // 1, 0, 3, 2, …: nobody promises an order
                client.ask(node, body(addType, addField, element));
            }
            client.turns().forEach(node -> client.ask(node, body("read")));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (request.type().equals("read")) {
            return Optional.of(Expected.like(Kind.LAGGING_READ, readField, List.copyOf(set), this::isWholeSet));
        }
        return request.type().equals(addType) && request.get(addField) instanceof Long
                ? Optional.of(Expected.ACKNOWLEDGED_CHANGE)
                : Optional.empty();
    }

    private boolean isWholeSet(Object read) {
        return read == null ? set.isEmpty() : read instanceof List<?> elements && new HashSet<>(elements).equals(set);
    }

    @Override
    public void apply(Exchange exchange) {
        if (exchange.request().type().equals(addType)) {
            set.add((Long) exchange.request().get(addField));
        }
    }

    /** The first addition that a read has missed, or else all of them. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        if (!(failed.reply().get(readField) instanceof List<?> elements)) {
            return changes;
        }
        return changes.stream()
                .filter(change -> !elements.contains(change.request().get(addField)))
                .findFirst()
                .map(List::of)
                .orElse(changes);
    }
}
