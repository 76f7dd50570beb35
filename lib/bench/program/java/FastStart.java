package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.os.ProcessTimeout;
import bench.launch.AotArchiveBuilder;
import bench.launch.UserOptions;
import bench.program.Cache;
import bench.program.ShellWords;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel.MapMode;

/**
 * Makes the shell script that starts a node of a build, and what lets the node start fast: a start-up archive of the
 * classes of the JDK, of the script's libraries and of the helper, in the form that the JVM needs in memory. The JVM
 * maps this file instead of reading and checking each class, which more than halves the CPU time from the start of a
 * node to its {@code init_ok}. Its classes are linked ahead of time, which takes off another fifth. The archive omits
 * the script's own classes, so it stays valid after an edit, and serves all scripts with the same libraries.
 *
 * <p>The JVM refuses an archive of another JVM or of other jars, and then starts without one. It does not notice
 * damage, so a checksum is kept next to the file.
 */
public final class FastStart {

    /** The bench's choice for nodes. It is left out if the user may have chosen one: two collectors are an error. */
    private static final String SERIAL_COLLECTOR = "-XX:+UseSerialGC";

    /**
     * Many nodes start at once on few cores, and nodes are short-lived. That is why they use only the fast compiler
     * (C1), and only for code that runs often; a collector without threads of its own; and a young generation so small
     * that a node takes 70 MB, not 160. The JVM must print nothing on stdout, between the messages. The script's
     * assertions count, because a test that ignores a failed one is none.
     */
    public static final List<String> OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=3",
            SERIAL_COLLECTOR, "-Xms16m", "-Xmn8m",
            "-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=error:stderr", JavaCommand.SCRIPT_ASSERTIONS);

    /** The time that a node has in a test, too. Like the others, it leaves out the wait for a processor. */
    private static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DUMP_TIMEOUT = Duration.ofSeconds(60);

    /** Twice the size of an archive. */
    private static final long ROOM_MB = 50;

    /**
     * The end of a launcher script. Its four placeholders are the variables with JVM options, the patterns that select
     * a collector, the command without our collector, and the command with it.
     */
    private static final String EXEC_TEMPLATE = """
            case "$%s" in
              *%s*) exec %s "$@" ;;
            esac
            exec %s "$@"
            """;

    private static final String INIT = """
            {"src":"c1","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0","n1","n2"],"msg_id":1}}
            """;

    /** The jars of scripts that did not answer init. One command can ask for a launcher several times. */
    private static final Set<Path> SILENT = ConcurrentHashMap.newKeySet();

    private final Context context;
    private final UserOptions user;
    private final Build build;
    private final Cache cache;
    /** Ours, except those for which the script has its own: a JVM with two collectors does not start. */
    private final List<String> common;
    private final List<String> java;
    /** The jars whose classes are in the archive. */
    private final List<Path> archived;

    public FastStart(Context context, Build build, Cache cache) throws IOException {
        this(context, build, cache, helper(context, build));
    }

    /** @param helper a jar with the same classes as the script's helper, which can then be in the archive */
    FastStart(Context context, Build build, Cache cache, Optional<Path> helper) throws IOException {
        this.context = context;
        this.user = new UserOptions(context.environment());
        this.build = build;
        this.cache = cache;
        Set<String> given = build.options().stream().map(FastStart::subject).collect(Collectors.toSet());
        this.common = OPTIONS.stream().filter(option -> !given.contains(subject(option))).toList();
        this.java = Stream.of(List.of(build.jdk().java().toString()), common, build.options())
                .flatMap(List::stream).toList();
        this.archived = new ArrayList<>(build.libraries());
        helper.ifPresent(archived::add);
    }

    /** What an option is about: the collector, the size of the heap, or something of its own. */
    private static String subject(String option) {
        return option.replaceFirst("-XX:.Use\\w+GC", "GC").replaceFirst("-Xm.*", "-Xm");
    }

    /** Returns a shell script that starts a node. Makes the start-up archive if it is missing. */
    public Path launcher() throws IOException {
        String name = build.script().getFileName().toString().replaceFirst("\\.java$", "");
        Path launcher = build.jar().resolveSibling(name);
        List<String> archiveOption = prepareArchive();
        if (!archiveOption.isEmpty() || !Files.exists(launcher)) {
            Path work = cache.workFolder().resolve("launcher");
            Files.writeString(work, "#!/bin/sh\n" + execLines(node(archiveOption)));
            Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxr-xr-x"));
            Platform.move(work, launcher);
            Files.delete(work.getParent());
        }
        return launcher;
    }

    /** Returns the command that starts a node without a shell. Until the start-up archive exists, it is slow. */
    public List<String> command() throws IOException {
        Path archive = archiveFile();
        return forUser(node(isIntact(archive) ? use(archive) : List.of()));
    }

    /** Returns the command that starts a node without a shell. Makes the start-up archive if it is missing. */
    public List<String> preparedCommand() throws IOException {
        return forUser(node(prepareArchive()));
    }

    /** Returns the end of a shell script that starts a node. Makes the start-up archive if it is missing. */
    String preparedExecLines(List<String> arguments) throws IOException {
        return execLines(Stream.concat(node(prepareArchive()).stream(), arguments.stream()).toList());
    }

    /** Returns a JVM's command without our collector if the user's environment may select one, or else unchanged. */
    private List<String> forUser(List<String> command) {
        return user.ofEveryJvm().anyMatch(UserOptions::mayChooseCollector) ? withoutCollector(command) : command;
    }

    /**
     * Returns the last lines of a shell script that starts the JVM, and passes its own arguments on. The script makes
     * the decision of {@link #forUser} each time it runs, because its environment is not known yet.
     */
    private static String execLines(List<String> command) {
        String variables = String.join(" $", UserOptions.VARIABLES);
        String patterns = String.join("* | *", UserOptions.COLLECTOR_CHOICES);
        return EXEC_TEMPLATE.formatted(
                variables, patterns, ShellWords.join(withoutCollector(command)), ShellWords.join(command));
    }

    private static List<String> withoutCollector(List<String> command) {
        List<String> result = new ArrayList<>(command);
        result.remove(SERIAL_COLLECTOR);
        return result;
    }

    /** The helper of this bench in a jar of its own, if the script includes the same one. */
    static Optional<Path> helper(Context context, Build build) throws IOException {
        Optional<Path> own = context.installation().built("lib/helper.jar");
        return own.isPresent() && helperClasses(own.get()).equals(helperClasses(build.jar())) ? own : Optional.empty();
    }

    /** Their names and checksums. */
    private static Map<String, Long> helperClasses(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream().filter(entry -> HelperClasses.containsFile(entry.getName()))
                    .collect(Collectors.toMap(JarEntry::getName, JarEntry::getCrc));
        }
    }

    private List<String> node(List<String> options) {
        List<Path> classpath = Stream.concat(archived.stream(), Stream.of(build.jar())).toList();
        return java(options, classpath, build.mainClass());
    }

    private List<String> java(List<String> options, List<Path> classpath, String... mainClass) {
        return Stream.of(java, options, List.of("-cp", ClassPaths.join(classpath)), List.of(mainClass))
                .flatMap(List::stream).toList();
    }

    // ---- the start-up archive ----

    /** Makes the archive if it is missing, and returns its JVM option. Returns no option if there can be no archive. */
    private List<String> prepareArchive() throws IOException {
        Path archive = archiveFile();
        if (isIntact(archive)) {
            return use(archive);
        }
        if (build.libraries().isEmpty() || SILENT.contains(build.jar())) { // without libraries, the JDK's is enough
            return List.of();
        }

        context.activities().note("maelstrom: preparing nodes to start fast (once for these libraries)");
        Optional<String> failure = makeArchive(archive);
        if (failure.isPresent()) {
            context.activities().note("maelstrom: cannot prepare a fast start: " + failure.get()
                    + ". Nodes start more slowly; the next run tries again.");
            return List.of();
        }
        return use(archive);
    }

    /** Returns the archive's place in the cache, which is named after everything that the archive depends on. */
    private Path archiveFile() throws IOException {
        List<Object> parts = new ArrayList<>(List.of(build.jdk(), common));
        // Another collector or heap size can need another archive.
        user.ofEveryJvm().filter(option -> option.startsWith("-X")).forEach(parts::add);
        for (Path jar : archived) {
            parts.addAll(List.of(jar, Files.size(jar), Files.getLastModifiedTime(jar)));
        }
        return cache.folder().resolve(AotArchiveBuilder.NODE_ARCHIVES).resolve(Cache.key(parts) + ".jsa");
    }

    private static Path checksumFile(Path archive) {
        return archive.resolveSibling(archive.getFileName() + ".crc32c");
    }

    private static boolean isIntact(Path archive) throws IOException {
        return Files.exists(archive) && Files.exists(checksumFile(archive))
                && Files.readString(checksumFile(archive)).equals(checksum(archive));
    }

    /** Marks an archive as just used, and returns its JVM option. */
    private static List<String> use(Path archive) {
        Cache.touch(archive);
        Cache.touch(checksumFile(archive));
        return List.of("-XX:SharedArchiveFile=" + archive);
    }

    /** Makes the archive of what a node loads until {@code init_ok}. Returns why that failed, or empty on success. */
    private Optional<String> makeArchive(Path archive) throws IOException {
        if (!FileTree.hasRoom(cache.folder(), ROOM_MB)) {
            return Optional.of(cache.folder() + " has no room for " + ROOM_MB + " MB");
        }
        Path work = cache.workFolder();
        try {
            Path classes = work.resolve("classes");
            if (!answersInit(node(List.of("-XX:DumpLoadedClassList=" + classes)), work)) {
                SILENT.add(build.jar());
                return Optional.of("a node of this script does not answer init");
            }
            Path made = work.resolve("archive");
            List<String> options = List.of("-Xshare:dump", "-XX:+AOTClassLinking",
                    "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + made);
            if (!succeeds(java(options, archived), work) || !Files.exists(made)) {
                return Optional.of("the JVM cannot write its AOT cache to " + cache.folder());
            }
            Files.writeString(checksumFile(made), checksum(made));
            Files.createDirectories(archive.getParent());
            Platform.move(made, archive);
            Platform.move(checksumFile(made), checksumFile(archive));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        } finally {
            FileTree.delete(work);
        }
    }

    /** Runs a node until it has answered init, and lets it end: the JVM adds to its list of classes as it ends. */
    private boolean answersInit(List<String> command, Path folder) throws IOException, InterruptedException {
        Process node = start(command, folder, Redirect.PIPE);
        ProcessTimeout timeout = new ProcessTimeout(node, INIT_TIMEOUT);
        try {
            node.getOutputStream().write(INIT.getBytes(StandardCharsets.UTF_8));
            node.getOutputStream().flush();
            boolean answers = timeout.await(node.inputReader()::readLine, INIT_TIMEOUT).isPresent();
            node.getOutputStream().close();
            if (answers) {
                timeout.await(node::waitFor, END_TIMEOUT);
            }
            return answers;
        } catch (IOException e) {
            return false; // the node ended before it read a line
        } finally {
            Children.kill(node);
            node.onExit().join();
        }
    }

    private boolean succeeds(List<String> command, Path folder) throws IOException, InterruptedException {
        Process dump = start(command, folder, Redirect.DISCARD);
        try {
            return new ProcessTimeout(dump, DUMP_TIMEOUT).await(dump::waitFor, DUMP_TIMEOUT).equals(Optional.of(0));
        } finally {
            Children.kill(dump);
        }
    }

    private Process start(List<String> command, Path folder, Redirect output) throws IOException {
        return Children.start(context.process(forUser(command))
                .directory(folder.toFile()).redirectOutput(output).redirectError(Redirect.DISCARD));
    }

    private static String checksum(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file); Arena arena = Arena.ofConfined()) {
            CRC32C checksum = new CRC32C();
            checksum.update(channel.map(MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer());
            return HexFormat.of().toHexDigits(checksum.getValue());
        }
    }
}
