package bench.finding;

import module java.base;

/**
 * One frame of a call stack. Stacks are lists of frames, innermost first, and may include frames of libraries.
 *
 * @param file the source file: an absolute path if the runtime knows it, otherwise the end of its path. For a
 *             class, that is its package and the name of its file, as in {@code org/example/Main.java}
 * @param line the line of the call, counted from 1
 */
public record Frame(String file, int line) {

    private static final List<String> JVM_SOURCES = List.of(".java", ".kt", ".scala", ".groovy");

    public static Frame of(StackTraceElement frame) {
        return new Frame(
                fileOf(frame.getClassName(), Objects.toString(frame.getFileName(), "")), frame.getLineNumber());
    }

    /** The {@link #file} of a class, whose name may have dots or slashes. */
    public static String fileOf(String className, String fileName) {
        String path = className.replace('.', '/');
        return isJvmSource(fileName) ? path.substring(0, path.lastIndexOf('/') + 1) + fileName : fileName;
    }

    /** Whether a file is in a language that declares packages as Java does. */
    public static boolean isJvmSource(String file) {
        return JVM_SOURCES.stream().anyMatch(file::endsWith);
    }

    /** Such as {@code Main.java:12}, without a package, as in a stack trace and in {@code --stall-at}. */
    public String place() {
        return (isJvmSource(file) ? file.substring(file.lastIndexOf('/') + 1) : file) + ":" + line;
    }
}
