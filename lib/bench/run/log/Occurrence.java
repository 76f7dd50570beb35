package bench.run.log;

import bench.history.Attribution;

/** One time that a node has logged a mistake. */
public record Occurrence(String node, long nanos, Attribution by, Effect effect) {

    /** What the log says about the work that was under way. */
    public enum Effect {
        /** The helper has given up on a message. */
        ENDED_HANDLER,
        /** An exception has ended a timer, or another task of the helper. */
        ENDED_TASK,
        /** The program has printed an exception by itself, so it may have caught it and recovered. */
        PRINTED,
        /** The helper has objected to how it is used. */
        OBJECTED,
        /** A sleep has blocked the whole node. */
        BLOCKED
    }

    Occurrence with(Effect other) {
        return new Occurrence(node, nanos, by, other);
    }
}
