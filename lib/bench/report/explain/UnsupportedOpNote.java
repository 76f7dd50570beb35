package bench.report.explain;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/** What holds of all other operations if one kind never succeeded. The node may not be meant to have that kind. */
final class UnsupportedOpNote {

    private UnsupportedOpNote() {}

    /** The same story, with what is right in front. */
    static Explanation in(Explanation told, ViolationDetail detail, History history) {
        Violation violation = detail.violation();
        Verdict workload = detail.workload().orElse(null);
        List<String> succeeded = history.clientOps().filter(Op::isOk).map(Op::f).distinct().sorted().toList();
        if (!violation.anomaly().equals("never-succeeded")
                || workload == null
                || workload.valid() != Status.VALID
                || succeeded.isEmpty()) {
            return told;
        }
        String right =
                !history.invocations().allMatch(op -> op.f().matches("read|write|cas"))
                        ? "All other operations are correct"
                        : succeeded.size() > 1
                                ? "Reads and writes are linearizable"
                                : "All " + succeeded.getFirst() + "s are linearizable";
        List<String> text = new ArrayList<>(told.text());
        text.set(0, right + ", but " + text.getFirst().replaceFirst("^N", "n"));
        boolean isLeftOut =
                violation.operations().getFirst().error() instanceof OpError error && error.isNotSupported();
        return told.withText(text)
                .withHint(
                        isLeftOut
                                ? List.of(
                                        "If the node needs no handler for it, leave such requests out: --without "
                                                + violation.values().getFirst())
                                : told.hint());
    }
}
