package bench.launch;

import module java.base;
import bench.base.os.Platform;
import bench.launch.BenchJvm.Lifetime;

/**
 * Prepares the start of the bench: builds it if necessary, and chooses the options of its JVM. The scripts in
 * {@code lib/bin} call this class in one of two ways:
 *
 * <pre>
 * Launcher options LIB FOLDER [COMMAND]   prints the options as a Java argument file; the shell then starts the JVM
 * Launcher run LIB ARGUMENT...            runs the bench as a child process
 * </pre>
 *
 * LIB is the project's folder {@code lib}, FOLDER the {@link BuildFolder} that the shell has chosen, and COMMAND the
 * subcommand of {@code maelstrom}.
 */
public final class Launcher {

    /** The exit status if the bench cannot start. Java's usual 1 would mean that a node has failed its test. */
    private static final int STATUS_BROKEN = 255;

    /** Java's exit status if it cannot load a jar. The shell then starts this class from its source. */
    private static final int STATUS_DAMAGED_JAR = 1;

    /** Finds the lines in a JVM's output that do not explain why it has failed to start. */
    private static final Pattern UNINFORMATIVE_LINE =
            Pattern.compile("Picked up |^Error occurred during|VM warning: |^$");

    private Launcher() {}

    public static void main(String... args) throws InterruptedException {
        // On Windows, this passes the quotes inside an argument on to a child process.
        System.setProperty("jdk.lang.Process.allowAmbiguousCommands", "false");
        // Windows has no gentle way to end a process. But Ctrl-C reaches the children, too, so waiting is enough.
        Consumer<ProcessHandle> stopGently = Platform.IS_WINDOWS ? _ -> {} : ProcessHandle::destroy;
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stopChildren(stopGently)));

        try {
            String mode = args[0];
            Path lib = Path.of(args[1]).toRealPath();
            List<String> arguments = List.of(args).subList(2, args.length);
            UserOptions user = readUserOptions();
            int status = mode.equals("run") ? runBench(lib, user, arguments) : printOptions(lib, user, arguments);
            System.exit(status);
        } catch (IOException e) {
            // The message of a FileSystemException is often only a path, so its class is printed, too.
            System.err.println("maelstrom: " + (e instanceof FileSystemException ? e : e.getMessage()));
            System.exit(STATUS_BROKEN);
        }
    }

    /**
     * Returns the user's JVM options. They could break this JVM, so the shell has moved them to other variables, such
     * as {@code USER_JAVA_TOOL_OPTIONS}. The result has them under their original names.
     */
    private static UserOptions readUserOptions() {
        UserOptions user = new UserOptions(System.getenv());
        for (String variable : UserOptions.VARIABLES) {
            String value = System.getenv("USER_" + variable);
            if (value != null) {
                user = user.with(variable, value);
            }
        }
        return user;
    }

    /** Runs the bench as a child process, and returns its exit status. */
    private static int runBench(Path lib, UserOptions user, List<String> arguments)
            throws IOException, InterruptedException {
        Path cache = Platform.cacheFolder(user.environment());
        Platform.requireEncodable(cache.toString(), "XDG_CACHE_HOME");
        BuildFolder build = BuildFolder.of(lib, cache);

        List<String> javaArguments = new ArrayList<>(buildAndChooseOptions(build, user, arguments));
        javaArguments.addAll(arguments);
        return user.javaProcess(javaArguments).inheritIO().start().waitFor();
    }

    /**
     * Prints the JVM options, each in quotes on a line of its own, and returns the exit status.
     *
     * @param arguments FOLDER, and optionally COMMAND
     */
    private static int printOptions(Path lib, UserOptions user, List<String> arguments)
            throws IOException, InterruptedException {
        BuildFolder build = new BuildFolder(lib, Path.of(arguments.getFirst()).toAbsolutePath());
        if (build.hasDamagedLauncher()) {
            return STATUS_DAMAGED_JAR;
        }

        List<String> options = buildAndChooseOptions(build, user, arguments.subList(1, arguments.size()));
        for (String option : options) {
            String escaped = option.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            System.out.writeBytes(('"' + escaped + "\"\n").getBytes(StandardCharsets.UTF_8));
        }
        return System.out.checkError() ? STATUS_BROKEN : 0;
    }

    /** Builds the bench if necessary, and returns the JVM options for running it with these arguments. */
    private static List<String> buildAndChooseOptions(BuildFolder build, UserOptions user, List<String> arguments)
            throws IOException, InterruptedException {
        if (Files.notExists(build.folder())) {
            // Without this check, a bad option of the user would look like a failed download.
            requireJvmStarts(user, List.of("-version"));
        }

        String command = arguments.isEmpty() ? "" : arguments.getFirst();
        boolean asksForFullBuild = !user.environment().getOrDefault("MAELSTROM_FULL_BUILD", "").isEmpty();
        boolean mustBeFull = command.equals("package") || asksForFullBuild;
        Path jarFolder = build.prepare(user, mustBeFull, System.err::println);

        Lifetime lifetime = command.equals("scorecard") ? Lifetime.MEDIUM : Lifetime.SHORT;
        return chooseOptions(build, jarFolder, user, lifetime);
    }

    /** Returns the JVM options, which include the start-up archive if it exists and works with the user's options. */
    private static List<String> chooseOptions(BuildFolder build, Path jarFolder, UserOptions user, Lifetime lifetime)
            throws IOException, InterruptedException {
        Path home = build.lib().getParent();
        Path cache = build.folder().getParent();
        Path archive = build.folder().resolve(AotArchiveBuilder.ARCHIVE);
        boolean hasArchive = Files.exists(archive);
        if (hasArchive) {
            BenchJvm withArchive = new BenchJvm(home, Optional.of(jarFolder), cache, Optional.of(archive), user);
            List<String> options = withArchive.options(lifetime);
            // The archive does not work with some options, such as ZGC or a 32 GB heap. AOTMode=on makes that an error.
            Optional<String> error = findStartError(user, prepend("-XX:AOTMode=on", options));
            if (error.isEmpty()) {
                return options;
            }
        }

        BenchJvm withoutArchive = new BenchJvm(home, Optional.of(jarFolder), cache, Optional.empty(), user);
        List<String> options = withoutArchive.options(lifetime);
        requireJvmStarts(user, options);
        if (hasArchive) {
            return options;
        }
        // This property makes the bench build the archive when the command ends.
        return prepend("-D" + AotArchiveBuilder.UNTRAINED_FOLDER_PROPERTY + "=" + build.folder(), options);
    }

    private static List<String> prepend(String option, List<String> options) {
        return Stream.concat(Stream.of(option), options.stream()).toList();
    }

    /** Throws an exception for the user if a JVM with these options and the user's own does not start. */
    private static void requireJvmStarts(UserOptions user, List<String> options)
            throws IOException, InterruptedException {
        Optional<String> error = findStartError(user, options);
        if (error.isEmpty()) {
            return;
        }

        String variables = "JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS or _JAVA_OPTIONS";
        if (user.in(UserOptions.BENCH_VARIABLE).findAny().isPresent()) {
            variables = UserOptions.BENCH_VARIABLE + ", " + variables;
        }
        throw new IOException("Java does not start with the current " + variables + ": " + error.get());
    }

    /**
     * Starts a JVM as a trial, and returns its error message if it fails. The trial runs no program, and waits for no
     * debugger. It is skipped if the user has set no options.
     */
    private static Optional<String> findStartError(UserOptions user, List<String> options)
            throws IOException, InterruptedException {
        if (user.all().findAny().isEmpty()) {
            return Optional.empty();
        }

        List<String> trialOptions =
                options.stream().filter(option -> !option.matches(UserOptions.DEBUGGER_REGEX)).toList();
        ProcessBuilder builder = user.withoutDebugger().javaProcess(prepend("--dry-run", trialOptions));
        Process trial = builder.redirectErrorStream(true).start();
        List<String> errors = trial.inputReader().lines().filter(UNINFORMATIVE_LINE.asPredicate().negate()).toList();
        int status = trial.waitFor();
        if (status == 0) {
            return Optional.empty();
        }
        return Optional.of(errors.isEmpty() ? "no reason" : errors.getFirst());
    }

    /** Applies {@code stop} to all descendants of this process, and waits until its direct children have ended. */
    static void stopChildren(Consumer<ProcessHandle> stop) {
        List<ProcessHandle> children = ProcessHandle.current().children().toList();
        ProcessHandle.current().descendants().forEach(stop);
        children.forEach(child -> child.onExit().join());
    }
}
