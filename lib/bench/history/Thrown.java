package bench.history;

import module java.base;
import bench.finding.Frame;

/**
 * An exception in a node. The {@link Event.Log} that tells of it has its task.
 *
 * @param type     the simple name of its class; empty if a log does not say
 * @param text     the first line of its description
 * @param stack    its frames in the program, innermost first
 * @param work     what the helper was doing, such as the body of a message; empty without the helper
 * @param rpcError present if it is the timeout or the error reply of a call of the helper
 */
public record Thrown(Fate fate, String type, String text, List<Frame> stack, String work, Optional<RpcError> rpcError) {

    /** What has become of it. */
    public enum Fate {
        /** The program has printed it, so it may have caught it and recovered. */
        PRINTED,
        /** It has ended a thread, and the runtime has printed it. */
        ENDED_THREAD,
        /** It has ended a handler or a timer of the helper. */
        ENDED_WORK,
        // Only the simulator sees these. The last two have ended a task, whose future keeps them.
        CAUGHT,
        UNCAUGHT,
        FUTURE,
        PERIODIC;

        public boolean isHidden() {
            return compareTo(CAUGHT) >= 0;
        }
    }

    public record RpcError(long code, long waitedMillis) {}

    /** Its frames as a value of a mistake, whose sentence names the first. */
    public record Origin(List<Frame> stack) {
        @Override
        public String toString() {
            return stack.getFirst().place();
        }
    }

    public Thrown {
        text = text.lines().findFirst().orElse("");
    }

    public Thrown(Fate fate, String type, String text, List<Frame> stack) {
        this(fate, type, text, stack, "", Optional.empty());
    }

    /** Whether it stands for an error reply or the timeout of a call, also if the program has caught and printed it. */
    public boolean isRpcError() {
        return rpcError.isPresent() || type.endsWith("RpcError");
    }

    /** Such as {@code node.java:12}; empty if the program has no part in it. */
    public String place() {
        return stack.isEmpty() ? "" : stack.getFirst().place();
    }
}
