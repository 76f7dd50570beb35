package bench.history;

/** The event that has made a node act: the arrival of a message, a timer, or the node's start. */
public sealed interface Cause {

    // Shorter names for the constants of Plain.
    Cause TIMER = Plain.TIMER;
    Cause START = Plain.START;
    Cause UNKNOWN = Plain.UNKNOWN;

    /**
     * The node has read a message.
     *
     * @param message the message's number in the journal
     */
    record Arrival(long message) implements Cause {}

    /** The causes that carry no value. */
    enum Plain implements Cause {
        /** A timer has fired, or a sleep or a timeout has ended. */
        TIMER,
        /** The node was started, and has not read anything yet. */
        START,
        /** The bench cannot tell, because the node runs in real time, or because several causes came together. */
        UNKNOWN,
        /** The journal has no causes, because an earlier release or upstream Maelstrom has written it. */
        UNRECORDED
    }
}
