package bench.base;

import module java.base;
import bench.base.os.Platform;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import java.lang.management.ManagementFactory;

/**
 * Everything that a command takes from the process around it. No other class reads the working directory, the
 * environment, the standard streams or a {@code bench.*} property, so several commands can run in one JVM.
 *
 * @param folder     the working directory; the empty path for that of this process, so that paths stay as typed
 * @param processors how many runs may go on at the same time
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
        ActivityListener activities) {

    /** The variable with options for the JVM of {@code lib/bin/maelstrom}. */
    public static final String JAVA_OPTIONS = "MAELSTROM_JAVA_OPTIONS";

    /**
     * Where the bench lives, as {@code lib/bin/maelstrom} has found it.
     *
     * @param home      the folder with the scripts, {@code lib} and {@code devbox.json}
     * @param build     the folder of the compiled bench; empty if it was started in another way
     * @param cache     the folder for downloads and builds
     * @param archive   the start-up archive with which this JVM runs
     * @param hugePages the JVM options for huge pages, if this machine has them
     * @param inPlace   the JVM options that map a start-up archive without relocating it
     */
    public record Installation(
            Path home,
            Optional<Path> build,
            Path cache,
            Optional<Path> archive,
            List<String> hugePages,
            List<String> inPlace) {

        /** A file of the compiled bench, if it has one of this name. */
        public Optional<Path> built(String name) {
            return build.map(folder -> folder.resolve(name)).filter(Files::exists);
        }
    }

    /**
     * What a node may use before the bench steps in.
     *
     * @param patience     how long it may compute, or wait for anything but input, before it counts as stuck
     * @param logMegabytes how much of its log is kept
     */
    public record NodeLimits(Duration patience, int logMegabytes) {

        /** As long as Maelstrom waits for {@code init}; and more log than anybody reads, but no danger to a disk. */
        public static final NodeLimits DEFAULT = new NodeLimits(Duration.ofSeconds(10), 50);
    }

    /** A context in which nobody follows what the bench is busy with. */
    public Context(
            Path folder,
            Map<String, String> environment,
            InputStream in,
            TerminalStream out,
            TerminalStream err,
            Installation installation,
            int processors,
            NodeLimits limits) {
        this(folder, environment, in, out, err, installation, processors, limits, ActivityListener.NONE);
    }

    /** The context of this process. */
    public static Context ofProcess() {
        Map<String, String> environment = Platform.copyOf(System.getenv());
        if (System.getProperty("bench.build") == null) { // an IDE names its debugger on the command line
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.contains("jdwp"))
                    .forEach(option -> environment.put(JAVA_OPTIONS, option));
        }
        boolean isTerminal =
                System.console() != null && System.console().isTerminal() && Tty.OF_PROCESS.prepareOutput();
        TerminalStream out = TerminalStream.of(System.out, isTerminal, environment);
        Installation installation =
                new Installation(
                        Path.of(System.getProperty("bench.home", ".")),
                        Optional.ofNullable(System.getProperty("bench.build")).map(Path::of),
                        Path.of(System.getProperty("bench.cache", Platform.cache(environment).toString())),
                        Optional.ofNullable(System.getProperty("bench.archive")).map(Path::of),
                        options("bench.huge-pages"),
                        options("bench.in-place"));
        NodeLimits limits =
                new NodeLimits(
                        Duration.ofSeconds(Long.getLong("bench.patience", NodeLimits.DEFAULT.patience.toSeconds())),
                        Integer.getInteger("bench.log.megabytes", NodeLimits.DEFAULT.logMegabytes));
        return new Context(
                Path.of(""),
                environment,
                System.in,
                out,
                out.redirectedTo(System.err),
                installation,
                Runtime.getRuntime().availableProcessors(),
                limits);
    }

    private static List<String> options(String property) {
        return Stream.of(System.getProperty(property, "").split(" ")).filter(option -> !option.isEmpty()).toList();
    }

    /** The same context in another working directory. */
    public Context in(Path other) {
        return new Context(other, environment, in, out, err, installation, processors, limits, activities);
    }

    /** The same context with one more environment variable. */
    public Context with(String variable, String value) {
        Map<String, String> more = Platform.copyOf(environment);
        more.put(variable, value);
        return new Context(folder, more, in, out, err, installation, processors, limits, activities);
    }

    public Context withCache(Path cache) {
        Installation moved =
                new Installation(
                        installation.home,
                        installation.build,
                        cache,
                        installation.archive,
                        installation.hugePages,
                        installation.inPlace);
        return new Context(folder, environment, in, out, err, moved, processors, limits, activities);
    }

    public Context with(ActivityListener listener) {
        return new Context(folder, environment, in, out, err, installation, processors, limits, listener);
    }

    public Context printingTo(TerminalStream other) {
        return new Context(folder, environment, in, other, err, installation, processors, limits, activities);
    }

    /** The same context, with both stdout and stderr going to this stream. */
    public Context printingAllTo(TerminalStream other) {
        return new Context(folder, environment, in, other, other, installation, processors, limits, activities);
    }

    public Path home() {
        return installation.home;
    }

    /** The file that a user means by this path. */
    public Path resolve(Path typed) {
        return folder.resolve(typed);
    }

    /** The file that a user means by this text. A leading {@code ~} is the home folder, which cmd does not expand. */
    public Path resolve(String typed) {
        boolean isAtHome = (typed.replace(File.separatorChar, '/') + "/").startsWith("~/");
        return folder.resolve(isAtHome ? System.getProperty("user.home") + typed.substring(1) : typed);
    }

    public Path absoluteFolder() {
        return folder.toAbsolutePath();
    }

    /** A path for the user: relative to the working directory if it is inside it, and otherwise as it is. */
    public Path shown(Path file) {
        Path absolute = absoluteFolder().resolve(file);
        return absolute.startsWith(absoluteFolder()) ? absoluteFolder().relativize(absolute) : file;
    }

    /** The same for a message that begins with a path. */
    public String shown(String message) {
        String prefix = absoluteFolder() + File.separator;
        return message.startsWith(prefix) ? message.substring(prefix.length()) : message;
    }

    /** The executable that a shell would start for this command. */
    public Optional<Path> onPath(String command) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(entry -> Platform.isPath(entry + "/" + command))
                .flatMap(entry -> Platform.fileNames(command).map(resolve(entry)::resolve))
                .filter(file -> Files.isExecutable(file) && !Files.isDirectory(file))
                .findFirst();
    }

    /** The command that starts JBang. On Windows and under an IDE, the user must have installed it. */
    public Path jbang() {
        Path own = Platform.launcher(home(), "jbang");
        return Files.exists(own) ? own : onPath("jbang").orElse(Path.of("jbang"));
    }

    /** Prepares a process with this working directory and environment. Streams that it inherits are the JVM's. */
    public ProcessBuilder process(List<String> command) {
        List<String> found = new ArrayList<>(command);
        if (new File(found.getFirst()).getParent() == null) { // Java would search the PATH of this JVM
            onPath(found.getFirst()).ifPresent(file -> found.set(0, file.toString()));
        }
        ProcessBuilder builder = new ProcessBuilder(found).directory(absoluteFolder().toFile());
        Map<String, String> inherited = builder.environment();
        inherited.keySet().removeIf(name -> !environment.containsKey(name));
        environment.forEach((name, value) -> {
            if (!value.equals(inherited.get(name))) { // an inherited value keeps its bytes, in whatever encoding
                inherited.put(name, value);
            }
        });
        return builder;
    }

    /** Whether the environment loads the JDWP agent into this JVM. */
    public boolean isDebugged() {
        return Stream.of(JAVA_OPTIONS, "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .map(environment::get)
                .anyMatch(options -> options != null && options.contains("jdwp"));
    }

    /** {@link NodeLimits#patience}, but unlimited under a debugger: somebody may be looking at a stopped node. */
    public Duration patience() {
        return isDebugged() ? Duration.ofDays(36_500) : limits.patience;
    }
}
