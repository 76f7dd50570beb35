package bench.node.threads;

import module java.base;
import bench.history.Cause;
import bench.net.Message;
import bench.node.threads.Fiber.WaitReason;

/**
 * The standard input of one node, from which the program reads its messages, one per line.
 *
 * <p>A read returns at most one message, so that the simulator knows which message the program works on. If no message
 * has arrived, the reading thread waits in virtual time.
 */
public final class NodeStdin extends InputStream {
    private final ThreadedNode node;

    /** The threads that wait for a message on stdin, the earliest first. */
    private final Queue<Fiber> blockedReaders = new ArrayDeque<>();

    /** The thread that has read the latest message, or null before the first message. */
    private Fiber lastReader;

    private long messagesRead;

    /** What the program has not yet read of the current message. */
    private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

    /** Whether the program has read from this stream since its last call of {@link #available}. */
    private boolean hasJustRead;

    private boolean isClosed;

    NodeStdin(ThreadedNode node) {
        this.node = node;
    }

    // ---- What the simulator sees ----

    /** Wakes the thread that has waited longest for input, if any, so that it can read this message. */
    void wakeReaderFor(Message next) {
        if (!blockedReaders.isEmpty()) {
            node.scheduler.wake(blockedReaders.remove(), new Cause.Arrival(next.id()));
        }
    }

    /** Whether this thread has read the latest message. In most programs, one thread reads all of them. */
    public boolean isLastReader(Fiber fiber) {
        return fiber == lastReader;
    }

    public long messagesRead() {
        return messagesRead;
    }

    // ---- What the program sees ----

    @Override
    public int read() throws IOException {
        return awaitLine().read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : awaitLine().read(bytes, offset, length);
    }

    /**
     * Returns the unread bytes of the current message, or else the length of the next message.
     *
     * <p>Right after a read, the next message is not counted. A {@code BufferedInputStream} asks at that moment, to
     * fill its buffer further. It would read message 2 while the program has yet to handle message 1, whose reply would
     * then be attributed to message 2. A program that polls for input asks again, and then sees the next message.
     */
    @Override
    public int available() throws IOException {
        requireOpen();
        boolean followsRead = hasJustRead;
        hasJustRead = false;
        if (line.available() > 0 || followsRead) {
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
            throw new IOException("Stream closed");
        }
    }

    /** Returns the rest of the current message. If nothing is left of it, waits for the next message. */
    private ByteArrayInputStream awaitLine() throws IOException {
        requireOpen();
        node.requireSimulatedThread();
        Fiber reader = node.scheduler.runningFiber();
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
        node.tasks.noteMessageRead(message);
    }

    private static byte[] bytesOf(Message message) {
        return (message.line() + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
