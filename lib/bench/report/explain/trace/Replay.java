package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.node.stack.Stall;
import bench.report.explain.SourceExcerpt;

/**
 * What the bench has recorded about the inside of the nodes while it ran a test a second time, for the test's trace.
 *
 * <p>The journal of a run has the messages. A replay adds the source lines that the nodes executed, the fields that
 * they changed, and where they waited. All lines are in the user's own files. The default methods report nothing.
 */
public interface Replay {
    /** The empty recording, for a run that has not been replayed or cannot be. */
    Replay NONE = new Replay() {};

    /** Returns the turns of all nodes, in the order of time. */
    default List<Turn> turns() {
        return List.of();
    }

    /** Returns the periods for which the simulator held up a goroutine. */
    default List<Stall> stalls() {
        return List.of();
    }

    /** Whether the nodes ran in-process, and read their messages in a loop of their own instead of the helper's. */
    default boolean hasOwnLoop() {
        return false;
    }

    /**
     * Returns the line that sent the message with this number, followed by the lines of those callers that send no
     * other type of message. Empty if no line was recorded.
     */
    default List<Frame> sentAt(long message) {
        return List.of();
    }

    /**
     * Returns an excerpt of the source around a line that this replay has recorded.
     *
     * @param event    what happened at the line, such as {@code n0 sent "read" to lin-kv}
     * @param messages the numbers of the messages that were sent or handled there
     */
    default SourceExcerpt quote(String event, Frame line, List<Long> messages) {
        throw new IllegalArgumentException("no replay has recorded " + line);
    }

    /** Returns the text of these lines and of their neighbours. */
    default List<Trace.Code> code(Collection<Frame> lines) {
        return List.of();
    }
}
