package bench.node.threads;

import module java.base;
import bench.finding.Code;
import bench.history.Thrown;
import bench.net.Message;
import bench.node.NodeContext;
import bench.node.NodeFailure;
import bench.node.SimulatedNode;
import bench.node.SimulationAbortedException;
import bench.node.jvm.AbandonedThreads;
import bench.node.jvm.MainMethod;
import bench.node.jvm.NodeConsole;
import bench.node.jvm.ThreadCpuMeter;
import bench.node.jvm.rewrite.Machine;
import bench.rules.Rule;

/**
 * A node that is an ordinary Java program, with its own threads, and runs in-process. Its parts, which are the public
 * fields, stand in for the JVM and the operating system that the program would otherwise have.
 *
 * <p>Three kinds of threads call this class. The simulator starts the node, gives it turns and kills it. The watchdog
 * looks at a node whose turn takes long. The program's own threads, whose code has been rewritten, find their node with
 * {@link #current} or {@link #active}.
 */
public final class ThreadedNode extends SimulatedNode {
    /** The node to which a thread belongs. Threads that the JDK starts inherit it, and so can be detected. */
    private static final InheritableThreadLocal<ThreadedNode> CURRENT = new InheritableThreadLocal<>();

    /** A power of two, so that a mask can select the slot. */
    private static final int CACHE_SLOTS = 256;

    /**
     * Caches {@link #CURRENT}, indexed by the low bits of a thread's id. Every hook asks for the node, and an array is
     * faster than a thread-local variable. An entry is only a guess, which is verified before use.
     */
    private static final ThreadedNode[] CURRENT_CACHE = new ThreadedNode[CACHE_SLOTS];

    public final ThreadedProgram program;
    public final CallStack stack;
    public final Scheduler scheduler = new Scheduler(this);
    public final ThreadedMachine machine;
    public final ProcessState process;
    public final NodeStreams streams;
    public final ThreadObserver observer;
    public final Monitors monitors;
    public final HiddenExceptions exceptions = new HiddenExceptions(this);

    private final NodeContext context;

    /** Used only by the watchdog's thread. */
    private final ThreadCpuMeter processorTime = new ThreadCpuMeter();

    /** Above 0 while the running thread is {@linkplain #isOutsideSimulation outside the simulation}. */
    private int outsideSimulationDepth;

    private boolean hasUsedParallelStream;

    /** The instance of the main class, or the class itself if main is static. Empty until main is called. */
    private Optional<Object> mainObject = Optional.empty();

    /** Describes the exception that has ended the main method, if one has. */
    private Optional<String> failureOfMain = Optional.empty();

    ThreadedNode(ThreadedProgram program, NodeContext context, StallStrategy.Factory strategies) {
        super(context.loop());
        this.program = program;
        this.context = context;
        this.stack = new CallStack(program);
        this.machine = new ThreadedMachine(this, context, program, strategies.create(this, context.stalls()));
        this.process = new ProcessState(program, context);
        this.streams = new NodeStreams(this, context);
        this.observer = new ThreadObserver(this, context);
        this.monitors = new Monitors(scheduler, observer);
    }

    public String id() {
        return context.id();
    }

    /** Returns the time on the node's clock, in nanoseconds. */
    public long now() {
        return clock.now();
    }

    public long seed() {
        return context.random().seed();
    }

    /** Whether this run follows a rule, which depends on the simulator's version that the run asks for. */
    public boolean follows(Rule rule) {
        return program.rules().contains(rule);
    }

    /**
     * Returns the failure which says that this node cannot be simulated in-process.
     *
     * @param what the rest of a sentence that begins with the node's name
     */
    NodeFailure refusal(String what) {
        return new SimulationAbortedException(id(), what, /* reader= */ null).failure();
    }

    // ---- Called by the simulator ----

    @Override
    public void start() {
        clock.setApart(id());
        NodeThread mainThread = new NodeThread(scheduler, this::runMain);
        mainThread.setContextClassLoader(process.loader);
        scheduler.start(mainThread.fiber);
        takeTurn();
    }

    @Override
    protected long run() {
        Arrival next = peek();
        if (next != null) {
            streams.wakeReaderFor(next.message());
        }
        return scheduler.runAll();
    }

    @Override
    public void cancel() {
        scheduler.stop();
        AbandonedThreads.add(runningCarrier().stream().toList());
    }

