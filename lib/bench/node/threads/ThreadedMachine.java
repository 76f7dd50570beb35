package bench.node.threads;

import module java.base;
import bench.finding.NodeError;
import bench.node.NodeContext;
import bench.node.NodeFailure;
import bench.node.jvm.SimulatedMachine;
import bench.node.stack.LineListener;
import bench.rules.Rule;

/** The clock of a node with threads. It also takes a thread off its processor if that stalls, or runs for long. */
public final class ThreadedMachine extends SimulatedMachine {
    /** A thread gives way after this many iterations, for a nanosecond each. No real processor is much faster. */
    static final int ITERATIONS_PER_SLICE = 1 << 17;

    /** A step costs the bench, or a JVM that is not warm yet, about as much time as this many empty iterations. */
    private static final int ITERATIONS_PER_ACCESS = 16;

    /** After this many, a thread may be spinning until a stalled one goes on. A handler's other loops are shorter. */
    private static final int ITERATIONS_OF_A_SPIN = 1 << 12;

    /** With accesses and several threads, an endless loop may use up a node's iterations with one in this many. */
    private static final int ENDLESS_SHARE = 64;

    /** More polls than the JDK's locks and queues make before they park. */
    private static final int POLLS_PER_SLICE = 512;

    /** A thread gives way after it has caught this many exceptions. They take a JVM about as long as a slice. */
    private static final int EXCEPTIONS_PER_SLICE = 16;

    /** Each time that their number doubles, it waits up to this long for another thread. */
    private static final long MAX_RETRY_NANOS = 8_000_000;

    /** A polling thread pauses for longer each time, from the first of these to the second. */
    private static final long MIN_PAUSE_NANOS = 10_000;

    private static final long MAX_PAUSE_NANOS = 2_000_000;

    /** Linux's timer slack. With shorter waits, a loop around one would hardly move the clock. */
    private static final long MIN_WAIT_NANOS = 50_000;

