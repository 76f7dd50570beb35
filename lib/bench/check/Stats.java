package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;

/** Jepsen's {@code stats}: how operations ended. Each kind must succeed once, unless it is exempt like a crash. */
public record Stats(Set<String> exempt) implements Checker {

    /** The anomaly of a kind of operation that always fails. */
    public static final String NEVER_SUCCEEDED = "never-succeeded";
    /** The anomaly of a run in which too few operations succeed. */
    public static final String UNAVAILABLE = "unavailable";

    @Override
    public Verdict check(History history) {
        List<Op> completions = history.clientOps().filter(op -> !op.isInvoke()).toList();
        Map<String, List<Op>> byF = completions.stream().collect(
                Collectors.groupingBy(Op::f, TreeMap::new, Collectors.toList()));
        Map<Keyword, Object> details = counts(completions);
        Map<Keyword, Object> detailsByF = new LinkedHashMap<>();
        byF.forEach((f, ops) -> {
            Map<Keyword, Object> ofKind = Keyword.map("valid?", ops.stream().anyMatch(Op::isOk));
            ofKind.putAll(counts(ops));
            detailsByF.put(Keyword.of(f), ofKind);
        });
        details.put(Keyword.of("by-f"), detailsByF);
        return Verdict.of(details, byF.keySet().stream()
                .filter(f -> !exempt.contains(f) && byF.get(f).stream().noneMatch(Op::isOk))
                .sorted(Comparator.comparingInt(f -> -byF.get(f).size()))
                .map(f -> violation(f, byF.get(f), history)).toList());
    }

    private static Violation violation(String f, List<Op> ops, History history) {
        Op first = ops.getFirst();
        Optional<Op> later = afterAllFaults(ops, history);
        List<Op> proof = Stream.concat(Stream.of(first), later.stream()).toList();
        return new Violation(NEVER_SUCCEEDED, List.of(f), proof, clients -> Stream.concat(Stream.of(
                "No %s ever succeeded; %d %s tried.".formatted(Phrases.requestType(first), ops.size(),
                        ops.size() == 1 ? "was" : "were"),
                "The first came from %s%s.".formatted(clients.at(first), Phrases.because(first))),
                later.stream().map(op -> "After all faults had ended, one came from %s%s."
                        .formatted(clients.at(op), Phrases.because(op)))).toList());
    }

    /** A fault may excuse the first failure. This finds one that came after all faults, if possible a similar one. */
    private static Optional<Op> afterAllFaults(List<Op> failures, History history) {
        Op first = failures.getFirst();
        Optional<Op> lastChange = history.ops().reversed().stream().filter(op -> !op.isClient()).findFirst();
        if (lastChange.isEmpty() || lastChange.get().fault().map(Event.Fault::begins).orElse(true)) {
            return Optional.empty();
        }
        return failures.stream().skip(1)
                .filter(op -> !op.isFinal() && history.invocationOf(op).index() > lastChange.get().index())
                .max(Comparator.comparing(op -> Objects.equals(op.error(), first.error())));
    }

    private static Map<Keyword, Object> counts(List<Op> ops) {
        long[] byType = new long[Op.Type.values().length];
        ops.forEach(op -> byType[op.type().ordinal()]++);
        return Keyword.map("count", ops.size(), "ok-count", byType[Op.Type.OK.ordinal()],
                "fail-count", byType[Op.Type.FAIL.ordinal()], "info-count", byType[Op.Type.INFO.ordinal()]);
    }

    /** Compares the share of operations that succeeded with the least that will do: 0 to 1, or null for any. */
    public static Checker availability(Double required) {
        return history -> {
            long invoked = history.invocations().count();
            long ok = history.clientOps().filter(Op::isOk).count();
            // Maelstrom rounds the share to a float of 32 bits, so nine of ten do not quite reach a goal of 0.9.
            float fraction = invoked == 0 ? 1 : (float) ((double) ok / invoked);
            boolean valid = required == null || required <= fraction;
            return Verdict.of(Keyword.map("ok-fraction", fraction), valid ? List.of() : List.of(
                    unavailable(history, "Only %,d of %s succeeded; %s must.".formatted(ok,
                            Nouns.count(invoked, "operation"), required == 1 ? "all" : percent(required)))));
        };
    }

    private static Violation unavailable(History history, String claim) {
        List<Op> failures = history.clientOps().filter(op -> op.isFail() || op.isInfo()).limit(1).toList();
        return new Violation(UNAVAILABLE, List.of(), failures, clients ->
                Stream.concat(Stream.of(claim), failures.stream().map(op -> "The first to fail was the %s of %s%s."
                        .formatted(Phrases.requestType(op), clients.at(op), Phrases.because(op)))).toList());
    }

    private static String percent(double share) {
        return new BigDecimal(Double.toString(share)).movePointRight(2).stripTrailingZeros().toPlainString() + " %";
    }
}
