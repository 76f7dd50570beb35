package bench.base;

import module java.base;
import bench.base.os.Platform;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import java.lang.management.ManagementFactory;

/**
 * Everything that a command takes from the process in which it runs. No other class reads the working directory, the
 * environment, the standard streams or a {@code bench.*} property, or draws a random seed. So several commands can run
 * in one JVM, each with a context of its own.
 *
 * @param folder the working directory. The empty path stands for this process's own working directory, so that relative
 *     paths stay as the user typed them
 * @param processors how many test runs may execute in parallel
 * @param checksParity whether a Java program that runs in-process is compared with a real process. Only the project's
 *     own tests do without that
 * @param activities receives reports of what the command is busy with
 */
public record Context(
        Path folder,
        Map<String, String> environment,
        InputStream in,
        TerminalStream out,
        TerminalStream err,
        Installation installation,
        int processors,
        NodeLimits limits,
        TimeAndChance timeAndChance,
        boolean checksParity,
        ActivityListener activities) {

    /** The environment variable with options for the JVM that {@code lib/bin/maelstrom} starts. */
    public static final String JAVA_OPTIONS = "MAELSTROM_JAVA_OPTIONS";

    /** A timeout that never expires: a hundred years, which still fit into a {@code long} of nanoseconds. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    /**
     * Where the bench is installed, and how its JVM was started. {@code lib/bin/maelstrom} passes this information in
     * system properties.
     *
     * @param home the project's folder, with the solutions, {@code lib} and {@code devbox.json}
     * @param build the folder of the compiled bench; empty if JBang or an IDE has started the bench
     * @param cache the folder for downloads and builds
     * @param archive the start-up archive (AOT cache) with which this JVM runs, if any
     */
    public record Installation(Path home, Optional<Path> build, Path cache, Optional<Path> archive) {

        /** Returns the file of this name in the folder of the compiled bench, if it exists. */
        public Optional<Path> built(String name) {
            return build.map(folder -> folder.resolve(name)).filter(Files::exists);
        }

        private Installation withCache(Path newCache) {
            return new Installation(home, build, newCache, archive);
        }
    }

    /**
     * Limits on the time and disk space that a node may use.
     *
     * @param patience the stuck timeout: how long a node may compute, or wait for anything but input, before it counts
     *     as stuck
     * @param logMegabytes how much of a node's log is kept
     */
    public record NodeLimits(Duration patience, int logMegabytes) {

        /**
         * Ten seconds is how long upstream Maelstrom waits for the reply to {@code init}. 50 MB of log is more than
         * anybody reads, but does not fill a disk.
         */
        public static final NodeLimits DEFAULT = new NodeLimits(Duration.ofSeconds(10), 50);
    }

    /** Returns the context of this process. */
    public static Context ofProcess() {
        Map<String, String> environment = readEnvironment();
        boolean hasTerminal = System.console() != null && System.console().isTerminal();
        boolean isTerminal = hasTerminal && Tty.prepareOutput();
        TerminalStream out = TerminalStream.of(System.out, isTerminal, environment);
        TerminalStream err = out.redirectedTo(System.err);
        return new Context(
                Path.of(""),
                environment,
                System.in,
                out,
                err,
                readInstallation(environment),
                Runtime.getRuntime().availableProcessors(),
                readNodeLimits(),
                Boolean.getBoolean("bench.repeatable") ? TimeAndChance.REPEATABLE : TimeAndChance.REAL,
                !Boolean.getBoolean("bench.skip-parity"),
                ActivityListener.NONE);
    }

    /**
     * Returns a copy of this process's environment. An IDE loads its debugger through the JVM's command line, so that
     * option is copied into {@link #JAVA_OPTIONS}, where {@link #isDebugged} finds it.
     */
    private static Map<String, String> readEnvironment() {
        Map<String, String> environment = Platform.copyEnvironment(System.getenv());
        boolean isStartedByLauncher = System.getProperty("bench.build") != null;
        if (!isStartedByLauncher) {
            for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
                if (option.contains("jdwp")) {
                    environment.put(JAVA_OPTIONS, option);
                }
            }
        }
        return environment;
    }

    private static Installation readInstallation(Map<String, String> environment) {
        Path home = Path.of(System.getProperty("bench.home", "."));
        Optional<Path> build = pathProperty("bench.build");
        Path cache = Path.of(System.getProperty("bench.cache", Platform.cacheFolder(environment).toString()));
        Optional<Path> archive = pathProperty("bench.archive");
        return new Installation(home, build, cache, archive);
    }

    private static NodeLimits readNodeLimits() {
        long timeoutSeconds = Long.getLong("bench.patience", NodeLimits.DEFAULT.patience.toSeconds());
        int logMegabytes = Integer.getInteger("bench.log.megabytes", NodeLimits.DEFAULT.logMegabytes);
        return new NodeLimits(Duration.ofSeconds(timeoutSeconds), logMegabytes);
    }

    private static Optional<Path> pathProperty(String name) {
        return Optional.ofNullable(System.getProperty(name)).map(Path::of);
    }

    /** Returns a copy with another working directory. */
    public Context in(Path newFolder) {
        return copy(newFolder, environment, installation, activities);
    }

    /** Returns a copy in which an environment variable has this value. */
    public Context with(String variable, String value) {
        Map<String, String> newEnvironment = Platform.copyEnvironment(environment);
        newEnvironment.put(variable, value);
        return copy(folder, newEnvironment, installation, activities);
    }

    public Context withCache(Path cache) {
        Installation newInstallation = installation.withCache(cache);
        return copy(folder, environment, newInstallation, activities);
    }

    public Context with(ActivityListener listener) {
        return copy(folder, environment, installation, listener);
    }

    private Context copy(
            Path newFolder, Map<String, String> variables, Installation newInstallation, ActivityListener listener) {
        return new Context(
                newFolder,
                variables,
                in,
                out,
                err,
                newInstallation,
                processors,
                limits,
                timeAndChance,
                checksParity,
                listener);
    }

    /** Returns a copy with other standard streams. */
    public Context withStreams(InputStream newIn, TerminalStream newOut, TerminalStream newErr) {
        return new Context(
                folder,
                environment,
                newIn,
                newOut,
                newErr,
                installation,
                processors,
                limits,
                timeAndChance,
                checksParity,
                activities);
    }

    /** Returns a copy whose stdout and stderr are both this stream. */
    public Context withStdoutAndStderr(TerminalStream stream) {
        return withStreams(in, stream, stream);
    }

    /** Returns the root folder of this project. It is unrelated to the user's home folder. */
    public Path home() {
        return installation.home;
    }

    /** Resolves a path that the user has typed against the working directory. */
    public Path resolve(Path typed) {
        return folder.resolve(typed);
    }

    /**
     * Resolves a path that the user has typed against the working directory. A leading {@code ~} stands for the user's
     * home folder, because Windows's cmd does not expand it.
     */
    public Path resolve(String typed) {
        boolean beginsWithTilde = typed.equals("~") || typed.replace(File.separatorChar, '/').startsWith("~/");
        return folder.resolve(beginsWithTilde ? System.getProperty("user.home") + typed.substring(1) : typed);
    }

    public Path absoluteFolder() {
        return folder.toAbsolutePath();
    }

    /** Returns a path for display: relative to the working directory if it is inside, and otherwise unchanged. */
    public Path shown(Path file) {
        Path absolute = absoluteFolder().resolve(file);
        return absolute.startsWith(absoluteFolder()) ? absoluteFolder().relativize(absolute) : file;
    }

    /** Returns a message for display: if it begins with a path in the working directory, that path becomes relative. */
    public String shown(String message) {
        String prefix = absoluteFolder() + File.separator;
        return message.startsWith(prefix) ? message.substring(prefix.length()) : message;
    }

    /** Searches this context's {@code PATH}, and returns the executable that a shell would start for the command. */
    public Optional<Path> onPath(String command) {
        return Platform.findExecutable(command, Platform.pathEntries(environment).map(this::resolve));
    }

    /**
     * Returns the command that starts JBang: the project's script in {@code lib/bin}, or else the user's own JBang. On
     * Windows and under an IDE, the user must have installed it.
     */
    public Path jbang() {
        Path script = Platform.launcher(home(), "jbang");
        return Files.exists(script) ? script : onPath("jbang").orElse(Path.of("jbang"));
    }

    /**
     * Prepares a process with this context's working directory and environment. If the process inherits streams, it
     * gets those of the JVM, and not those of this context.
     */
    public ProcessBuilder process(List<String> command) {
        List<String> resolved = new ArrayList<>(command);
        String program = resolved.getFirst();
        boolean isBareName = new File(program).getParent() == null;
        if (isBareName) { // Java would search the PATH of this JVM, and not that of this context
            onPath(program).ifPresent(file -> resolved.set(0, file.toString()));
        }

        ProcessBuilder builder = new ProcessBuilder(resolved).directory(absoluteFolder().toFile());
        applyEnvironmentTo(builder.environment());
        return builder;
    }

    /**
     * Makes the variables that a child process inherits equal to this context's. It touches only those that differ,
     * because an inherited value keeps its bytes, even if they are invalid in the JVM's encoding.
     */
    private void applyEnvironmentTo(Map<String, String> inherited) {
        inherited.keySet().removeIf(name -> !environment.containsKey(name));
        environment.forEach((name, value) -> {
            if (!value.equals(inherited.get(name))) {
                inherited.put(name, value);
            }
        });
    }

    /** Whether the environment loads the JDWP agent into this JVM. */
    public boolean isDebugged() {
        return Stream.of(JAVA_OPTIONS, "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .map(environment::get)
                .anyMatch(options -> options != null && options.contains("jdwp"));
    }

    /**
     * Returns the timeout after which a node counts as stuck. Under a debugger it is practically unlimited, because the
     * node may have stopped at a breakpoint.
     */
    public Duration stuckTimeout() {
        return isDebugged() ? NO_TIMEOUT : limits.patience;
    }
}
