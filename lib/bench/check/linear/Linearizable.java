package bench.check.linear;

import module java.base;
import bench.check.Checker;
import bench.check.MissedWrite;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.linear.OrderSearch.Result;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Checks that each key is a linearizable register. There must be one order of its operations in which every operation
 * takes effect between its invocation and its completion, and every read and compare-and-set sees the value before it.
 * The values of operations are {@code [key value]}. In Jepsen, this is the job of Knossos.
 *
 * <p>{@link SearchBudget} divides the work among the keys. For a key without an order, {@link ProofShrinker} finds the
 * few operations that show it, and {@link RegisterProof} puts those into words.
 *
 * @param budget the steps of the search, for all keys together
 */
public record Linearizable(long budget) implements Checker {

    /** Search steps for a few seconds. Operations that never ended can make the search exponential. */
    private static final long BUDGET = 20_000_000;

    public Linearizable() {
        this(BUDGET);
    }

    @Override
    public Verdict check(History history) {
        Map<Object, List<Op>> opsByKey = groupByKey(history);
        Map<Object, Result> results =
                SearchBudget.searchAll(
                        opsByKey.keySet(),
                        budget,
                        (key, steps) -> RegisterSearch.run(history, opsByKey.get(key), steps));

        List<Object> failedKeys = keysWith(Status.INVALID, results);
        Map<Keyword, Object> details = Keyword.map("results", detailsByKey(results), "failures", failedKeys);
        if (!failedKeys.isEmpty()) {
            Object key = failedKeys.getFirst();
            RegisterProof proof = RegisterProof.of(history, key, opsByKey.get(key), results.get(key).stuckAt());
            return Verdict.of(details, List.of(notLinearizable(history, proof, failedKeys)));
        }

        List<Object> undecidedKeys = keysWith(Status.UNKNOWN, results);
        if (!undecidedKeys.isEmpty()) {
            Object key = undecidedKeys.getFirst();
            return new Verdict(Status.UNKNOWN, details, List.of(tooHard(key, results.get(key).stuckAt())));
        }
        return Verdict.of(details, List.of());
    }

    /** Returns the invocations and completions of each key, with the keys in the order of their first use. */
    private static Map<Object, List<Op>> groupByKey(History history) {
        Function<Op, Object> keyOf = op -> RegisterCall.of(history.invocationOf(op)).key();
        return history.clientOps().collect(Collectors.groupingBy(keyOf, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<Object> keysWith(Status status, Map<Object, Result> results) {
        return results.keySet().stream().filter(key -> results.get(key).valid() == status).toList();
    }

    /** Returns the entries of {@code results.edn} for each key. */
    private static Map<Object, Object> detailsByKey(Map<Object, Result> results) {
        Map<Object, Object> details = new LinkedHashMap<>();
        results.forEach((key, result) -> details.put(key, detailsOf(result)));
        return details;
    }

    private static Map<Keyword, Object> detailsOf(Result result) {
        if (result.valid() == Status.VALID) {
            return Keyword.map("valid?", result.valid().edn());
        }
        return Keyword.map("valid?", result.valid().edn(), "op", result.stuckAt(), "previous-ok", result.previous());
    }

    /** Returns the violation of all keys that are not linearizable. The proof is about the first of them. */
    private static Violation notLinearizable(History history, RegisterProof proof, List<Object> keys) {
        Violation.Others otherKeys = Violation.Others.after(keys, "key");
        return new Violation("not-linearizable", List.of(keys.getFirst()), proof.operations(), proof, otherKeys)
                .missing(MissedWrite.inProof(history, RegisterCall::accesses, proof.operations()));
    }

    private static Violation tooHard(Object key, Op last) {
        String format = "Key %s: too many operations overlap to try all orders; gave up at the %s of %s.";
        Violation.Proof reason = clients -> List.of(format.formatted(Json.write(key), last.f(), clients.at(last)));
        return new Violation(Violation.TOO_MANY_ORDERS, List.of(key), List.of(last), reason);
    }
}
