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
import bench.node.LossyDisk;
import bench.node.NodeContext;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import bench.node.SimulationAbortedException;
import bench.node.external.SteppedProcess.Question;
import bench.node.go.GoRuntimeProcess;
import bench.node.preload.PreloadProcess;
import bench.node.preload.hook.StackHook;
import bench.node.stack.Task;

/**
 * A node that is a process in virtual time: any program in any language. The nemesis kills it only while it waits, so a
 * crash between two writes of one handler needs {@code --engine live}.
 */
public final class ExternalSimNode extends SimulatedNode {

    /** After so many turns at the same time, some time passes: a program that floods must not stop the clock. */
    private static final int MAX_TURNS_AT_ONCE = 100;

    private static final long REST_NANOS = 10_000_000;

    /** How long a program may wait before it reads its first message, by its own clock. Some runtimes take seconds. */
    private static final long LONGEST_START_NANOS = 100_000_000_000L;

    /** After so many turns, the 2 ms pay off that it takes to keep the program on the simulator's processor. */
    private static final int TURNS_TO_SHARE = 200;

    private final Starter starter;
    private final Optional<StackHook> hook;
    private final NodeContext around;
    private final LivelockGuard overload;
    private final StdinWriter input = new StdinWriter();
    private OutputReader output;
    private ChildProcessWaiter offspring;
    private SteppedProcess process;
    private final Supplier<ProcessHandle> handle = () -> process.program();
    private final Supplier<String> lines = this::nextLine;
    private Optional<StackHook.Trace> trace = Optional.empty();

    /** Why the program waits now; null once it has ended. */
    private Question question = Question.UNASKED;

    private long startNanos;
    private long turns;
    private int turnsAtOnce;

    /** Whether the last turn has left work, such as more output than a pipe holds. */
    private boolean goesOnAtOnce;

    /** At any time of the current turn. */
    private boolean hadChildren;

    /** Those of the watchdog's thread. */
    private final CpuActivityProbe watchdogsLooks = new CpuActivityProbe();

    private volatile boolean isRunning;
    private volatile String handling = "";

    /** Starts a node's process at a moment of its clock. */
    private interface Starter {
        SteppedProcess start(NodeContext around, long nanos, Optional<StackHook.Trace> trace) throws IOException;
    }

    private ExternalSimNode(Starter starter, Optional<StackHook> hook, NodeContext around) {
        super(around.loop());
        this.starter = starter;
        this.hook = hook;
        this.around = around;
        this.overload = new LivelockGuard(around.id(), around.loop(), around.patience());
    }

    /** Makes nodes of a Go program that was built with the patched runtime. */
    public static NodeFactory patchedGo(LaunchSpec launch) {
        return factory((around, nanos, _) -> new GoRuntimeProcess(around, launch, nanos), Optional.empty());
    }

    /** Makes nodes of a program that gets virtual time from this library. */
    public static NodeFactory preloaded(LaunchSpec launch, Path library) {
        return preloaded(launch, library, Optional.empty());
    }

    /** @param hook records the program's stacks; its nodes must then have a stack listener */
    public static NodeFactory preloaded(LaunchSpec launch, Path library, Optional<StackHook> hook) {
        return factory(
                (around, nanos, trace) ->
                        new PreloadProcess(
                                around,
                                launch,
                                library,
                                nanos,
                                environment -> trace.ifPresent(own -> own.install(environment))),
                hook);
    }

    private static NodeFactory factory(Starter starter, Optional<StackHook> hook) {
        // A virtual thread would need another one to wait for a socket.
        return NodeFactory.of(around -> new ExternalSimNode(starter, hook, around), Thread::ofPlatform);
    }

    /** Only starts the process. It has its first turn when it gets its first message, so all nodes boot together. */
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
        clock.setApart(around.id());
        startNanos = clock.now() + delayNanos;
        offspring = new ChildProcessWaiter();
        try {
            if (hook.isPresent()) {
                trace = Optional.of(hook.get().newTrace(around.stacks().orElseThrow()));
            }
            process = starter.start(around, startNanos, trace);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        output = new OutputReader(process, around);
    }

    @Override
    public void receive(Message message) {
        overload.note(message);
        super.receive(message);
    }

    @Override
    protected long run() {
        switchTo(causeOfTurn(), Task.UNKNOWN);
        long untilNanos = runProcess();
        goesOnAtOnce = untilNanos <= clock.now();
        return untilNanos;
    }

    /** A process does not say what it works on. So the cause is known only if one thing alone can have woken it. */
    private Cause causeOfTurn() {
        boolean hasRun = question != Question.UNASKED;
        boolean hasOldInput = hasRun && question.unread() > 0 || input.hasRest();
        if (peek() == null) {
            return goesOnAtOnce ? attribution().cause() : hasOldInput ? Cause.UNKNOWN : Cause.TIMER;
        }
        boolean isTimerDue = hasRun && question.untilNanos() <= clock.now();
        return hasOldInput || isTimerDue || goesOnAtOnce || backlog().messages() > 1
                ? Cause.UNKNOWN
                : new Cause.Arrival(peek().message().id());
    }

