package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.net.DeliveryCost;
import bench.net.Message;
import bench.node.threads.Fiber.WaitReason;

/**
 * The standard input of one node, from which the program reads its messages, one per line.
 *
 * <p>Usually a read returns at most one message, so that the simulator knows which message the program works on. If no
 * message has arrived, the reading thread waits in virtual time.
 *
 * <p>With {@code --bulk-input}, a read returns all waiting messages that fit into its buffer, as from a real pipe. The
 * program's work then has no known cause until a call such as {@code readLine} returns one of those messages. A pipe
 * has no message boundaries, so every second such read ends in the middle of its last line.
 */
public final class NodeStdin extends InputStream {
    /**
     * How long a waiting reader takes to wake up, with bulk input. The network hands a node one message at a time, so a
     * reader that woke at once would never find a second one. Two and a half deliveries let two more messages arrive.
     */
    private static final long WAKE_UP_NANOS = DeliveryCost.NORMAL_NANOS * 5 / 2;

    private final ThreadedNode node;
    private final boolean hasBulkInput;

    /** The messages of the last bulk read that are still in the program's buffer; see {@link #noteInputReturned}. */
    private final List<Message> bufferedMessages = new ArrayList<>();

    /** The threads that wait for a message on stdin, the earliest first. */
    private final Queue<Fiber> blockedReaders = new ArrayDeque<>();

    /** The thread that has read the latest message, or null before the first message. */
    private Fiber lastReader;

    private long messagesRead;

    /** What the program has not yet read of the current messages. */
    private ByteArrayInputStream unreadBytes = new ByteArrayInputStream(new byte[0]);

    /** The second half of a line that was split. It becomes readable once the program has read all before it. */
    private Optional<byte[]> restOfLine = Optional.empty();

    private long bulkReads;

    /** Whether the program has read from this stream since its last call of {@link #available}. */
    private boolean hasJustRead;

    private boolean isClosed;

    NodeStdin(ThreadedNode node, boolean hasBulkInput) {
        this.node = node;
        this.hasBulkInput = hasBulkInput;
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

    /**
     * Notes what a call such as {@code readLine} has returned to the program. If that is one of several messages that
     * were read together, the running thread now works for that message.
     */
    public void noteInputReturned(Object input) {
        if (bufferedMessages.isEmpty() || !isTextOrJson(input)) {
            return;
        }
        String text = input.toString();
        Optional<Message> returned =
                bufferedMessages.stream().filter(message -> message.line().equals(text)).findFirst();
        if (returned.isPresent()) {
            bufferedMessages.remove(returned.get());
            node.tasks.noteInputRead(new Cause.Arrival(returned.get().id()));
        }
    }

    /** Whether this is a string or Jackson's ObjectNode. Another object's toString could run the program's code. */
    private static boolean isTextOrJson(Object input) {
        return input instanceof String
                || (input != null && input.getClass().getName().endsWith(".databind.node.ObjectNode"));
    }

    // ---- What the program sees ----

    @Override
    public int read() throws IOException {
        return awaitInput(/* capacity= */ 1).read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : awaitInput(length).read(bytes, offset, length);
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
        if (unreadBytes.available() > 0 || followsRead) {
            return unreadBytes.available();
        }
        if (restOfLine.isPresent()) {
            return restOfLine.get().length;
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

    /**
     * Returns the rest of the current messages. If nothing is left of them, waits for the next message.
     *
     * @param capacity how many bytes the program has asked for
     */
    private ByteArrayInputStream awaitInput(int capacity) throws IOException {
        requireOpen();
        node.requireSimulatedThread();
        if (unreadBytes.available() == 0 && restOfLine.isPresent()) {
            unreadBytes = new ByteArrayInputStream(restOfLine.get());
            restOfLine = Optional.empty();
        }
        while (unreadBytes.available() == 0) {
            Optional<Message> next = node.takeNextMessage();
            if (next.isEmpty()) {
                awaitArrival();
            } else if (hasBulkInput) {
                startReading(takeBatch(next.get(), capacity));
            } else {
                startReading(List.of(next.get()));
            }
        }
        hasJustRead = true;
        return unreadBytes;
    }

    /** Blocks the running thread until a message arrives. With bulk input, it then waits for further messages. */
    private void awaitArrival() {
        blockedReaders.add(node.scheduler.runningFiber());
        node.scheduler.await(WaitReason.INPUT, Scheduler.NEVER);
        boolean isInit = messagesRead == 0; // a delay of init would only add steps to every trace
        if (hasBulkInput && !isInit) {
            node.scheduler.await(WaitReason.INPUT, node.now() + WAKE_UP_NANOS);
        }
    }

    /** Takes the messages that wait behind the first one, while all fit into this many bytes. Returns all of them. */
    private List<Message> takeBatch(Message first, int capacity) {
        List<Message> batch = new ArrayList<>(List.of(first));
        int freeBytes = capacity - bytesOf(first).length;
        while (nextMessageFits(freeBytes)) {
            Message next = node.takeNextMessage().orElseThrow();
            batch.add(next);
            freeBytes -= bytesOf(next).length;
        }
        return batch;
    }

    private boolean nextMessageFits(int freeBytes) {
        Optional<Message> next = node.unread().findFirst();
        return next.isPresent() && bytesOf(next.get()).length <= freeBytes;
    }

    /** Makes these messages the current ones, whose bytes the next reads return. */
    private void startReading(List<Message> messages) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        messages.forEach(message -> bytes.writeBytes(bytesOf(message)));
        unreadBytes = new ByteArrayInputStream(bytes.toByteArray());
        lastReader = node.scheduler.runningFiber();
        messagesRead += messages.size();

        bufferedMessages.clear();
        if (messages.size() == 1) {
            node.tasks.noteInputRead(new Cause.Arrival(messages.getFirst().id()));
        } else {
            bufferedMessages.addAll(messages);
            node.tasks.noteInputRead(Cause.UNKNOWN);
            bulkReads++;
            if (bulkReads % 2 == 0) { // the first stays whole, so that a bug which needs no split shrinks to one read
                holdBackHalfOf(messages.getLast(), bytes.toByteArray());
            }
            logBulkRead(messages);
        }
    }

    /** Lets the current read end in the middle of the last message of a batch, which has these bytes. */
    private void holdBackHalfOf(Message last, byte[] batch) {
        int end = batch.length - bytesOf(last).length / 2;
        unreadBytes = new ByteArrayInputStream(batch, 0, end);
        restOfLine = Optional.of(Arrays.copyOfRange(batch, end, batch.length));
    }

    /** Records a read of several messages in the log of the node. */
    private void logBulkRead(List<Message> messages) {
        List<Frame> stack = node.observer.stackIfReplay();
        if (!stack.isEmpty()) {
            node.observer.executes(stack.getFirst()); // so that a trace shows the text at the line that reads
        }
        List<String> names = messages.stream().map(NodeStdin::describe).toList();
        node.streams.log(BulkRead.of(names, restOfLine.isPresent()).toLogLine());
    }

    /** Returns a message's type and its sender. A client is not named, because traces give clients other names. */
    private static String describe(Message message) {
        String type = message.body().type();
        return Message.isClient(message.src()) ? type : type + " from " + message.src();
    }

    private static byte[] bytesOf(Message message) {
        return (message.line() + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