    @Override
    public void kill() {
        super.kill();
        cancel();

        // These caches would keep the dead node's classes in memory.
        Arrays.fill(CURRENT_CACHE, null);
        program.clearLibraryCaches();

        boolean areAllThreadsWaiting = scheduler.running() == null;
        if (areAllThreadsWaiting) {
            observer.killed();
        }
    }

    @Override
    public Optional<Object> state() {
        return mainObject;
    }

    @Override
    public Collection<?> handlers() {
        return observer.roots();
    }

    @Override
    public Optional<Code> unseenRaces() {
        boolean isConcurrent = scheduler.hasHadThreads() || hasUsedParallelStream;
        return isConcurrent ? Optional.of(Code.MEMORY_MODEL) : Optional.empty();
    }

    @Override
    public String unfinishedLine() {
        return streams.unfinishedLine();
    }

    @Override
    public Optional<Thrown> lastFatalException() {
        return exceptions.lastFatal();
    }

    // ---- Called by the watchdog, while the node has the turn ----

    @Override
    public Activity activity() {
        Optional<Thread> carrier = runningCarrier();
        if (carrier.isEmpty()) {
            return null;
        }
        boolean isWaiting = carrier.get().getState() != Thread.State.RUNNABLE;
        Optional<String> line = stack.innermostLine(carrier.get().getStackTrace());
        String location = line.isPresent() ? "at " + line.get() : "in a library";
        Optional<Thread> computingThread = isWaiting ? Optional.empty() : carrier;
        return new Activity(location, isWaiting, processorTime.sample(computingThread));
    }

    @Override
    public Optional<String> runningLine() {
        return runningCarrier().flatMap(ThreadedNode::stackIfComputing).flatMap(stack::innermostLine);
    }

    @Override
    public boolean continuesLoop() {
        Fiber fiber = scheduler.running();
        return fiber != null && fiber.progress().iterations >= ThreadedMachine.ITERATIONS_PER_SLICE;
    }

    /**
     * Detects that the running thread is blocked on a real monitor inside the JDK. The holder of that monitor is a
     * waiting thread, which needs the turn to release it, but the blocked thread cannot pass the turn on.
     */
    @Override
    public Optional<NodeFailure> deadlock() {
        Optional<Thread> carrier = runningCarrier();
        if (carrier.isEmpty() || carrier.get().getState() != Thread.State.BLOCKED) {
            return Optional.empty();
        }
        StackTraceElement[] trace = carrier.get().getStackTrace();
        if (trace.length == 0) {
            return Optional.empty();
        }
        String blockedIn = trace[0].getClassName();
        if (!RedirectTable.LOCKING.has(blockedIn) || blockedIn.startsWith("java.util.concurrent.")) {
            return Optional.empty();
        }
        String location = stack.innermostLine(trace).map(line -> ", at " + line).orElse("");
        String what = "needs a monitor inside %s while another thread has it%s".formatted(blockedIn, location);
        return Optional.of(refusal(what));
    }

    @Override
    public String placesToWait() {
        return "in virtual time, a thread cannot wait for a lock inside the JDK";
    }

    /** Returns the virtual thread that has the turn, or empty if the simulator has it. */
    private Optional<Thread> runningCarrier() {
        Fiber fiber = scheduler.running();
        return fiber == null ? Optional.empty() : fiber.carrier;
    }

    // ---- Called by the program's threads ----

    /** Returns the node of the calling thread, or null for a thread of the bench. This hot path allocates nothing. */
    public static ThreadedNode current() {
        int slot = (int) Thread.currentThread().threadId() & (CACHE_SLOTS - 1);
        ThreadedNode cached = CURRENT_CACHE[slot];
        if (cached != null && cached.isCallersTurn()) {
            return cached;
        }

        ThreadedNode node = CURRENT.get();
        if (node != null) {
            node.checkThread();
            CURRENT_CACHE[slot] = node.scheduler.hasStopped() ? null : node;
        }
        return node;
    }

    /**
     * Returns the node for which a hook should act. That is the node of the calling thread, or null for a thread of the
     * bench and for a thread that is {@linkplain #isOutsideSimulation outside the simulation}.
     */
    public static ThreadedNode active() {
        ThreadedNode node = current();
        return node == null || node.isOutsideSimulation() ? null : node;
    }

    /** Aborts the simulation if the caller is a real thread, which reflection or code of the JDK can start. */
    void checkThread() {
        if (!isCallersTurn()) {
            throw scheduler.refuseAndUnwind("runs on a thread that the simulator has not started");
        }
    }

