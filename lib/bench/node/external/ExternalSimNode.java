package bench.node.external;

import module java.base;
import bench.base.os.CpuActivityProbe;
import bench.base.os.CpuAffinity;
import bench.base.text.Printable;
import bench.finding.Code;
import bench.finding.Frame;
import bench.history.Cause;
import bench.net.Message;
import bench.node.LaunchSpec;
import bench.node.LeftoverFiles;
import bench.node.LossyDisk;
import bench.node.NodeContext;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import bench.node.SimulationAbortedException;
import bench.node.external.SteppedProcess.Question;
import bench.node.go.GoRuntimeProcess;
import bench.node.go.StallDirector;
import bench.node.preload.PreloadProcess;
import bench.node.preload.hook.StackHook;
import bench.node.stack.Task;

/**
 * A node that runs in virtual time as a separate process, so it can be any program in any language.
 *
 * <p>In each turn, this class writes the node's messages to its stdin, tells the process the time, waits until all its
 * threads wait again, and forwards its output. The process ends each turn with a {@link Question}, which says when it
 * wants the next one.
 *
 * <p>The nemesis kills the process only between turns, so a crash between two writes of one handler needs
 * {@code --engine live}.
 */
public final class ExternalSimNode extends SimulatedNode {

    /**
     * A turn that leaves input or output to be handled is followed by another at the same virtual time. After this many
     * in a row, each further one is delayed, because a node that floods the network must not stop the clock.
     */
    private static final int MAX_IMMEDIATE_TURNS = 100;

    /** The virtual time by which each turn beyond {@link #MAX_IMMEDIATE_TURNS} is delayed. */
    private static final long FLOOD_DELAY_NANOS = 10_000_000;

    /** How long a program may sleep before it reads its first message, by its own clock. Some runtimes take seconds. */
    private static final long MAX_STARTUP_NANOS = 100_000_000_000L;

    /** The rate of a clock that runs neither fast nor slow. */
    private static final int NORMAL_RATE_PERCENT = 100;

    /**
     * After this many turns, the process is pinned to the simulator's processor, which makes its turns faster. Pinning
     * takes 2 ms, so it does not pay off for a process with fewer turns.
     */
    private static final int TURNS_BEFORE_PINNING = 200;

    /** The wake-up time of a node that needs no further turn. */
    private static final long NEVER = Long.MAX_VALUE;

    private final Starter starter;
    private final Optional<StackHook> stackHook;
    private final NodeContext context;
    private final LivelockGuard livelockGuard;
    private final StdinWriter input = new StdinWriter();

    // Set by prepare(), which starts the process.
    private SteppedProcess process;
    private OutputReader output;
    private ChildProcessWaiter childWaiter;
    private Optional<StackHook.Trace> trace = Optional.empty();
    private long startNanos;

    // These lambdas are kept in fields, so that a turn does not allocate new ones.
    private final Supplier<ProcessHandle> processHandle = () -> process.program();
    private final Supplier<String> inboxLines = this::takeNextMessage;

    /**
     * What the process reported when it last waited. It is {@link Question#UNASKED} before the first wait, and null
     * once the process has exited.
     */
    private Question lastQuestion = Question.UNASKED;

    private long turnCount;

    /** How many turns in a row have left input or output to be handled. */
    private int unfinishedTurns;

    /**
     * Whether the last turn asked for another turn at the same virtual time. That happens, for example, when the
     * process has more output than a pipe holds.
     */
    private boolean continuesLastTurn;

    /** Whether the process had children at any time during the current turn. */
    private boolean hadChildren;

    // For the watchdog, a thread that calls activity() to find stuck nodes.
    private final CpuActivityProbe cpuProbe = new CpuActivityProbe();
    private volatile boolean isInTurn;

    /** The text of the last message that the process was given; empty before the first. */
    private volatile String lastMessage = "";

    /** Starts a node's process, whose clock begins at {@code startNanos}. */
    private interface Starter {
        SteppedProcess start(NodeContext context, long startNanos, Optional<StackHook.Trace> trace) throws IOException;
    }

