package bench.check.elle;

import module java.base;
import bench.check.Violation;
import bench.history.Op;

/**
 * Finds transactions whose reply has other steps (micro-operations) than their request. For example, a client asks for
 * {@code [[:w 1 7] [:r 2 nil]]}, and the node leaves out the write and answers {@code [[:r 2 5]]}.
 *
 * <p>Maelstrom does not compare the two, so this changes no verdict. But Maelstrom's conclusions from such replies are
 * hard to understand without knowing about them.
 */
final class AlteredReplies {

    private AlteredReplies() {}

    /** Returns one violation, which shows the first altered reply and counts the rest, or else an empty list. */
    static List<Violation> find(List<Txn> txns) {
        List<Txn> altered = txns.stream().filter(Txn::isOk).filter(txn -> !hasRequestedSteps(txn)).toList();
        if (altered.isEmpty()) {
            return List.of();
        }

        Txn first = altered.getFirst();
        Violation.Proof proof = clients -> explain(first, clients);
        var others = new Violation.Others(altered.size() - 1, "case of changed micro-operations", List.of());
        List<Object> noValues = List.of();
        List<Op> operations = List.of(first.completion());
        return List.of(new Violation("other-steps", noValues, operations, proof, others));
    }

    private static List<String> explain(Txn txn, Violation.Clients clients) {
        return List.of(
                "A reply's micro-operations differ from its request's. Maelstrom uses both and does not compare them.",
                "%s asked for %s".formatted(clients.at(txn.invocation()), Txn.brief(txn.asked())),
                "and was answered with %s.".formatted(Txn.brief(txn.mops())));
    }

    /** Whether a reply repeats the steps of its request, apart from the values that the node filled in for reads. */
    private static boolean hasRequestedSteps(Txn txn) {
        if (txn.asked().size() != txn.mops().size()) {
            return false;
        }
        for (int i = 0; i < txn.mops().size(); i++) {
            if (!isSameStep(txn.asked().get(i), txn.mops().get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSameStep(Mop asked, Mop answered) {
        if (asked.isRead()) {
            return answered.isRead() && Objects.equals(asked.key(), answered.key());
        }
        return asked.equals(answered);
    }
}
