package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.node.threads.classpath.JdkCopyNames;
import bench.program.java.HelperClasses;
import bench.program.java.HelperInternals;

/**
 * Inspects the stacks of a simulated program's threads. Above all, it tells the program's own frames from those of the
 * JDK, of libraries and of the bench, so that a report can name a line of the user's source.
 */
public record CallStack(ThreadedProgram program) {
    /** The depth that the walker expects. A stack of this depth is fetched in one batch. */
    private static final int ESTIMATED_DEPTH = 32;

    /**
     * A walker that reports only classes, and no methods, which is several times faster. Speed matters because the
     * stack is walked whenever the simulator is about to hold a thread up.
     */
    private static final StackWalker CLASS_WALKER =
            StackWalker.getInstance(
                    Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.DROP_METHOD_INFO),
                    ESTIMATED_DEPTH);

    /** Whether the current thread's stack has a frame whose class matches. */
    static boolean hasFrameOf(Predicate<Class<?>> classes) {
        return CLASS_WALKER.walk(frames -> frames.anyMatch(frame -> classes.test(frame.getDeclaringClass())));
    }

    /**
     * Returns how many streams the current thread is evaluating, one inside the other. Frames of
     * {@code java.util.stream} count as the same stream unless a frame from outside the JDK lies between them.
     */
    static int streamDepth() {
        int depth = 0;
        boolean isInStream = false;
        for (StackWalker.StackFrame frame : CLASS_WALKER.walk(Stream::toList)) {
            String className = frame.getClassName();
            if (className.startsWith("java.util.stream.")) {
                if (!isInStream) {
                    depth++;
                }
                isInStream = true;
            } else if (!JdkCopyNames.originalName(className).startsWith("java.")) {
                isInStream = false;
            }
        }
        return depth;
    }

    /** Whether a frame is in the program's own code, and has a source line. */
    boolean isInProgram(StackTraceElement frame) {
        return frame.getFileName() != null && frame.getLineNumber() > 0 && program.isOwnClass(frame.getClassName());
    }

    /** Returns the program's own frames of a stack trace, innermost first. */
    List<Frame> programFrames(StackTraceElement[] trace) {
        return Stream.of(trace).filter(this::isInProgram).map(Frame::of).toList();
    }

    /**
     * Returns the program's own frames of the current thread, innermost first. In a script on the helper, they end with
     * the running handler or timer: the call of {@code Maelstrom.serve} below it has no part in what that does.
     */
    List<Frame> currentFrames() {
        List<StackTraceElement> ofTask = HelperInternals.framesOfTask(new Throwable().getStackTrace());
        return programFrames(ofTask.toArray(StackTraceElement[]::new));
    }

    /** Returns the innermost line of the program in a stack trace, such as {@code Node.java:12}. */
    Optional<String> innermostLine(StackTraceElement[] trace) {
        return programFrames(trace).stream().findFirst().map(Frame::place);
    }

    /** Returns the line of the program that the current thread is executing, such as {@code Node.java:12}. */
    public Optional<String> currentLine() {
        return innermostLine(new Throwable().getStackTrace());
    }

    /** Returns a suffix such as " at Node.java:12" for an exception, or "" if its stack has no line of the program. */
    String locationSuffix(Throwable thrown) {
        return innermostLine(thrown.getStackTrace()).map(line -> " at " + line).orElse("");
    }

    /**
     * Whether the current thread runs a task of the helper's event loop that has only a library's code, such as {@code
     * node.after(0, libraryTask::run)}. False if the helper itself is the caller, as when it logs a task's exception.
     */
    boolean isInLibraryTaskOfHelper() {
        StackTraceElement[] trace = new Throwable().getStackTrace();
        List<StackTraceElement> taskFrames = HelperInternals.framesOfTask(trace);
        boolean isInEventLoop = taskFrames.size() < trace.length; // the loop's own frames were left out
        boolean hasProgramFrame = taskFrames.stream().anyMatch(this::isInProgram);
        if (!isInEventLoop || hasProgramFrame) {
            return false;
        }

        // The innermost frame outside the JDK and the bench is either the helper's or a library's.
        for (StackTraceElement frame : taskFrames) {
            if (!isInJdkOrBench(frame)) {
                return !HelperClasses.contains(frame.getClassName());
            }
        }
        return false;
    }

    private static boolean isInJdkOrBench(StackTraceElement frame) {
        boolean isInJdkModule = frame.getModuleName() != null; // programs and libraries are in unnamed modules
        String className = JdkCopyNames.originalName(frame.getClassName());
        return isInJdkModule || className.startsWith("java.") || className.startsWith("bench.");
    }

    /** Returns the name of a logging library's configuration file, if the current thread is inside such a library. */
    public Optional<String> logConfiguration() {
        Optional<String> file = program.logConfiguration();
        return file.isPresent() && isInLoggingLibrary() ? file : Optional.empty();
    }

    /**
     * Whether the current thread seems to be in a logging library: a class that the program has called, directly or
     * not, has "log" in its name.
     */
    private boolean isInLoggingLibrary() {
        return framesAboveProgram(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getClassName().matches("(?i).*log.*"));
    }

    /**
     * Returns the method that the program's innermost frame has called, such as {@code CompletableFuture.get}. What a
     * compiler has appended to its name is left out, as in Kotlin's {@code runBlocking$default}.
     */
    String methodCalledByProgram(StackTraceElement[] trace) {
        StackTraceElement callee = framesAboveProgram(trace).toList().getLast();
        String simpleClassName = callee.getClassName().replaceFirst(".*[.$]", "");
        return simpleClassName + "." + callee.getMethodName().replaceFirst("(?<=.)\\$.*", "");
    }

    /** Returns the frames from the top of a stack up to, but without, the program's innermost frame. */
    Stream<StackTraceElement> framesAboveProgram(StackTraceElement[] trace) {
        return Stream.of(trace).takeWhile(frame -> !isInProgram(frame));
    }
}
