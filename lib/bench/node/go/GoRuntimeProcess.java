package bench.node.go;

import module java.base;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.NodeClock;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.external.OutputPipe;
import bench.node.external.SteppedProcess;
import bench.node.stack.StackListener;

/**
 * A running Go program that was built with the patched runtime, and so takes its time from the simulator. The program's
 * side of the protocol is {@code virtual_time.go}.
 *
 * <p>The protocol uses the program's real stdin and stdout. The simulator starts a turn by writing an answer, which has
 * the current time and the bytes that the program will see as its input. The program then writes a series of packets,
 * each of which begins with a 4-byte header. They carry what it has printed to stdout and stderr, and trace events if
 * stacks are being recorded. The last packet of a turn is a question, which says until when the program wants to wait.
 */
public final class GoRuntimeProcess extends SteppedProcess {

    /** The size of the program's buffers ({@code virtualRoom}), which limits the payload of an answer or a packet. */
    private static final int MAX_PAYLOAD_BYTES = 1 << 16;

    /** The size of the struct {@code virtualAnswer}, which the program's input follows. */
    private static final int ANSWER_HEADER_BYTES = 5 * Long.BYTES;

    // The command byte that precedes the first answer, and every answer while stacks are being recorded.
    private static final int COMMAND_STAY_QUIET = 0;
    private static final int COMMAND_REPORT_EVENTS = 1;
    private static final int COMMAND_LIST_GOROUTINES = 2; // no answer follows

    // A packet's header has its kind in the highest byte. For output, the other three bytes are the payload's size.
    private static final int PACKET_HEADER_BYTES = Integer.BYTES;
    private static final int KIND_SHIFT = 24;
    private static final int SIZE_MASK = (1 << KIND_SHIFT) - 1;

    private static final int KIND_QUESTION = 0x80;
    private static final int KIND_STDOUT = 0x81;
    private static final int KIND_STDERR = 0x82;
    private static final int KIND_TRACE_EVENT = 0x83;

    /** The size of the struct {@code virtualQuestion}, without the packet's header. */
    private static final int QUESTION_BYTES = 20;

    // Values of a question's field "children". It is 1 if the program has started children, but none is running.
    private static final int NO_CHILDREN = 0;
    private static final int CHILDREN_RUNNING = 2;

    /** Why a program cannot be simulated, in the order of the codes in a question, which begin at 1. */
    private static final List<String> ABORT_REASONS =
            List.of(
                    "has connected to another program, which does not run in virtual time",
                    "has started another program that answers for it, and that program runs in real time",
                    "starts another program in its place, and that program runs in real time");

    /** Who decides where goroutines stall, in the order of the numbers in an answer. */
    private enum Stalls {
        NONE,
        SEEDED,
        /** The runtime asks a {@link StallDirector}. That needs trace events. */
        DIRECTED
    }

    private final Stalls stalls;

    /** The event loop's time in nanoseconds, from which the node's own clock may differ. */
    private final LongSupplier loopTime;

    /** Reads the trace events; empty unless stacks are being recorded, or stalls are being directed. */
    private final Optional<GoTrace> trace;

    /** The real stdout of the process. */
    private final InputStream packets;

    /** The part of a packet that was read last. */
    private final ByteBuffer received = ByteBuffer.allocate(MAX_PAYLOAD_BYTES).order(ByteOrder.nativeOrder());

    /** The answer that is being sent. One buffer serves all turns. */
    private final ByteBuffer answer =
            ByteBuffer.allocate(ANSWER_HEADER_BYTES + MAX_PAYLOAD_BYTES).order(ByteOrder.nativeOrder());

    /** Whether the program has asked a question, and is blocked until the simulator writes to it. */
    private volatile boolean awaitsAnswer;

    private final GoStackDump stackDump = new GoStackDump();

    /**
     * Starts the program with its clock at {@code startNanos}, and lets it run until its first question.
     *
     * @param director empty if the seed alone decides where goroutines stall
     */
    public GoRuntimeProcess(NodeContext context, LaunchSpec launch, Optional<StallDirector> director, long startNanos)
            throws IOException {
        super(context, startProgram(launch.builder(context)), new OutputPipe(), new OutputPipe());
        Stalls allowedStalls = director.isPresent() ? Stalls.DIRECTED : Stalls.SEEDED;
        stalls = context.faults().allowsStalls() ? allowedStalls : Stalls.NONE;
        loopTime = context.loop()::now;
        packets = process.getInputStream();

        if (context.stacks().isPresent() || director.isPresent()) {
            StackListener listener = context.stacks().orElse(StackListener.NONE);
            trace = Optional.of(new GoTrace(nodeId, listener, director, process.getOutputStream()));
        } else {
            trace = Optional.empty();
            process.getOutputStream().write(COMMAND_STAY_QUIET); // buffered until the answer is flushed
        }
        answer(startNanos, context.random().seed());
    }

    private static Process startProgram(ProcessBuilder builder) throws IOException {
        disableGoPreemption(builder.environment());
        return Children.start(builder);
    }

    /**
     * Returns the launch with an environment in which a seed gives the same run on every machine. The user's settings
     * for Go's garbage collector and runtime are removed. The time zone is set to UTC, because loading another time
     * zone changes the heap.
     */
    public static LaunchSpec withFixedSettings(LaunchSpec launch) {
        Map<String, String> environment = new HashMap<>(launch.environment());
        environment.keySet().removeAll(Set.of("GOGC", "GOMEMLIMIT", "GODEBUG"));
        environment.put("TZ", "UTC");
        return new LaunchSpec(launch.commandLine(), launch.folder(), environment);
    }

