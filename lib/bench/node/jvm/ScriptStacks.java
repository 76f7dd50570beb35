package bench.node.jvm;

import module java.base;
import bench.node.stack.Frame;
import bench.node.stack.StackListener;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;

/** Reports the stacks of a script that runs in this JVM. */
record ScriptStacks(StackListener listener) {

    /** Reports that the current thread sends this line. */
    void sent(String line) {
        listener.wrote((line + "\n").getBytes(StandardCharsets.UTF_8), frames(new Throwable().getStackTrace()),
                List.of());
    }

    /** Reports the threads of a script that does not have the turn, so that all of them wait. */
    void waiting(Collection<Thread> threads) {
        listener.threadsAtEnd(threads.stream().sorted(Comparator.comparingLong(Thread::threadId))
                .map(Thread::getStackTrace).map(trace -> new ThreadState(kind(trace), frames(trace))).toList());
    }

    private static Kind kind(StackTraceElement[] trace) {
        boolean sleeps = Stream.of(trace).anyMatch(frame -> frame.getClassName().startsWith("Maelstrom")
                && frame.getMethodName().equals("sleep"));
        return sleeps ? Kind.SLEEP : Kind.WAIT;
    }

    /** Leaves out the frames of the JDK and of the bench. A class file knows only the name of its source file. */
    private static List<Frame> frames(StackTraceElement[] trace) {
        return Stream.of(trace).filter(frame -> frame.getModuleName() == null && frame.getFileName() != null
                        && !frame.getClassName().startsWith("bench."))
                .map(frame -> new Frame(frame.getFileName(), frame.getLineNumber())).toList();
    }
}
