package bench.node.jvm.rewrite;

import module java.base;
import bench.base.Lazy;
import bench.node.stack.LineListener;

/**
 * The environment that rewritten code sees in place of the real JVM: clocks, random numbers, system properties, and the
 * receiver of its hooks.
 *
 * <p>Each in-process node has a subclass, which {@link #call} binds to the node's threads. This base class is the real
 * machine: it delegates to the JDK and ignores all hooks. It serves rewritten code that runs outside any simulation.
 */
public class Machine {

    private static final Machine REAL = new Machine();

    /** Inheritable, so that the threads which a node starts belong to that node. */
    private static final InheritableThreadLocal<Binding> BINDING = new InheritableThreadLocal<>();

    /** The node's {@code java.util.logging} loggers, which are created when it first asks for one. */
    final Supplier<NodeLoggers> loggers = new Lazy<>(NodeLoggers::new);

    /** The streams and writers that lead to a file. They are only recorded if the machine has kill points. */
    final Set<Object> fileStreams = Collections.newSetFromMap(new WeakHashMap<>());

    /** @param thread the thread that has entered {@link #call} */
    private record Binding(Thread thread, Supplier<Machine> machine) {}

    /**
     * Returns the machine of the current thread. Only virtual threads inherit a machine, because the threads on which a
     * node runs its handlers are virtual. A platform thread that a library starts runs outside the simulation.
     */
    static Machine current() {
        Binding binding = BINDING.get();
        if (binding == null) {
            return REAL;
        }
        Thread thread = Thread.currentThread();
        boolean isBound = thread.isVirtual() || thread == binding.thread;
        return isBound ? binding.machine.get() : REAL;
    }

    /**
     * Runs code with this machine as the current one, also in the virtual threads that the code starts.
     *
     * @param machine is asked whenever the code needs a machine. It may throw, to detect code that needs one
     */
    public static <T, X extends Throwable> T call(Supplier<Machine> machine, ScopedValue.CallableOp<T, X> code)
            throws X {
        BINDING.set(new Binding(Thread.currentThread(), machine));
        try {
            return code.call();
        } finally {
            BINDING.remove();
        }
    }

    // ---- in place of the JDK ----

    protected long nanoTime() {
        return System.nanoTime();
    }

    protected Instant wallTime() {
        return Instant.now();
    }

    protected void sleep(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos);
    }

    protected RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    protected Properties properties() {
        return System.getProperties();
    }

    protected int identityHashCode(Object object) {
        return System.identityHashCode(object);
    }

    protected long threadId(Thread thread) {
        return thread.threadId();
    }

    /** Returns the number that decides the iteration order of immutable sets and maps. */
    protected int salt() {
        return 0;
    }

    /** Returns what the program sees as {@code System.out}, given the JVM's. */
    protected PrintStream systemOut(PrintStream shared) {
        return shared;
    }

    /** Waits until no other thread of the node holds the monitor of {@code System.err}. */
    protected void awaitStderr() {
        // The real stream does its own locking.
    }

    // ---- files and kills ----

    /** Reports that the program is about to make a call that may change this file. */
    protected void changes(File file) {
        // Only a simulation cares, because its later runs would find the file.
    }

    /** Returns the receiver of the program's syncs. Present only if a kill loses unsynced data. */
    protected Optional<SyncTracker> syncs() {
        return Optional.empty();
    }

    /** Whether the program can be killed in the middle of a turn, at a {@link bench.history.KillPoint}. */
    protected boolean hasKillPoints() {
        return false;
    }

    /**
     * Reports that the program has reached a kill point, such as {@code before Files.move}.
     *
     * @return whether the program is killed there. If so, the caller must call {@link #halt}
     */
    protected boolean diesAt(String place) {
        return false;
    }

    /** Stops the current thread as a kill would: this never returns, and no {@code finally} block runs. */
    protected void halt() {
        throw new UnsupportedOperationException();
    }

    /** Reports that the program enters the monitor of an object that other nodes may use, too. */
    protected void locksShared(Object monitor) {
        // This matters only if a killed node keeps real monitors. Simulated monitors end with their node.
    }

    // ---- lines and loops ----

    /** Returns the receiver of the reports from {@link LineProbes}. */
    protected LineListener lines() {
        return LineListener.NONE;
    }

    /** Reports that the loop which begins on this source line has run {@code count} more iterations. */
    protected void countIterations(int count, int line) {
        // A real machine has no limit.
    }
}
