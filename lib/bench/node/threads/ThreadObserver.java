package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.net.Message;
import bench.node.NodeContext;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Task;

/**
 * Watches the threads of a node, so that a failure can be explained.
 *
 * <p>In every run, it tracks which request each thread works for, as a {@link Task}. A thread works for the message
 * that it has read, and passes that on when it starts another thread or puts work into a queue. For example, if the
 * main thread reads a request and submits a handler to a pool, the pool's thread then works for that request.
 *
 * <p>In the replay of a failure, it also reports lines, writes and waits to the replay's {@link StackListener}.
 */
public final class ThreadObserver implements LineListener {
    /** The most {@link #roots} that are kept. Later objects are mostly messages, or parts of earlier objects. */
    private static final int MAX_ROOTS = 50;

    private final ThreadedNode node;

    /** Empty outside a replay. */
    private final Optional<StackListener> replay;

    /** Empty outside a replay. */
    private final Optional<WaitReporter> waitReporter;

    /** The work that threads have put into queues, such as a Runnable or a line to print, and who has queued it. */
    private final Map<Object, Handover> handovers = new IdentityHashMap<>();

    /**
     * For a thread that has taken data from a queue, the stack that queued the data. If a writer thread prints the
     * lines that others queue, that stack shows where a message really comes from. Filled only in a replay.
     */
    private final Map<Fiber, List<Frame>> queuedAt = new HashMap<>();

    /** The objects in whose fields a replay looks for the node's state; see {@link #roots()}. */
    private final List<Object> roots = new ArrayList<>();

    private boolean hasReadMessage;

    /** The last line that the running thread has reported since it got the turn or a new task. */
    private Optional<Frame> lastLine = Optional.empty();

    /**
     * How a piece of work got into a queue.
     *
     * @param giver the task that queued it
     * @param nanos when that was, by the node's clock
     * @param isScheduled whether the queue is that of a timer, in which work waits until it is due
     * @param stack where it was queued; empty outside a replay
     */
    private record Handover(Task giver, long nanos, boolean isScheduled, List<Frame> stack) {}

    ThreadObserver(ThreadedNode node, NodeContext context) {
        this.node = node;
        this.replay = context.stacks();
        this.waitReporter = replay.map(listener -> new WaitReporter(node, listener));
    }

    // ---- Which request a thread works for ----

    /** Notes that the running thread starts another thread. */
    void starts(Fiber child) {
        Fiber parent = node.scheduler.running();
        // A library's own subclass of Thread serves any request, and not the one that happened to start it.
        Class<?> type = child.thread.getClass();
        boolean inheritsRequest = type == NodeThread.class || node.program.isOwnClass(type.getName());
        Cause origin = inheritsRequest ? parent.task.origin() : Cause.UNKNOWN;

        child.cause = parent.cause;
        child.task = new Task(child.number, parent.number, origin, List.of());
    }

    /** Notes that a thread has got the turn or a new task. What the node does next is attributed to its task. */
    void runs(Fiber fiber) {
        lastLine = Optional.empty();
        node.attributeTo(fiber);
    }

    /** Notes that the running thread reads a message from stdin. */
    void reads(Message message) {
        hasReadMessage = true;
        replay.ifPresent(StackListener::readsInOwnLoop);

        Fiber fiber = node.scheduler.running();
        fiber.cause = new Cause.Arrival(message.id());
        assign(fiber, new Task(fiber.number, Task.UNKNOWN.number(), fiber.cause, List.of()));
    }

    /** Notes that the running thread puts work into a queue, for another thread to take at once. */
    public void handsOver(Object work) {
        recordHandover(work, /* isScheduled= */ false);
    }

    /** Notes that the running thread puts work into a timer's queue. A periodic task keeps its first handover. */
    public void schedules(Object work) {
        if (!handovers.containsKey(work)) {
            recordHandover(work, /* isScheduled= */ true);
        }
    }

    private void recordHandover(Object work, boolean isScheduled) {
        Task giver = node.scheduler.running().task;
        handovers.put(work, new Handover(giver, node.now(), isScheduled, stackIfReplay()));
    }

    /**
     * Notes that the running thread takes work from a queue. The thread now works for the same request as the task that
     * has queued the work. If the work has waited in a timer's queue, the thread works for that timer instead.
     */
    public void takesOver(Object work) {
        Handover handover = handovers.get(work);
        if (handover == null) {
            return;
        }
        if (!handover.isScheduled) { // scheduled work may be periodic, and come again
            handovers.remove(work);
        }

        Fiber fiber = node.scheduler.running();
        if (replay.isPresent()) {
            boolean isData = !(work instanceof Runnable);
            queuedAt.put(fiber, isData ? handover.stack : List.of());
        }

        boolean isTimer = handover.isScheduled && node.now() > handover.nanos;
        Cause origin = isTimer ? Cause.TIMER : handover.giver.origin();
        List<Frame> timerSetAt = isTimer ? handover.stack : List.of();
        assign(fiber, new Task(fiber.number, handover.giver.number(), origin, timerSetAt));
    }

    private void assign(Fiber fiber, Task task) {
        fiber.task = task;
        fiber.resetProgress(node.now());
        runs(fiber);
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

    // ---- What only a replay records ----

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
    private List<Frame> stackIfReplay() {
        if (replay.isEmpty()) {
            return List.of();
        }
        replay.get().lines().readsStack();
        return node.stack.currentFrames();
    }
}
