package bench.check.linear;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.Violation.Clients;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Says in words why a key is not linearizable: the operations that no order explains, and their contradiction.
 *
 * @param operations the completions that the proof mentions. Refused writes come first, and the operation that no order
 *     explains comes last
 */
record RegisterProof(History history, Object key, List<Op> operations, Contradiction contradiction)
        implements Violation.Proof {

    /** The most operations that are listed, because an explanation has eight lines. */
    private static final int MAX_LISTED = 5;

    /**
     * Returns a short proof for a key.
     *
     * @param ops all invocations and completions on the key
     * @param stuck the completion at which the search has found no order
     */
    static RegisterProof of(History history, Object key, List<Op> ops, Op stuck) {
        List<Op> needed = ProofShrinker.shrink(history, ops, stuck, MAX_LISTED);
        Contradiction contradiction = new Contradiction(history, ops, stuck, needed);

        Comparator<Op> order =
                Comparator.<Op, Boolean>comparing(stuck::equals)
                        .thenComparing(op -> !op.isFail())
                        .thenComparing(op -> history.invocationOf(op).index());
        List<Op> mentioned = Stream.concat(contradiction.writes(), needed.stream()).distinct().sorted(order).toList();
        return new RegisterProof(history, key, mentioned, contradiction);
    }

    @Override
    public List<String> lines(Clients clients) {
        List<String> lines = new ArrayList<>();
        lines.add("Key %s is not linearizable: no order explains these operations.".formatted(Json.write(key)));
        if (!clients.areTraced()) {
            lines.addAll(listOperations(clients));
        }
        lines.addAll(contradiction.lines(clients));
        return lines;
    }

    /** Returns a line for each of the last operations that may have taken effect. */
    private List<String> listOperations(Clients clients) {
        List<Op> effective = operations.stream().filter(op -> !op.isFail()).toList();
        int skipped = Math.max(0, effective.size() - MAX_LISTED);

        List<String> lines = new ArrayList<>();
        if (skipped > 0) {
            lines.add("… %s before …".formatted(Nouns.count(skipped, "operation")));
        }
        effective.stream().skip(skipped).forEach(op -> lines.add(describe(op, clients)));
        return lines;
    }

    private String describe(Op end, Clients clients) {
        Op invocation = history.invocationOf(end);
        RegisterCall call = RegisterCall.of(history, invocation);
        String action =
                switch (call.f()) {
                    case "read" -> "read " + Json.write(call.found());
                    case "cas" -> "changed %s to %s".formatted(Json.write(call.found()), Json.write(call.left()));
                    default -> "wrote " + Json.write(call.left());
                };
        if (end.isOk()) {
            return "%s %s (%s).".formatted(clients.of(end), action, Times.span(invocation.time(), end.time()));
        }
        return "%s perhaps %s (at %s or later).".formatted(clients.of(end), action, Times.seconds(invocation.time()));
    }
}
