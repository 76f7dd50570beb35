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

/** A node that is an ordinary Java program in the bench's JVM. Its parts stand in for the process around it. */
public final class ThreadedNode extends SimulatedNode {
    private static final InheritableThreadLocal<ThreadedNode> CURRENT = new InheritableThreadLocal<>();

    /** Recent values of CURRENT, by the low bits of a thread's id. Each hook asks, and an array is faster. */
    private static final ThreadedNode[] RECENT = new ThreadedNode[256];

    public final CallStack stack;
    public final Scheduler scheduler = new Scheduler(this);
    public final ThreadedMachine machine;
    public final ProcessState process;
    public final NodeStreams streams;
    public final ThreadObserver observer;
    public final Monitors monitors;
    public final HiddenExceptions exceptions = new HiddenExceptions(this);

    /** Above 0 while the running thread executes rewritten code that is no part of the node's work. */
    public int suspensions;

    public boolean hasUsedParallelStream;

    private final ThreadedProgram.Command command;
    private final NodeContext around;

    /** Used only by the watchdog's thread. */
    private final ThreadCpuMeter processorTime = new ThreadCpuMeter();

    private Optional<Object> main = Optional.empty();
    private Optional<String> failureOfMain = Optional.empty();

    ThreadedNode(ThreadedProgram program, NodeContext around, StallStrategy.Factory strategies) {
        super(around.loop());
        this.command = program.command();
        this.around = around;
        this.stack = new CallStack(program);
        this.machine = new ThreadedMachine(this, around, program, strategies.create(this, around.stalls()));
        this.process = new ProcessState(program, around);
        this.streams = new NodeStreams(this, around);
        this.observer = new ThreadObserver(this, around);
        this.monitors = new Monitors(scheduler, observer);
    }

    // ---- the simulator's side ----

    @Override
    public void start() {
        clock.setApart(id());
        NodeThread first = new NodeThread(scheduler, this::runMain);
        first.setContextClassLoader(process.loader);
        scheduler.start(first.fiber);
        takeTurn();
    }

