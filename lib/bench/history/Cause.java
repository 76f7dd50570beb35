package bench.history;

/** What has made a node act. */
public sealed interface Cause {
    Cause TIMER = Plain.TIMER;
    Cause START = Plain.START;
    Cause UNKNOWN = Plain.UNKNOWN;

    /** The node has read the message with this number. */
    record Arrival(long message) implements Cause {}

    enum Plain implements Cause {
        /** A timer, a sleep or a timeout has run out. */
        TIMER,
        /** The node was started, and has not read anything yet. */
        START,
        /** The node runs in real time, or several causes came together. */
        UNKNOWN,
        /** The journal is that of an earlier release, or of upstream Maelstrom. */
        UNRECORDED
    }
}
