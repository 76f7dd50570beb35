package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Description;
import bench.workload.model.Expected.Kind;

/**
 * The sequential reference {@link Model} of the workload {@code unique-ids}. Each reply must have an id that no earlier
 * reply had. Maelstrom's checker sorts the ids, so they must also be comparable with each other.
 */
public final class IdModel implements Model {

    private final Set<Object> usedIds = new HashSet<>();
    private final BiPredicate<Object, Object> areComparable;
    private final Description comparableId;

    /**
     * @param areComparable whether Maelstrom can compare two ids
     * @param comparableIds says in words which ids those are, for the report
     */
    public IdModel(BiPredicate<Object, Object> areComparable, String comparableIds) {
        this.areComparable = areComparable;
        this.comparableId = new Description("an id that can be sorted: " + comparableIds);
    }

    @Override
    public void exercise(QuietClient client) {
        for (String node : client.roundRobinNodes()) {
            client.sendUntilAccepted(node, body("generate"));
        }
    }

    @Override
    public Optional<Expected> expect(Request request) {
        if (!request.type().equals("generate")) {
            return Optional.empty();
        }
        Expected unusedId = Expected.matching(Kind.CHANGE, "id", new Description("an unused id"), this::isUnused);
        return Optional.of(unusedId.requiringForm(comparableId, this::isComparableWithUsedIds));
    }

    private boolean isUnused(Object id) {
        return !usedIds.contains(id);
    }

    private boolean isComparableWithUsedIds(Object id) {
        return usedIds.stream().allMatch(used -> areComparable.test(id, used));
    }

    @Override
    public void apply(Exchange exchange) {
        usedIds.add(idOf(exchange));
    }

    /** Returns the earlier request that got the same id, if there is one. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        return changes.stream().filter(change -> Objects.equals(idOf(change), idOf(failed))).toList();
    }

    private static Object idOf(Exchange exchange) {
        return exchange.reply().get("id");
    }
}
