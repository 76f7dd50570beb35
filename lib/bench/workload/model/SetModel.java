package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.workload.model.Expected.Kind;

/**
 * The sequential reference {@link Model} of the workloads {@code broadcast} and {@code g-set}: a set that only grows.
 * Reads may lag, and may list the elements in any order.
 */
public final class SetModel implements Model {

    private final String addType;
    private final String elementField;
    private final String readField;
    private final SortedSet<Long> elements = new TreeSet<>();

    /**
     * @param addType      the type of the request that adds an element, such as {@code broadcast}
     * @param elementField the field of that request that has the element, such as {@code message}
     * @param readField    the field of a read's reply that has all elements, such as {@code messages}
     */
    public SetModel(String addType, String elementField, String readField) {
        this.addType = addType;
        this.elementField = elementField;
        this.readField = readField;
    }

    /** Reads the empty set, then a set of one element, and then a set to which every node has added. */
    @Override
    public void exercise(QuietClient client) {
        readEverywhere(client);

        addNextElement(client, client.nodeForTurn(0));
        readEverywhere(client);

        for (String node : client.roundRobinNodes()) {
            addNextElement(client, node);
        }
        readEverywhere(client);
    }

    /** Adds the next of 1, 0, 3, 2, 5, 4, … A node must not rely on ascending elements, which nobody promises. */
    private void addNextElement(QuietClient client, String node) {
        long element = elements.size() ^ 1; // flipping the lowest bit swaps each pair of neighbours
        client.sendUntilAccepted(node, body(addType, elementField, element));
    }

    private static void readEverywhere(QuietClient client) {
        for (String node : client.roundRobinNodes()) {
            client.sendUntilAccepted(node, body("read"));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (request.type().equals("read")) {
            return Optional.of(
                    Expected.matching(Kind.LAGGING_READ, readField, List.copyOf(elements), this::isWholeSet));
        }
        boolean isAddition = request.type().equals(addType) && request.get(elementField) instanceof Long;
        return isAddition ? Optional.of(Expected.ACKNOWLEDGED_CHANGE) : Optional.empty();
    }

    /** Whether the result of a read has exactly the elements of the set. Null stands for the empty set. */
    private boolean isWholeSet(Object result) {
        if (result == null) {
            return elements.isEmpty();
        }
        return result instanceof List<?> returned && new HashSet<>(returned).equals(elements);
    }

    @Override
    public void apply(Exchange exchange) {
        Request request = exchange.request();
        if (request.type().equals(addType)) {
            elements.add((Long) request.get(elementField));
        }
    }

    /** Returns the first addition that a read has missed. If it has missed none, returns all additions. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return firstMissedAddition(failed, changes).map(List::of).orElse(changes);
    }

    @Override
    public Optional<MissedWrite> missedWrite(Exchange failed, List<Exchange> changes) {
        return firstMissedAddition(failed, changes)
                .map(addition -> addition.missedBy(failed, KeyAccess.ofElement(addition.request().get(elementField))));
    }

    private Optional<Exchange> firstMissedAddition(Exchange failed, List<Exchange> additions) {
        if (failed.reply().get(readField) instanceof List<?> returned) {
            return additions.stream()
                    .filter(addition -> !returned.contains(addition.request().get(elementField)))
                    .findFirst();
        }
        return Optional.empty();
    }
}
