package bench.node.preload;

import module java.base;

/**
 * Decodes a question, the message with which a process in virtual time asks the simulator to let it continue.
 *
 * <p>The layout is that of the struct {@code Question} in {@code virtual_time/conversation.c}. A process asks in every
 * turn, so one instance is reused, and shows the question that was read last.
 */
final class ShimQuestion {

    private static final int SIZE_BYTES = 24;

    // The offsets of the struct's fields, each with its declaration in C.
    private static final int UNTIL_OFFSET = 0; // int64_t until
    private static final int UNREAD_OFFSET = 8; // int32_t unread
    private static final int CHILDREN_OFFSET = 12; // int8_t children
    private static final int STDOUT_OFFSET = 13; // int8_t hasSpoken
    private static final int STDERR_OFFSET = 14; // int8_t hasLogged
    private static final int ABORT_CODE_OFFSET = 15; // int8_t misfit
    private static final int CAPACITY_OFFSET = 16; // int32_t capacity
    private static final int KIND_OFFSET = 20; // int16_t kind
    private static final int THREADS_OFFSET = 22; // int16_t hasThreads

    // Values of the field "kind". Each kind but the end of a turn asks the simulator to empty and refill the pipes.
    private static final int KIND_END_OF_TURN = 0;
    private static final int KIND_HANDOVER = 2;

    // Values of the field "children". It is 1 if the process has children, but one of them has exited.
    private static final int NO_CHILDREN = 0;
    private static final int ALL_CHILDREN_RUNNING = 2;

    // Values of the field "hasSpoken". It is 2 if stdout may have been written by a child or through another file.
    private static final int STDOUT_UNTOUCHED = 0;
    private static final int STDOUT_WRITTEN_BY_PROCESS = 1;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(SIZE_BYTES).order(ByteOrder.nativeOrder());

    /** Blocks until the next question has arrived. Returns false if the connection has ended instead. */
    boolean readFrom(ShimConnection connection) {
        return connection.read(buffer);
    }

    /** Whether all threads of the process wait. Otherwise, the process is still in its turn. */
    boolean endsTurn() {
        return buffer.getShort(KIND_OFFSET) == KIND_END_OF_TURN;
    }

    /** Whether the process is about to call exec, and sends state for its next program after this question. */
    boolean announcesHandover() {
        return buffer.getShort(KIND_OFFSET) == KIND_HANDOVER;
    }

    /** Returns when the first thread wants to wake up, by the node's clock. */
    long untilNanos() {
        return buffer.getLong(UNTIL_OFFSET);
    }

    int stdinUnreadBytes() {
        return buffer.getInt(UNREAD_OFFSET);
    }

    int stdinCapacityBytes() {
        return buffer.getInt(CAPACITY_OFFSET);
    }

    boolean hasChildren() {
        return buffer.get(CHILDREN_OFFSET) > NO_CHILDREN;
    }

    boolean areChildrenRunning() {
        return buffer.get(CHILDREN_OFFSET) >= ALL_CHILDREN_RUNNING;
    }

    boolean mayHaveStdout() {
        return buffer.get(STDOUT_OFFSET) != STDOUT_UNTOUCHED;
    }

    boolean wroteStdoutItself() {
        return buffer.get(STDOUT_OFFSET) == STDOUT_WRITTEN_BY_PROCESS;
    }

    boolean mayHaveStderr() {
        return buffer.get(STDERR_OFFSET) != 0;
    }

    /** Whether more than one thread has read or written messages. */
    boolean hasThreads() {
        return buffer.getShort(THREADS_OFFSET) != 0;
    }

    /** Returns the number of the reason why the process cannot be simulated, counted from 1, or 0 if it can. */
    int abortCode() {
        return buffer.get(ABORT_CODE_OFFSET);
    }
}
