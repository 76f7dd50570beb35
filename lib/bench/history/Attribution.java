package bench.history;

/**
 * Why a node has sent or logged something, and on whose behalf.
 *
 * <p>The two can differ after a wait. Suppose that handler A holds a lock during an rpc, and handler B waits for that
 * lock. When A's reply arrives, A releases the lock, and B sends a message. The cause of B's message is A's reply, but
 * its task is the request that started B.
 *
 * @param cause the event that has woken the node
 * @param task the event that started the acting handler, timer or thread. It is {@link Cause#UNKNOWN} unless the node
 *     reports its tasks
 */
public record Attribution(Cause cause, Cause task) {

    /** The bench could not tell why the node has acted. */
    public static final Attribution UNKNOWN = of(Cause.UNKNOWN);

    /** The journal does not record causes at all. */
    public static final Attribution UNRECORDED = of(Cause.Plain.UNRECORDED);

    /** Returns the attribution for a node that does not report its tasks. */
    public static Attribution of(Cause cause) {
        return new Attribution(cause, Cause.UNKNOWN);
    }

    /** Returns the event to which the node's action belongs: its task if that is known, and otherwise its cause. */
    public Cause owner() {
        return task == Cause.UNKNOWN ? cause : task;
    }
}