    @Override
    public void answer(long nanos, long seed) {
        int inputBytes = stdin.take(answer.array(), ANSWER_HEADER_BYTES, MAX_PAYLOAD_BYTES);
        long wallEpochNanos = NodeClock.WALL_EPOCH_NANOS - wallLag.getAsLong();
        answer.clear()
                .putLong(nanos)
                .putLong(seed)
                .putLong(inputBytes)
                .putLong(stalls.ordinal())
                .putLong(wallEpochNanos);
        awaitsAnswer = false;

        OutputStream toProgram = process.getOutputStream();
        try {
            if (trace.isPresent()) {
                trace.get().beginTurn(loopTime.getAsLong());
                toProgram.write(COMMAND_REPORT_EVENTS);
            }
            toProgram.write(answer.array(), 0, ANSWER_HEADER_BYTES + inputBytes);
            toProgram.flush();
        } catch (IOException e) {
            // The program has exited, which listen() will notice.
        }
    }

    @Override
    public Question listen() throws IOException, InterruptedException {
        Question question = readUntilQuestion();
        if (question == null) {
            awaitExit();
        }
        return question;
    }

    /** Handles the packets of one turn, and returns the question that ends it. Returns null at end of stream. */
    private Question readUntilQuestion() throws IOException {
        boolean hasStdout = false;
        boolean hasStderr = false;
        while (readExactly(PACKET_HEADER_BYTES)) {
            int header = received.getInt(0);
            int kind = header >>> KIND_SHIFT;
            if (kind == KIND_QUESTION) {
                return readQuestion(hasStdout, hasStderr);
            }
            if (kind == KIND_TRACE_EVENT && trace.isPresent()) {
                trace.get().readEvent(packets);
                continue;
            }

            int size = header & SIZE_MASK;
            checkIsOutputPacket(kind, size);
            boolean isComplete = readExactly(size);
            if (!isComplete) {
                return null;
            }

            if (kind == KIND_STDOUT) {
                stdout.add(received.array(), size);
                hasStdout = true;
            } else if (stackDump.isRequested()) {
                stackDump.append(received.array(), size);
            } else {
                stderr.add(received.array(), size);
                hasStderr = true;
            }
        }
        return null;
    }

    /** Aborts the simulation unless a header is that of output. Other bytes on stdout have bypassed the runtime. */
    private void checkIsOutputPacket(int kind, int size) {
        boolean isOutput = kind == KIND_STDOUT || kind == KIND_STDERR;
        if (!isOutput || size > MAX_PAYLOAD_BYTES) {
            throw new SimulationAbortedException(
                    nodeId, "writes to stdout in a way that is unusual for Go, or lets another program do so");
        }
    }

    /**
     * Reads exactly this many bytes into {@link #received}. Returns false at end of stream. Asking for more than is
     * needed would cost two more system calls, with which Java checks whether further bytes are available.
     */
    private boolean readExactly(int length) throws IOException {
        return packets.readNBytes(received.array(), 0, length) == length;
    }

    /** Reads the question that follows its header. Returns null at end of stream. */
    private Question readQuestion(boolean hasStdout, boolean hasStderr) throws IOException {
        boolean isComplete = readExactly(QUESTION_BYTES);
        if (!isComplete) {
            return null;
        }
        received.clear();
        int unreadBytes = received.getInt();
        long untilNanos = received.getLong();
        int children = received.getInt();
        int abortCode = received.getInt();
        if (abortCode != 0) {
            throw new SimulationAbortedException(nodeId, ABORT_REASONS.get(abortCode - 1));
        }
        awaitsAnswer = true;

        boolean hasChildren = children > NO_CHILDREN;
        boolean areChildrenRunning = children >= CHILDREN_RUNNING;
        boolean mayHaveStderr = hasStderr;
        if (hasChildren) {
            mayHaveStderr |= collectRealStderr() > 0;
        }
        boolean wroteStdoutItself = hasStdout; // only the program itself sends packets
        return new Question(
                untilNanos, unreadBytes, hasChildren, areChildrenRunning, hasStdout, mayHaveStderr, wroteStdoutItself);
    }

    /** Waits for the exit of a program whose stdout has ended. */
    private void awaitExit() throws IOException, InterruptedException {
        if (stackDump.isRequested()) {
            stackDump.completeAndAwaitKill();
        }
        process.waitFor();
        collectRealStderr();
    }

    /**
     * Adds to the node's stderr what has reached the real stderr of the process, such as the output of its children.
     * Returns the number of bytes.
     */
    private int collectRealStderr() throws IOException {
        InputStream realStderr = process.getErrorStream();
        byte[] bytes = realStderr.readNBytes(realStderr.available());
        stderr.add(bytes, bytes.length);
        return bytes.length;
    }

    /** Sends SIGQUIT, on which Go prints the stacks of its goroutines and exits. */
    @Override
    public List<Frame> interrupt() throws InterruptedException {
        return stackDump.quitAndReadStack(process.pid());
    }

    @Override
    public void kill(boolean hasNoChildren) {
        if (awaitsAnswer) {
            awaitsAnswer = false;
            trace.ifPresent(this::listGoroutines);
        }
        super.kill(hasNoChildren);
        stackDump.noteKilled();
    }

    /** Makes the waiting program send a trace event for each of its goroutines, after which it exits. */
    private void listGoroutines(GoTrace reader) {
        try {
            process.getOutputStream().write(COMMAND_LIST_GOROUTINES);
            process.getOutputStream().flush();

            boolean hasMore = true;
            while (hasMore && readExactly(PACKET_HEADER_BYTES)) {
                int kind = received.getInt(0) >>> KIND_SHIFT;
                if (kind != KIND_TRACE_EVENT) {
                    return;
                }
                hasMore = reader.readEvent(packets);
            }
        } catch (IOException e) {
            // The program has already been killed from outside, so there are no goroutines to list.
        }
    }
}
