package bench.node.preload;

import module java.base;
import bench.node.external.SteppedProcess.Question;

/**
 * The simulator's connection to one program that has loaded the shim, the library that provides virtual time. The
 * program's side, with the layout of all messages, is {@code virtual_time/conversation.c}.
 *
 * <p>The program connects to a socket and sends a greeting, and the simulator replies with a welcome, which sets the
 * program's clock. From then on, the program sends a question whenever it waits, and the simulator answers it.
 *
 * <p>The greeting offers two pipes for the questions and answers. A round trip through them takes half as long, because
 * a socket allocates memory for each message, and wakes its waiting sender when the message is read. Both sides stay on
 * the socket if Linux does not let the bench open the program's files.
 */
final class ShimConnection {

    // The size and the field offsets of the struct Greeting.
    static final int GREETING_BYTES = 48;
    static final int REGISTRATION_OFFSET = 0; // int64_t node
    private static final int PID_OFFSET = 8; // int32_t pid
    private static final int IS_READER_OFFSET = 12; // int32_t isReader
    private static final int QUESTION_PIPE_OFFSET = 16; // PipeEnd questions
    private static final int ANSWER_PIPE_OFFSET = 32; // PipeEnd answers

    /** The size of a handover: the clocks and the random state that a program saves before it calls exec. */
    private static final int HANDOVER_BYTES = 56;

    static final byte[] NO_HANDOVER = new byte[0];

    /** The size of the struct {@code Welcome}: three numbers and a handover. */
    private static final int WELCOME_BYTES = 3 * Long.BYTES + HANDOVER_BYTES;

    /** The start time in a welcome that tells the program to stay in real time. */
    private static final long NOT_THE_NODE = Long.MIN_VALUE;

    // The sizes of the structs Question and Answer.
    private static final int QUESTION_BYTES = 24;
    private static final int ANSWER_BYTES = 4 * Long.BYTES;

    // Values of a question's field "kind". Each kind but the end of a turn asks the simulator to service the pipes.
    private static final int KIND_END_OF_TURN = 0;
    private static final int KIND_HANDOVER = 2;

    // Values of a question's field "children". It is 1 if the process has children, but one of them has exited.
    private static final int NO_CHILDREN = 0;
    private static final int ALL_CHILDREN_RUNNING = 2;

    // Values of a question's field "hasSpoken". It is 2 if stdout may have been written by a child or through another
    // file.
    private static final int STDOUT_UNTOUCHED = 0;
    private static final int STDOUT_WRITTEN_BY_PROCESS = 1;

    /** A marker in a queue of connections, which says that the node's process has exited. It has no socket. */
    static final ShimConnection PROCESS_EXITED = new ShimConnection(null, ByteBuffer.allocate(GREETING_BYTES));

    private final SocketChannel socket;
    private final long pid;
    private final boolean isRealTimeReader;
    private final PipeEnd questionPipe;
    private final PipeEnd answerPipe;

