package bench.launch;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;

/** Makes the start-up archives of the bench and of nodes, in the background. Until then, both start without one. */
public final class AotArchiveBuilder {

    /** The folder of a cache for the archives of nodes. The training has its own cache, so that it locks nobody out. */
    public static final String NODE_ARCHIVES = "archives";

    static final String ARCHIVE = "bench.aot";

    /** Names the folder that lacks an archive. */
    static final String PROPERTY = "bench.untrained";

    /** Set to true if the build will hardly be used again, as for one test class after an edit. */
    private static final String SKIP_PROPERTY = "bench.skip-training";

    private static final int MEGABYTES = 100;
    private static final long RETRY_MILLIS = TimeUnit.DAYS.toMillis(1);

    /**
     * Without method profiles: with them, each start would compile all that this run has used. Also without machine
     * code: Java would load it on a processor that lacks its instructions (JDK-8388703).
     */
    private static final String OPTIONS =
            "-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions "
                    + "-XX:-AOTRecordTraining -XX:-AOTAdapterCaching -XX:AOTCacheOutput="
                    + ARCHIVE;

    private AotArchiveBuilder() {}

    /** Starts the training when this JVM ends, if its launcher has found no archive. */
    public static void startAtExit(Supplier<BenchJvm> jvm) {
        String folder = System.getProperty(PROPERTY);
        if (folder != null && !Boolean.getBoolean(SKIP_PROPERTY)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> start(jvm.get(), Path.of(folder))));
        }
    }

    private static void start(BenchJvm jvm, Path folder) {
        long sinceFailure = System.currentTimeMillis() - folder.resolve("untrained").toFile().lastModified();
        if (sinceFailure < RETRY_MILLIS || !FileTree.hasRoom(folder, MEGABYTES)) {
            return;
        }
        Path build = jvm.build().orElseThrow();
        ProcessBuilder trainer =
                jvm.user()
                        .forCache()
                        .java(
                                Stream.of(
                                        List.of(
                                                "-XX:TieredStopAtLevel=1",
                                                "-cp",
                                                build.resolve("bench.jar").toString(),
                                                AotArchiveBuilder.class.getName(),
                                                jvm.home().toString(),
                                                build.toString(),
                                                folder.toString())));
        trainer.command().addAll(0, Platform.lowPriority());
        try {
            trainer.directory(folder.toFile())
                    .redirectInput(Platform.NULL_FILE)
                    .redirectOutput(Platform.NULL_FILE)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            // Commands only start more slowly, and the next one tries again.
        }
    }

    /** Takes the project's folder, that of the jar, and that of the archive. If it is stopped, it leaves nothing. */
    public static void main(String... args) throws IOException, InterruptedException {
        Path folder = Path.of(args[2]);
        Path work = folder.resolve("training");
        try (FileChannel lock = BuildFolder.openLock(folder.resolve("lock"))) {
            if (lock.tryLock() == null || Files.exists(folder.resolve(ARCHIVE))) {
                return;
            }
            FileTree.delete(work);
            Runtime.getRuntime()
                    .addShutdownHook(
                            new Thread(() -> {
                                Launcher.stopChildren(ProcessHandle::destroyForcibly);
                                FileTree.delete(work);
                            }));
            UserOptions user = new UserOptions(System.getenv()).with(UserOptions.OF_BENCH, OPTIONS);
            BenchJvm jvm =
                    new BenchJvm(
                            Path.of(args[0]),
                            Optional.of(Path.of(args[1])),
                            work.resolve("cache"),
                            Optional.empty(),
                            user);
            int status =
                    jvm.process(BenchJvm.Lifetime.SHORT, List.of("train"))
                            .directory(Files.createDirectory(work).toFile())
                            .inheritIO()
                            .start()
                            .waitFor();
            if (status == 0 && Files.exists(work.resolve(ARCHIVE))) {
                Path ofNodes = Files.createDirectories(folder.resolveSibling(NODE_ARCHIVES));
                for (Path file : FileTree.children(jvm.cache().resolve(NODE_ARCHIVES)).toList()) {
                    Platform.move(file, ofNodes.resolve(file.getFileName()));
                }
                Platform.move(work.resolve(ARCHIVE), folder.resolve(ARCHIVE));
            } else {
                ShutdownHook.haltIfEnding();
                Files.writeString(folder.resolve("untrained"), "status " + status);
            }
        }
    }
}
