package bench.node.threads;

import module java.base;
import bench.base.Lazy;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.jvm.SharedJvmDisk;

/** What the JDK keeps once in a process, and so must be kept once for each node here. */
public final class ProcessState {
    /** Linux gives out ids below this. */
    private static final int MAX_PID = 1 << 22;

    public final ClassLoader loader;
    public final Path folder;
    public final long pid;
    public final Supplier<Map<String, String>> environment;

    /** A builder cannot be asked whether it was told to make daemons. */
    public final Map<Thread.Builder, Boolean> daemonBuilders = new IdentityHashMap<>();

    public final Map<PrintWriter, PrintWriterLock> writerLocks = new IdentityHashMap<>();

    /** For the levels of skip lists, apart from the program's own random numbers. */
    public final RandomGenerator secondarySeeds = new SplittableRandom(0);

    public Optional<Thread.UncaughtExceptionHandler> uncaughtHandler = Optional.empty();

    private final Map<Object, Object> ownCopies = new IdentityHashMap<>();
    private final Map<String, String> givenEnvironment;
    private int namedThreads;

    /** Stands for the lock of a PrintWriter, which is not the writer itself. */
    static final class PrintWriterLock {}

    ProcessState(ThreadedProgram program, NodeContext around) {
        this.loader = program.loaderForNode();
        this.folder = program.command().folder();
        this.pid = SplitMix.mix(~around.random().seed()) % MAX_PID;
        this.givenEnvironment = program.command().environment();
        this.environment =
                new Lazy<>(() -> {
                    Map<String, String> all = new TreeMap<>(givenEnvironment);
                    all.put(LaunchSpec.DISK, SharedJvmDisk.open(around).toString());
                    return Collections.unmodifiableMap(all);
                });
    }

    /** Null if it is not set. Only a node that asks for its disk gets one. */
    public String variable(String name) {
        return (name.equals(LaunchSpec.DISK) ? environment.get() : givenEnvironment).get(name);
    }

    public Object lockOf(PrintWriter writer) {
        return writerLocks.computeIfAbsent(writer, _ -> new PrintWriterLock());
    }

    String nextThreadName() {
        return "Thread-" + namedThreads++;
    }

    /** An object like one that a shared class has in a static field. No node uses the original. */
    public Object ownCopyOf(Object shared) {
        if (!ownCopies.containsKey(shared)) {
            ownCopies.put(shared, copy(shared));
        }
        return ownCopies.get(shared);
    }

    private static Object copy(Object shared) {
        try {
            return switch (shared) {
                case AtomicInteger counter -> new AtomicInteger(counter.get());
                case Executor _ -> { // the common pool has a constructor of its own
                    Constructor<?> constructor = shared.getClass().getDeclaredConstructor(byte.class);
                    constructor.setAccessible(true);
                    yield constructor.newInstance((byte) 0);
                }
                default -> shared.getClass().getConstructor().newInstance();
            };
        } catch (ReflectiveOperationException e) {
            throw ThreadedNode.current().scheduler.refuse("uses a shared " + shared.getClass().getSimpleName());
        }
    }
}
