package bench.node.jvm.rewrite;

import module java.base;
import bench.base.Lazy;
import bench.node.stack.LineListener;

/** What rewritten code sees of the machine that it runs on. This class is the real one; a simulation overrides it. */
public class Machine {

    private static final Machine REAL = new Machine();
    private static final InheritableThreadLocal<Binding> BINDING = new InheritableThreadLocal<>();

    final Supplier<NodeLoggers> loggers = new Lazy<>(NodeLoggers::new);

    /** The streams and writers that end in a file, if the machine has kill points. */
    final Set<Object> fileStreams = Collections.newSetFromMap(new WeakHashMap<>());

    private record Binding(Thread thread, Supplier<Machine> machine) {}

    /** The helper's threads are virtual. A platform thread that a library starts runs outside the simulation. */
    static Machine current() {
        Binding binding = BINDING.get();
        Thread thread = Thread.currentThread();
        return binding != null && (thread.isVirtual() || thread == binding.thread) ? binding.machine.get() : REAL;
    }

    /** Runs code on a machine, including the virtual threads that the code starts. */
    public static <T, X extends Throwable> T call(Supplier<Machine> machine, ScopedValue.CallableOp<T, X> code)
            throws X {
        BINDING.set(new Binding(Thread.currentThread(), machine));
        try {
            return code.call();
        } finally {
            BINDING.remove();
        }
    }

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

    /** Returns when no other thread has the monitor of stderr. */
    protected void awaitStderr() {
        // A real stream sees to that itself.
    }

    /** Says that the program is about to make a call that may change this file. */
    protected void changes(File file) {
        // Only a simulation has later runs, which would find it.
    }

    /** Present if a kill loses what was not synced. */
    protected Optional<SyncReports> syncs() {
        return Optional.empty();
    }

    /** Whether a kill can land inside a step. */
    protected boolean hasKillPoints() {
        return false;
    }

    /** Reports that the program is at this place. If it is killed there, the caller must call {@link #halt}. */
    protected boolean diesAt(String place) {
        return false;
    }

    /** Never returns, and runs no {@code finally} block. */
    protected void halt() {
        throw new UnsupportedOperationException();
    }

    /** Says that the program takes the monitor of an object that other nodes may have, too. */
    protected void locksShared(Object monitor) {
        // Simulated monitors end with their node.
    }

    /** Decides the iteration order of immutable sets and maps. */
    protected int salt() {
        return 0;
    }

    /** What takes the reports of {@link LineProbes}. */
    protected LineListener lines() {
        return LineListener.NONE;
    }

    /** Reports more iterations of the loop that begins on this line. */
    protected void countIterations(int count, int line) {
        // A real machine has no limit.
    }
}
