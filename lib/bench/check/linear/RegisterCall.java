package bench.check.linear;

import module java.base;
import bench.check.KeyAccess;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/**
 * A read, write or compare-and-set on one register of a key-value store, parsed from a history.
 *
 * @param f {@code read}, {@code write} or {@code cas}
 * @param found the value that the register must hold beforehand: what a read returned, or what a
 *     compare-and-set expects. Null for a write, and for a read that has returned no value
 * @param left the value that the operation leaves in the register; null for a read
 */
public record RegisterCall(String f, Object key, Object found, Object left) implements Effect {

    private static final Set<String> KINDS = Set.of("read", "write", "cas");

    /** Whether this invokes an operation on a register. The invocation of a read of a set or counter has no key. */
    public static boolean isRegisterCall(Op invocation) {
        return KINDS.contains(invocation.f()) && invocation.value() instanceof List<?>;
    }

    /** Whether an operation ended with an error that is a proper answer: the key is missing, or has another value. */
    public static boolean isNegativeAnswer(Op end) {
        return isRegisterCall(end)
                && end.error() instanceof OpError.Reply(int code, _)
                && isNegativeAnswer(end.f(), code);
    }

    /** Whether this error code is a proper answer to a request of this type, rather than a failure to serve it. */
    public static boolean isNegativeAnswer(String type, int code) {
        return switch (code) {
            case OpError.KEY_DOES_NOT_EXIST -> !type.equals("write");
            case OpError.PRECONDITION_FAILED -> type.equals("cas");
            default -> false;
        };
    }

    /** Parses the value of an operation: {@code [key value]}, or {@code [key [from to]]} for a compare-and-set. */
    public static RegisterCall of(String f, Object value) {
        List<?> pair = (List<?>) value;
        Object key = pair.getFirst();
        return switch (f) {
            case "read" -> new RegisterCall(f, key, pair.getLast(), /* left= */ null);
            case "cas" -> {
                List<?> fromAndTo = (List<?>) pair.getLast();
                yield new RegisterCall(f, key, fromAndTo.getFirst(), fromAndTo.getLast());
            }
            default -> new RegisterCall(f, key, /* found= */ null, pair.getLast());
        };
    }

    public static RegisterCall of(Op op) {
        return of(op.f(), op.value());
    }

    /** Parses the completion of an operation if it succeeded, and otherwise its invocation. */
    static RegisterCall of(History history, Op invocation) {
        Op end = history.completionOf(invocation);
        return of(end.isOk() ? end : invocation);
    }

    /** Returns the single access of an operation. A compare-and-set counts as a write of its new value. */
    public static List<KeyAccess> accesses(Op op) {
        RegisterCall call = of(op);
        boolean isWrite = !call.isRead();
        return List.of(new KeyAccess(call.key, isWrite ? call.left : call.found, isWrite));
    }

    @Override
    public boolean isRead() {
        return f.equals("read");
    }

    @Override
    public boolean canFollow(Object current) {
        return !isObserver() || Objects.equals(found, current);
    }

    @Override
    public Object result(Object current) {
        return isRead() ? current : left;
    }

    /** Whether this operation depends on the register's value, as a read and a compare-and-set do. */
    @Override
    public boolean isObserver() {
        return !f.equals("write");
    }
}
