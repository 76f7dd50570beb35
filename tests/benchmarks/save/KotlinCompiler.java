import module java.base;

/** Builds a node in Kotlin into a jar. JBang fetches the compiler and the libraries when the first node needs them. */
final class KotlinCompiler {

    private static final String VERSION = "2.5.0";
    private static final String COMPILER = "org.jetbrains.kotlin:kotlin-compiler:" + VERSION;
    private static final String STANDARD_LIBRARY = "org.jetbrains.kotlin:kotlin-stdlib:" + VERSION;
    private static final List<String> LIBRARIES =
            List.of(
                    "org.jetbrains.kotlinx:kotlinx-coroutines-core-jvm:1.11.0",
                    "org.jetbrains.kotlinx:kotlinx-serialization-json-jvm:1.13.0");

    private static final String JBANG = "lib/bin/jbang";
    private static final String JAVA = System.getProperty("java.home") + "/bin/java";

    private KotlinCompiler() {}

    /** Compiles a file into {@code node.jar} beside it, and returns the command that starts the node in that folder. */
    static String build(Path source) throws IOException, InterruptedException {
        String compiler = run(JBANG, "--quiet", "info", "classpath", COMPILER);
        String libraries =
                run(JBANG, "--quiet", "info", "classpath", "--deps", String.join(",", LIBRARIES), STANDARD_LIBRARY);
        run(
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "--sun-misc-unsafe-memory-access=allow",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                compiler,
                "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler",
                "-no-stdlib",
                "-cp",
                libraries,
                "-d",
                source.resolveSibling("node.jar").toString(),
                source.toString());
        return "java -cp 'node.jar:%s' %s".formatted(libraries, mainClassOf(source));
    }

    /** Kotlin puts the functions of {@code node.kt} into the class {@code NodeKt}. */
    private static String mainClassOf(Path source) {
        String name = source.getFileName().toString().replace(".kt", "Kt");
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /** Runs a command, and returns its output. Its errors go to the terminal. */
    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = process.inputReader().readAllAsString().strip();
        if (process.waitFor() != 0) {
            throw new IOException("This command has failed: " + String.join(" ", command));
        }
        return output;
    }
}
