package bench.check.linear;

import module java.base;
import bench.history.History;
import bench.history.Op;

/**
 * An operation on one of several registers: the value that it must find there, and the one that it leaves there; null
 * for none.
 */
public record RegisterCall(String f, Object key, Object found, Object left) {

    private static final Set<String> KINDS = Set.of("read", "write", "cas");

    /** Whether an operation that began like this is one. Reads of sets and counters have no key. */
    public static boolean isOne(Op invocation) {
        return KINDS.contains(invocation.f()) && invocation.value() instanceof List<?>;
    }

    /** Reads the value of an operation: {@code [key value]}, or {@code [key [from to]]} for a compare-and-set. */
    public static RegisterCall of(String f, Object value) {
        List<?> pair = (List<?>) value;
        return switch (f) {
            case "read" -> new RegisterCall(f, pair.getFirst(), pair.getLast(), null);
            case "cas" -> new RegisterCall(f, pair.getFirst(), ((List<?>) pair.getLast()).getFirst(),
                    ((List<?>) pair.getLast()).getLast());
            default -> new RegisterCall(f, pair.getFirst(), null, pair.getLast());
        };
    }

    public static RegisterCall of(Op op) {
        return of(op.f(), op.value());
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
