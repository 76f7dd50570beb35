package bench.launch;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;

/**
 * The folder in the cache that holds one version of the bench, built with one JDK. This class builds the bench there
 * when needed, and removes the folders of old versions.
 *
 * <p>For a clone of the repository, the folder has the compiled bench and its start-up archive. A package (made by
 * {@code maelstrom package}) is already compiled, as {@code lib/bench/bench.jar}, so its folder has only the archive.
 * Edits to the sources of a package have no effect until that jar is deleted.
 *
 * @param lib the project's folder {@code lib}, which has the sources
 * @param folder {@code bench-<checksum>} in the cache. It may not exist yet
 */
record BuildFolder(Path lib, Path folder) {

    /** The start of the name of a finished build's folder. */
    private static final String BUILD_PREFIX = "bench-";

    /** The start of the name of a folder into which {@code lib/bin/app.java} has unpacked the project. */
    private static final String INSTALLED_PREFIX = "installed-";

    /** The start of the name of a folder that is being built or deleted. The next build removes any that are left. */
    private static final String TEMPORARY_PREFIX = "building-";

    /** The file with the checksum of a build's jar. It is written last, so it shows that the build is complete. */
    private static final String CHECKSUM_FILE = "state";

    /** The empty file that marks an {@link IncrementalBuild}. */
    private static final String INCREMENTAL_MARKER = "incremental";

    /** How many of the newest builds stay in the cache. Each costs disk space, but may save building it again. */
    private static final int KEPT_BUILDS = 3;

    /** The free disk space that a build needs. */
    private static final int REQUIRED_MEGABYTES = 150;

