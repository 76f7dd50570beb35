package bench.check;

import module java.base;
import bench.base.text.Times;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Finds a register that existed, and was missing later. For example, a write to key 3 is acknowledged, and a read that
 * begins afterwards gets the error "key does not exist". That is always a bug, as no workload deletes a key. Upstream
 * Maelstrom misses it, because it ignores a read that fails.
 *
 * <p>A <i>witness</i> is the completion of an operation which shows that a key exists.
 */
public final class ForgottenKeyChecker {

    private final History history;

    /** The latest acknowledged write of each key, or else the first read that found the key. */
    private final Map<Object, Op> witnessByKey = new HashMap<>();

    /** For each invocation in flight, its key's witness when it began, or null if there was none yet. */
    private final Map<Op, Op> witnessByInvocation = new HashMap<>();

    /** The first disappearance of each key, in the order of the history. */
    private final SequencedMap<Object, Disappearance> disappearances = new LinkedHashMap<>();

    /**
     * Proof that a key has disappeared.
     *
     * @param witness the completion of an operation that shows that the key existed
     * @param miss    the completion of an operation that began later, and did not find the key
     */
    private record Disappearance(Object key, Op witness, Op miss) {

        String describe(Violation.Clients clients) {
            String verb = witness.f().equals("read") ? "read" : "wrote";
            String existed = "%s %s it at %s".formatted(clients.of(witness), verb, Times.seconds(witness.time()));
            String missed = "%s did not find it at %s".formatted(clients.of(miss), Times.seconds(miss.time()));
            return "Key %s must exist: %s, and %s.".formatted(Json.write(key), existed, missed);
        }
    }

    private ForgottenKeyChecker(History history) {
        this.history = history;
    }

    /** Returns a violation that shows the first forgotten key, and names the others. */
    public static Optional<Violation> in(History history) {
        return new ForgottenKeyChecker(history).check();
    }

    private Optional<Violation> check() {
        history.clientOps().toList().forEach(this::add);
        if (disappearances.isEmpty()) {
            return Optional.empty();
        }

        Disappearance first = disappearances.firstEntry().getValue();
        List<Op> operations = List.of(first.witness, first.miss);
        Violation.Proof proof = clients -> List.of(first.describe(clients));
        Violation.Others otherKeys = Violation.Others.after(List.copyOf(disappearances.keySet()), "key");
        Violation forgotten = new Violation("forgotten-key", List.of(first.key), operations, proof, otherKeys);
        return Optional.of(forgotten.missing(MissedWrite.inProof(history, RegisterCall::accesses, operations)));
    }

    private void add(Op op) {
        Op invocation = history.invocationOf(op);
        if (!RegisterCall.isRegisterCall(invocation)) {
            return;
        }
        Object key = RegisterCall.of(invocation).key();
        if (op.isInvoke()) {
            witnessByInvocation.put(op, witnessByKey.get(key));
            return;
        }

        Op witness = witnessByInvocation.remove(invocation);
        if (witness != null && foundNothing(op)) {
            disappearances.putIfAbsent(key, new Disappearance(key, witness, op));
        } else if (op.isOk()) {
            noteSuccess(key, op);
        }
    }

    /** Makes a successful operation the key's witness, if it qualifies. */
    private void noteSuccess(Object key, Op end) {
        boolean isWrite = !end.f().equals("read");
        if (isWrite) {
            witnessByKey.put(key, end);
        } else if (!foundNothing(end)) {
            witnessByKey.putIfAbsent(key, end);
        }
    }

    /** Whether an operation on a register got the error "key does not exist", or read null. */
    private static boolean foundNothing(Op end) {
        if (end.hasError(OpError.KEY_DOES_NOT_EXIST)) {
            return true;
        }
        return end.isOk() && end.f().equals("read") && RegisterCall.of(end).found() == null;
    }
}
