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

/** Reports the stacks of a script that runs in this JVM, and the lines that its probes name. */
final class ScriptStacks implements LineListener {
    private final StackListener listener;

    /** The last line that was executed for the current message or timer. */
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
        executes(line);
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

    void cancels(Task timer) {
        lastLine.ifPresent(line -> listener.lines().cancels(timer, line));
    }

    /** The script turns to another message or timer. */
    void forgetLine() {
        lastLine = Optional.empty();
    }

    void logs(String text) {
        lastLine.ifPresent(line -> listener.lines().logged(text, line));
    }

    /** Reports that the current thread sends this line. A reply comes from the line at which its handler has ended. */
    void sent(String line) {
        listener.wrote((line + "\n").getBytes(StandardCharsets.UTF_8), ofCurrentTask(), lastLine.stream().toList());
    }

    /** The frames of the script that the helper's loop has called on this thread. */
    static List<Frame> ofCurrentTask() {
        return frames(
                HelperInternals.framesOfTask(new Throwable().getStackTrace()).stream()
                        .filter(frame -> !HelperClasses.contains(frame.getClassName()))
                        .toList());
    }

    /** The frames of the script, whose classes have no package. */
    static List<Frame> of(Throwable exception) {
        return frames(
                Stream.of(exception.getStackTrace())
                        .filter(frame ->
                                !frame.getClassName().contains(".") && !HelperClasses.contains(frame.getClassName()))
                        .toList());
    }

    /** Reports the handlers and timers that wait, without the loop that called them. The other threads are idle. */
    void waiting(Collection<Thread> threads) {
        listener.threadsAtEnd(
                threads.stream()
                        .sorted(Comparator.comparingLong(Thread::threadId))
                        .map(thread -> HelperInternals.framesOfTask(thread.getStackTrace()))
                        .filter(HelperInternals::isWaiting)
                        .map(task ->
                                new ThreadState(
                                        HelperInternals.isSleeping(task) ? Kind.SLEEP : Kind.WAIT, frames(task)))
                        .toList());
    }

    /** Leaves out the frames of the JDK and of the bench. */
    private static List<Frame> frames(List<StackTraceElement> trace) {
        return trace.stream()
                .filter(frame ->
                        frame.getModuleName() == null
                                && frame.getFileName() != null
                                && !frame.getClassName().startsWith("bench."))
                .map(Frame::of)
                .toList();
    }
}
