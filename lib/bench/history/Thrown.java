package bench.history;

import module java.base;
import bench.finding.Frame;

/**
 * An exception that was thrown in a node. The {@link Event.Log} that reports it says in which task that happened. "The
 * helper" below is the library {@code Maelstrom.java}, on which the JBang scripts are built.
 *
 * @param fate what has become of the exception
 * @param type the simple name of its class; empty if it was read from a log that does not name the class
 * @param text the first line of its description
 * @param stack its frames in the program's own code, innermost first
 * @param work what the helper was handling, such as the body of a message; empty for a node without the helper
 * @param rpcError present if the helper has thrown it because an rpc timed out or got an error reply
 */
public record Thrown(Fate fate, String type, String text, List<Frame> stack, String work, Optional<RpcError> rpcError) {

    /** What has become of an exception. */
    public enum Fate {
        /** The program has printed the exception, so it may have caught it and recovered. */
        PRINTED,
        /** The exception has ended a thread, and the runtime has printed it. */
        ENDED_THREAD,
        /** The exception has ended a handler or a timer that the helper was running. */
        ENDED_WORK,
        /** The simulator has seen the program catch the exception. */
        CAUGHT,
        /** The simulator has seen the exception end a thread. */
        UNCAUGHT,
        /** The exception has ended a task. The task's future keeps it, and does not print it. */
        FUTURE,
        /** The exception has ended a periodic task, which never runs again. The task's future keeps it. */
        PERIODIC;

        /** Whether the simulator observed the exception directly, instead of reading it from the node's log. */
        public boolean isSeenOnlyBySimulator() {
            return this == CAUGHT || this == UNCAUGHT || this == FUTURE || this == PERIODIC;
        }
    }

    /**
     * How an rpc has failed.
     *
     * @param code Maelstrom's error code, which is 0 for a timeout
     * @param waitedMillis how long the rpc had waited
     */
    public record RpcError(long code, long waitedMillis) {}

    /**
     * The stack of an exception, as one of the values of a {@link bench.finding.NodeError}. The error's sentence shows
     * only the innermost frame, while code can still read all frames.
     */
    public record Origin(List<Frame> stack) {
        @Override
        public String toString() {
            return stack.getFirst().place();
        }
    }

    public Thrown {
        text = text.lines().findFirst().orElse("");
    }

    /** Creates an exception in which the helper had no part. */
    public Thrown(Fate fate, String type, String text, List<Frame> stack) {
        this(fate, type, text, stack, "", Optional.empty());
    }

    /** Whether the exception reports an rpc's error reply or timeout, even if the program has caught and printed it. */
    public boolean isRpcError() {
        return rpcError.isPresent() || type.endsWith("RpcError");
    }

    /** Returns the innermost line of the program, such as {@code node.java:12}, or "" if the stack has none. */
    public String place() {
        return stack.isEmpty() ? "" : stack.getFirst().place();
    }
}