    private long runProcess() {
        isRunning = true;
        overload.noteTurn(handle);
        try {
            if (++turns == TURNS_TO_SHARE) {
                CpuAffinity.shareWith(process.program());
            }
            if (question == Question.UNASKED) { // one that waits before its first message gets it at the same moment
                settle();
                output.buffer();
                if (trace.isPresent()) {
                    trace.get().skipLines();
                }
            }
            if (question != null) {
                input.write(process.stdin(), question.unread(), lines);
                answer();
                settle();
            }
            around.lossyDisk().ifPresent(this::readSyncs);
            if (trace.isPresent()) {
                trace.get().reportLines();
            }
            boolean hasMore = output.hear(question == null) || peek() != null || input.hasRest();
            if (question == null) {
                crash(process.exitValue(), output.hasSpoken(), Optional.empty());
                return Long.MAX_VALUE;
            }
            turnsAtOnce = hasMore ? turnsAtOnce + 1 : 0;
            return !hasMore ? question.untilNanos() : clock.now() + (turnsAtOnce > MAX_TURNS_AT_ONCE ? REST_NANOS : 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // which ends the event loop
            return Long.MAX_VALUE;
        } finally {
            isRunning = false;
        }
    }

    /** The programs that it has started report no syncs. */
    private void readSyncs(LossyDisk disk) {
        disk.readReports();
        if (hadChildren) {
            disk.syncUnknownFile();
        }
        hadChildren = question != null && question.hasChildren();
        if (question != null) { // otherwise the process has ended
            disk.releaseDeletedFiles(Optional.of(process.program()));
        }
    }

    /** The next message for the program; null if there is none. */
    private String nextLine() {
        Arrival next = poll();
        if (next == null) {
            return null;
        }
        offspring.mayHaveWork();
        handling = next.message().text();
        return next.message().line();
    }

    @Override
    public Optional<Code> unseenRaces() {
        return process != null && process.hasThreads() ? Optional.of(Code.THREADS) : Optional.empty();
    }

    private void answer() {
        process.answer(clock.now(), around.random().seed());
    }

    /** Waits until the program waits for what the simulation brings, or has ended. */
    private void settle() throws IOException, InterruptedException {
        listen();
        while (question != null && isBusyElsewhere() && !output.isBacklogged()) {
            output.buffer();
            answer();
            listen();
        }
    }

    private void listen() throws IOException, InterruptedException {
        question = process.listen();
        if (question != null) {
            output.note(question);
            hadChildren |= question.hasChildren();
        }
    }

    /**
     * Whether the program waits for something that takes no time in the simulation. Programs that it has started run in
     * real time. And as long as it has not read its first message, it still starts: then only its own clock goes on.
     */
    private boolean isBusyElsewhere() throws IOException, InterruptedException {
        if (question.hasChildren() && output.isOfOthers()) {
            throw new SimulationAbortedException(
                    around.id(),
                    "has started another program that answers for it, and that " + "program runs in real time",
                    null);
        }
        boolean isStarting = input.isUntouched(question.unread());
        if (!isStarting && process.isInPipeline()) {
            throw new SimulationAbortedException(
                    around.id(), "passes its messages through a pipeline, which runs in real time", null);
        }
        if (offspring.await(question.childrenRun(), isStarting, handle)) {
            return true;
        }
        if (question.hasChildren() && !output.hasSpoken()) {
            process.findOutsider();
        }
        if (isStarting && !input.isEmpty() && question.untilNanos() < startNanos + LONGEST_START_NANOS) {
            clock.skew(Math.max(0, question.untilNanos() - clock.now()), 100);
            return true;
        }
        return false;
    }

    /**
     * How to start the process that answers, which may be another one than the one that was started. Empty if it is the
     * same, has ended, or may not be looked at.
     */
    public Optional<LaunchSpec> answering() {
        return process.answering();
    }

    /** See {@link SteppedProcess#replaced}. */
    public List<LaunchSpec> replaced() {
        return process.replaced();
    }

    @Override
    public void ignore() {
        output.ignore();
    }

    @Override
    public String unfinishedLine() {
        return output.unfinishedLine();
    }

    @Override
    public void kill() {
        super.kill();
        trace.ifPresent(own -> own.reportThreads(process.program(), isRunning));
        process.kill(!isRunning && question != null && !question.hasChildren());
    }

    @Override
    public Activity activity() {
        if (!isRunning || offspring.isAwaited()) {
            return null;
        }
        ProcessHandle program = process.program();
        boolean computes = watchdogsLooks.computes(program);
        if (!computes && offspring.mayBeBuilding() && program.descendants().anyMatch(watchdogsLooks::computes)) {
            return null; // "make run" compiles first
        }
        if (computes
                && !output.hasSpoken()
                && process.scriptAtWork(!handling.isEmpty()).orElse(null) instanceof String work) {
            return new Activity(work, false, watchdogsLooks.processorTime(program), true);
        }
        return new Activity(
                handling.isEmpty() ? "before its first message" : "while it handles " + Printable.brief(handling),
                !computes,
                watchdogsLooks.processorTime(program));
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
