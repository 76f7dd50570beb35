package bench.node.threads;

import module java.base;
import bench.finding.Frame;

/** Finds the program's own lines in the stack of one of its threads. */
public record CallStack(ThreadedProgram program) {
    /** Each stall walks a stack, which is several times faster without the methods, and in one batch. */
    private static final StackWalker CLASSES =
            StackWalker.getInstance(
                    Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.DROP_METHOD_INFO), 32);

    /** Whether the current thread is in a method of such a class. */
    static boolean has(Predicate<Class<?>> wanted) {
        return CLASSES.walk(frames -> frames.anyMatch(frame -> wanted.test(frame.getDeclaringClass())));
    }

    /** How many streams the current thread is evaluating, one inside the other. */
    public static int streams() {
        int count = 0;
        boolean isInStream = false;
        for (StackWalker.StackFrame frame : CLASSES.walk(Stream::toList)) {
            if (frame.getClassName().startsWith("java.util.stream.")) {
                count += isInStream ? 0 : 1;
                isInStream = true;
            } else if (!JdkCopyNames.originalName(frame.getClassName()).startsWith("java.")) {
                isInStream = false;
            }
        }
        return count;
    }

    boolean isOwn(StackTraceElement frame) {
        return frame.getFileName() != null && frame.getLineNumber() > 0 && program.isOwn(frame.getClassName());
    }

    /** Innermost first. */
    List<Frame> own(StackTraceElement[] trace) {
        return Stream.of(trace).filter(this::isOwn).map(Frame::of).toList();
    }

    List<Frame> here() {
        return own(new Throwable().getStackTrace());
    }

    /** Such as {@code Node.java:12}. */
    Optional<String> place(StackTraceElement[] trace) {
        return own(trace).stream().findFirst().map(Frame::place);
    }

    /** The place of the current thread. */
    public Optional<String> line() {
        return place(new Throwable().getStackTrace());
    }

    /** The end of a sentence that names where this was created; empty if that is outside the program. */
    String at(Throwable thrown) {
        return place(thrown.getStackTrace()).map(" at "::concat).orElse("");
    }

    /** The configuration file of a logging library, if the current thread runs in such a library. */
    public Optional<String> logConfiguration() {
        return program.logConfiguration()
                .filter(_ ->
                        Stream.of(new Throwable().getStackTrace())
                                .takeWhile(frame -> !isOwn(frame))
                                .anyMatch(frame -> frame.getClassName().matches("(?i).*log.*")));
    }

    /** What the program has called last, such as {@code CompletableFuture.get}. */
    String lastCall(StackTraceElement[] trace) {
        StackTraceElement callee = Stream.of(trace).takeWhile(frame -> !isOwn(frame)).toList().getLast();
        return callee.getClassName().replaceFirst(".*[.$]", "") + "." + callee.getMethodName();
    }
}
