package bench.finding;

import module java.base;

/**
 * Typed data that only some kinds of {@link Finding} have, and that the bench's code needs for its decisions.
 *
 * <p>The interface is not sealed, because a detail that needs the types of a higher layer is declared in that layer.
 * Examples are a node's failure and a checker's violation.
 */
public interface Detail {

    /** The details that carry no values. */
    enum Plain implements Detail {
        NONE,
        /**
         * The helper library has logged that a handler returned no reply to a client, or that a handler replaced an
         * earlier one.
         */
        HANDLER_WARNING,
        /** The exception has ended a thread or a periodic task of the node. */
        ENDED_THREAD,
        /** The node has printed an exception whose text speaks of a timeout, and has kept its thread. */
        PRINTED_TIMEOUT,
        /** The nodes run as processes, because the program has a problem there that it does not have in-process. */
        FAILS_ONLY_AS_PROCESS
    }

    /**
     * Why a node went deaf: it printed a line after which Maelstrom no longer reads its output.
     *
     * @param mistake what was wrong with the line
     * @param namesClient whether the line had an unusable address, and that address is a client's
     */
    record Deafness(NodeError mistake, boolean namesClient) implements Detail {}

    /** An rpc has thrown a timeout that the node did not catch, after waiting for {@code millis} milliseconds. */
    record Timeout(long millis) implements Detail {}

    /** The finding is the cause of this violation. The violation's trace is the evidence for both. */
    record CauseOf(Finding violation) implements Detail {}

    /** The finding concerns a failure that an earlier test has stored for replay in this file. */
    record Remembered(Path file) implements Detail {}
}
