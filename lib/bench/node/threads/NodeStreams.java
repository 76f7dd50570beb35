package bench.node.threads;

import module java.base;
import bench.base.Lazy;
import bench.history.Cause;
import bench.history.KillPoint;
import bench.net.Message;
import bench.net.StdoutLine;
import bench.node.LineReader;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.jvm.LineSplitter;
import bench.node.threads.Fiber.WaitReason;
import bench.rules.Rule;

/**
 * The standard streams of one node. Stdin delivers the node's messages, each line on stdout is sent as a message, and
 * stderr goes to the node's log.
 *
 * <p>As in a process, there are two layers. The fields {@code stdin}, {@code stdout} and {@code stderr} stand for the
 * file descriptors, and never change. The methods {@code in()}, {@code out()} and {@code err()} return the node's
 * {@code System.in}, {@code System.out} and {@code System.err}, which the program can replace.
 */
public final class NodeStreams {
    private static final String CLOSED = "Stream closed";

    private final LineSplitter messageOutput = new Output();

    public final InputStream stdin = new Input();
    public final OutputStream stdout = new Closable(messageOutput);
    public final OutputStream stderr = new Closable(new LineSplitter(this::log, LineReader.LONGEST_LOG_LINE));

    private InputStream in = stdin;
    private PrintStream out = new PrintStream(stdout, /* autoFlush= */ false, StandardCharsets.UTF_8);
    private PrintStream err = new PrintStream(stderr, /* autoFlush= */ false, StandardCharsets.UTF_8);

    private final Supplier<BufferedReader> lineReader =
            new Lazy<>(() -> new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)));

    private final ThreadedNode node;
    private final NodeContext context;

    /** The threads that wait for a message on stdin, the earliest first. */
    private final Queue<Fiber> blockedReaders = new ArrayDeque<>();

    /** The thread that has read the latest message, or null before the first message. */
    private Fiber lastReader;

    private long messagesRead;
    private boolean hasSentMessage;

    NodeStreams(ThreadedNode node, NodeContext context) {
        this.node = node;
        this.context = context;
    }

    // ---- What the program sees ----

    public InputStream in() {
        return in;
    }

    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    public void setIn(InputStream in) {
        this.in = in;
    }

    public void setOut(PrintStream out) {
        this.out = out;
    }

    public void setErr(PrintStream err) {
        this.err = err;
    }

    /** Returns the reader behind {@code IO.readln}. It wraps whatever {@code System.in} was at its first use. */
    public BufferedReader lineReader() {
        return lineReader.get();
    }

    /** Waits until no other thread holds the simulated monitor of the current node's {@code System.err}. */
    public static void awaitStderr() {
        ThreadedNode node = ThreadedNode.active();
        if (node != null && node.follows(Rule.SIMULATE_JDK_MONITORS)) {
            node.monitors.awaitFree(node.streams.err);
        }
    }

    // ---- What the simulator sees ----

    /** Wakes one thread that waits for input, because this message is now the next one on stdin. */
    void wakeReaderFor(Message next) {
        if (!blockedReaders.isEmpty()) {
            node.scheduler.wake(blockedReaders.remove(), new Cause.Arrival(next.id()));
        }
    }

    /** Whether this thread has read the latest message. In most programs, one thread reads all of them. */
    public boolean isReader(Fiber fiber) {
        return fiber == lastReader;
    }

    public long messagesRead() {
        return messagesRead;
    }

    /** Whether the node has written a whole line to stdout. Its first line is usually the reply to init. */
    public boolean hasSentMessage() {
        return hasSentMessage;
    }

    /** Returns what the node has written to stdout since its last newline. */
    String unfinishedLine() {
        return messageOutput.unfinished();
    }

    /** Adds a line to the node's log, unless the node has stopped. */
    void log(String line) {
        if (!node.scheduler.hasStopped()) {
            node.observer.logs(line);
            context.log().accept(line);
        }
    }

    private void send(String line) {
        hasSentMessage = true;
        try {
            context.output().hear(StdoutLine.parse(line));
        } catch (SimulationAbortedException e) {
            node.scheduler.stop(e.failure()); // the exception must not reach the program, which could catch it
        }
    }

    /** Stands for a file descriptor: once any of the program's streams has closed it, every write fails. */
    private static final class Closable extends FilterOutputStream {
        private boolean isClosed;

        private Closable(OutputStream target) {
            super(target);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (isClosed) {
                throw new IOException(CLOSED);
            }
            out.write(bytes, offset, length);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    /** Splits stdout into lines, and sends each line as a message. The nemesis may kill the node before a message. */
    private final class Output extends LineSplitter {

        private Output() {
            super(NodeStreams.this::send, LineReader.LONGEST_LINE);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            node.checkThread();
            if (node.scheduler.hasStopped()) {
                throw node.scheduler.halt();
            }
            if (node.machine.hasKillPoints() && beginsMessage(length)) {
                boolean isKilled = node.machine.diesAt(KillPoint.BEFORE_SEND);
                if (isKilled) {
                    throw node.scheduler.halt();
                }
            }
            node.observer.writes(bytes, offset, length);
            super.write(bytes, offset, length);
        }

        /**
         * Whether a write of this many bytes is the first one of a message. The nemesis may kill the node only before
         * that write, because a kill before a later write of the same message would have the same effect.
         */
        private boolean beginsMessage(int length) {
            return length > 0 && unfinished().isEmpty();
        }
    }

    /** Delivers at most one message per read, so that the simulator knows which message the program works on. */
    private final class Input extends InputStream {
        /** What the program has not yet read of the current message. */
        private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

        /** Whether the program has read from this stream since its last call of {@link #available}. */
        private boolean hasJustRead;

        private boolean isClosed;

        @Override
        public int read() throws IOException {
            return awaitLine().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : awaitLine().read(bytes, offset, length);
        }

        /**
         * Returns the unread bytes of the current message, or else the length of the next message. Right after a read,
         * the next message is not counted: a buffered stream asks at that moment, and would read that message, too.
         */
        @Override
        public int available() throws IOException {
            requireOpen();
            boolean countsNextMessage = line.available() == 0 && !hasJustRead;
            hasJustRead = false;
            if (!countsNextMessage) {
                return line.available();
            }
            Optional<Message> next = node.unread().findFirst();
            return next.isPresent() ? bytesOf(next.get()).length : 0;
        }

        @Override
        public void close() {
            isClosed = true;
        }

        private void requireOpen() throws IOException {
            if (isClosed) {
                throw new IOException(CLOSED);
            }
        }

        /** Returns the rest of the current message. If nothing is left of it, waits for the next message. */
        private ByteArrayInputStream awaitLine() throws IOException {
            requireOpen();
            node.checkThread();
            Fiber reader = node.scheduler.running();
            while (line.available() == 0) {
                Optional<Message> next = node.takeNextMessage();
                if (next.isPresent()) {
                    beginMessage(next.get(), reader);
                } else {
                    blockedReaders.add(reader);
                    node.scheduler.await(WaitReason.INPUT, Scheduler.NEVER);
                }
            }
            hasJustRead = true;
            return line;
        }

        private void beginMessage(Message message, Fiber reader) {
            line = new ByteArrayInputStream(bytesOf(message));
            lastReader = reader;
            messagesRead++;
            node.observer.reads(message);
        }

        private static byte[] bytesOf(Message message) {
            return (message.line() + "\n").getBytes(StandardCharsets.UTF_8);
        }
    }
}