    /**
     * The options of the JVM that compiles the bench. Most of what javac allocates stays alive until it ends, so these
     * keep garbage collections rare, and let each object be copied only once.
     */
    private static final List<String> COMPILER_JVM_OPTIONS =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:SweeperThreshold=60",
                    "-XX:MetaspaceSize=100m",
                    "-XX:MaxTenuringThreshold=0",
                    "-XX:InitialRAMPercentage=3",
                    "-XX:-UseAdaptiveSizePolicy");

    /** Returns the folder for the current version, named after the JDK and the paths, sizes and times of the files. */
    static BuildFolder of(Path lib, Path cache) throws IOException {
        Path packagedJar = lib.resolve("bench/bench.jar");
        Path root = Files.exists(packagedJar) ? packagedJar : lib.resolve("bench");
        CRC32 key = new CRC32();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path path : Stream.concat(files.sorted(), Stream.of(lib.resolve("Maelstrom.java"))).toList()) {
                File file = path.toFile();
                key.update((file + " " + file.length() + " " + file.lastModified()).getBytes());
            }
        }
        key.update((System.getProperty("java.home") + Runtime.version()).getBytes());
        return new BuildFolder(lib, cache.resolve(BUILD_PREFIX + key.getValue()));
    }

    /**
     * Builds the bench if it is missing or damaged, and returns the folder that contains its jar.
     *
     * @param mustBeFull whether to reject an {@link IncrementalBuild}, and compile all files
     * @param notes receives the lines that tell the user why the command has to wait
     */
    Path prepare(UserOptions user, boolean mustBeFull, Consumer<String> notes)
            throws IOException, InterruptedException {
        boolean isPackage = Files.exists(lib.resolve("bench/bench.jar"));
        if (isPackage) {
            if (Files.notExists(folder)) {
                Files.createDirectories(folder);
                removeOldFolders();
            }
            return lib.resolve("bench");
        }
        if (isReady(mustBeFull)) {
            return folder;
        }

        Path cache = Files.createDirectories(folder.getParent());
        try (FileChannel lockFile = openLock(cache.resolve("building.lock"))) {
            boolean hasLock = lockFile.tryLock() != null;
            if (!hasLock) {
                notes.accept("gossip-glomers: waiting for another command, which builds the bench");
                lockFile.lock();
            }
            if (!isReady(mustBeFull)) { // the other command may have built this very version
                build(user.forCache(), mustBeFull, notes);
                removeOldFolders();
            }
        }
        return folder;
    }

    /** Opens a file for locking. The operating system releases the lock when its holder ends, even by a kill. */
    static FileChannel openLock(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Whether this JVM runs from the folder's jar, and that jar is damaged. Any class may then fail to load. */
    boolean hasDamagedLauncher() {
        boolean runsFromJar = folder.resolve("bench.jar").toString().equals(System.getProperty("java.class.path"));
        return runsFromJar && !isIntact();
    }

    private boolean isReady(boolean mustBeFull) {
        if (mustBeFull && Files.exists(folder.resolve(INCREMENTAL_MARKER))) {
            return false;
        }
        return isIntact();
    }

    /** Whether the folder has a complete build whose jar still matches its checksum. */
    private boolean isIntact() {
        try {
            return Files.readString(folder.resolve(CHECKSUM_FILE)).equals(jarChecksum(folder));
        } catch (IOException e) {
            return false;
        }
    }

    private static String jarChecksum(Path build) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(build.resolve("bench.jar")));
        return Long.toString(checksum.getValue());
    }

    /** Builds the bench in a temporary folder, and then renames that folder. The caller must hold the lock. */
    private void build(UserOptions user, boolean mustBeFull, Consumer<String> notes)
            throws IOException, InterruptedException {
        siblingsNewestFirst(TEMPORARY_PREFIX).forEach(FileTree::delete); // left by commands that were killed
        Path cache = folder.getParent();
        if (!FileTree.hasRoom(cache, REQUIRED_MEGABYTES)) {
            throw new IOException(
                    "%s needs %d MB; set XDG_CACHE_HOME to a folder with more space"
                            .formatted(cache, REQUIRED_MEGABYTES));
        }

        SourceChecksums sources = SourceChecksums.of(lib);
        Path work = Files.createDirectory(folder.resolveSibling(TEMPORARY_PREFIX + ProcessHandle.current().pid()));
        try {
            boolean isBuilt = !mustBeFull && tryIncrementalBuild(sources, work, notes);
            if (!isBuilt) {
                notes.accept("maelstrom: building the bench (once; it can take a minute)");
                FileTree.delete(work);
                buildFully(user, Files.createDirectory(work));
            }

            FileTree.delete(work.resolve("classes"));
            sources.saveIn(work);
            Files.writeString(work.resolve(CHECKSUM_FILE), jarChecksum(work));
            FileTree.delete(folder); // not earlier, because a command may be using an incremental build in it
            Platform.move(work, folder);
        } finally {
            FileTree.delete(work);
        }
    }

    /** Compiles only the files that differ from an earlier build. Returns false if that is not enough. */
    private boolean tryIncrementalBuild(SourceChecksums sources, Path work, Consumer<String> notes) throws IOException {
        Optional<IncrementalBuild> build = planIncrementalBuild(sources);
        if (build.isEmpty()) {
            return false;
        }

        notes.accept("maelstrom: compiling the edited files of the bench");
        Files.createFile(work.resolve(INCREMENTAL_MARKER));
        return build.get().buildIn(work);
    }

    /** Plans a build on the newest intact one that allows it. The very newest may be of another checkout. */
    private Optional<IncrementalBuild> planIncrementalBuild(SourceChecksums sources) throws IOException {
        for (Path earlier : siblingsNewestFirst(BUILD_PREFIX).toList()) {
            if (new BuildFolder(lib, earlier).isIntact()) {
                Optional<IncrementalBuild> build = IncrementalBuild.after(earlier, lib, sources);
                if (build.isPresent()) {
                    return build;
                }
            }
        }
        return Optional.empty();
    }

    /** Compiles all files, by running {@code BenchJar.java} in a JVM of its own. */
    private void buildFully(UserOptions user, Path work) throws IOException, InterruptedException {
        Path userHome = Platform.userHome(user.environment());
        String repository = user.environment().getOrDefault("JBANG_REPO", userHome + "/.m2/repository");
        Platform.requireEncodable(repository, "JBANG_REPO");

        List<String> arguments = new ArrayList<>(user.collectorOption("Parallel"));
        arguments.addAll(COMPILER_JVM_OPTIONS);
        arguments.add(lib.resolve("bench/BenchJar.java").toString());
        arguments.addAll(List.of(lib.toString(), work.toString(), repository));
        ProcessBuilder compiler = user.javaProcess(arguments);
        compiler.redirectInput(Platform.NULL_FILE)
                .redirectOutput(Platform.NULL_FILE)
                .redirectError(ProcessBuilder.Redirect.INHERIT);

        int status = compiler.start().waitFor();
        if (status != 0) {
            throw new IOException("cannot build the bench");
        }
    }

    /**
     * Removes old builds and old unpacked copies of the project, except those that a command is using: a soak test can
     * run all night.
     */
    private void removeOldFolders() {
        String commandLines =
                ProcessHandle.allProcesses()
                        .flatMap(process -> process.info().commandLine().stream())
                        .collect(Collectors.joining(" "));
        for (String prefix : List.of(BUILD_PREFIX, INSTALLED_PREFIX)) {
            for (Path old : siblingsNewestFirst(prefix).skip(KEPT_BUILDS).toList()) {
                removeUnlessInUse(old, commandLines);
            }
        }
    }

    private static void removeUnlessInUse(Path old, String commandLines) {
        boolean isInUse = Pattern.compile(Pattern.quote(old.toString()) + "\\b").matcher(commandLines).find();
        if (isInUse) {
            return;
        }

        // Windows does not show the arguments of processes, but it refuses to rename a folder that is in use.
        Path renamed = old.resolveSibling(TEMPORARY_PREFIX + old.getFileName());
        boolean isRenamed = old.toFile().renameTo(renamed.toFile());
        if (isRenamed) {
            FileTree.delete(renamed);
        }
    }

    /** Returns the folders in the cache whose names begin with this prefix. */
    private Stream<Path> siblingsNewestFirst(String prefix) {
        return FileTree.children(folder.getParent())
                .filter(sibling -> sibling.getFileName().toString().startsWith(prefix))
                .sorted(Comparator.comparingLong(sibling -> -sibling.toFile().lastModified()));
    }
}
