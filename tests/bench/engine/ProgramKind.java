import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.condition.OS;

/** The kinds of program in the table of lib/docs/languages.md, each made from the nodes in tests/programs/memory. */
enum ProgramKind {

    /** A JBang script on the helper. */
    HELPER(".java"),
    /** A script on the helper that calls Guava, which has code for threads. */
    GUAVA(".java"),
    /** Ordinary Java as a JBang script. */
    SCRIPT(".java"),
    /** Ordinary Java as a jar. */
    JAR(".jar"),
    /** Ordinary Java behind a shell script that names its own JDK, and so needs processes. */
    SHELL(".sh"),
    GO(".go"),
    PYTHON(".py");

    private static final Path SOURCES = Shell.home().resolve("tests/programs/memory");

    final String extension;

    ProgramKind(String extension) {
        this.extension = extension;
    }

    boolean sharesJvm() {
        return this == HELPER || hasSimulatedThreads();
    }

    boolean hasSimulatedThreads() {
        return this == GUAVA || this == SCRIPT || this == JAR;
    }

    /** Skips the test if this machine cannot simulate such a program. */
    void assumeSimulated() {
        switch (this) {
            case SHELL -> {
                assumeTrue(OS.LINUX.isCurrentOs(), "processes are simulated on Linux only");
                Shell.assumeThereIs("cc");
            }
            case GO -> Shell.assumeThereIs("go");
            case PYTHON -> Python.assumeSimulated();
            case HELPER, GUAVA, SCRIPT, JAR -> {}
        }
    }

    /** Writes the program into a folder, and returns its file. A copy of that file runs in any folder. */
    Path install(Path folder) throws IOException {
        Path file = Files.createDirectories(folder).resolve("node" + extension);
        return switch (this) {
            case HELPER -> Files.writeString(file, script("on_helper.java"));
            case GUAVA ->
                    Files.writeString(
                            file,
                            "//DEPS com.google.guava:guava:33.8.0-jre\n"
                                    + script("on_helper.java")
                                            .replace("List.of(", "com.google.common.collect.ImmutableList.copyOf("));
            case SCRIPT -> Files.writeString(file, script("ordinary.java"));
            case JAR -> {
                Path sources = Files.createDirectory(folder.resolve("src"));
                for (String source : List.of("ordinary.java", "Memory.java")) {
                    Files.copy(SOURCES.resolve(source), sources.resolve(source));
                }
                runTool("jar", "--create", "--file", file, "--main-class", "ordinary", "-C", compile(folder), ".");
                yield file;
            }
            case SHELL ->
                    Shell.program(
                            file,
                            "exec %s -cp '%s' ordinary \"$@\""
                                    .formatted(String.join(" ", Shell.SHORT_LIVED_JAVA), compile(folder)));
            case GO, PYTHON -> Files.copy(SOURCES.resolve("memory" + extension), file);
        };
    }

    /** The text of a JBang script, which finds its other files from any folder. */
    private static String script(String name) throws IOException {
        return Files.readString(SOURCES.resolve(name)).replace("//SOURCES ", "//SOURCES " + SOURCES + "/");
    }

    private static Path compile(Path folder) {
        Path classes = folder.resolve("classes");
        runTool("javac", "-d", classes, "-cp", SOURCES, SOURCES.resolve("ordinary.java"));
        return classes;
    }

    private static void runTool(String name, Object... arguments) {
        assertEquals(
                0,
                ToolProvider.findFirst(name)
                        .orElseThrow()
                        .run(System.out, System.err, Stream.of(arguments).map(Object::toString).toArray(String[]::new)),
                name);
    }
}
