package bench.check.linear;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Checker;
import bench.check.MissedWrite;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.Violation.Clients;
import bench.check.linear.OrderSearch.Result;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Checks that each key is a linearizable register. There must be one order of its operations in which every operation
 * takes effect between its invocation and its completion, and every read and compare-and-set sees the value before it.
 * The values of operations are {@code [key value]}. In Jepsen, this is the job of Knossos.
 */
public record Linearizable(long budget) implements Checker {

    /** Search steps for a few seconds. Operations that never ended can make the search exponential. */
    private static final long BUDGET = 20_000_000;

    /** The most operations shown, because a story has eight lines. */
    private static final int MOST_SHOWN = 5;

    public Linearizable() {
        this(BUDGET);
    }

    @Override
    public Verdict check(History history) {
        Map<Object, List<Op>> byKey = history.clientOps().collect(Collectors.groupingBy(
                op -> RegisterCall.of(history.invocationOf(op)).key(), LinkedHashMap::new, Collectors.toList()));
        Map<Object, Result> findings = new LinkedHashMap<>();
        long left = budget;
        for (Object key : byKey.keySet()) {
            Result finding = RegisterSearch.run(history, byKey.get(key), left);
            findings.put(key, finding);
            left -= finding.steps();
        }
        Map<Object, Object> results = new LinkedHashMap<>();
        findings.forEach((key, finding) -> results.put(key, details(finding)));
        List<Object> failures = those(Status.INVALID, findings);
        Map<Keyword, Object> details = Keyword.map("results", results, "failures", failures);
        if (!failures.isEmpty()) {
            Object key = failures.getFirst();
            return Verdict.of(details, List.of(violation(history, byKey.get(key), findings.get(key), failures)));
        }
        return those(Status.UNKNOWN, findings).stream().findFirst()
                .map(key -> new Verdict(Status.UNKNOWN, details, List.of(tooHard(key, findings.get(key).stuckAt()))))
                .orElse(Verdict.of(details, List.of()));
    }

    private static List<Object> those(Status ending, Map<Object, Result> findings) {
        return findings.keySet().stream().filter(key -> findings.get(key).valid() == ending).toList();
    }

    private static Map<Keyword, Object> details(Result finding) {
        return finding.stuckAt() == null ? Keyword.map("valid?", finding.valid().edn())
                : Keyword.map("valid?", finding.valid().edn(), "op", finding.stuckAt(),
                        "previous-ok", finding.previous());
    }

    private static Violation tooHard(Object key, Op last) {
        return new Violation(Violation.UNKNOWN, List.of(key), List.of(last), clients -> List.of(
                "Key %s: too many operations overlap to try all orders; gave up at the %s of %s.".formatted(
                        Json.write(key), last.f(), clients.at(last))));
    }

    /** @param keys those that are not linearizable; the operations are on the first of them */
    private static Violation violation(History history, List<Op> ops, Result finding, List<Object> keys) {
        Op stuck = finding.stuckAt();
        List<Op> ends = new SmallestPiece(history, ops, stuck).calls.stream().map(history::completionOf).toList();
        Contradiction why = new Contradiction(history, ops, stuck, ends);
        Comparator<Op> order = Comparator.<Op, Boolean>comparing(stuck::equals)
                .thenComparing(op -> !op.isFail())
                .thenComparing(op -> history.invocationOf(op).index());
        List<Op> proof = Stream.concat(why.writes(), ends.stream()).distinct().sorted(order).toList();
        return new Violation("not-linearizable", List.of(keys.getFirst()), proof, clients ->
                lines(clients, history, keys.getFirst(), proof, why), Violation.Others.after(keys, "key"))
                .missing(MissedWrite.inProof(history, RegisterCall::accesses, proof));
    }

