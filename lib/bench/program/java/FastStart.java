package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.os.ProcessTimeout;
import bench.launch.AotArchiveBuilder;
import bench.program.Cache;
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

    /**
     * Many nodes start at once on few cores, and nodes are short-lived. That is why they use only the fast compiler
     * (C1), and only for code that runs often; a collector without threads of its own; and a young generation so small
     * that a node takes 70 MB, not 160. The JVM must print nothing on stdout, between the messages. The script's
     * assertions count, because a test that ignores a failed one is none.
     */
    public static final List<String> OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=3",
            GarbageCollector.SERIAL, "-Xms16m", "-Xmn8m",
            "-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=error:stderr", JavaCommand.SCRIPT_ASSERTIONS);

    /** The time that a node has in a test, too. Like the others, it leaves out the wait for a processor. */
    private static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DUMP_TIMEOUT = Duration.ofSeconds(60);

    /** Twice the size of an archive. */
    private static final long ROOM_MB = 50;

    private static final String INIT = """
            {"src":"c1","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0","n1","n2"],"msg_id":1}}
            """;

    /** The jars of scripts that did not answer init. One command can ask for a launcher several times. */
    private static final Set<Path> SILENT = ConcurrentHashMap.newKeySet();

    private final Context context;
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

    /** The script that starts a node. */
    public Path launcher() throws IOException {
        String name = build.script().getFileName().toString().replaceFirst("\\.java$", "");
        Path launcher = build.jar().resolveSibling(name);
        List<String> options = archiveOption(true);
        if (!options.isEmpty() || !Files.exists(launcher)) {
            write(launcher, node(options));
        }
        return launcher;
    }

    /** What starts a node without a shell. If nothing has been prepared for it, the node starts slowly. */
    public List<String> command(boolean mayPrepare) throws IOException {
        return GarbageCollector.command(node(archiveOption(mayPrepare)), context.environment());
    }

    /** The command that starts a node fast. Makes the start-up archive if it is missing. */
    List<String> preparedCommand() throws IOException {
        return node(archiveOption(true));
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
        return Stream.of(java, options, List.of("-cp", Compiler.join(classpath)), List.of(mainClass))
                .flatMap(List::stream).toList();
    }

    private void write(Path launcher, List<String> command) throws IOException {
        Path work = Files.writeString(cache.workFolder().resolve("launcher"),
                "#!/bin/sh\n" + GarbageCollector.script(command));
        Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxr-xr-x"));
        Platform.move(work, launcher);
        Files.delete(work.getParent());
    }

    /** The JVM option for a start-up archive; none if there is none, or none can be made. */
    private List<String> archiveOption(boolean mayMake) throws IOException {
        if (build.libraries().isEmpty()) {
            return List.of(); // the JDK's own archive is enough
        }
        List<Object> parts = new ArrayList<>(List.of(build.jdk(), common));
        // Another collector or heap size can need another archive.
        GarbageCollector.userOptions(context.environment()).filter(each -> each.startsWith("-X")).forEach(parts::add);
        for (Path jar : archived) {
            parts.addAll(List.of(jar, Files.size(jar), Files.getLastModifiedTime(jar)));
        }
        Path archive = cache.place(AotArchiveBuilder.NODE_ARCHIVES, Cache.key(parts) + ".jsa");
        Path checksum = archive.resolveSibling(archive.getFileName() + ".crc32c");
        boolean intact = Files.exists(archive) && Files.exists(checksum)
                && Files.readString(checksum).equals(checksum(archive));
        if (!intact && (!mayMake || SILENT.contains(build.jar()))) {
            return List.of();
        } else if (!intact) {
            context.activities().note("maelstrom: preparing nodes to start fast (once for these libraries)");
            String reason = makeArchive(archive, checksum);
            if (reason != null) {
                context.activities().note("maelstrom: cannot prepare a fast start: " + reason
                        + ". Nodes start more slowly; the next run tries again.");
                return List.of();
            }
        }
        Cache.touch(archive);
        Cache.touch(checksum);
        return List.of("-XX:SharedArchiveFile=" + archive);
    }

    /** Makes the archive of what a node loads until {@code init_ok}; returns null, or why that failed. */
    private String makeArchive(Path archive, Path checksum) throws IOException {
        if (!FileTree.hasRoom(cache.folder(), ROOM_MB)) {
            return cache.folder() + " has no room for " + ROOM_MB + " MB";
        }
        Path work = cache.workFolder();
        try {
            Path classes = work.resolve("classes");
            if (!answersInit(node(List.of("-XX:DumpLoadedClassList=" + classes)), work)) {
                SILENT.add(build.jar());
                return "a node of this script does not answer init";
            }
            Path made = work.resolve("archive");
            List<String> options = List.of("-Xshare:dump", "-XX:+AOTClassLinking",
                    "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + made);
            if (!succeeds(java(options, archived), work) || !Files.exists(made)) {
                return "the JVM cannot write its AOT cache to " + cache.folder();
            }
            Path sum = Files.writeString(work.resolve("checksum"), checksum(made));
            Platform.move(made, archive);
            Platform.move(sum, checksum);
            return null;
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
        return Children.start(context.process(GarbageCollector.command(command, context.environment()))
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
