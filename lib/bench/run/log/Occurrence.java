package bench.run.log;

import bench.history.Attribution;

/**
 * One occurrence of an error in a node's log, such as an exception or a warning of the helper.
 *
 * @param nanos when the node logged the error, since the start of the run
 * @param attribution what had woken the node, and which of its tasks was running
 * @param effect what the error did to the node's work
 */
public record Occurrence(String node, long nanos, Attribution attribution, Effect effect) {

    /** What an error did to the work that the node was doing, as far as the log says. */
    public enum Effect {
        /** The helper has given up on a message. */
        ENDED_HANDLER,
        /** An exception has ended a timer, or another task that is not known to be a handler. */
        ENDED_TASK,
        /** The program has printed an exception by itself, so it may have caught the exception and recovered. */
        PRINTED,
        /** The helper has warned that the script uses it in a wrong way. */
        OBJECTED,
        /** A sleep has blocked the whole node. */
        BLOCKED
    }

    Occurrence withEffect(Effect newEffect) {
        return new Occurrence(node, nanos, attribution, newEffect);
    }
}