    private static final ClassValue<Boolean> IS_LOCKING =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return RedirectTable.LOCKING.has(type.getName());
                }
            };

    private final ThreadedNode node;
    private final StallStrategy stalls;

    /** What the slices have cost that the threads have used up, in empty iterations. */
    private long busyIterations;

    private long lastReadingNanos;

    ThreadedMachine(ThreadedNode node, NodeContext around, ThreadedProgram program, StallStrategy stalls) {
        super(around, program.command().options(), program.leftovers());
        this.node = node;
        this.stalls = stalls;
        properties().setProperty("user.dir", program.command().folder().toString());
        if (node.follows(Rule.LOGGING_IN_JVM)) { // the default since Log4j 2.24; all nodes would share their MBeans
            properties().putIfAbsent("log4j2.disable.jmx", "true");
        }
    }

    /** No two readings are equal, as on a real machine. */
    @Override
    protected long nanoTime() {
        if (ThreadedNode.active() == null) {
            return node.now();
        }
        poll();
        lastReadingNanos = Math.max(node.now(), lastReadingNanos + 1);
        return lastReadingNanos;
    }

    /** The deadline of a wait, after which the program must see that this much time has passed. */
    public long after(long nanos) {
        return Math.max(node.now(), lastReadingNanos) + Math.clamp(nanos, MIN_WAIT_NANOS, Scheduler.NEVER / 2);
    }

    @Override
    protected void sleep(long nanos) throws InterruptedException {
        Fiber fiber = ThreadedNode.current().scheduler.running();
        fiber.checkInterrupt();
        if (nanos <= 0) {
            giveWay();
        } else {
            node.scheduler.await(Fiber.Reason.SLEEP, after(nanos));
        }
        fiber.checkInterrupt();
    }

    /** The running thread has looked at something that only time or another thread can change. */
    public void poll() {
        Fiber fiber = node.scheduler.running();
        if (++fiber.progress.polls % POLLS_PER_SLICE == 0) {
            preempt(fiber, Math.min(MIN_PAUSE_NANOS * (fiber.progress.polls / POLLS_PER_SLICE), MAX_PAUSE_NANOS));
        }
    }

    public void giveWay() {
        node.scheduler.running().progress.polls |= POLLS_PER_SLICE - 1;
        poll();
    }

    /** The running thread has caught an exception. If it does so again and again, it may wait for another thread. */
    public void retry() {
        Fiber fiber = node.scheduler.running();
        if (++fiber.progress.caughtExceptions % EXCEPTIONS_PER_SLICE != 0
                || !node.follows(Rule.YIELD_IN_RETRY_LOOPS)
                || node.scheduler.alive().size() == 1) {
            return;
        }
        if (Long.bitCount(fiber.progress.caughtExceptions) == 1) {
            preempt(fiber, Math.min(node.scheduler.nextTurnNanos() - node.now(), MAX_RETRY_NANOS));
        } else {
            endSlice(fiber);
        }
    }

    @Override
    protected void countIterations(int count, int line) {
        if (ThreadedNode.active() == null) {
            return;
        }
        Fiber fiber = node.scheduler.running();
        fiber.progress.iterations += count;
        if (node.scheduler.hasStopped()) {
            throw node.scheduler.halt();
        } else if (fiber.progress.iterations % ITERATIONS_PER_SLICE < count) {
            endSlice(fiber);
        } else if (fiber.progress.iterations % ITERATIONS_OF_A_SPIN < count
                && node.scheduler.hasStalled()
                && node.follows(Rule.YIELD_IN_RETRY_LOOPS)) {
            preempt(fiber, node.scheduler.stallsEndNanos() - node.now());
        }
    }

    private void endSlice(Fiber fiber) {
        long cost = ITERATIONS_PER_SLICE + ITERATIONS_PER_ACCESS * fiber.progress.accesses;
        fiber.progress.accesses = 0;
        busyIterations += cost;
        if (busyIterations > maxIterations) { // it may get on, but the run would take hours
            throw giveUp(fiber);
        }
        preempt(fiber, node.follows(Rule.YIELD_IN_RETRY_LOOPS) ? cost : ITERATIONS_PER_SLICE);
    }

    /** A process can do much work faster. With a thread that never waits, it could not be simulated either. */
    private Scheduler.Stopped giveUp(Fiber fiber) {
        if (fiber.progress.iterations < maxIterations / ENDLESS_SHARE) {
            return node.scheduler.refuse("keeps a processor busy");
        }
        String where = node.stack.at(new Throwable()).strip();
        node.scheduler.stop(
                new NodeFailure(
                                NodeFailure.Kind.LOOP,
                                node.id(),
                                NodeError.Type.MANY_ITERATIONS.with(fiber.progress.iterations, where))
                        .withLoopingTurn(node.id() + " " + where));
        return node.scheduler.halt();
    }

    /** The running thread is at this site. A stall takes virtual time, so the next request can arrive meanwhile. */
    public void mayStall(int site) {
        Fiber fiber = node.scheduler.running();
        fiber.progress.accesses++;
        long nanos = node.scheduler.alive().size() > 1 ? stalls.nanosBefore(fiber, site) : 0;
        if (nanos > 0 && mayPreempt(fiber)) {
            stalls.begins(fiber, nanos);
            node.scheduler.stall(nanos);
        }
    }

    /** Whether the running thread has no real lock, for which another one would wait outside the simulation. */
    private static boolean mayPreempt(Fiber fiber) {
        return fiber.initializers == 0 && fiber.selfLocking.isEmpty() && !CallStack.has(IS_LOCKING::get);
    }

    private void preempt(Fiber fiber, long nanos) {
        if (mayPreempt(fiber)) {
            node.scheduler.await(Fiber.Reason.PREEMPTION, after(nanos));
        }
    }

    @Override
    protected boolean hasKillPoints() {
        return node.hasKillPoints() && ThreadedNode.active() != null;
    }

    @Override
    protected boolean diesAt(String place) {
        return node.scheduler.running().initializers == 0 && node.diesAt(place);
    }

    @Override
    protected void halt() {
        throw node.scheduler.halt();
    }

    @Override
    protected void awaitStderr() {
        NodeStreams.awaitStderr();
    }

    @Override
    protected long threadId(Thread thread) {
        return thread instanceof NodeThread own ? own.fiber.number : 0;
    }

    @Override
    protected LineListener lines() {
        return node.suspensions > 0 ? LineListener.NONE : node.observer;
    }
}
