package bench.launch;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;

/**
 * Builds the start-up archives of the bench and of nodes in the background. A start-up archive (the JVM's AOT cache or
 * CDS archive) holds classes that are already loaded, so that a JVM starts faster. Until the archives exist, the bench
 * and the nodes start without them.
 *
 * <p>Three JVMs take part:
 *
 * <ol>
 *   <li>A user's command that had no archive calls {@link #startAtExit}. When it ends, it starts the second JVM.
 *   <li>The second JVM runs {@link #main} at low priority. It starts the third, and then moves the archives into place.
 *   <li>The third JVM is the training run, {@code maelstrom train}. Java archives the classes that this run uses.
 * </ol>
 */
public final class AotArchiveBuilder {

    /** The subfolder of a cache that holds the archives of nodes. */
    public static final String NODE_ARCHIVES = "archives";

    /** The file name of the bench's archive. */
    static final String ARCHIVE = "bench.aot";

    /** The system property by which {@link Launcher} names the folder that lacks an archive. */
    static final String UNTRAINED_FOLDER_PROPERTY = "bench.untrained";

    /**
     * The system property that turns training off. It is set for a build that is unlikely to be used again: by the
     * project's test runner when a single test class runs after an edit, and by {@code maelstrom package}.
     */
    public static final String SKIP_PROPERTY = "bench.skip-training";

    /** The file that a failed training run leaves in place of the archive. Its age is the time since the failure. */
    private static final String FAILURE_MARKER = "untrained";

    /** The pause after a failure, so that a machine on which training fails does not try after every command. */
    private static final long RETRY_MILLIS = TimeUnit.DAYS.toMillis(1);

    /** With less free disk space, no training starts. */
    private static final int REQUIRED_MEGABYTES = 100;

    /**
     * The JVM options of the training run. The archive gets no method profiles, because each start would then compile
     * all that the training run has used. Nor does it get machine code, which Java would load even on a processor that
     * lacks its instructions (JDK-8388703).
     */
    private static final String TRAINING_OPTIONS =
            "-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions "
                    + "-XX:-AOTRecordTraining -XX:-AOTAdapterCaching -XX:AOTCacheOutput="
                    + ARCHIVE;

    private AotArchiveBuilder() {}

    /** Arranges for the archives to be built when this JVM ends, if {@link Launcher} has found none. */
    public static void startAtExit(Supplier<BenchJvm> jvm) {
        String folder = System.getProperty(UNTRAINED_FOLDER_PROPERTY);
        if (folder != null && !Boolean.getBoolean(SKIP_PROPERTY)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> startInBackground(jvm.get(), Path.of(folder))));
        }
    }

    /** Starts {@link #main} in a process that outlives this one. */
    private static void startInBackground(BenchJvm jvm, Path folder) {
        long failedAtMillis = folder.resolve(FAILURE_MARKER).toFile().lastModified(); // 0 if there was no failure
        boolean hasFailedRecently = System.currentTimeMillis() - failedAtMillis < RETRY_MILLIS;
        if (hasFailedRecently || !FileTree.hasRoom(folder, REQUIRED_MEGABYTES)) {
            return;
        }

        Path build = jvm.build().orElseThrow();
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", build.resolve("bench.jar").toString()));
        arguments.add(AotArchiveBuilder.class.getName());
        arguments.addAll(List.of(jvm.home().toString(), build.toString(), folder.toString()));
        ProcessBuilder builder = jvm.user().forCache().javaProcess(arguments);
        builder.command().addAll(0, Platform.lowPriorityPrefix());
        builder.directory(folder.toFile())
                .redirectInput(Platform.NULL_FILE)
                .redirectOutput(Platform.NULL_FILE)
                .redirectErrorStream(true);
        try {
            builder.start();
        } catch (IOException e) {
            // Commands only start more slowly, and the next command tries again.
        }
    }

    /**
     * Builds the archives, unless another process is doing so or has done so. If this JVM is stopped, it leaves no
     * unfinished files behind.
     *
     * @param args the project's folder, the folder of {@code bench.jar}, and the folder for the bench's archive
     */
    public static void main(String... args) throws IOException, InterruptedException {
        Path home = Path.of(args[0]);
        Path build = Path.of(args[1]);
        Path folder = Path.of(args[2]);
        try (FileChannel lockFile = BuildFolder.openLock(folder.resolve("lock"))) {
            boolean hasLock = lockFile.tryLock() != null;
            if (hasLock && !Files.exists(folder.resolve(ARCHIVE))) {
                buildArchives(home, build, folder);
            }
        }
    }

    private static void buildArchives(Path home, Path build, Path folder) throws IOException, InterruptedException {
        Path work = folder.resolve("training");
        FileTree.delete(work);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(work)));

        // The training run has a cache of its own, so that it holds no lock for which a user's command would wait.
        Path trainingCache = work.resolve("cache");
        UserOptions user = new UserOptions(System.getenv()).with(UserOptions.BENCH_VARIABLE, TRAINING_OPTIONS);
        BenchJvm jvm = new BenchJvm(home, Optional.of(build), trainingCache, Optional.empty(), user);
        ProcessBuilder training = jvm.process(BenchJvm.Lifetime.SHORT, List.of("train"));
        int status = training.directory(Files.createDirectory(work).toFile()).inheritIO().start().waitFor();

        if (status == 0 && Files.exists(work.resolve(ARCHIVE))) {
            moveFiles(trainingCache.resolve(NODE_ARCHIVES), folder.resolveSibling(NODE_ARCHIVES));
            Platform.move(work.resolve(ARCHIVE), folder.resolve(ARCHIVE));
        } else {
            ShutdownHook.haltIfEnding(); // a training run that cleanUp has killed does not count as a failure
            Files.writeString(folder.resolve(FAILURE_MARKER), "status " + status);
        }
    }

    private static void moveFiles(Path fromFolder, Path toFolder) throws IOException {
        Files.createDirectories(toFolder);
        for (Path file : FileTree.children(fromFolder).toList()) {
            Platform.move(file, toFolder.resolve(file.getFileName()));
        }
    }

    private static void cleanUp(Path work) {
        Launcher.stopChildren(ProcessHandle::destroyForcibly);
        FileTree.delete(work);
    }
}
