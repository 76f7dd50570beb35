package bench.launch;

import module java.base;
import bench.base.os.Platform;
import bench.launch.BenchJvm.Lifetime;

/**
 * Prepares the start of the bench: it builds what is missing, and chooses the options of the JVM.
 *
 * <pre>
 * Launcher options LIB FOLDER [COMMAND]   prints the options as an argument file, for a shell that can exec
 * Launcher run LIB ARGUMENT...            runs the bench as a child
 * </pre>
 */
public final class Launcher {

    /** Java itself fails with 1, which would mean that a node has failed its test. */
    private static final int BROKEN = 255;

    private static final Pattern NO_REASON = Pattern.compile("Picked up |^Error occurred during|VM warning: |^$");

    private Launcher() {}

    public static void main(String... args) throws InterruptedException {
        System.setProperty("jdk.lang.Process.allowAmbiguousCommands", "false"); // passes quotes on, on Windows
        // Ctrl-C reaches the children, too. Windows has no other gentle way to end them.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> stopChildren(Platform.IS_WINDOWS ? _ -> {} : ProcessHandle::destroy)));
        try {
            System.exit(launch(args[0], Path.of(args[1]).toRealPath(), List.of(args).subList(2, args.length)));
        } catch (IOException e) {
            System.err.println("maelstrom: " + (e instanceof FileSystemException ? e : e.getMessage()));
            System.exit(BROKEN);
        }
    }

    private static int launch(String mode, Path lib, List<String> arguments) throws IOException, InterruptedException {
        UserOptions user = new UserOptions(System.getenv());
        for (String variable : UserOptions.VARIABLES) { // the shell hides them from this JVM, which they could break
            String hidden = System.getenv("USER_" + variable);
            user = hidden == null ? user : user.with(variable, hidden);
        }
        if (mode.equals("run")) {
            Path cache = Platform.cache(user.environment());
            Platform.requireEncodable(cache.toString(), "XDG_CACHE_HOME");
            BuildFolder build = BuildFolder.of(lib, cache);
            return user.java(Stream.of(options(build, user, arguments), arguments)).inheritIO().start().waitFor();
        }
        BuildFolder build = new BuildFolder(lib, Path.of(arguments.getFirst()).toAbsolutePath());
        if (build.hasDamagedLauncher()) {
            return 1; // as Java does for a jar that it cannot load; the shell then starts this class from its source
        }
        for (String option : options(build, user, arguments.subList(1, arguments.size()))) {
            String quoted = option.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            System.out.writeBytes(('"' + quoted + "\"\n").getBytes(StandardCharsets.UTF_8));
        }
        return System.out.checkError() ? BROKEN : 0;
    }

    private static List<String> options(BuildFolder build, UserOptions user, List<String> arguments)
            throws IOException, InterruptedException {
        if (Files.notExists(build.folder())) { // otherwise a bad option would look like a failed download
            requireStart(user, List.of("-version"));
        }
        boolean mustBeFull =
                arguments.indexOf("package") == 0
                        || !user.environment().getOrDefault("MAELSTROM_FULL_BUILD", "").isEmpty();
        Optional<Path> jar = Optional.of(build.prepare(user, mustBeFull, System.err::println));
        Lifetime lifetime = arguments.indexOf("scorecard") == 0 ? Lifetime.MEDIUM : Lifetime.SHORT;
        Function<Optional<Path>, List<String>> with =
                archive ->
                        new BenchJvm(build.lib().getParent(), jar, build.folder().getParent(), archive, user)
                                .options(lifetime);
        Optional<Path> archive = Optional.of(build.folder().resolve(AotArchiveBuilder.ARCHIVE)).filter(Files::exists);
        // The archive does not go with some options, such as ZGC or a heap of 32 GB. AOTMode=on makes that an error.
        if (archive.isPresent() && refusal(user, prepend("-XX:AOTMode=on", with.apply(archive))).isEmpty()) {
            return with.apply(archive);
        }
        List<String> options = with.apply(Optional.empty());
        requireStart(user, options);
        return archive.isPresent()
                ? options
                : prepend("-D" + AotArchiveBuilder.PROPERTY + "=" + build.folder(), options);
    }

    private static List<String> prepend(String option, List<String> options) {
        return Stream.concat(Stream.of(option), options.stream()).toList();
    }

    private static void requireStart(UserOptions user, List<String> options) throws IOException, InterruptedException {
        Optional<String> reason = refusal(user, options);
        if (reason.isPresent()) {
            throw new IOException(
                    "Java does not start with the current "
                            + user.in(UserOptions.OF_BENCH).findAny().map(_ -> UserOptions.OF_BENCH + ", ").orElse("")
                            + "JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS or _JAVA_OPTIONS: "
                            + reason.get());
        }
    }

    /** Why a JVM does not start, if the user has given it options. This runs no program, and waits for no debugger. */
    private static Optional<String> refusal(UserOptions user, List<String> options)
            throws IOException, InterruptedException {
        if (user.all().findAny().isEmpty()) {
            return Optional.empty();
        }
        Process java =
                user.withoutDebugger()
                        .java(
                                Stream.of(
                                        List.of("--dry-run"),
                                        options.stream()
                                                .filter(option -> !option.matches("-agentlib:jdwp.*|-Xrunjdwp.*"))
                                                .toList()))
                        .redirectErrorStream(true)
                        .start();
        List<String> reasons = java.inputReader().lines().filter(NO_REASON.asPredicate().negate()).toList();
        return java.waitFor() == 0 ? Optional.empty() : Optional.of(reasons.stream().findFirst().orElse("no reason"));
    }

    static void stopChildren(Consumer<ProcessHandle> how) {
        List<ProcessHandle> children = ProcessHandle.current().children().toList();
        ProcessHandle.current().descendants().forEach(how);
        children.forEach(child -> child.onExit().join());
    }
}
