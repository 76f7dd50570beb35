package bench.node.jvm;

import module java.base;
import bench.finding.Frame;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Task;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.node.stack.Wait;
import bench.program.java.HelperClasses;
import bench.program.java.HelperInternals;

/**
 * Tells a {@link StackListener} where in its source an in-process script is, during the replay of a failure.
 *
 * <p>Probes in the script's rewritten code report each executed line to this class, which forwards it. This class also
 * takes stack traces when the script sends a message or is killed. The <i>helper</i> is {@code lib/Maelstrom.java}, the
 * library that runs the script's handlers and timers.
 */
final class ScriptStacks implements LineListener {
    private final StackListener listener;

    /** The last line that the script has executed for the current message or timer. */
    private Optional<Frame> lastLine = Optional.empty();

    ScriptStacks(StackListener listener) {
        this.listener = listener;
    }

    @Override
    public void executes(Frame line) {
        lastLine = Optional.of(line);
        listener.lines().executes(line);
    }

    @Override
    public void branches(Frame line) {
        listener.lines().branches(line);
    }

    @Override
    public void acted(Frame line) {
        executes(line); // After a call has returned, the caller's line is the current line again.
        listener.lines().acted(line);
    }

    @Override
    public void caught(Throwable exception) {
        listener.lines().caught(exception);
    }

    @Override
    public void setsTimer() {
        listener.lines().setsTimer();
    }

    @Override
    public void waits(Wait wait) {
        listener.lines().waits(wait);
    }

    /** Reports that the last executed line cancels a timer. */
    void reportCancel(Task timer) {
        lastLine.ifPresent(line -> listener.lines().cancels(timer, line));
    }

    /** Reports that the last executed line logs this text. */
    void logs(String text) {
        lastLine.ifPresent(line -> listener.lines().logged(text, line));
    }

    /** Forgets the last executed line, because the script switches to another message or timer. */
    void forgetLine() {
        lastLine = Optional.empty();
    }

    /**
     * Reports that the current thread sends a message. The helper sends a reply after its handler has returned, when
     * the stack has no frame of the script. So the last executed line is reported too, as the message's origin.
     */
    void sent(String message) {
        byte[] bytes = (message + "\n").getBytes(StandardCharsets.UTF_8);
        listener.wrote(bytes, framesOfCurrentTask(), lastLine.stream().toList());
    }

    /** Reports the stacks of the handlers and timers that wait when the node is killed. Idle threads are left out. */
    void waiting(Collection<Thread> threads) {
        List<ThreadState> states =
                threads.stream()
                        .sorted(Comparator.comparingLong(Thread::threadId))
                        .map(thread -> HelperInternals.framesOfTask(thread.getStackTrace()))
                        .filter(HelperInternals::isWaiting)
                        .map(ScriptStacks::stateOfWaitingTask)
                        .toList();
        listener.threadsAtEnd(states);
    }

    private static ThreadState stateOfWaitingTask(List<StackTraceElement> trace) {
        Kind kind = HelperInternals.isSleeping(trace) ? Kind.SLEEP : Kind.WAIT;
        return new ThreadState(kind, withoutJdkAndBench(trace));
    }

    /** Returns the stack of the handler or timer that the current thread runs, without the frames of the helper. */
    static List<Frame> framesOfCurrentTask() {
        List<StackTraceElement> trace = HelperInternals.framesOfTask(new Throwable().getStackTrace());
        return withoutJdkAndBench(trace.stream().filter(frame -> !isInHelper(frame)).toList());
    }

    /** Returns the script's own frames in the stack trace of an exception. */
    static List<Frame> of(Throwable exception) {
        return withoutJdkAndBench(Stream.of(exception.getStackTrace()).filter(ScriptStacks::isInScript).toList());
    }

    /** Whether a frame is in the unnamed package, which the script shares only with the helper. */
    private static boolean isInScript(StackTraceElement frame) {
        return !frame.getClassName().contains(".") && !isInHelper(frame);
    }

    private static boolean isInHelper(StackTraceElement frame) {
        return HelperClasses.contains(frame.getClassName());
    }

    private static List<Frame> withoutJdkAndBench(List<StackTraceElement> trace) {
        return trace.stream().filter(ScriptStacks::hasUserSource).map(Frame::of).toList();
    }

    private static boolean hasUserSource(StackTraceElement frame) {
        boolean isInJdk = frame.getModuleName() != null;
        boolean isInBench = frame.getClassName().startsWith("bench.");
        return !isInJdk && !isInBench && frame.getFileName() != null;
    }
}
