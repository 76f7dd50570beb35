package bench.node.threads;

import module java.base;
import bench.history.Cause;
import bench.node.NodeFailure;
import bench.node.SimulationAbortedException;
import bench.rules.Rule;

/**
 * Passes the turn among the threads of one node, and back to the simulator when all of them wait. Exactly one of them
 * is awake at any time, and the seed chooses among those that are ready.
 */
public final class Scheduler {
    public static final long NEVER = Long.MAX_VALUE;

    /** Threads that keep waking each other must not stop the clock. A real switch takes about a microsecond. */
    private static final int MAX_SWITCHES_AT_ONCE = 10_000;

    private static final long REST_NANOS = 10_000_000;
    private static final String REENTRANT_LOCKS = JdkCopyNames.copyName("java.util.concurrent.locks.Reentrant");

    private final ThreadedNode node;

    /** The JVM keeps other virtual threads for ever. Those of an executor go with it, also if they still wait. */
    private final Executor carriers = Executors.newVirtualThreadPerTaskExecutor();

    private final Semaphore simulatorsTurn = new Semaphore(0);
    private final List<Fiber> ready = new ArrayList<>();
    private final NavigableSet<Fiber> timers =
            new TreeSet<>((one, other) ->
                    one.deadlineNanos == other.deadlineNanos
                            ? one.number - other.number
                            : Long.compare(one.deadlineNanos, other.deadlineNanos));
    private final Set<Fiber> alive = new LinkedHashSet<>();

    /** Null in the simulator's turn. The watchdog reads it on another thread. */
    private volatile Fiber running;

    private volatile boolean hasStopped;
    private volatile Optional<NodeFailure> failure = Optional.empty();
    private int fibers;
    private int nonDaemons;
    private int switches;
    private long stallsEndNanos;

    /** Unwinds a thread that cannot wait where its node has stopped. */
    static final class Stopped extends Error {}

    Scheduler(ThreadedNode node) {
        this.node = node;
    }

    // ---- the simulator's side ----

    /** Runs threads until all wait. Returns when the first of them wants to go on. */
    long runAll() {
        while (!timers.isEmpty() && timers.first().deadlineNanos <= node.now()) {
            Fiber due = timers.first();
            wake(due, due.waitsFor(Fiber.Reason.PREEMPTION) ? due.cause : Cause.TIMER);
        }
        switches = 0;
        passTurn();
        simulatorsTurn.acquireUninterruptibly();
        if (failure.isPresent()) {
            throw new SimulationAbortedException(failure.get());
        }
        return nextTurnNanos() + (ready.isEmpty() ? 0 : REST_NANOS);
    }

    /** Whether the program has created a thread besides its main one. */
    boolean hasHadThreads() {
        return fibers > 1;
    }

    /** No thread gets the turn again. Any thread may call this. */
    void stop() {
        hasStopped = true;
    }

    void stop(NodeFailure why) {
        if (!hasStopped) {
            failure = Optional.of(why);
        }
        stop();
    }

    boolean hasStopped() {
        return hasStopped;
    }

    public Fiber running() {
        return running;
    }

    Collection<Fiber> alive() {
        return alive;
    }

    // ---- the program's side ----

    /** Its carrier is made at once, because a thread inherits thread-local values when it is created. */
    Fiber newFiber(NodeThread thread) {
        Fiber fiber = new Fiber(++fibers, thread);
        carriers.execute(() -> {
            fiber.turn.acquireUninterruptibly();
            fiber.carrier = Optional.of(Thread.currentThread());
            try {
                node.runThread(fiber);
            } finally {
                end(fiber);
            }
        });
        return fiber;
    }

    void start(Fiber fiber) {
        nonDaemons += fiber.thread.isDaemon() ? 0 : 1;
        fiber.state = Thread.State.RUNNABLE;
        fiber.progress = new ThreadProgress(node.now());
        alive.add(fiber);
        ready.add(fiber);
    }

    private void end(Fiber fiber) {
        fiber.state = Thread.State.TERMINATED;
        fiber.carrier = Optional.empty();
        alive.remove(fiber);
        fiber.joiners.forEach(this::wake);
        node.monitors.signalEnd(fiber.thread);
        if (!fiber.thread.isDaemon() && --nonDaemons == 0) {
            node.endWithLastThread();
        }
        passTurn();
    }

    /** Lets the running thread wait until another one wakes it, or until its node's clock shows the deadline. */
    public void await(Fiber.Reason reason, long deadlineNanos) {
        Fiber fiber = running;
        checkMayWait(fiber, reason);
        fiber.beginWait(reason, deadlineNanos);
        if (deadlineNanos != NEVER) {
            timers.add(fiber);
        }
        node.observer.waits(fiber);
        park(fiber, node.follows(Rule.SIMULATE_JDK_MONITORS) ? fiber.selfLocking : List.of());
        if (reason != Fiber.Reason.PREEMPTION) {
            fiber.progress = new ThreadProgress(node.now());
        }
        node.observer.runs(fiber);
    }

