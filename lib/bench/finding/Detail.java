package bench.finding;

import module java.base;

/**
 * The facts about a {@link Finding} that decisions need and that only some findings have. A detail that needs the types
 * of a later package is declared there, such as a node's failure or a checker's violation.
 */
public interface Detail {

    /** The details that have no values. */
    enum Plain implements Detail {
        NONE,
        /** The helper has logged that a handler returned no reply to a client, or replaced an earlier one. */
        HANDLER_WARNING,
        /** An exception has ended a thread of the node. */
        ENDED_THREAD
    }

    /**
     * Why a node went deaf.
     *
     * @param namesClient whether the mistake is an unusable address, and that address is a client's
     */
    record Deafness(NodeError mistake, boolean namesClient) implements Detail {}

    /** How long an rpc waited before it threw a timeout that nobody caught. */
    record Timeout(long millis) implements Detail {}

    /** A script has read a reply as another record than the one of this name, which was sent. */
    record MisreadReply(String name) implements Detail {}

    /** The violation that follows from a mistake. Its trace is the evidence for both. */
    record CauseOf(Finding violation) implements Detail {}

    /** The file or folder that holds a remembered failure. */
    record Remembered(Path file) implements Detail {}
}
