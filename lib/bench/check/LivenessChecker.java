package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/**
 * Notices nodes that hang. Maelstrom asks only that each kind of operation succeeds once, so a node may be valid that
 * leaves most requests without an answer.
 */
public final class LivenessChecker {

    private static final double MANY = 0.5;

    /** A node that was stopped answers nothing, and need not. */
    private static final Set<String> STOPS = Set.of("start-kill", "start-pause");

    private LivenessChecker() {
    }

    /**
     * Finds that most requests got no answer, or that a node answered none of the last ones, after a quiet time. If a
     * kind of operation never succeeded, Maelstrom objects itself.
     *
     * @param nodeOf the node that an operation was for
     */
    public static Optional<Violation> in(History history, Function<Op, String> nodeOf) {
        List<Op> ends = history.clientOps().filter(op -> !op.isInvoke() && !op.f().equals("crash")).toList();
        List<Op> silent = ends.stream().filter(LivenessChecker::isSilence).toList();
        Set<String> failing = ends.stream().map(Op::f).collect(Collectors.toSet());
        ends.stream().filter(Op::isOk).map(Op::f).forEach(failing::remove);
        if (silent.isEmpty() || !failing.isEmpty()
                || history.ops().stream().anyMatch(op -> STOPS.contains(op.f()))) {
            return Optional.empty();
        }
        String share = silent.size() < MANY * ends.size() ? "" : "Only %.0f %% of %s got an answer."
                .formatted(100.0 * (ends.size() - silent.size()) / ends.size(), Nouns.count(ends.size(), "request"));
        Set<String> hanging = silent.stream().filter(Op::isFinal).map(nodeOf)
                .collect(Collectors.toCollection(TreeSet::new));
        ends.stream().filter(op -> op.isFinal() && !isSilence(op)).map(nodeOf).forEach(hanging::remove);
        if (share.isEmpty() && hanging.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>(share.isEmpty() ? List.of() : List.of(share));
        if (!hanging.isEmpty()) {
            lines.add("At the end, %s no longer answered.".formatted(Nouns.list(List.copyOf(hanging))));
        }
        return Optional.of(new Violation("no-answers", List.of(), List.of(silent.getLast()), _ -> lines));
    }

    private static boolean isSilence(Op end) {
        return end.error() instanceof OpError.Timeout;
    }
}
