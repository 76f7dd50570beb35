package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.node.stack.Stall;
import bench.report.explain.SourceExcerpt;

/** What a replay of a run has recorded for its trace. All lines are in the user's own files. */
public interface Replay {
    /** For a run that cannot be replayed. */
    Replay NONE = new Replay() {};

    /** In the order of time. */
    default List<Turn> turns() {
        return List.of();
    }

    default List<Stall> stalls() {
        return List.of();
    }

    /** Whether the nodes ran in this JVM, and read their messages with lines of their own. */
    default boolean hasOwnLoop() {
        return false;
    }

    /** The line that sent a message, followed by those of its callers that send no other types of message. */
    default List<Frame> sentAt(long message) {
        return List.of();
    }

    /** @param event what happened at the line, such as {@code n0 sent "read" to lin-kv} */
    default SourceExcerpt quote(String event, Frame line, List<Long> messages) {
        throw new IllegalArgumentException("no replay has recorded " + line);
    }

    /** The text of these lines, and of those next to them. */
    default List<Trace.Code> code(Collection<Frame> lines) {
        return List.of();
    }
}
