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
 * <p>Outside a replay there is no listener, and nothing is reported.
 */
public final class ThreadObserver implements LineListener {
    /** The limit on {@link #stateRoots}. Later objects are mostly messages, or parts of earlier objects. */
    private static final int MAX_ROOTS = 50;

    private final ThreadedNode node;

    /** Empty outside a replay. */
    private final Optional<StackListener> replay;

    /** Empty outside a replay. */
    private final Optional<WaitReporter> waitReporter;

    /**
     * For a thread that has taken data from a queue, the stack that queued the data. If a writer thread prints the
     * lines that others queue, that stack shows where a message really comes from. Filled only in a replay.
     */
    private final Map<Fiber, List<Frame>> queuedAt = new HashMap<>();

    /** The objects in whose fields a replay looks for the node's state; see {@link #stateRoots()}. */
    private final List<Object> roots = new ArrayList<>();

    private boolean hasReadMessage;

    /** The last line that the running thread has reported since it got the turn or a new task. */
    private Optional<Frame> lastLine = Optional.empty();

    ThreadObserver(ThreadedNode node, NodeContext context) {
        this.node = node;
        this.replay = context.stacks();
        this.waitReporter = replay.map(listener -> new WaitReporter(node, listener));
    }

    // ---- Changes of task ----

    /** Forgets the last executed line, because another thread or another task runs now. */
    void forgetLine() {
        lastLine = Optional.empty();
    }

    /** Notes that the running thread reads a message from stdin. */
    void readsMessage() {
        hasReadMessage = true;
        replay.ifPresent(StackListener::readsInOwnLoop);
    }

    /** Notes that a thread takes a task or data from a queue. {@code queuingStack} is where that was queued. */
    void takesFromQueue(Fiber fiber, Object work, List<Frame> queuingStack) {
        if (replay.isPresent()) {
            boolean isData = !(work instanceof Runnable);
            queuedAt.put(fiber, isData ? queuingStack : List.of());
        }
    }

    // ---- Locks and waits ----

    /** Notes that the running thread has taken a lock or a monitor. */
    public void locked(Object lock) {
        Fiber fiber = node.scheduler.running();
        fiber.progress().hasJustUnlocked = false;
        if (waitReporter.isPresent()) {
            waitReporter.get().locked(lock, fiber, stackIfReplay());
        }
    }

    /** Notes that the running thread has released a lock or a monitor. */
    public void unlocked(Object lock) {
        node.scheduler.running().progress().hasJustUnlocked = true;
        if (waitReporter.isPresent()) {
            waitReporter.get().unlocked(lock);
        }
    }

    /** Notes that the running thread begins to wait. */
    void waits(Fiber fiber) {
        if (waitReporter.isPresent()) {
            waitReporter.get().waits(fiber);
        }
    }

    /** Notes that the node has been killed while all its threads wait. */
    void killed() {
        waitReporter.ifPresent(WaitReporter::reportThreadsAtEnd);
    }

    // ---- The node's state, its output, and executed lines ----

    /**
     * Returns the objects of the program's classes that were created before the first message was read. A replay finds
     * the node's state in their fields. An object comes before those that its constructor has created.
     */
    List<Object> roots() {
        return roots;
    }

    /** Notes that a constructor of the program has ended. */
    public void constructed(Object object) {
        if (!hasReadMessage && roots.size() < MAX_ROOTS && !(object instanceof Enum<?>)) {
            roots.addFirst(object);
        }
    }

    /** Reports that the running thread writes these bytes to stdout. */
    void writes(byte[] bytes, int offset, int length) {
        if (replay.isPresent()) {
            byte[] written = Arrays.copyOfRange(bytes, offset, offset + length);
            List<Frame> origin = queuedAt.getOrDefault(node.scheduler.running(), List.of());
            replay.get().wrote(written, stackIfReplay(), origin);
        }
    }

    /** Reports that the last executed line has added this text to the log. */
    void logs(String text) {
        if (lastLine.isPresent()) {
            Frame line = lastLine.get();
            report(listener -> listener.logged(text, line));
        }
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
        if (replay.isPresent()) {
            node.runOutsideSimulation(() -> event.accept(replay.get().lines()));
        }
    }

    /** Returns the program's frames of the running thread. Reading them is slow, so they are empty outside a replay. */
    List<Frame> stackIfReplay() {
        if (replay.isEmpty()) {
            return List.of();
        }
        replay.get().lines().readsStack();
        return node.stack.currentFrames();
    }
}