    private ExternalSimNode(Starter starter, Optional<StackHook> stackHook, NodeContext context) {
        super(context.loop());
        this.starter = starter;
        this.stackHook = stackHook;
        this.context = context;
        this.livelockGuard = new LivelockGuard(context.id(), context.loop(), context.stuckTimeout());
    }

    /** Returns a factory for nodes that run a Go program which was built with the patched runtime. */
    public static NodeFactory patchedGo(LaunchSpec launch) {
        return patchedGo(launch, Optional.empty());
    }

    /** Returns a factory for nodes of a Go program whose stalls a director decides, if there is one. */
    public static NodeFactory patchedGo(LaunchSpec launch, Optional<StallDirector> director) {
        Starter starter = (context, startNanos, _) -> new GoRuntimeProcess(context, launch, director, startNanos);
        return factory(starter, Optional.empty());
    }

    /** Returns a factory for nodes that get virtual time from a library in {@code LD_PRELOAD}. */
    public static NodeFactory preloaded(LaunchSpec launch, Path library) {
        return preloaded(launch, library, Optional.empty());
    }

    /**
     * Returns a factory for nodes that get virtual time from a library in {@code LD_PRELOAD}.
     *
     * @param stackHook records the program's stacks. If it is present, each node's context must have a stack listener
     */
    public static NodeFactory preloaded(LaunchSpec launch, Path library, Optional<StackHook> stackHook) {
        Starter starter =
                (context, startNanos, trace) -> PreloadProcess.start(context, launch, library, startNanos, trace);
        return factory(starter, stackHook);
    }

    private static NodeFactory factory(Starter starter, Optional<StackHook> stackHook) {
        // The simulator runs on a platform thread, because a virtual thread needs a second thread to wait for a socket.
        return NodeFactory.of(
                context -> new ExternalSimNode(starter, stackHook, context), Thread::ofPlatform, new LeftoverFiles());
    }

    /**
     * Starts the process, unless {@link #prepare} has done so. Its first turn comes only with its first message, so the
     * processes of all nodes boot in parallel.
     */
    @Override
    public void start() {
        if (process == null) {
            prepare(0);
        }
    }

    @Override
    public void discard() {
        kill();
    }

