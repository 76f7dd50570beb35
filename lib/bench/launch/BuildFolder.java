package bench.launch;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;

/**
 * The folder in the cache for one version of the bench on one JDK. It has the start-up archive, and for a clone the
 * compiled bench. A package brings that as {@code lib/bench/bench.jar}, so edits to its sources have no effect until
 * that jar is deleted.
 */
record BuildFolder(Path lib, Path folder) {

    private static final int KEPT_BUILDS = 3;
    private static final int BUILD_MEGABYTES = 150;

    /** The file that marks an {@link IncrementalBuild}. */
    private static final String INCREMENTAL = "incremental";

    /** Most of what javac makes lives until its end, so collections are kept few, and copy it only once. */
    private static final String COMPILER_OPTIONS =
            """
            -XX:TieredStopAtLevel=1 -XX:SweeperThreshold=60 -XX:MetaspaceSize=100m -XX:MaxTenuringThreshold=0
            -XX:InitialRAMPercentage=3 -XX:-UseAdaptiveSizePolicy
            """;

    /** The folder for the current files, which it tells apart by their sizes and times. */
    static BuildFolder of(Path lib, Path cache) throws IOException {
        CRC32 key = new CRC32();
        Path compiled = lib.resolve("bench/bench.jar");
        try (Stream<Path> files = Files.walk(Files.exists(compiled) ? compiled : lib.resolve("bench"))) {
            Stream.concat(files.sorted(), Stream.of(lib.resolve("Maelstrom.java")))
                    .map(Path::toFile)
                    .forEach(file -> key.update((file + " " + file.length() + " " + file.lastModified()).getBytes()));
        }
        key.update((System.getProperty("java.home") + Runtime.version()).getBytes());
        return new BuildFolder(lib, cache.resolve("bench-" + key.getValue()));
    }

    /**
     * Builds the bench if it is missing or damaged, and returns the folder of its jar.
     *
     * @param mustBeFull whether an {@link IncrementalBuild} does not count
     */
    Path prepare(UserOptions user, boolean mustBeFull, Consumer<String> notes)
            throws IOException, InterruptedException {
        if (Files.exists(lib.resolve("bench/bench.jar"))) {
            if (Files.notExists(folder)) {
                Files.createDirectories(folder);
                prune();
            }
            return lib.resolve("bench");
        } else if (isReady(mustBeFull)) {
            return folder;
        }
        try (FileChannel lock = openLock(Files.createDirectories(folder.getParent()).resolve("building.lock"))) {
            if (lock.tryLock() == null) {
                notes.accept("gossip-glomers: waiting for another command, which builds the bench");
                lock.lock();
            }
            if (!isReady(mustBeFull)) {
                build(user.forCache(), mustBeFull, notes);
                prune();
            }
        }
        return folder;
    }

    /** The system releases its lock when the holder ends, in whatever way. */
    static FileChannel openLock(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Whether this JVM has its classes from the folder's jar, and that is damaged. Any of them may fail to load. */
    boolean hasDamagedLauncher() {
        return folder.resolve("bench.jar").toString().equals(System.getProperty("java.class.path")) && !isBuilt();
    }

    private boolean isReady(boolean mustBeFull) {
        return isBuilt() && !(mustBeFull && Files.exists(folder.resolve(INCREMENTAL)));
    }

    private boolean isBuilt() {
        try {
            return Files.readString(folder.resolve("state")).equals(checksum(folder));
        } catch (IOException e) {
            return false;
        }
    }

    private static String checksum(Path build) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(build.resolve("bench.jar")));
        return Long.toString(checksum.getValue());
    }

    private void build(UserOptions user, boolean mustBeFull, Consumer<String> notes)
            throws IOException, InterruptedException {
        siblings("building-").forEach(FileTree::delete); // of commands that were killed
        if (!FileTree.hasRoom(folder.getParent(), BUILD_MEGABYTES)) {
            throw new IOException(
                    "%s needs %d MB; set XDG_CACHE_HOME to a folder with more space"
                            .formatted(folder.getParent(), BUILD_MEGABYTES));
        }
        SourceChecksums sources = SourceChecksums.of(lib);
        Path work = Files.createDirectory(folder.resolveSibling("building-" + ProcessHandle.current().pid()));
        try {
            if (mustBeFull || !buildIncrementally(sources, work, notes)) {
                notes.accept("maelstrom: building the bench (once; it can take a minute)");
                FileTree.delete(work);
                buildFully(user, Files.createDirectory(work));
            }
            FileTree.delete(work.resolve("classes"));
            sources.saveIn(work);
            Files.writeString(work.resolve("state"), checksum(work));
            FileTree.delete(folder); // only now, because a command may be using an incremental build
            Platform.move(work, folder);
        } finally {
            FileTree.delete(work);
        }
    }

    private boolean buildIncrementally(SourceChecksums sources, Path work, Consumer<String> notes) throws IOException {
        Optional<Path> last = siblings("bench-").filter(each -> new BuildFolder(lib, each).isBuilt()).findFirst();
        Optional<IncrementalBuild> build =
                last.isEmpty() ? Optional.empty() : IncrementalBuild.after(last.get(), lib, sources);
        if (build.isEmpty()) {
            return false;
        }
        notes.accept("maelstrom: compiling the edited files of the bench");
        Files.createFile(work.resolve(INCREMENTAL));
        return build.get().makeIn(work);
    }

    private void buildFully(UserOptions user, Path work) throws IOException, InterruptedException {
        String repository =
                user.environment()
                        .getOrDefault(
                                "JBANG_REPO",
                                user.environment().getOrDefault("HOME", System.getProperty("user.home"))
                                        + "/.m2/repository");
        Platform.requireEncodable(repository, "JBANG_REPO");
        List<String> options = List.of((COMPILER_OPTIONS + BenchJvm.hugePages()).split("\\s+"));
        Process compiler =
                user.java(
                                Stream.of(
                                        user.collector("Parallel"),
                                        options,
                                        List.of(
                                                lib.resolve("bench/BenchJar.java").toString(),
                                                lib.toString(),
                                                work.toString(),
                                                repository)))
                        .redirectInput(Platform.NULL_FILE)
                        .redirectOutput(Platform.NULL_FILE)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        if (compiler.waitFor() != 0) {
            throw new IOException("cannot build the bench");
        }
    }

    /**
     * Removes old builds, and old copies that app.java has unpacked, unless a command uses them: a soak can take all
     * night. Windows does not show the arguments of processes, but refuses to rename a folder that is in use.
     */
    private void prune() {
        String running =
                ProcessHandle.allProcesses()
                        .flatMap(process -> process.info().commandLine().stream())
                        .collect(Collectors.joining(" "));
        for (String kind : List.of("bench-", "installed-")) {
            for (Path old : siblings(kind).skip(KEPT_BUILDS).toList()) {
                Path removed = old.resolveSibling("building-" + old.getFileName());
                boolean isUsed = Pattern.compile(Pattern.quote(old.toString()) + "\\b").matcher(running).find();
                if (!isUsed && old.toFile().renameTo(removed.toFile())) {
                    FileTree.delete(removed);
                }
            }
        }
    }

    /** The newest first. */
    private Stream<Path> siblings(String prefix) {
        return FileTree.children(folder.getParent())
                .filter(each -> each.getFileName().toString().startsWith(prefix))
                .sorted(Comparator.comparingLong(each -> -each.toFile().lastModified()));
    }
}
