package bench.check.linear;

import module java.base;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Finds a compare-and-set that failed with "precondition failed", although the register certainly held the expected
 * value. The linearizability check cannot find this, because it ignores failed operations.
 *
 * <p>A register's value is certain after a <i>witness</i>: a successful operation that overlapped with no other. After
 * an operation with an unknown outcome, a key has no more witnesses, because that operation may still take effect.
 */
public final class FailedCasChecker {

    public static final String WRONG_CAS_FAILURE = "wrong-cas-failure";

    private FailedCasChecker() {}

    /** Returns the first wrong failure of a compare-and-set in a history of register operations. */
    public static Optional<Violation> in(History history) {
        Map<Object, Op> witnessByKey = new HashMap<>();
        Set<Object> uncertainKeys = new HashSet<>();
        int inFlight = 0;
        for (Op op : history.clientOps().toList()) {
            if (op.isInvoke()) {
                inFlight++;
                continue;
            }
            inFlight--;

            Op invocation = history.invocationOf(op);
            RegisterCall call = RegisterCall.of(invocation);
            Op witness = witnessByKey.remove(call.key()); // a witness counts only for the next operation on its key
            boolean ranAlone = inFlight == 0 && invocation.index() == op.index() - 1;
            if (op.isInfo()) {
                uncertainKeys.add(call.key());
            } else if (ranAlone && op.isOk() && !uncertainKeys.contains(call.key())) {
                witnessByKey.put(call.key(), op);
            } else if (ranAlone && witness != null && failsWrongly(op, call, witness)) {
                Violation.Proof proof = clients -> explain(witness, op, call, clients);
                return Optional.of(new Violation(WRONG_CAS_FAILURE, List.of(call.key()), List.of(witness, op), proof));
            }
        }
        return Optional.empty();
    }

    /** Whether this is a compare-and-set that reported a mismatch, but expected the value which the witness left. */
    private static boolean failsWrongly(Op end, RegisterCall call, Op witness) {
        return end.f().equals("cas")
                && end.hasError(OpError.PRECONDITION_FAILED)
                && call.canFollow(valueAfter(witness));
    }

    private static Object valueAfter(Op witness) {
        RegisterCall call = RegisterCall.of(witness);
        return call.result(call.found());
    }

    private static List<String> explain(Op witness, Op cas, RegisterCall call, Violation.Clients clients) {
        return List.of(
                "The cas of %s got error 22, although key %s held the expected value %s."
                        .formatted(clients.at(cas), Json.write(call.key()), Json.write(call.found())),
                "The %s of %s shows that value, and no request came in between."
                        .formatted(witness.f(), clients.at(witness)));
    }
}