    /** Holds these monitors in reality, too. Otherwise another thread could take one inside the JDK. */
    private void park(Fiber fiber, List<Object> monitors) {
        if (monitors.isEmpty()) {
            passTurn();
            fiber.turn.acquireUninterruptibly();
            return;
        }
        synchronized (monitors.getFirst()) {
            park(fiber, monitors.subList(1, monitors.size()));
        }
    }

    void stall(long nanos) {
        stallsEndNanos = Math.max(stallsEndNanos, node.now() + nanos);
        await(Fiber.Reason.PREEMPTION, node.now() + nanos);
    }

    /** Whether any threads are in a stall. */
    public boolean hasStalled() {
        return stallsEndNanos > node.now();
    }

    /** When the last of them goes on. */
    long stallsEndNanos() {
        return stallsEndNanos;
    }

    /** When a thread other than the running one can next run, unless a message comes first. */
    public long nextTurnNanos() {
        return !ready.isEmpty() ? node.now() : timers.isEmpty() ? NEVER : timers.first().deadlineNanos;
    }

    /** Refuses a wait after which the schedule could be one that no JVM allows, or the simulation could hang. */
    private void checkMayWait(Fiber fiber, Fiber.Reason reason) {
        if (node.suspensions > 0) {
            throw new IllegalStateException("the bench reads a collection that a thread has locked");
        } else if (fiber.initializers > 0) {
            throw refuse("waits in a static initializer");
        }
        for (Object locked : fiber.selfLocking) {
            if (!mayWaitWith(locked)) {
                throw refuse("waits while it has the monitor of a " + locked.getClass().getSimpleName());
            }
        }
        if (reason != Fiber.Reason.PREEMPTION && !isForLock(fiber, reason) && fiber.isInParallelStream()) {
            throw refuse("waits in a parallel stream");
        }
    }

    /** A parallel stream may wait for a lock: the holder goes on, whether or not the other elements do. */
    private boolean isForLock(Fiber fiber, Fiber.Reason reason) {
        return reason == Fiber.Reason.MONITOR
                || node.follows(Rule.EXACT_FALLBACK)
                        && fiber.thread.parkBlocker != null
                        && fiber.thread.parkBlocker.getClass().getName().startsWith(REENTRANT_LOCKS);
    }

    private boolean mayWaitWith(Object locked) {
        if (node.follows(Rule.SIMULATE_JDK_MONITORS)) {
            return locked instanceof Closeable || locked instanceof StringBuffer || locked instanceof File;
        }
        // Another thread may write to a stream meanwhile, which matters only in the middle of a line.
        return locked instanceof Closeable && (!(locked instanceof Flushable) || node.unfinishedLine().isEmpty());
    }

    public void wake(Fiber fiber) {
        wake(fiber, running.cause);
    }

    /** Does nothing unless the thread waits. */
    void wake(Fiber fiber, Cause cause) {
        if (fiber.reason.isPresent()) {
            timers.remove(fiber);
            fiber.reason = Optional.empty();
            fiber.state = Thread.State.RUNNABLE;
            fiber.cause = cause;
            ready.add(fiber);
        }
    }

    /** The choice depends on the time, and not on earlier choices, so that it survives when a run is shrunk. */
    private void passTurn() {
        if (ready.isEmpty() || hasStopped || ++switches > MAX_SWITCHES_AT_ONCE) {
            running = null;
            simulatorsTurn.release();
            return;
        }
        Fiber next = ready.remove((int) (SplitMix.mix(node.seed() + node.now() + switches) % ready.size()));
        running = next;
        next.turn.release();
    }

    /**
     * Ends the simulation, because the node needs a process.
     *
     * @param what continues a sentence that begins with the node's name
     * @return only if the thread cannot wait here: what it must throw
     */
    public Stopped refuse(String what) {
        refuseAndUnwind(what);
        return halt();
    }

    /** Like {@link #refuse}, for a thread that must not wait here, as in a class loader. */
    public Stopped refuseAndUnwind(String what) {
        stop(new SimulationAbortedException(node.id(), what + node.stack.at(new Throwable()), null).failure());
        return new Stopped();
    }

    /** Stops the node, and parks the running thread for good, because the program could catch an exception. */
    public Stopped halt() {
        stop();
        Fiber fiber = running;
        if (fiber.initializers == 0) {
            passTurn();
            fiber.turn.acquireUninterruptibly();
        }
        return new Stopped();
    }
}
