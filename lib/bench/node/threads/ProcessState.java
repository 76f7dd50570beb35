package bench.node.threads;

import module java.base;
import bench.base.Lazy;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.jvm.SharedJvmDisk;

/**
 * One node's version of the state that exists once per process, such as the environment, the working directory and the
 * common pool. All nodes share the bench's JVM, so they cannot use the real state.
 */
public final class ProcessState {
    /** Linux gives out process ids below this limit (PID_MAX_LIMIT). */
    private static final int MAX_PID = 1 << 22;

    /** Loads the program's classes, and serves as the node's system class loader. */
    public final ClassLoader loader;

    public final Path workingDirectory;

    /** A made-up process id, derived from the node's seed. */
    public final long pid;

    private final Map<String, String> environmentWithoutDisk;

    /**
     * All variables, including the one that names the folder of the node's disk. The map is made on first use, so that
     * only a node that asks for its disk gets one.
     */
    private final Supplier<Map<String, String>> environment;

    /** Maps each shared object to this node's instance. */
    private final Map<Object, Object> ownInstances = new IdentityHashMap<>();

    /** What the program has passed to {@code Thread.Builder.OfPlatform.daemon}. A builder has no getter for that. */
    private final Map<Thread.Builder, Boolean> daemonSettings = new IdentityHashMap<>();

    private final Map<PrintWriter, PrintWriterLock> writerLocks = new IdentityHashMap<>();

    /** Skip lists draw their levels from this generator, so that they do not consume the program's random numbers. */
    private final RandomGenerator secondarySeeds = new SplittableRandom(0);

    private Optional<Thread.UncaughtExceptionHandler> defaultExceptionHandler = Optional.empty();
    private int nextThreadNumber;

    /** Stands for the internal lock of a PrintWriter, which is not the writer itself. Traces show this class's name. */
    private static final class PrintWriterLock {}

    ProcessState(ThreadedProgram program, NodeContext context) {
        ThreadedProgram.Command command = program.command();
        this.loader = program.loaderForNode();
        this.workingDirectory = command.folder();
        this.pid = SplitMix.mix(~context.random().seed()) % MAX_PID;
        this.environmentWithoutDisk = command.environment();
        this.environment =
                new Lazy<>(() -> {
                    Map<String, String> variables = new TreeMap<>(environmentWithoutDisk);
                    variables.put(LaunchSpec.DISK, SharedJvmDisk.open(context).toString());
                    return Collections.unmodifiableMap(variables);
                });
    }

    /** Returns all environment variables. The first call opens the node's disk. */
    public Map<String, String> environment() {
        return environment.get();
    }

    /** Returns an environment variable, or null if it is not set. Opens the disk only for the disk's variable. */
    public String environmentVariable(String name) {
        Map<String, String> variables = name.equals(LaunchSpec.DISK) ? environment() : environmentWithoutDisk;
        return variables.get(name);
    }

    /** Returns the name for a thread that the program has not named: Thread-0, Thread-1, and so on. */
    String nextThreadName() {
        return "Thread-" + nextThreadNumber++;
    }

    /** Returns whether a builder was told to make daemon threads, or empty if it was told nothing about that. */
    public Optional<Boolean> daemonSettingOf(Thread.Builder builder) {
        return Optional.ofNullable(daemonSettings.get(builder));
    }

    public void setDaemonSetting(Thread.Builder builder, boolean isDaemon) {
        daemonSettings.put(builder, isDaemon);
    }

    /** Returns the handler for the uncaught exceptions of threads that have none of their own. */
    public Optional<Thread.UncaughtExceptionHandler> defaultExceptionHandler() {
        return defaultExceptionHandler;
    }

    /** Sets the default handler for uncaught exceptions. Null removes it. */
    public void setDefaultExceptionHandler(Thread.UncaughtExceptionHandler handler) {
        defaultExceptionHandler = Optional.ofNullable(handler);
    }

    /** Returns the object whose simulated monitor stands for a writer's lock. Creates the object on first use. */
    public Object lockOf(PrintWriter writer) {
        return writerLocks.computeIfAbsent(writer, _ -> new PrintWriterLock());
    }

    /** Returns what {@link #lockOf} has returned for a writer, or null if no thread has ever needed the lock. */
    public Object existingLockOf(PrintWriter writer) {
        return writerLocks.get(writer);
    }

    /** Replaces {@code ThreadLocalRandom.nextSecondarySeed}. */
    public int nextSecondarySeed() {
        return secondarySeeds.nextInt();
    }

    /**
     * Returns this node's own instance of an object that a shared class keeps in a static field. Creates the instance
     * on first use.
     *
     * <p>For example, all nodes share the class {@code ForkJoinPool}, but each needs its own common pool. Otherwise a
     * task of n1 could run on a thread of n2. No node uses the original object, so that stays in its initial state.
     */
    public Object ownInstanceOf(Object shared) {
        if (!ownInstances.containsKey(shared)) {
            ownInstances.put(shared, newInstanceLike(shared));
        }
        return ownInstances.get(shared);
    }

    /** Creates an object in the same initial state as the shared one, or aborts the simulation if it cannot. */
    private static Object newInstanceLike(Object shared) {
        try {
            return switch (shared) {
                case AtomicInteger counter -> new AtomicInteger(counter.get());
                case Executor _ -> newCommonPool(shared.getClass());
                default -> shared.getClass().getConstructor().newInstance();
            };
        } catch (ReflectiveOperationException e) {
            throw ThreadedNode.current()
                    .scheduler
                    .abortAsUnsupported("uses a shared " + shared.getClass().getSimpleName());
        }
    }

    /** Calls the private constructor that ForkJoinPool has for its common pool. Its parameter is a dummy. */
    private static Object newCommonPool(Class<?> poolClass) throws ReflectiveOperationException {
        Constructor<?> constructor = poolClass.getDeclaredConstructor(byte.class);
        constructor.setAccessible(true);
        return constructor.newInstance((byte) 0);
    }
}