    // Reused, because the program asks in every turn.
    private final ByteBuffer question = ByteBuffer.allocateDirect(QUESTION_BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer answer = ByteBuffer.allocateDirect(ANSWER_BYTES).order(ByteOrder.nativeOrder());

    // Both are the socket until admitToVirtualTime() has opened the pipes.
    private volatile ReadableByteChannel questions;
    private volatile WritableByteChannel answers;

    /**
     * The message with which the program asks the simulator to let it continue.
     *
     * @param untilNanos when its first thread wants to wake up, by the node's clock
     * @param abortCode the number of the reason why the program cannot be simulated, counted from 1, or 0 if it can
     * @param hasThreads whether more than one thread has read or written messages
     */
    record ShimQuestion(
            long untilNanos,
            int stdinUnreadBytes,
            int children,
            int stdout,
            boolean mayHaveStderr,
            int abortCode,
            int stdinCapacityBytes,
            int kind,
            boolean hasThreads) {

        /** Decodes the struct {@code Question}, which has no padding. */
        private static ShimQuestion decode(ByteBuffer struct) {
            return new ShimQuestion(
                    struct.getLong(), // until
                    struct.getInt(), // unread
                    struct.get(), // children
                    struct.get(), // hasSpoken
                    struct.get() != 0, // hasLogged
                    struct.get(), // misfit
                    struct.getInt(), // capacity
                    struct.getShort(), // kind
                    struct.getShort() != 0); // hasThreads
        }

        /** Whether all threads of the process wait. Otherwise, the process is still in its turn. */
        boolean endsTurn() {
            return kind == KIND_END_OF_TURN;
        }

        /** Whether the process is about to call exec, and sends state for its next program after this question. */
        boolean announcesHandover() {
            return kind == KIND_HANDOVER;
        }

        /** Describes the end of the turn, including the input and output that the simulator holds in its buffers. */
        Question toEndOfTurn(int heldInputBytes, boolean holdsStdout, boolean holdsStderr) {
            return new Question(
                    untilNanos,
                    stdinUnreadBytes + heldInputBytes,
                    children > NO_CHILDREN,
                    children >= ALL_CHILDREN_RUNNING,
                    stdout != STDOUT_UNTOUCHED || holdsStdout,
                    mayHaveStderr || holdsStderr,
                    stdout == STDOUT_WRITTEN_BY_PROCESS);
        }
    }

    /** A pipe that the program has open under this file descriptor. */
    private record PipeEnd(long descriptor, long inode) {

        static PipeEnd at(ByteBuffer greeting, int offset) {
            return new PipeEnd(greeting.getLong(offset), greeting.getLong(offset + Long.BYTES));
        }
    }

    ShimConnection(SocketChannel socket, ByteBuffer greeting) {
        this.socket = socket;
        this.pid = greeting.getInt(PID_OFFSET);
        this.isRealTimeReader = greeting.getInt(IS_READER_OFFSET) != 0;
        this.questionPipe = PipeEnd.at(greeting, QUESTION_PIPE_OFFSET);
        this.answerPipe = PipeEnd.at(greeting, ANSWER_PIPE_OFFSET);
        this.questions = socket;
        this.answers = socket;
    }

    long pid() {
        return pid;
    }

    /**
     * Whether the program runs in real time, as a shell or a child of the node does, and has connected only to report
     * that it is about to read its stdin. Such a program gets no welcome, and waits until the connection is closed.
     */
    boolean isRealTimeReader() {
        return isRealTimeReader;
    }

    /**
     * Sends the welcome, for which the program is waiting. It then runs in virtual time until its first question.
     *
     * @param startNanos   what the node's clock shows at the start
     * @param wallLagNanos how far the node's wall clock is behind
     * @param handover     what the previous program of this process has saved, or {@link #NO_HANDOVER}
     */
    void admitToVirtualTime(long startNanos, long wallLagNanos, byte[] handover) {
        boolean usesPipes = tryToOpenPipes();
        sendWelcome(startNanos, wallLagNanos, handover);
        if (usesPipes) {
            closeQuietly(socket);
        }
    }

    /** Tells the program that it is not the node, and disconnects. The program then runs in real time. */
    void leaveInRealTime() {
        sendWelcome(NOT_THE_NODE, 0, NO_HANDOVER);
        close();
    }

    /** Switches from the socket to the offered pipes, if both can be opened. Returns whether it did. */
    private boolean tryToOpenPipes() {
        try {
            questions = open(questionPipe, StandardOpenOption.READ);
            answers = open(answerPipe, StandardOpenOption.WRITE);
            return true;
        } catch (IOException e) {
            if (questions != socket) { // only the second pipe has failed
                closeQuietly(questions);
                questions = socket;
            }
            return false;
        }
    }

    private FileChannel open(PipeEnd pipe, OpenOption mode) throws IOException {
        return ProcessPipes.open(pid, pipe.descriptor(), pipe.inode(), mode);
    }

    private void sendWelcome(long startNanos, long wallLagNanos, byte[] handover) {
        boolean usesPipes = questions != socket;
        ByteBuffer welcome = ByteBuffer.allocate(WELCOME_BYTES).order(ByteOrder.nativeOrder());
        welcome.putLong(startNanos).putLong(wallLagNanos).putLong(usesPipes ? 1 : 0).put(handover);
        welcome.rewind(); // not flip: a missing handover is sent as zeros
        write(socket, welcome);
    }

    /** Blocks until the program's next question has arrived. Empty if the connection ends first. */
    Optional<ShimQuestion> readQuestion() {
        return read(question) ? Optional.of(ShimQuestion.decode(question.flip())) : Optional.empty();
    }

    /** Reads the handover that a question has announced. Empty if the connection ends first. */
    Optional<byte[]> readHandover() {
        ByteBuffer handover = ByteBuffer.allocate(HANDOVER_BYTES);
        return read(handover) ? Optional.of(handover.array()) : Optional.empty();
    }

    /** Blocks until the program's next message fills the whole buffer. Returns false if the connection ends first. */
    private boolean read(ByteBuffer message) {
        message.clear();
        try {
            return readFully(questions, message);
        } catch (IOException e) {
            return !message.hasRemaining(); // the program has exited, or another thread has closed the connection
        }
    }

    /** Reads until the buffer is full. Returns false if the channel reaches its end first. */
    static boolean readFully(ReadableByteChannel channel, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            int count = channel.read(buffer);
            if (count < 0) {
                return false;
            }
        }
        return true;
    }

    /** Sends the answer to the program's last question. Does nothing if the program has exited. */
    void answer(long nanos, long seed, int heldInputBytes, long wallLagNanos) {
        answer.clear().putLong(nanos).putLong(seed).putLong(heldInputBytes).putLong(wallLagNanos).flip();
        write(answers, answer);
    }

    private static void write(WritableByteChannel channel, ByteBuffer message) {
        try {
            channel.write(message);
        } catch (IOException e) {
            // The program has exited, as the next read will show.
        }
    }

    /**
     * Disconnects, which also ends a {@link #read} in another thread. A program in virtual time exits when it next
     * waits for an answer.
     */
    void close() {
        closeQuietly(questions);
        closeQuietly(answers);
    }

    static void closeQuietly(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // The channel is closed already.
        }
    }
}
