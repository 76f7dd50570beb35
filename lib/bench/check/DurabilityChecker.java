package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Finds nodes that lose data which clients wrote, or that return data which no client wrote.
 *
 * <p>Upstream Maelstrom misses both. It ignores a read that fails, even with "key does not exist", and it does not ask
 * where the elements of a set come from.
 */
public final class DurabilityChecker {

    private DurabilityChecker() {}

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

    /**
     * Finds a register that existed, and was missing later. That is always a bug, because no workload deletes a key.
     *
     * @param readsProve whether a successful read proves that a key exists, as an acknowledged write does. This matters
     *                   if the write has timed out
     */
    public static Optional<Violation> forgotten(History history, boolean readsProve) {
        SequencedMap<Object, Disappearance> byKey = disappearances(history, readsProve);
        if (byKey.isEmpty()) {
            return Optional.empty();
        }

        Disappearance first = byKey.firstEntry().getValue();
        List<Op> operations = List.of(first.witness, first.miss);
        Violation.Proof proof = clients -> List.of(first.describe(clients));
        Violation.Others otherKeys = Violation.Others.after(List.copyOf(byKey.keySet()), "key");
        return Optional.of(new Violation("forgotten-key", List.of(first.key), operations, proof, otherKeys));
    }

    /** Returns the first disappearance of each key, in the order of the history. */
    private static SequencedMap<Object, Disappearance> disappearances(History history, boolean readsProve) {
        Map<Object, Op> witnessByKey = new HashMap<>();
        // For each invocation in flight, its key's witness when it began, or null if there was none yet.
        Map<Op, Op> witnessByInvocation = new HashMap<>();
        SequencedMap<Object, Disappearance> disappearances = new LinkedHashMap<>();

        for (Op op : history.clientOps().toList()) {
            Op invocation = history.invocationOf(op);
            if (!RegisterCall.isRegisterCall(invocation)) {
                continue;
            }
            Object key = RegisterCall.of(invocation).key();
            if (op.isInvoke()) {
                witnessByInvocation.put(op, witnessByKey.get(key));
                continue;
            }

            Op witness = witnessByInvocation.remove(invocation);
            if (witness != null && foundNothing(op)) {
                disappearances.putIfAbsent(key, new Disappearance(key, witness, op));
            } else if (op.isOk() && !op.f().equals("read")) {
                witnessByKey.put(key, op);
            } else if (readsProve && op.isOk() && !foundNothing(op)) {
                witnessByKey.putIfAbsent(key, op);
            }
        }
        return disappearances;
    }

    /** Whether an operation on a register got the error "key does not exist", or read null. */
    private static boolean foundNothing(Op end) {
        if (end.error() instanceof OpError.Reply(int code, _) && code == RegisterCall.NO_SUCH_KEY) {
            return true;
        }
        return end.isOk() && end.f().equals("read") && RegisterCall.of(end).found() == null;
    }

    /**
     * Finds a read of a value that no client wrote. If there is one, and {@link #leftOver} applies too, returns that
     * violation instead, because it points to the cause: data of an earlier run.
     */
    public static Optional<Violation> unwritten(History history, KeyAccess.Reader accesses) {
        Optional<Violation> unwritten = ReadChecker.unwrittenValue(history, accesses);
        if (unwritten.isEmpty()) {
            return Optional.empty();
        }
        Optional<Violation> leftOver = leftOver(history, accesses);
        return leftOver.isPresent() ? leftOver : unwritten;
    }

    /**
     * Finds the first read that returned more values than clients had begun to write to its key. Such values are
     * usually left over from an earlier run.
     */
    public static Optional<Violation> leftOver(History history, KeyAccess.Reader accesses) {
        Map<Object, Integer> writesByKey = new HashMap<>();
        List<Op> invocationsAndSuccesses = history.clientOps().filter(op -> op.isInvoke() || op.isOk()).toList();
        for (Op op : invocationsAndSuccesses) {
            for (KeyAccess access : accesses.of(op)) {
                if (op.isInvoke() && access.isWrite()) {
                    writesByKey.merge(access.key(), 1, Integer::sum);
                } else if (op.isOk() && !access.isWrite()) {
                    int writes = writesByKey.getOrDefault(access.key(), 0);
                    if (access.hasMoreThan(writes)) {
                        return Optional.of(leftOverViolation(op, access, writes));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Violation leftOverViolation(Op read, KeyAccess access, int writes) {
        Violation.Proof proof = clients -> List.of(describeLeftOver(clients, read, access, writes));
        return new Violation("left-over", List.of(access.key(), access.value()), List.of(read), proof);
    }

    private static String describeLeftOver(Violation.Clients clients, Op read, KeyAccess access, int writes) {
        Object value = access.value();
        String found = value instanceof Collection<?> items ? Nouns.count(items.size(), "value") : Json.write(value);
        String written = writes == 0 ? "nothing" : "only " + writes;
        return "%s read %s%s at %s, but until then clients had written %s there."
                .formatted(clients.of(read), found, access.fromKeyClause(), Times.seconds(read.time()), written);
    }

    /** Finds that no transaction ever read what another one wrote; see {@link EmptyStoreChecker}. */
    public static Optional<Violation> nothingRead(History history, KeyAccess.Reader accesses) {
        return new EmptyStoreChecker(history, accesses).check();
    }
}
