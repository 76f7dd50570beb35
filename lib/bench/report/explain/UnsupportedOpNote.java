package bench.report.explain;

import module java.base;
import bench.check.Stats;
import bench.check.Status;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/**
 * Says that the other operations are correct, when a run fails because one kind of operation never succeeded.
 *
 * <p>The node may not be meant to have that kind: a register may offer reads and writes, but no compare-and-set. Its
 * author still wants to know that reads and writes are linearizable.
 */
final class UnsupportedOpNote {

    private UnsupportedOpNote() {}

    /** Returns the explanation with a title that begins with what is correct, or unchanged if that does not apply. */
    static Explanation addTo(Explanation explained, ViolationDetail detail, History history) {
        Violation violation = detail.violation();
        boolean isWorkloadValid =
                detail.workloadVerdict().isPresent() && detail.workloadVerdict().get().valid() == Status.VALID;
        if (!violation.anomaly().equals(Stats.NEVER_SUCCEEDED) || !isWorkloadValid) {
            return explained;
        }
        List<String> succeededKinds = history.clientOps().filter(Op::isOk).map(Op::f).distinct().sorted().toList();
        if (succeededKinds.isEmpty()) {
            return explained;
        }

        String failure = explained.title().replaceFirst("^N", "n"); // the old title now continues a sentence
        List<String> text = new ArrayList<>(explained.text());
        text.set(0, whatIsCorrect(history, succeededKinds) + ", but " + failure);
        return explained.withText(text).withHint(hint(explained, violation));
    }

    private static String whatIsCorrect(History history, List<String> succeededKinds) {
        boolean isRegister = history.invocations().allMatch(op -> op.f().matches("read|write|cas"));
        if (!isRegister) {
            return "All other operations are correct";
        }
        if (succeededKinds.size() > 1) {
            return "Reads and writes are linearizable";
        }
        return "All " + succeededKinds.getFirst() + "s are linearizable";
    }

    /** Suggests {@code --without} if the node has replied with not-supported, and otherwise keeps the hint. */
    private static List<String> hint(Explanation explained, Violation violation) {
        OpError error = violation.operations().getFirst().error();
        if (error == null || !error.isNotSupported()) {
            return explained.hint();
        }
        Object kind = violation.values().getFirst();
        return List.of("If the node needs no handler for it, leave such requests out: --without " + kind);
    }
}