    private boolean isCallersTurn() {
        Optional<Thread> carrier = runningCarrier();
        return carrier.isPresent() && carrier.get() == Thread.currentThread();
    }

    /**
     * Whether the running thread executes rewritten code that is no part of the node's work, so that hooks must have no
     * effect. That happens while the bench reads the node's collections, and while a shared class is initialized.
     */
    boolean isOutsideSimulation() {
        return outsideSimulationDepth > 0;
    }

    /** Runs code of the bench that may read the node's collections, whose methods are rewritten code. */
    void runOutsideSimulation(Runnable action) {
        outsideSimulationDepth++;
        try {
            action.run();
        } finally {
            outsideSimulationDepth--;
        }
    }

    /**
     * Notes that the running thread enters a static initializer.
     *
     * @param isShared whether all nodes share the class. Which node initializes such a class depends on earlier runs,
     *     so the initializer runs outside the simulation
     */
    public void beginInitializer(boolean isShared) {
        scheduler.running().initializerDepth++;
        if (isShared) {
            outsideSimulationDepth++;
        }
    }

    /** Undoes {@link #beginInitializer}. */
    public void endInitializer(boolean isShared) {
        scheduler.running().initializerDepth--;
        if (isShared) {
            outsideSimulationDepth--;
        }
    }

    /** Notes that the program would use several threads in a real JVM, even if it starts none itself. */
    public void noteParallelStream() {
        hasUsedParallelStream = true;
    }

    /** Removes and returns the next message that has arrived, if there is one. */
    Optional<Message> takeNextMessage() {
        return Optional.ofNullable(poll()).map(Arrival::message);
    }

    /** Attributes what the node does from now on to this thread's cause and task. */
    void attributeTo(Fiber fiber) {
        runOutsideSimulation(() -> switchTo(fiber.cause, fiber.task));
    }

    /** Runs a thread of the program from its start to its end. The thread's carrier calls this. */
    void runThread(Fiber fiber) {
        CURRENT.set(this);
        Thread.currentThread().setContextClassLoader(fiber.thread.getContextClassLoader());
        observer.runs(fiber);
        Machine.call(
                () -> machine,
                () -> {
                    try {
                        fiber.thread.run();
                    } catch (Throwable e) {
                        uncaught(fiber.thread, e);
                    }
                    return null;
                });
    }

    /** Runs the program's main method, on the node's main thread. */
    private void runMain() {
        NodeConsole.connectLog(streams::log);
        ThreadedProgram.Command command = program.command();
        try {
            Class<?> mainClass = Class.forName(command.mainClass(), /* initialize= */ true, process.loader);
            MainMethod.run(mainClass, command.args(), instance -> mainObject = Optional.of(instance));
        } catch (Throwable e) {
            boolean isWrapped = e instanceof ExceptionInInitializerError && e.getCause() != null;
            Throwable cause = isWrapped ? e.getCause() : e;
            failureOfMain = Optional.of(cause + stack.locationSuffix(cause));
            uncaught(scheduler.running().thread, e);
        }
    }

    /** Handles an exception that ends a thread as a JVM does: with the thread's handler, the default one, or stderr. */
    private void uncaught(Thread thread, Throwable exception) {
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        exceptions.uncaught(exception);
        if (scheduler.hasStopped()) {
            return;
        }

        boolean hasOwnHandler = handler.getClass() != ThreadGroup.class; // without one, a thread returns its group
        if (hasOwnHandler) {
            handler.uncaughtException(thread, exception);
        } else if (process.defaultExceptionHandler().isPresent()) {
            process.defaultExceptionHandler().get().uncaughtException(thread, exception);
        } else {
            exceptions.print(thread, exception);
        }
    }

    /** Exits as a JVM does when its last non-daemon thread ends: with status 1 if main has thrown, and otherwise 0. */
    void exitAfterLastThread() {
        exitWith(failureOfMain.isPresent() ? 1 : 0, failureOfMain);
    }

    /**
     * Ends the node's simulated process, unless it has already stopped.
     *
     * @param cause describes the exception that has caused the exit, if there is one
     */
    public void exitWith(int status, Optional<String> cause) {
        if (!scheduler.hasStopped()) {
            crash(status, streams.hasSentMessage(), cause);
            scheduler.stop();
        }
    }
}
