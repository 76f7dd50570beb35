package bench.workload;

import module java.base;
import bench.check.KeyAccess;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import bench.workload.larger.Ranges;
import bench.workload.model.IdModel;
import bench.workload.model.Model;

/** Asks nodes for ids. No two may be equal, and any two must have an order, because Maelstrom reports their range. */
public record UniqueIds(Settings settings) implements Workload {

    private static final int DUPLICATES_SHOWN = 48;
    private static final int OWNERS_SHOWN = 3;
    private static final String ORDERED_IDS = "all numbers, all strings, or all lists of one shape";

    @Override
    public List<OperationType> operations() {
        return List.of(new OperationType("generate", "nil", KeyAccess.Reader.NONE));
    }

    @Override
    public Requests requests() {
        Requests alike = Requests.of(_ -> (_, _) -> new Invocation("generate", null));
        return alike.withLargerRuns(Ranges.STATELESS, alike.larger());
    }

    @Override
    public Client client() {
        return _ -> new ClientStep.Ask(ClientStep.request("generate"), "id", reply -> new ClientStep.Done(reply.any()));
    }

    @Override
    public boolean reusesClients() {
        return true;
    }

    @Override
    public Model model() {
        return new IdModel(UniqueIds::haveOrder, ORDERED_IDS);
    }

    @Override
    public Checkers checkers() {
        return Checkers.of(UniqueIds::check, SafetyChecker.NONE, Checkers.Expectation.SURVIVES_KILLS);
    }

    /** Checks that no operation {@code generate} got an id that another one got: Jepsen's {@code unique-ids}. */
    public static Verdict check(History history) {
        List<Op> generated = history.clientOps().filter(op -> op.f().equals("generate")).toList();
        List<Op> acknowledged = generated.stream().filter(Op::isOk).toList();
        Map<Object, List<Op>> byId = new LinkedHashMap<>();
        acknowledged.forEach(op -> byId.computeIfAbsent(identity(op.value()), _ -> new ArrayList<>(1)).add(op));
        List<List<Op>> duplicated = byId.values().stream().filter(ops -> ops.size() > 1).toList();

        Map<Keyword, Object> details = Keyword.map(
                "attempted-count", generated.stream().filter(Op::isInvoke).count(),
                "acknowledged-count", acknowledged.size(), "duplicated-count", duplicated.size());
        try {
            details.put(Keyword.of("duplicated"), mostFrequent(duplicated));
            details.put(Keyword.of("range"), byId.isEmpty() ? Arrays.asList(null, null) : Arrays.asList(
                    Collections.min(byId.keySet(), UniqueIds::compare),
                    Collections.max(byId.keySet(), UniqueIds::compare)));
        } catch (ClassCastException e) {
            return Verdict.unknown(details, "Maelstrom sorts the ids, but %s. Make them %s."
                    .formatted(e.getMessage(), ORDERED_IDS));
        }
        return Verdict.of(details, duplicated.isEmpty() ? List.of() : List.of(violation(duplicated)));
    }

    private static Violation violation(List<List<Op>> duplicated) {
        List<Op> owners = duplicated.getFirst();
        Object id = owners.getFirst().value();
        return new Violation("duplicate-id", Collections.singletonList(id), owners.subList(0, 2),
                clients -> List.of("The id %s was given out %s: to %s%s.".formatted(Json.write(id),
                        owners.size() == 2 ? "twice" : owners.size() + " times",
                        owners.stream().limit(OWNERS_SHOWN).map(clients::at).collect(Collectors.joining("; to ")),
                        owners.size() > OWNERS_SHOWN ? "; and to others" : "")),
                Violation.Others.after(duplicated.stream().map(ops -> ops.getFirst().value()).toList(), "id"));
    }

    /** Maps equal ids to equal objects. To Jepsen 0.0 and -0.0 are equal. */
    private static Object identity(Object id) {
        return switch (id) {
            case Double number when number == 0 -> 0.0;
            case List<?> items -> items.stream().map(UniqueIds::identity).toList();
            case null, default -> id;
        };
    }

    /** The ids that Jepsen shows: the most frequent ones, and among equally frequent ones the greatest. */
    private static Map<Object, Integer> mostFrequent(List<List<Op>> duplicated) {
        Map<Object, Integer> counts = new TreeMap<>(UniqueIds::compare);
        duplicated.stream()
                .sorted(Comparator.<List<Op>>comparingInt(List::size)
                        .thenComparing(ops -> ops.getFirst().value(), UniqueIds::compare).reversed())
                .limit(DUPLICATES_SHOWN)
                .forEach(ops -> counts.put(ops.getFirst().value(), ops.size()));
        return counts;
    }

    private static boolean haveOrder(Object a, Object b) {
        try {
            compare(a, b);
            return true;
        } catch (ClassCastException _) {
            return false;
        }
    }

    /** Clojure's order: null first, numbers by value, lists by length, then by items. Others have none. */
    private static int compare(Object a, Object b) {
        if (a == null || b == null) {
            return Boolean.compare(a != null, b != null);
        }
        if (a instanceof Long x && b instanceof Long y) {
            return x.compareTo(y);
        }
        if (a instanceof Number x && b instanceof Number y) {
            return new BigDecimal(x.toString()).compareTo(new BigDecimal(y.toString()));
        }
        if (a instanceof List<?> x && b instanceof List<?> y) {
            return x.size() != y.size() ? Integer.compare(x.size(), y.size())
                    : IntStream.range(0, x.size()).map(i -> compare(x.get(i), y.get(i)))
                            .filter(order -> order != 0).findFirst().orElse(0);
        }
        if (a instanceof String x && b instanceof String y) {
            return x.compareTo(y);
        }
        if (a instanceof Boolean x && b instanceof Boolean y) {
            return x.compareTo(y);
        }
        throw new ClassCastException("%s and %s have no order".formatted(Json.write(a), Json.write(b)));
    }
}
