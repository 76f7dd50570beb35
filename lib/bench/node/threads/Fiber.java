package bench.node.threads;

import module java.base;
import bench.history.Cause;
import bench.node.stack.Task;

/** What the {@link Scheduler} knows of one thread of the program. */
public final class Fiber {
    public final int number;
    public final NodeThread thread;
    final Semaphore turn = new Semaphore(0);

    /** The virtual thread that runs it, from its start to its end. */
    volatile Optional<Thread> carrier = Optional.empty();

    /** As the program sees it. */
    public Thread.State state = Thread.State.NEW;

    /** Present while it waits. */
    Optional<Reason> reason = Optional.empty();

    long deadlineNanos = Scheduler.NEVER;
    public final List<Fiber> joiners = new ArrayList<>(0);
    public boolean isInterrupted;
    public boolean hasPermit;

    /** For hash tables and work queues, in place of that of ThreadLocalRandom. */
    public int probe;

    /** What has last woken it, and what it works for. */
    public Cause cause = Cause.START;

    Task task;

    /** How many static initializers it is in. There, the JVM keeps a virtual thread on its carrier. */
    public int initializers;

    /** The objects whose monitors it has, and which also take those themselves, unseen by the simulation. */
    final List<Object> selfLocking = new ArrayList<>(0);

    /** How many streams it was evaluating when it began a parallel one; empty once that is known to have ended. */
    public OptionalInt streamsAroundParallel = OptionalInt.empty();

    public ThreadProgress progress = new ThreadProgress(0);

    /** Why a thread does not run. */
    public enum Reason {
        MONITOR,
        NOTIFICATION,
        PARK,
        JOIN,
        SLEEP,
        INPUT,
        /** It could run, but has been taken off its processor. */
        PREEMPTION
    }

    Fiber(int number, NodeThread thread) {
        this.number = number;
        this.thread = thread;
        this.probe = (int) SplitMix.mix(number) | 1;
        this.task = new Task(number, Task.UNKNOWN.number(), Cause.START, List.of());
    }

    public boolean isAlive() {
        return state != Thread.State.NEW && state != Thread.State.TERMINATED;
    }

    public boolean waitsFor(Reason wanted) {
        return reason.isPresent() && reason.get() == wanted;
    }

    /** Whether this thread, which must be the running one, is evaluating a parallel stream. */
    public boolean isInParallelStream() {
        if (streamsAroundParallel.isPresent() && CallStack.streams() <= streamsAroundParallel.getAsInt()) {
            streamsAroundParallel = OptionalInt.empty();
        }
        return streamsAroundParallel.isPresent();
    }

    boolean isInterruptible() {
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    /** Returns whether it was interrupted, and clears that. */
    public boolean takeInterrupt() {
        boolean was = isInterrupted;
        isInterrupted = false;
        return was;
    }

    public void checkInterrupt() throws InterruptedException {
        if (takeInterrupt()) {
            throw new InterruptedException();
        }
    }

    void beginWait(Reason why, long untilNanos) {
        reason = Optional.of(why);
        deadlineNanos = untilNanos;
        state =
                switch (why) {
                    case MONITOR -> Thread.State.BLOCKED;
                    case INPUT, PREEMPTION -> Thread.State.RUNNABLE;
                    default -> untilNanos == Scheduler.NEVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
                };
    }
}
