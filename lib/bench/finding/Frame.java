package bench.finding;

import module java.base;

/**
 * One frame of a node's call stack, in any language. A stack is a list of frames, innermost first, and may include
 * frames of libraries.
 *
 * @param file the source file: an absolute path if the runtime knows it, and otherwise the end of the path. For a JVM
 *     class, that is its package and the name of its file, as in {@code org/example/Main.java}
 * @param line the line of the call, counted from 1
 */
public record Frame(String file, int line) {

    private static final List<String> JVM_EXTENSIONS = List.of(".java", ".kt", ".scala", ".groovy");

    public static Frame of(StackTraceElement element) {
        String fileName = Objects.toString(element.getFileName(), "");
        return new Frame(fileOf(element.getClassName(), fileName), element.getLineNumber());
    }

    /**
     * Returns the {@link #file} for a class. For example, {@code org.example.Main$1} in {@code Main.java} gives
     * {@code org/example/Main.java}.
     *
     * @param className the qualified name, with dots or with slashes
     */
    public static String fileOf(String className, String fileName) {
        if (!isJvmSource(fileName)) {
            return fileName;
        }
        String classPath = className.replace('.', '/');
        String packagePath = classPath.substring(0, classPath.lastIndexOf('/') + 1);
        return packagePath + fileName;
    }

    /** Whether a file is in a language that declares packages as Java does. */
    public static boolean isJvmSource(String file) {
        return JVM_EXTENSIONS.stream().anyMatch(file::endsWith);
    }

    /** Returns the file and line as in a stack trace and in {@code --stall-at}: {@code Main.java:12}, no package. */
    public String place() {
        String withoutPackage = isJvmSource(file) ? file.substring(file.lastIndexOf('/') + 1) : file;
        return withoutPackage + ":" + line;
    }
}