    @Override
    public void prepare(long delayNanos) {
        clock.applyNodeOffset(context.id());
        startNanos = clock.now() + delayNanos;
        childWaiter = new ChildProcessWaiter();
        try {
            if (stackHook.isPresent()) {
                trace = Optional.of(stackHook.get().newTrace(context.stacks().orElseThrow()));
            }
            process = starter.start(context, startNanos, trace);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        output = new OutputReader(process, context);
    }

    @Override
    public void receive(Message message) {
        livelockGuard.countMessage(message);
        super.receive(message);
    }

    @Override
    protected long run() {
        switchTo(causeOfTurn(), Task.UNKNOWN);
        long wakeUpNanos = runTurn();
        continuesLastTurn = wakeUpNanos <= clock.now();
        return wakeUpNanos;
    }

    /**
     * Returns why the process gets the coming turn. A process does not report what it works on, so the cause is known
     * only if exactly one thing can have woken it.
     */
    private Cause causeOfTurn() {
        if (peek() == null) {
            if (continuesLastTurn) {
                return attribution().cause(); // the cause of the last turn
            }
            return hasLeftoverInput() ? Cause.UNKNOWN : Cause.TIMER;
        }

        if (continuesLastTurn || hasLeftoverInput() || isTimerDue()) {
            return Cause.UNKNOWN; // the process has other work besides the message
        }
        if (backlog().messages() > 1) {
            return Cause.UNKNOWN; // the process gets several messages at once
        }
        return new Cause.Arrival(peek().message().id());
    }

    /** Whether input from an earlier turn is still unread, or has been written only in part. */
    private boolean hasLeftoverInput() {
        return (hasBooted() && lastQuestion.unreadBytes() > 0) || input.hasPartialMessage();
    }

    private boolean isTimerDue() {
        return hasBooted() && lastQuestion.untilNanos() <= clock.now();
    }

    /** Whether the process has got as far as its first wait, or has exited. */
    private boolean hasBooted() {
        return lastQuestion != Question.UNASKED;
    }

    /** Gives the process a turn. Returns when it needs the next one, by the node's clock. */
    private long runTurn() {
        isInTurn = true;
        livelockGuard.checkCpuTime(processHandle);
        try {
            turnCount++;
            if (turnCount == TURNS_BEFORE_PINNING) {
                CpuAffinity.pinThreadAndProcess(process.program());
            }

            if (!hasBooted()) {
                awaitBoot();
            }
            if (!hasExited()) {
                input.write(process.stdin, lastQuestion.unreadBytes(), inboxLines);
                resumeProcess();
                runUntilIdle();
            }
            return finishTurn();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // this ends the event loop
            return NEVER;
        } finally {
            isInTurn = false;
        }
    }

    /** Blocks until the new process waits for the first time. It then gets its first message in the same turn. */
    private void awaitBoot() throws IOException, InterruptedException {
        runUntilIdle();
        output.drainPipes();
        if (trace.isPresent()) {
            trace.get().discardExecutedLines();
        }
    }

    /** Forwards what the process has done in its turn. Returns when it needs the next one, by the node's clock. */
    private long finishTurn() throws IOException {
        context.faults().lossyDisk().ifPresent(this::readSyncs);
        if (trace.isPresent()) {
            trace.get().reportExecutedLines();
        }

        boolean mayHaveMoreOutput = output.forward(hasExited());
        if (hasExited()) {
            crash(process.exitValue(), output.hasPrintedLine(), Optional.empty());
            return NEVER;
        }
        return planNextTurn(mayHaveMoreOutput);
    }

    /** Counts the turn if it has left work undone, and returns when the next one is due, by the node's clock. */
    private long planNextTurn(boolean mayHaveMoreOutput) {
        boolean hasMoreInput = peek() != null || input.hasPartialMessage();
        if (!mayHaveMoreOutput && !hasMoreInput) {
            unfinishedTurns = 0;
            return lastQuestion.untilNanos();
        }
        unfinishedTurns++;
        long delayNanos = unfinishedTurns > MAX_IMMEDIATE_TURNS ? FLOOD_DELAY_NANOS : 0;
        return clock.now() + delayNanos;
    }

    private boolean hasExited() {
        return lastQuestion == null;
    }

    /** Tells the disk, which simulates power failures, which files the process has synced in this turn. */
    private void readSyncs(LossyDisk disk) {
        disk.applySyncReports();
        if (hadChildren) {
            disk.assumeAllFilesSynced(); // child processes do not report their syncs
        }

        hadChildren = !hasExited() && lastQuestion.hasChildren(); // the next turn begins with the present children
        if (!hasExited()) {
            disk.releaseDeletedFiles(Optional.of(process.program()));
        }
    }

    /** Removes the next message from the inbox, and returns it as a line for stdin. Returns null if there is none. */
    private String takeNextMessage() {
        Arrival next = poll();
        if (next == null) {
            return null;
        }
        childWaiter.noteMessage();
        lastMessage = next.message().text();
        return next.message().line();
    }

    /** Tells the process the time, which lets it continue. */
    private void resumeProcess() {
        process.answer(clock.now(), context.random().seed());
    }

    /** Blocks until the process has exited, waits for a message or a timer, or has a large backlog of output. */
    private void runUntilIdle() throws IOException, InterruptedException {
        awaitQuestion();
        while (!hasExited()) {
            checkStaysInVirtualTime();
            boolean canContinue = waitOutsideSimulation();
            if (!canContinue || output.isBacklogged()) {
                return;
            }
            output.drainPipes();
            resumeProcess();
            awaitQuestion();
        }
    }

    private void awaitQuestion() throws IOException, InterruptedException {
        lastQuestion = process.listen();
        if (!hasExited()) {
            output.notePendingOutput(lastQuestion);
            hadChildren |= lastQuestion.hasChildren();
        }
    }

    /** Aborts the simulation if the node's messages come from, or pass through, a program that runs in real time. */
    private void checkStaysInVirtualTime() throws IOException {
        if (lastQuestion.hasChildren() && output.hasStdoutFromChild()) {
            throw new SimulationAbortedException(
                    context.id(),
                    "has started another program that answers for it, and that program runs in real time");
        }
        if (!isStarting() && process.isInPipeline()) {
            throw new SimulationAbortedException(
                    context.id(), "passes its messages through a pipeline, which runs in real time");
        }
    }

    /**
     * Handles the two kinds of waits during which the simulation's clock stands still. If the process has children at
     * work, this method waits a moment in real time. If the process sleeps before it reads its first message, this
     * method advances only the node's clock.
     *
     * @return whether it was such a wait, so that the process should continue in the same turn
     */
    private boolean waitOutsideSimulation() throws IOException, InterruptedException {
        boolean isStarting = isStarting();
        boolean hasWaited = childWaiter.waitBriefly(lastQuestion.areChildrenRunning(), isStarting, processHandle);
        if (hasWaited) {
            return true;
        }
        if (lastQuestion.hasChildren() && !output.hasPrintedLine()) {
            process.checkForRealTimeReader();
        }

        boolean hasUnreadFirstMessage = isStarting && input.writtenBytes() > 0;
        boolean wakesWithinStartupLimit = lastQuestion.untilNanos() < startNanos + MAX_STARTUP_NANOS;
        if (hasUnreadFirstMessage && wakesWithinStartupLimit) {
            skipSleep();
            return true;
        }
        return false;
    }

    /** Moves the node's clock ahead to the time at which the process wants to wake up. No other clock moves. */
    private void skipSleep() {
        long sleepNanos = Math.max(0, lastQuestion.untilNanos() - clock.now());
        clock.skew(sleepNanos, NORMAL_RATE_PERCENT);
    }

    /** Whether the process has not read a single byte of its input yet. */
    private boolean isStarting() {
        return lastQuestion.unreadBytes() == input.writtenBytes();
    }

    /**
     * Returns how to start the program that answers the messages directly, without any script around it. Empty if its
     * process has exited or cannot be inspected, and for Go with the patched runtime.
     */
    public Optional<LaunchSpec> directLaunch() {
        return process.directLaunch();
    }

    /** Returns the programs, other than shells, that ran in the answering process until they called exec. */
    public List<LaunchSpec> replacedPrograms() {
        return process.replacedPrograms();
    }

    @Override
    public Optional<Code> unseenRaces() {
        boolean hasThreads = process != null && process.hasThreads();
        return hasThreads ? Optional.of(Code.THREADS) : Optional.empty();
    }

    @Override
    public void ignore() {
        output.dropMessages();
    }

    @Override
    public String unfinishedLine() {
        return output.unfinishedLine();
    }

    @Override
    public void kill() {
        super.kill();
        if (trace.isPresent()) {
            trace.get().reportThreads(process.program(), isInTurn);
        }
        // During a turn, the last question is out of date: the process may have started a child since.
        boolean hasNoChildren = !isInTurn && !hasExited() && !lastQuestion.hasChildren();
        process.kill(hasNoChildren);
    }

    /** Returns what the process is doing. Returns null outside its turn, and while it waits for its children. */
    @Override
    public Activity activity() {
        if (!isInTurn || childWaiter.isWaiting()) {
            return null;
        }
        ProcessHandle program = process.program();
        boolean isBlocked = !cpuProbe.isComputing(program);
        if (isBlocked && childWaiter.isCompilerAtWork(program)) {
            return null;
        }

        boolean wasSentMessage = !lastMessage.isEmpty();
        boolean mayBeInStartScript = !isBlocked && !output.hasPrintedLine();
        Optional<String> scriptWork =
                mayBeInStartScript ? process.describeStartScript(wasSentMessage) : Optional.empty();
        String ownWork =
                wasSentMessage ? "while it handles " + Printable.brief(lastMessage) : "before its first message";
        return new Activity(
                scriptWork.orElse(ownWork), isBlocked, cpuProbe.processorTime(program), scriptWork.isPresent());
    }

    @Override
    public List<Frame> interrupt() throws InterruptedException {
        return process.interrupt();
    }

    @Override
    public String placesToWait() {
        return "in virtual time, only its own threads, its timers and stdin can wake a program, and they cannot "
                + "end a wait for a file lock, a connection or a full socket";
    }
}
