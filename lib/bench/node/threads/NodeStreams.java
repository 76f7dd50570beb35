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
import bench.rules.Rule;

/** The stdin, stdout and stderr of one node. */
public final class NodeStreams {
    private static final String CLOSED = "Stream closed";

    private final LineSplitter messages = new Output();

    public final InputStream stdin = new Input();
    public final OutputStream stdout = new Closable(messages);
    public final OutputStream stderr = new Closable(new LineSplitter(this::log, LineReader.LONGEST_LOG_LINE));

    // The program can replace these.
    public InputStream in = stdin;
    public PrintStream out;
    public PrintStream err;

    /** For {@code IO.readln}. */
    public final Supplier<BufferedReader> lines =
            new Lazy<>(() -> new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)));

    private final ThreadedNode node;
    private final NodeContext around;
    private final Queue<Fiber> waiting = new ArrayDeque<>();
    private Optional<Fiber> lastReader = Optional.empty();
    private long messagesRead;
    private boolean hasSpoken;

    NodeStreams(ThreadedNode node, NodeContext around) {
        this.node = node;
        this.around = around;
        this.out = new PrintStream(stdout, false, StandardCharsets.UTF_8);
        this.err = new PrintStream(stderr, false, StandardCharsets.UTF_8);
    }

    /** Returns when no other thread holds the simulated monitor of the active node's stderr. */
    public static void awaitStderr() {
        if (ThreadedNode.active() instanceof ThreadedNode node && node.follows(Rule.SIMULATE_JDK_MONITORS)) {
            node.monitors.awaitFree(node.streams.err);
        }
    }

    /** This message is the next one on stdin. */
    void wakeReaderFor(Message next) {
        if (!waiting.isEmpty()) {
            node.scheduler.wake(waiting.remove(), new Cause.Arrival(next.id()));
        }
    }

    public boolean isReader(Fiber fiber) {
        return lastReader.isPresent() && lastReader.get() == fiber;
    }

    public long messagesRead() {
        return messagesRead;
    }

    public boolean hasSpoken() {
        return hasSpoken;
    }

    String unfinishedLine() {
        return messages.unfinished();
    }

    void log(String line) {
        if (!node.scheduler.hasStopped()) {
            node.observer.logs(line);
            around.log().accept(line);
        }
    }

    private void send(String line) {
        hasSpoken = true;
        try {
            around.output().hear(StdoutLine.parse(line));
        } catch (SimulationAbortedException e) { // the program must not get this
            node.scheduler.stop(e.failure());
        }
    }

    /** Takes nothing once it is closed, whichever of the program's streams has closed it. */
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

    private final class Output extends LineSplitter {

        private Output() {
            super(NodeStreams.this::send, LineReader.LONGEST_LINE);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            node.checkThread();
            if (node.scheduler.hasStopped() || isKilledBefore(length)) {
                throw node.scheduler.halt();
            }
            node.observer.writes(bytes, offset, length);
            super.write(bytes, offset, length);
        }

        /** One message may take several writes. A kill before any of them has the same effect. */
        private boolean isKilledBefore(int length) {
            return node.machine.hasKillPoints()
                    && length > 0
                    && unfinished().isEmpty()
                    && node.machine.diesAt(KillPoint.BEFORE_SEND);
        }
    }

    /** Gives out one message at a time, so that it is known which one the program works on. */
    private final class Input extends InputStream {
        private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

        /** Whether the last call was a read. A buffer then asks for more, to take that along. */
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

        @Override
        public int available() throws IOException {
            requireOpen();
            boolean showsNext = line.available() == 0 && !hasJustRead;
            hasJustRead = false;
            return showsNext ? node.unread().findFirst().map(next -> bytesOf(next).length).orElse(0) : line.available();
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

        private ByteArrayInputStream awaitLine() throws IOException {
            requireOpen();
            node.checkThread();
            Fiber reader = node.scheduler.running();
            while (line.available() == 0) {
                if (node.nextMessage().orElse(null) instanceof Message message) {
                    line = new ByteArrayInputStream(bytesOf(message));
                    lastReader = Optional.of(reader);
                    messagesRead++;
                    node.observer.reads(message);
                } else {
                    waiting.add(reader);
                    node.scheduler.await(Fiber.Reason.INPUT, Scheduler.NEVER);
                }
            }
            hasJustRead = true;
            return line;
        }

        private static byte[] bytesOf(Message message) {
            return (message.line() + "\n").getBytes(StandardCharsets.UTF_8);
        }
    }
}
