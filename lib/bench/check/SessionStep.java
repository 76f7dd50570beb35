package bench.check;

import module java.base;
import bench.history.Op;

/**
 * Places one call of a workload file in its session. It has all that the session's code got from the bench for this
 * call, so the code can be run again from a history or a scenario.
 *
 * @param session the number of the session's first call. The tries of the final session are -1, -2 and so on
 * @param number the value of {@code client.number()}
 * @param key the value of {@code client.key()}
 * @param seed gives the random numbers between the previous call and this one
 * @param node the node that gets the request
 */
public record SessionStep(long session, long number, long key, long seed, String node) {

    /** Returns the step in the value of an operation of any workload; empty unless it belongs to a session. */
    public static Optional<SessionStep> in(Object value) {
        return FileOperation.matches(value) ? Optional.ofNullable(FileOperation.of(value).step()) : Optional.empty();
    }

    /** Whether an operation belongs to the final session, which a replay makes again and no scenario lists. */
    public static boolean isInFinalSession(Op op) {
        return op.isFinal() && in(op.value()).isPresent();
    }

    public SessionStep to(String otherNode) {
        return new SessionStep(session, number, key, seed, otherNode);
    }

    /** Whether the session began with this call when the run was first made. */
    public boolean isFirst() {
        return number == session;
    }

    /** Parses what {@link #value} returns. */
    static SessionStep of(Map<?, ?> value) {
        ToLongFunction<String> numberAt = name -> ((Number) value.get(name)).longValue();
        return new SessionStep(
                numberAt.applyAsLong("session"),
                numberAt.applyAsLong("number"),
                numberAt.applyAsLong("key"),
                numberAt.applyAsLong("seed"),
                (String) value.get("node"));
    }

    /** Returns this step as a history stores it. */
    Map<String, Object> value() {
        return new TreeMap<>(Map.of("session", session, "number", number, "key", key, "seed", seed, "node", node));
    }
}
