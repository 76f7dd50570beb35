package bench.check.linear;

import module java.base;
import bench.check.KeyAccess;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/**
 * An operation on one of several registers: the value that it must find there, and the one that it leaves there; null
 * for none.
 */
public record RegisterCall(String f, Object key, Object found, Object left) {

    public static final int NO_SUCH_KEY = 20;
    public static final int PRECONDITION_FAILED = 22;

    private static final Set<String> KINDS = Set.of("read", "write", "cas");

    /** Whether an operation that began like this is one. Reads of sets and counters have no key. */
    public static boolean isOne(Op invocation) {
        return KINDS.contains(invocation.f()) && invocation.value() instanceof List<?>;
    }

    /** Whether an operation failed with an error that is its answer: the key is missing, or has another value. */
    public static boolean isNegativeAnswer(Op end) {
        return isOne(end) && end.error() instanceof OpError.Reply(int code, _) && isNegativeAnswer(end.f(), code);
    }

    /** Whether this error answers a request of this type. */
    public static boolean isNegativeAnswer(String type, int code) {
        return code == NO_SUCH_KEY && !type.equals("write") || code == PRECONDITION_FAILED && type.equals("cas");
    }

    /** Reads the value of an operation: {@code [key value]}, or {@code [key [from to]]} for a compare-and-set. */
    public static RegisterCall of(String f, Object value) {
        List<?> pair = (List<?>) value;
        return switch (f) {
            case "read" -> new RegisterCall(f, pair.getFirst(), pair.getLast(), null);
            case "cas" ->
                    new RegisterCall(
                            f,
                            pair.getFirst(),
                            ((List<?>) pair.getLast()).getFirst(),
                            ((List<?>) pair.getLast()).getLast());
            default -> new RegisterCall(f, pair.getFirst(), null, pair.getLast());
        };
    }

    public static RegisterCall of(Op op) {
        return of(op.f(), op.value());
    }

    public static List<KeyAccess> accesses(Op op) {
        RegisterCall call = of(op);
        return List.of(new KeyAccess(call.key, call.isRead() ? call.found : call.left, !call.isRead()));
    }

    /** An operation as it ended if it succeeded, otherwise as it began. */
    static RegisterCall of(History history, Op invocation) {
        Op end = history.completionOf(invocation);
        return of(end.isOk() ? end : invocation);
    }

    public boolean isRead() {
        return f.equals("read");
    }

    /** Whether the operation can take effect when the register holds this value. */
    boolean canFollow(Object current) {
        return !isObserver() || Objects.equals(found, current);
    }

    /** What the register holds afterwards. */
    Object result(Object current) {
        return isRead() ? current : left;
    }

    /** Whether the operation depends on the value before it. */
    boolean isObserver() {
        return !f.equals("write");
    }
}
