package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.node.NodeContext;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;

/**
 * Reports what the threads of a node do to a {@link StackListener}, in the replay of a failure: the lines that they
 * execute, what they write, and where they wait. The explanation of the failure is made from these reports.
 *
 * <p>Outside a replay there is no listener, and nothing is reported. In every run, a thread's progress records whether
 * it has just released a lock, because stalls are aimed at that moment.
 */
public final class ThreadObserver implements LineListener {
    /** The limit on {@link #stateRoots}. Later objects are mostly messages, or parts of earlier objects. */
    private static final int MAX_ROOTS = 50;

    private final ThreadedNode node;

    /** Empty outside a replay. */
    private final Optional<StackListener> replayListener;

    /** Empty outside a replay. */
    private final Optional<WaitReporter> waitReporter;

    /**
     * For a thread that has taken data from a queue, the stack that queued the data. If a writer thread prints the
     * lines that others queue, that stack shows where a message really comes from. Filled only in a replay.
     */
    private final Map<Fiber, List<Frame>> queuedAt = new HashMap<>();

    /** For each element in a channel of Kotlin, the stacks that have sent it, oldest first. Filled only in a replay. */
    private final Map<Object, Deque<List<Frame>>> sentToChannelAt = new IdentityHashMap<>();

    /** The objects in whose fields a replay looks for the node's state; see {@link #stateRoots()}. */
    private final List<Object> stateRoots = new ArrayList<>();

    private boolean hasReadMessage;

    /** The last line that the running thread has reported since it got the turn or a new task. */
    private Optional<Frame> lastLine = Optional.empty();

    ThreadObserver(ThreadedNode node, NodeContext context) {
        this.node = node;
        this.replayListener = context.stacks();
        this.waitReporter = replayListener.map(listener -> new WaitReporter(node, listener));
    }

    // ---- Changes of task ----

    /** Forgets the last executed line, because another thread or another task runs now. */
    void forgetLine() {
        lastLine = Optional.empty();
    }

    /** Notes that the running thread reads a message from stdin. */
    void noteMessageRead() {
        hasReadMessage = true;
        replayListener.ifPresent(StackListener::readsInOwnLoop);
    }

    /** Notes that a thread takes a task or data from a queue. {@code queuingStack} is where that was queued. */
    void noteDequeued(Fiber fiber, Object work, List<Frame> queuingStack) {
        if (replayListener.isPresent()) {
            boolean isData = !(work instanceof Runnable);
            queuedAt.put(fiber, isData ? queuingStack : List.of());
        }
    }

    /** Notes that the running thread sends an element to one of Kotlin's channels. */
    public void noteSentToChannel(Object element) {
        if (replayListener.isPresent() && !isSharedValue(element)) {
            sentToChannelAt.computeIfAbsent(element, _ -> new ArrayDeque<>()).add(stackIfReplay());
        }
    }

    /** Whether unrelated coroutines may get this same object. For example, every {@code delay} ends with Unit. */
    private static boolean isSharedValue(Object value) {
        boolean isConstant = value == null || value instanceof Boolean || value instanceof Number;
        return isConstant || value.getClass().getName().equals("kotlin.Unit");
    }

    /**
     * Notes that a coroutine goes on with a value. If that is an element of a channel, what the coroutine prints comes
     * from the element's sender. Otherwise the origin is unknown, because the thread may have run another one before.
     */
    public void noteCoroutineContinues(Object value) {
        if (replayListener.isPresent()) {
            Deque<List<Frame>> senders = sentToChannelAt.get(value);
            boolean isElement = senders != null && !senders.isEmpty();
            queuedAt.put(node.scheduler.runningFiber(), isElement ? senders.remove() : List.of());
        }
    }

    // ---- Locks and waits ----

