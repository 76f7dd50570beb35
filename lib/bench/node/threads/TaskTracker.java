package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Task;

/**
 * Tracks which request each thread of a node works for, as a {@link Task}, so that a trace can say why the node has
 * sent a message or logged a line.
 *
 * <p>A thread works for the message that it has read, and passes that on when it starts another thread or puts work
 * into a queue. For example, if the main thread reads a request and submits a handler to a pool, the pool's thread then
 * works for that request.
 */
public final class TaskTracker {
    private final ThreadedNode node;

    /** The work that threads have put into queues, such as a Runnable or a line to print, and who has queued it. */
    private final Map<Object, Handover> handovers = new IdentityHashMap<>();

    /**
     * Records which task put a piece of work into a queue, when, and from where.
     *
     * @param giver the task that queued it
     * @param nanos when that was, by the node's clock
     * @param isScheduled whether the queue is that of a timer, in which work waits until it is due
     * @param stack where it was queued; empty outside a replay
     */
    private record Handover(Task giver, long nanos, boolean isScheduled, List<Frame> stack) {}

    TaskTracker(ThreadedNode node) {
        this.node = node;
    }

    /** Notes that the running thread starts another thread. */
    void noteThreadStart(Fiber child) {
        Fiber parent = node.scheduler.runningFiber();
        // A library's own subclass of Thread serves any request, and not the one that happened to start it.
        Class<?> type = child.thread.getClass();
        boolean inheritsRequest = type == NodeThread.class || node.program.isOwnClass(type.getName());
        Cause origin = inheritsRequest ? parent.task.origin() : Cause.UNKNOWN;

        child.cause = parent.cause;
        child.task = new Task(child.number, parent.number, origin, List.of());
    }

    /** Notes that a thread has got the turn or a new task. What the node does next is attributed to its task. */
    void noteRunning(Fiber fiber) {
        node.observer.forgetLine();
        node.attributeTo(fiber);
    }

    /** Notes that the running thread reads from stdin. The cause is the message, or unknown if there are several. */
    void noteInputRead(Cause cause) {
        node.observer.noteMessageRead();

        Fiber fiber = node.scheduler.runningFiber();
        fiber.cause = cause;
        assign(fiber, new Task(fiber.number, Task.UNKNOWN.number(), fiber.cause, List.of()));
    }

    /** Notes that the running thread puts work into a queue, for another thread to take at once. */
    public void noteEnqueued(Object work) {
        recordHandover(work, /* isScheduled= */ false);
    }

    /** Notes that the running thread puts work into a timer's queue. A periodic task keeps its first handover. */
    public void noteScheduled(Object work) {
        if (!handovers.containsKey(work)) {
            recordHandover(work, /* isScheduled= */ true);
        }
    }

    private void recordHandover(Object work, boolean isScheduled) {
        Task giver = node.scheduler.runningFiber().task;
        handovers.put(work, new Handover(giver, node.now(), isScheduled, node.observer.stackIfReplay()));
    }

    /**
     * Notes that the running thread takes work from a queue. The thread now works for the same request as the task that
     * has queued the work. If the work has waited in a timer's queue, the thread works for that timer instead.
     */
    public void noteDequeued(Object work) {
        Handover handover = handovers.get(work);
        if (handover == null) {
            return;
        }
        if (!handover.isScheduled) { // scheduled work may be periodic, and come again
            handovers.remove(work);
        }

        Fiber fiber = node.scheduler.runningFiber();
        node.observer.noteDequeued(fiber, work, handover.stack);

        // Work that was scheduled with a delay of zero, and runs at once, still belongs to its request.
        boolean isTimer = handover.isScheduled && node.now() > handover.nanos;
        Cause origin = isTimer ? Cause.TIMER : handover.giver.origin();
        List<Frame> timerSetAt = isTimer ? handover.stack : List.of();
        assign(fiber, new Task(fiber.number, handover.giver.number(), origin, timerSetAt));
    }

    private void assign(Fiber fiber, Task task) {
        fiber.task = task;
        fiber.resetProgress(node.now());
        noteRunning(fiber);
    }
}
