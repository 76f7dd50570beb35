package bench.check.linear;

import module java.base;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Finds a compare-and-set that reported another value although the register certainly held the expected one. A check
 * of linearizability ignores failed operations.
 */
public final class FailedCasChecker {

    public static final String WRONG_CAS_FAILURE = "wrong-cas-failure";

    private FailedCasChecker() {}

    /** A value is certain after an operation that ran alone, unless an earlier one may still take effect. */
    public static Optional<Violation> in(History history) {
        Map<Object, Op> witnesses = new HashMap<>();
        Set<Object> uncertainKeys = new HashSet<>();
        int open = 0;
        for (Op op : history.clientOps().toList()) {
            open += op.isInvoke() ? 1 : -1;
            if (op.isInvoke()) {
                continue;
            }
            RegisterCall call = RegisterCall.of(history.invocationOf(op));
            Op witness = witnesses.remove(call.key());
            boolean ranAlone = open == 0 && history.invocationOf(op).index() == op.index() - 1;
            if (op.isInfo()) {
                uncertainKeys.add(call.key());
            } else if (ranAlone && op.isOk() && !uncertainKeys.contains(call.key())) {
                witnesses.put(call.key(), op);
            } else if (ranAlone && witness != null && isMismatch(op) && call.canFollow(valueAfter(witness))) {
                return Optional.of(violation(witness, op, call));
            }
        }
        return Optional.empty();
    }

    private static boolean isMismatch(Op op) {
        return op.f().equals("cas")
                && op.error() instanceof OpError.Reply(int code, _)
                && code == RegisterCall.PRECONDITION_FAILED;
    }

    private static Object valueAfter(Op op) {
        RegisterCall call = RegisterCall.of(op);
        return call.result(call.found());
    }

    private static Violation violation(Op witness, Op cas, RegisterCall call) {
        return new Violation(
                WRONG_CAS_FAILURE,
                List.of(call.key()),
                List.of(witness, cas),
                clients ->
                        List.of(
                                "The cas of %s got error 22, although key %s held the expected value %s."
                                        .formatted(clients.at(cas), Json.write(call.key()), Json.write(call.found())),
                                "The %s of %s shows that value, and no request came in between."
                                        .formatted(witness.f(), clients.at(witness))));
    }
}