    private static List<String> lines(Clients clients, History history, Object key, List<Op> proof, Contradiction why) {
        List<String> lines = new ArrayList<>(List.of(
                "Key %s is not linearizable: no order explains these operations.".formatted(Json.write(key))));
        if (!clients.areTraced()) {
            List<Op> ends = proof.stream().filter(op -> !op.isFail()).toList();
            int skipped = Math.max(0, ends.size() - MOST_SHOWN);
            if (skipped > 0) {
                lines.add("… %s before …".formatted(Nouns.count(skipped, "operation")));
            }
            ends.stream().skip(skipped).forEach(op -> lines.add(sentence(clients, history, op)));
        }
        lines.addAll(why.lines(clients));
        return lines;
    }

    private static String sentence(Clients clients, History history, Op op) {
        Op invocation = history.invocationOf(op);
        RegisterCall call = RegisterCall.of(history, invocation);
        String what = switch (call.f()) {
            case "read" -> "read " + Json.write(call.found());
            case "cas" -> "changed %s to %s".formatted(Json.write(call.found()), Json.write(call.left()));
            default -> "wrote " + Json.write(call.left());
        };
        return op.isOk()
                ? "%s %s (%s).".formatted(clients.of(op), what, Times.span(invocation.time(), op.time()))
                : "%s perhaps %s (at %s or later).".formatted(clients.of(op), what, Times.seconds(invocation.time()));
    }

    /**
     * Reduces a history that no order explains to the few operations that prove it. A read may be left out, and so may
     * a write whose value no remaining operation has seen: either makes an order easier to find. So if no order
     * explains the rest, none explains the whole.
     */
    private static final class SmallestPiece {

        /** Search steps for each trial. A piece that takes longer to judge is not used. */
        private static final long BUDGET = 20_000;

        private final History history;
        private final Op stuck;
        /** The remaining invocations, including the one that no order explains. */
        private List<Op> calls;

        SmallestPiece(History history, List<Op> ops, Op stuck) {
            this.history = history;
            this.stuck = stuck;
            this.calls = ops.stream()
                    .filter(op -> op.isInvoke() && op.index() < stuck.index())
                    .filter(op -> !history.completionOf(op).isFail())
                    .toList();
            dropUnneeded();
            if (calls.size() > MOST_SHOWN) {
                calls.reversed().stream().filter(this::isLoneWrite).findFirst().map(write -> calls.stream()
                        .filter(call -> call.index() >= write.index() || !history.completionOf(call).isOk()).toList())
                        .ifPresent(this::tryOnly);
                dropUnneeded();
            }
        }

        private void dropUnneeded() {
            int before;
            do {
                before = calls.size();
                List.copyOf(calls).forEach(this::tryWithout);
            } while (calls.size() < before); // a write may go once the read that saw it is gone
        }

        /** After a write that overlaps no other successful operation, the successful ones before it do not matter. */
        private boolean isLoneWrite(Op write) {
            Op end = history.completionOf(write);
            return write.f().equals("write") && end.isOk() && calls.stream().noneMatch(other -> other != write
                    && history.completionOf(other).isOk() && other.index() < end.index()
                    && history.completionOf(other).index() > write.index());
        }

        private void tryWithout(Op call) {
            List<Op> rest = calls.stream().filter(other -> other != call).toList();
            if (rest.stream().noneMatch(other -> hasSeen(other, call))) {
                tryOnly(rest);
            }
        }

        private void tryOnly(List<Op> rest) {
            List<Op> events = rest.stream().flatMap(other -> Stream.of(other, history.completionOf(other))).distinct()
                    .filter(op -> op.index() <= stuck.index())
                    .sorted(Comparator.comparing(Op::index)).toList();
            Result trial = RegisterSearch.run(history, events, BUDGET);
            if (trial.valid() == Status.INVALID) {
                calls = rest;
            }
        }

        /** Whether one operation depends on the value that another one wrote. */
        private boolean hasSeen(Op observer, Op writer) {
            Object left = RegisterCall.of(history, writer).left();
            return left != null && left.equals(RegisterCall.of(history, observer).found());
        }
    }
}