    @Override
    protected long run() {
        if (peek() != null) {
            streams.wakeReaderFor(peek().message());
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
        Arrays.fill(RECENT, null);
        stack.program().clearLibraryCaches();
        if (scheduler.running() == null) {
            observer.end();
        }
    }

    @Override
    public Optional<Object> state() {
        return main;
    }

    @Override
    public Collection<?> handlers() {
        return observer.roots();
    }

    @Override
    public Optional<Code> unseenRaces() {
        return scheduler.hasHadThreads() || hasUsedParallelStream ? Optional.of(Code.MEMORY_MODEL) : Optional.empty();
    }

    @Override
    public String unfinishedLine() {
        return streams.unfinishedLine();
    }

    @Override
    public Optional<Thrown> lastFatalException() {
        return exceptions.lastFatal();
    }

    @Override
    public Activity activity() {
        if (!(runningCarrier().orElse(null) instanceof Thread carrier)) {
            return null;
        }
        boolean computes = carrier.getState() == Thread.State.RUNNABLE;
        return new Activity(
                stack.place(carrier.getStackTrace()).map("at "::concat).orElse("in a library"),
                !computes,
                processorTime.sample(computes ? Optional.of(carrier) : Optional.empty()));
    }

    @Override
    public Optional<String> runningLine() {
        return runningCarrier().flatMap(ThreadedNode::stackIfComputing).flatMap(stack::place);
    }

    @Override
    public boolean continuesLoop() {
        return scheduler.running() instanceof Fiber fiber
                && fiber.progress.iterations >= ThreadedMachine.ITERATIONS_PER_SLICE;
    }

    private Optional<Thread> runningCarrier() {
        return scheduler.running() instanceof Fiber fiber ? fiber.carrier : Optional.empty();
    }

    /** A waiting thread may have a real monitor. One that is blocked by that cannot give it the turn. */
    @Override
    public Optional<NodeFailure> deadlock() {
        if (!(runningCarrier().orElse(null) instanceof Thread carrier) || carrier.getState() != Thread.State.BLOCKED) {
            return Optional.empty();
        }
        StackTraceElement[] trace = carrier.getStackTrace();
        return Stream.of(trace)
                .limit(1)
                .map(StackTraceElement::getClassName)
                .filter(type -> RedirectTable.LOCKING.has(type) && !type.startsWith("java.util.concurrent."))
                .map(type ->
                        "needs a monitor inside %s while another thread has it%s"
                                .formatted(type, stack.place(trace).map(", at "::concat).orElse("")))
                .map(what -> new SimulationAbortedException(id(), what, null).failure())
                .findFirst();
    }

    @Override
    public String placesToWait() {
        return "in virtual time, a thread cannot wait for a lock inside the JDK";
    }

    // ---- the program's side ----

    /** The node whose thread this is; null on a thread of the bench. Every hook asks, so this allocates nothing. */
    public static ThreadedNode current() {
        int slot = (int) Thread.currentThread().threadId() & RECENT.length - 1;
        if (RECENT[slot] instanceof ThreadedNode recent && recent.hasCurrentThread()) {
            return recent;
        }
        ThreadedNode node = CURRENT.get();
        if (node != null) {
            node.checkThread();
            RECENT[slot] = node.scheduler.hasStopped() ? null : node;
        }
        return node;
    }

    /** Like {@link #current}, but also null while what the thread does is no part of the node's work. */
    public static ThreadedNode active() {
        ThreadedNode node = current();
        return node == null || node.suspensions > 0 ? null : node;
    }

    /** Reflection, or code of the JDK, can start a real thread. */
    void checkThread() {
        if (!hasCurrentThread()) {
            throw scheduler.refuseAndUnwind("runs on a thread that the simulator has not started");
        }
    }

    private boolean hasCurrentThread() {
        return runningCarrier().orElse(null) == Thread.currentThread();
    }

    public boolean follows(Rule rule) {
        return stack.program().rules().contains(rule);
    }

    public String id() {
        return around.id();
    }

    public long now() {
        return clock.now();
    }

    public long seed() {
        return around.random().seed();
    }

    Optional<Message> nextMessage() {
        return Optional.ofNullable(poll()).map(Arrival::message);
    }

    void attributeTo(Fiber fiber) {
        outsideSimulation(() -> switchTo(fiber.cause, fiber.task));
    }

    /** Runs code of the bench that may read the node's collections, which are rewritten code. */
    void outsideSimulation(Runnable action) {
        suspensions++;
        try {
            action.run();
        } finally {
            suspensions--;
        }
    }

    /** Runs a thread of the program, on its carrier. */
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

    private void runMain() {
        NodeConsole.connectLog(streams::log);
        try {
            MainMethod.run(
                    Class.forName(command.mainClass(), true, process.loader),
                    command.args(),
                    instance -> main = Optional.of(instance));
        } catch (Throwable e) {
            Throwable cause = e instanceof ExceptionInInitializerError && e.getCause() != null ? e.getCause() : e;
            failureOfMain = Optional.of(cause + stack.at(cause));
            uncaught(scheduler.running().thread, e);
        }
    }

    private void uncaught(Thread thread, Throwable exception) {
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        exceptions.uncaught(exception);
        if (scheduler.hasStopped()) {
            return;
        } else if (own.getClass() != ThreadGroup.class) {
            own.uncaughtException(thread, exception);
        } else if (process.uncaughtHandler.isPresent()) {
            process.uncaughtHandler.get().uncaughtException(thread, exception);
        } else {
            exceptions.print(thread, exception);
        }
    }

    void endWithLastThread() {
        end(failureOfMain.isPresent() ? 1 : 0, failureOfMain);
    }

    public void end(int status, Optional<String> cause) {
        if (!scheduler.hasStopped()) {
            crash(status, streams.hasSpoken(), cause);
            scheduler.stop();
        }
    }
}
