import module java.base;
import bench.program.Cache;

/**
 * The command {@code maelstrom} with the tests' classes, so that nothing is built or downloaded. It has a process of
 * its own, or, in a {@link Workplace}, shares one with other commands.
 */
final class MaelstromCommand {

    /**
     * Lines on stderr that depend on the surroundings. Test classes that run at the same time share a cache, so a
     * command may wait for one of another class. And in a container, addresses may stay random.
     */
    static final Pattern INCIDENTAL = Pattern.compile(
            "(" + Pattern.quote(Cache.WAITING) + "|maelstrom: address randomization ).*\n");

    private MaelstromCommand() {
    }

    /** Runs it to its end, in a folder where it may make its {@code store/}. */
    static Shell.Result run(Path folder, String... arguments) {
        return run(Shell.in(folder), arguments);
    }

    /** The same with additional environment variables. */
    static Shell.Result run(Shell shell, String... arguments) {
        Optional<CommandServer> server = Workplace.server(shell);
        Shell.Result result = server.map(shared -> shared.run(arguments)).orElseGet(() -> alone(shell, arguments));
        return new Shell.Result(result.status(), result.out(), INCIDENTAL.matcher(result.err()).replaceAll(""));
    }

    /**
     * Starts a process that runs one command after the other. It sees one processor, so that many runs take one worker:
     * each worker is a JVM that has to warm up. Tests in a terminal have all of them.
     */
    static CommandServer server(Shell shell) {
        return new CommandServer(shell, java(CommandServer.class.getName(), "-XX:ActiveProcessorCount=1"));
    }

    /** The same in a process of its own in any folder: for commands whose children read stdin, or end the JVM. */
    static Shell.Result alone(Shell shell, String... arguments) {
        return shell.run("", words(arguments).toArray());
    }

    /** Starts it and discards its output. */
    static Process start(Path folder, String... arguments) throws IOException {
        return start(Shell.in(folder), arguments);
    }

    static Process start(Shell shell, String... arguments) throws IOException {
        return start(shell, ProcessBuilder.Redirect.DISCARD, arguments);
    }

    /** Starts it; what it prints, on stdout and on stderr, goes there. */
    static Process start(Shell shell, ProcessBuilder.Redirect output, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(words(arguments)).directory(shell.folder().toFile())
                .redirectErrorStream(true).redirectOutput(output);
        builder.environment().putAll(shell.environment());
        return builder.start();
    }

    /** Makes an executable file of it, to be typed in a terminal. */
    static void install(Path file) throws IOException {
        Shell.program(file, "exec " + String.join(" ", words()) + " \"$@\"");
    }

    private static List<String> words(String... arguments) {
        List<String> words = new ArrayList<>(java("Bench"));
        words.addAll(List.of(arguments));
        return words;
    }

    private static List<String> java(String mainClass, String... options) {
        return Shell.java(mainClass, Stream.concat(Stream.of("-Djdk.virtualThreadScheduler.parallelism=1",
                "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8", "-Dbench.patience=2",
                "-Dbench.home=" + Shell.home()), Stream.of(options)).toArray(String[]::new));
    }
}
