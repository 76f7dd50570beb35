package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Description;
import bench.workload.model.Expected.Kind;

/** A source of unused ids, which Maelstrom must be able to sort. */
public final class IdModel implements Model {

    private final Set<Object> ids = new HashSet<>();
    private final Expected unused;

    /** @param orderedIds says in words which ids can be sorted */
    public IdModel(BiPredicate<Object, Object> haveOrder, String orderedIds) {
        unused =
                Expected.like(Kind.CHANGE, "id", new Description("an unused id"), id -> !ids.contains(id))
                        .inForm(
                                new Description("an id that can be sorted: " + orderedIds),
                                id -> ids.stream().allMatch(other -> haveOrder.test(id, other)));
    }

    @Override
    public void exercise(QuietClient client) {
        client.turns().forEach(node -> client.ask(node, body("generate")));
    }

    @Override
    public Optional<Expected> expect(Request request) {
        return request.type().equals("generate") ? Optional.of(unused) : Optional.empty();
    }

    @Override
    public void apply(Exchange exchange) {
        ids.add(exchange.reply().get("id"));
    }

    /** The request that got the same id. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return changes.stream()
                .filter(change -> Objects.equals(change.reply().get("id"), failed.reply().get("id")))
                .toList();
    }
}
