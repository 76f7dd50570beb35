import module java.base;
import bench.base.Context;
import bench.base.TimeAndChance;
import bench.base.os.CommandLauncher;
import bench.node.jvm.NodeConsole;
import bench.program.Cache;

/**
 * The command {@code maelstrom} of the bench under test, so that nothing is built or downloaded. It runs in this JVM,
 * and so do its workers and other nested commands, unless a test is about the processes.
 */
final class MaelstromCommand {

    /**
     * Lines on stderr that depend on the surroundings. Test classes that run at the same time share a cache, so a
     * command may wait for one of another class, or be the first to fill it. And in a container, addresses may stay
     * random.
     */
    static final Pattern INCIDENTAL = Pattern.compile(
            "(" + Pattern.quote(Cache.WAITING) + "|maelstrom: (address randomization|preparing nodes) ).*\n");

    /** How long a node may be stuck in tests that wait for that to be noticed. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(2);

    /** For the workers of a command. Those of a test end before the optimizing compiler has paid off. */
    private static final String WORKER_OPTIONS = "-XX:TieredStopAtLevel=1";

    static {
        NodeConsole.install();
    }

    private MaelstromCommand() {
    }

    /** Runs it to its end, in a folder where it may make its {@code store/}. */
    static Shell.Result run(Path folder, String... arguments) {
        return run(Shell.in(folder), arguments);
    }

    /** The same with additional environment variables. It sees one processor, so many runs take only one worker. */
    static Shell.Result run(Shell shell, String... arguments) {
        return run(shell, 1, Context.NodeLimits.DEFAULT, arguments);
    }

    /** The same for a program that may get stuck as a process. A script that does would burden this JVM for good. */
    static Shell.Result runImpatiently(Shell shell, String... arguments) {
        return run(shell, 1, new Context.NodeLimits(SHORT_PATIENCE, Context.NodeLimits.DEFAULT.logMegabytes()),
                arguments);
    }

    /** Runs it as if the project were in the folder {@code home}, and the compiled bench in {@code build}. */
    static Shell.Result runInstalled(Path home, Path build, Shell shell, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Context.Installation installation = new Context.Installation(home, Optional.of(build),
                Contexts.installation().cache(), Optional.empty());
        Context context = Contexts.of(shell, installation, 1, Context.NodeLimits.DEFAULT)
                .withStreams(InputStream.nullInputStream(), Contexts.pipe(out), Contexts.pipe(err));
        int status = Bench.run(context, CommandThread::start, arguments);
        return withoutIncidental(new Shell.Result(status, out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8)));
    }

    /** Runs it in this JVM, but its workers and other nested commands as processes. */
    static Shell.Result runWithProcesses(Shell shell, String... arguments) {
        return run(withWorkerOptions(shell), CommandLauncher.PROCESSES, 1, Context.NodeLimits.DEFAULT, arguments);
    }

    static Shell.Result run(Shell shell, int processors, Context.NodeLimits limits, String... arguments) {
        return run(shell, CommandThread::start, processors, limits, arguments);
    }

    private static Shell.Result run(Shell shell, CommandLauncher launcher, int processors, Context.NodeLimits limits,
                                    String... arguments) {
        if (Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS").anyMatch(shell.environment()::containsKey)) {
            return alone(shell, arguments); // only a new JVM reads them
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = Bench.run(Contexts.of(shell, out, err, processors, limits), launcher, arguments);
        return withoutIncidental(new Shell.Result(status, out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8)));
    }

    /** The same in a process of its own: for commands that are about the JVM, its streams, or its end. */
    static Shell.Result alone(Shell shell, String... arguments) {
        return withoutIncidental(withWorkerOptions(shell).run("", words(shell, arguments).toArray()));
    }

    private static Shell withWorkerOptions(Shell shell) {
        return shell.with(Context.JAVA_OPTIONS,
                workerOptions(shell) + " " + shell.environment().getOrDefault(Context.JAVA_OPTIONS, ""));
    }

    private static String workerOptions(Shell shell) {
        return WORKER_OPTIONS + " " + String.join(" ", contextOptions(shell));
    }

    /** The JVM options that give a process the same kind of context as a command in this JVM gets. */
    private static List<String> contextOptions(Shell shell) {
        return List.of("-Dbench.repeatable=" + (shell.timeAndChance() == TimeAndChance.REPEATABLE),
                "-Dbench.skip-parity=" + !shell.checksParity());
    }

    private static Shell.Result withoutIncidental(Shell.Result result) {
        return new Shell.Result(result.status(), result.out(), INCIDENTAL.matcher(result.err()).replaceAll(""));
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
        ProcessBuilder builder = new ProcessBuilder(words(shell, arguments)).directory(shell.folder().toFile())
                .redirectErrorStream(true).redirectOutput(output);
        builder.environment().putAll(withWorkerOptions(shell).environment());
        return builder.start();
    }

    /** Makes an executable file of it, to be typed in a terminal. */
    static void install(Path file) throws IOException {
        Shell shell = Shell.in(file.getParent());
        Shell.program(file, "export %1$s=\"%2$s $%1$s\"; exec %3$s \"$@\"".formatted(Context.JAVA_OPTIONS,
                workerOptions(shell), String.join(" ", words(shell))));
    }

    private static List<String> words(Shell shell, String... arguments) {
        Path build = Contexts.BUILD.orElseThrow();
        Path archive = build.resolve("bench.aot");
        List<String> words = new ArrayList<>(Shell.SHORT_LIVED_JAVA);
        Optional.ofNullable(System.getProperty(Coverage.AGENT_PROPERTY)).ifPresent(words::add);
        if (Files.exists(archive)) {
            words.addAll(List.of("-XX:AOTCache=" + archive, "-Dbench.archive=" + archive));
        }
        words.addAll(contextOptions(shell));
        words.addAll(List.of("-Xlog:disable",
                "-Djdk.virtualThreadScheduler.parallelism=1", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
                "-Dbench.patience=" + SHORT_PATIENCE.toSeconds(), "-Dbench.home=" + Shell.home(),
                "-Dbench.build=" + build, "-jar", build.resolve("bench.jar").toString()));
        words.addAll(List.of(arguments));
        return words;
    }
}
