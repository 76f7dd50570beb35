package bench.node.jvm;

import module java.base;
import bench.finding.Frame;
import bench.node.stack.StackListener;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.program.java.HelperClasses;

/** Reports the stacks of a script that runs in this JVM. */
record ScriptStacks(StackListener listener) {

    /** Reports that the current thread sends this line. */
    void sent(String line) {
        listener.wrote((line + "\n").getBytes(StandardCharsets.UTF_8),
                frames(Stream.of(new Throwable().getStackTrace()).takeWhile(inHelper("loop").negate()).toList()),
                List.of());
    }

    /** Reports the handlers and timers that wait, without the loop that called them. The other threads are idle. */
    void waiting(Collection<Thread> threads) {
        listener.threadsAtEnd(threads.stream().sorted(Comparator.comparingLong(Thread::threadId))
                .map(thread -> Stream.of(thread.getStackTrace()).takeWhile(inHelper("loop").negate()).toList())
                .filter(trace -> trace.stream().anyMatch(inHelper("await")))
                .map(trace -> new ThreadState(trace.stream().anyMatch(inHelper("sleep")) ? Kind.SLEEP : Kind.WAIT,
                        frames(trace))).toList());
    }

    private static Predicate<StackTraceElement> inHelper(String method) {
        return frame -> HelperClasses.contains(frame.getClassName()) && frame.getMethodName().equals(method);
    }

    /** Leaves out the frames of the JDK and of the bench. A class file knows only the name of its source file. */
    private static List<Frame> frames(List<StackTraceElement> trace) {
        return trace.stream().filter(frame -> frame.getModuleName() == null && frame.getFileName() != null
                        && !frame.getClassName().startsWith("bench."))
                .map(frame -> new Frame(frame.getFileName(), frame.getLineNumber())).toList();
    }
}
