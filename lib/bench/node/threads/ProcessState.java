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

    /** The node's own instances of what shared classes keep in static fields, such as the common pool. */
    public final NodeSingletons singletons = new NodeSingletons();

    private final Map<String, String> environmentWithoutDisk;

    /**
     * All variables, including the one that names the folder of the node's disk. The map is made on first use, so that
     * only a node that asks for its disk gets one.
     */
    private final Supplier<Map<String, String>> environment;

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
}
