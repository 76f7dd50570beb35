package bench.node.preload;

import module java.base;

/**
 * The connection to one program that has loaded the library. The other side is {@code virtual_time/conversation.c}.
 *
 * <p>The program greets on a socket, and offers two pipes for its turns. A round trip through them takes half as long,
 * because a socket allocates memory for each message, and wakes its waiting sender when the message is read. The turns
 * stay on the socket if Linux does not let us open the program's files.
 */
final class ShimConnection {

    static final int GREETING_BYTES = 48;
    static final int HANDOVER_BYTES = 56;

    /** Stands for the end of a process among its connections. */
    static final ShimConnection END = new ShimConnection(null, ByteBuffer.allocate(GREETING_BYTES));

    /** Sent instead of a start time. */
    private static final long NOT_THE_NODE = Long.MIN_VALUE;

    private final SocketChannel socket;
    private final long pid;
    private final boolean isReader;
    private final PipeEnd questionPipe;
    private final PipeEnd answerPipe;
    private volatile ReadableByteChannel questions;
    private volatile WritableByteChannel answers;

    /** A pipe that the program has open under this file descriptor. */
    private record PipeEnd(long descriptor, long inode) {}

    ShimConnection(SocketChannel socket, ByteBuffer greeting) {
        this.socket = socket;
        this.pid = greeting.getInt(8);
        this.isReader = greeting.getInt(12) != 0;
        this.questionPipe = new PipeEnd(greeting.getLong(16), greeting.getLong(24));
        this.answerPipe = new PipeEnd(greeting.getLong(32), greeting.getLong(40));
        this.questions = socket;
        this.answers = socket;
    }

    long pid() {
        return pid;
    }

    /** Whether this is not the program itself, but one that it has started, and that reads its stdin. */
    boolean isReader() {
        return isReader;
    }

    /**
     * Tells it at which moment of its clock it begins. It waits for that, and then runs until it asks.
     *
     * @param handover what the program that it replaces has left for it; empty if nothing
     */
    void begin(long nanos, long wallLagNanos, byte[] handover) {
        boolean usesPipes = openPipes();
        welcome(nanos, wallLagNanos, usesPipes, handover);
        if (usesPipes) {
            close(socket);
        }
    }

    /** Tells it that it is not the node. It then runs in real time. */
    void dismiss() {
        welcome(NOT_THE_NODE, 0, false, new byte[0]);
        close();
    }

    private boolean openPipes() {
        try {
            questions = open(questionPipe, StandardOpenOption.READ);
            answers = open(answerPipe, StandardOpenOption.WRITE);
            return true;
        } catch (IOException e) {
            if (questions != socket) {
                close(questions);
                questions = socket;
            }
            return false;
        }
    }

    private FileChannel open(PipeEnd pipe, OpenOption mode) throws IOException {
        return ProcessPipes.open(pid, pipe.descriptor(), pipe.inode(), mode);
    }

    private void welcome(long nanos, long wallLagNanos, boolean usesPipes, byte[] handover) {
        write(
                socket,
                ByteBuffer.allocate(3 * Long.BYTES + HANDOVER_BYTES)
                        .order(ByteOrder.nativeOrder())
                        .putLong(nanos)
                        .putLong(wallLagNanos)
                        .putLong(usesPipes ? 1 : 0)
                        .put(handover)
                        .rewind());
    }

    /** Fills the buffer with the program's next question. Returns false if the program has gone. */
    boolean read(ByteBuffer question) {
        question.clear();
        try {
            while (question.hasRemaining() && questions.read(question) >= 0) {
                // the next part
            }
        } catch (IOException e) {
            // It has gone, too.
        }
        return !question.hasRemaining();
    }

    void write(ByteBuffer answer) {
        write(answers, answer);
    }

    private static void write(WritableByteChannel channel, ByteBuffer message) {
        try {
            channel.write(message);
        } catch (IOException e) {
            // It has ended, as the next read will show.
        }
    }

    /** Also ends a {@link #read} in another thread. The program exits when it next waits for an answer. */
    void close() {
        close(questions);
        close(answers);
    }

    static void close(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // It is closed already.
        }
    }
}