    /** Notes that the running thread has taken a lock or a monitor. */
    public void noteLocked(Object lock) {
        Fiber fiber = node.scheduler.runningFiber();
        fiber.progress().hasJustUnlocked = false;
        if (waitReporter.isPresent()) {
            waitReporter.get().noteLocked(lock, fiber, stackIfReplay());
        }
    }

    /** Notes that the running thread has released a lock or a monitor. */
    public void noteUnlocked(Object lock) {
        node.scheduler.runningFiber().progress().hasJustUnlocked = true;
        if (waitReporter.isPresent()) {
            waitReporter.get().noteUnlocked(lock);
        }
    }

    /** Notes that the running thread begins to wait. */
    void waits(Fiber fiber) {
        if (waitReporter.isPresent()) {
            waitReporter.get().reportWait(fiber);
        }
    }

    /** Notes that the node has been killed while all its threads wait. */
    void reportThreadsAtKill() {
        waitReporter.ifPresent(WaitReporter::reportThreadsAtEnd);
    }

    // ---- The node's state, its output, and executed lines ----

    /**
     * Returns the objects of the program's classes that were created before the first message was read. A replay finds
     * the node's state in their fields. An object comes before those that its constructor has created.
     */
    List<Object> stateRoots() {
        return stateRoots;
    }

    /** Notes that a constructor of the program has ended. */
    public void noteConstructed(Object object) {
        if (!hasReadMessage && stateRoots.size() < MAX_ROOTS && !(object instanceof Enum<?>)) {
            stateRoots.addFirst(object);
        }
    }

    /**
     * Reports that the running thread writes these bytes to stdout. Several lines at once get no origin, because a
     * buffer may have collected them from several senders, of which only the last is known.
     */
    void reportWrite(byte[] bytes, int offset, int length) {
        if (replayListener.isPresent()) {
            byte[] written = Arrays.copyOfRange(bytes, offset, offset + length);
            List<Frame> origin = queuedAt.getOrDefault(node.scheduler.runningFiber(), List.of());
            boolean isBatch = new String(written, StandardCharsets.UTF_8).lines().count() > 1;
            replayListener.get().wrote(written, stackIfReplay(), isBatch ? List.of() : origin);
        }
    }

    /**
     * Reports that the last executed line has added this text to the log. The helper's event loop runs one task after
     * another on the same thread. So if a task has only a library's code, the last line is that of an earlier task, and
     * nothing is reported.
     */
    void reportLog(String text) {
        if (replayListener.isEmpty() || lastLine.isEmpty()) {
            return;
        }
        if (!node.stack.isInLibraryTaskOfHelper()) {
            reportLog(text, lastLine.get());
        }
    }

    /** Reports that this line of the program is the reason for a text in the log. */
    void reportLog(String text, Frame line) {
        report(listener -> listener.logged(text, line));
    }

    @Override
    public void executes(Frame line) {
        lastLine = Optional.of(line);
        report(listener -> listener.executes(line));
    }

    @Override
    public void branches(Frame line) {
        report(listener -> listener.branches(line));
    }

    @Override
    public void acted(Frame line) {
        executes(line);
        report(listener -> listener.acted(line));
    }

    /** Reports a caught exception, unless it shows a race. A race is logged, and so is in the trace already. */
    @Override
    public void caught(Throwable exception) {
        if (!node.exceptions.isRace(exception)) {
            report(listener -> listener.caught(exception));
        }
    }

    /** Passes an event to the replay's listener, which may read the node's state. Does nothing outside a replay. */
    private void report(Consumer<LineListener> event) {
        if (replayListener.isPresent()) {
            node.runOutsideSimulation(() -> event.accept(replayListener.get().lines()));
        }
    }

    /** Returns the program's frames of the running thread. Reading them is slow, so they are empty outside a replay. */
    List<Frame> stackIfReplay() {
        if (replayListener.isEmpty()) {
            return List.of();
        }
        replayListener.get().lines().readsStack();
        return node.stack.currentFrames();
    }
}
