package bench.run.storage;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.workload.Workloads;

/**
 * A run in {@code store/} that the bench owns, and therefore may delete.
 *
 * <p>The bench deletes only files that it wrote, where it wrote them. So a run that was renamed or moved, or in which a
 * file was added or edited, belongs to the user as a whole. To recognize that, the bench leaves a manifest in each
 * run's folder. Its first line is the run's place, such as {@code echo/20250101T120000.000}, and each further line has
 * the checksum and the name of a file. Killed runs and runs of older releases have no manifest, and are recognized by
 * the names of their folders and files.
 */
public final class OwnedRun {

    private static final String MANIFEST = ".written";

    /** The folders in {@code store/} that are named after no workload: for the test kit, and for custom scenarios. */
    private static final Set<String> NON_WORKLOAD_FOLDERS = Set.of("junit", "own");

    /** The name of a run's folder: a timestamp such as {@code 20250101T120000.000}, perhaps with a time zone. */
    private static final Pattern RUN_FOLDER_NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}(Z|[-+]\\d{4})?");

    /** The usual name of a node's log, such as {@code n0.log}. */
    private static final Pattern NODE_LOG_NAME = Pattern.compile("n\\d+\\.log");

    /** The symbolic links that may point to a run, relative to the folder of its workload. */
    private static final List<String> LINKS = List.of("latest", "../latest", "../current");

    /** The files that the bench and upstream Maelstrom write during a test. */
    private static final PathMatcher WRITTEN_BY_TEST =
            glob(
                    "history.edn",
                    "history.txt",
                    "jepsen.log",
                    Store.JOURNAL,
                    "maelstrom.log",
                    "results.edn",
                    "results.json",
                    "stories.edn",
                    "test.edn",
                    "warning.txt",
                    "why.json",
                    "profile.json",
                    "trace.edn",
                    "trace.txt",
                    "shrunk-trace.txt",
                    "test.scenario",
                    "failing.scenario",
                    "shrunk.scenario",
                    "node-logs/*.log",
                    "disks/**",
                    Store.WORKLOAD + "/**",
                    "test.jepsen",
                    "net-journal/*.fressian",
                    "messages.svg",
                    "timeline.html",
                    "rate.png",
                    "latency-raw.png",
                    "latency-quantiles.png",
                    "elle/**",
                    "independent/**",
                    "orders/*.svg",
                    "unseen.png",
                    "*realtime-lag**.png",
                    "consume-counts.edn");

    /** The files that later commands of the bench write or change. Their content is not checked. */
    private static final PathMatcher WRITTEN_LATER =
            glob(Store.REPORT, TestVerdict.FILE, ".best-of-*", ".disposable-*", MANIFEST);

    private final Path folder;

    /** The run's files and folders. Each folder comes after its content, so they can be deleted in this order. */
    private final List<Path> files;

    private OwnedRun(Path folder, List<Path> files) {
        this.folder = folder;
        this.files = files;
    }

    /** Returns the run in this folder if the bench owns it. Empty if it belongs to the user, or cannot be read. */
    public static Optional<OwnedRun> ifOwned(Path folder) {
        if (!isAtOriginalPath(folder)) {
            return Optional.empty();
        }
        try {
            Set<String> manifest = readManifest(folder);
            List<Path> files = listDeepestFirst(folder);
            for (Path file : files) {
                if (!isOwned(folder, file, manifest)) {
                    return Optional.empty();
                }
            }
            return Optional.of(new OwnedRun(folder, files));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether a run still has the place and the name that the bench gave it. */
    public static boolean isAtOriginalPath(Path folder) {
        try {
            return Files.readAllLines(folder.resolve(MANIFEST)).contains(placeOf(folder));
        } catch (IOException noManifest) {
            if (!RUN_FOLDER_NAME.matcher(folder.getFileName().toString()).matches()) {
                return false;
            }
            String parentName = folder.getParent().getFileName().toString();
            boolean isOfWorkloadFile = Files.isDirectory(folder.resolve(Store.WORKLOAD));
            return isOfWorkloadFile
                    || Workloads.names().contains(parentName)
                    || NON_WORKLOAD_FOLDERS.contains(parentName);
        }
    }

    /** Whether a file of a run is the bench's, and was neither added nor edited by the user. */
    private static boolean isOwned(Path folder, Path file, Set<String> manifest) throws IOException {
        Path name = folder.relativize(file);
        boolean isFolder = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
        if (isFolder || WRITTEN_LATER.matches(name) || FileTree.isFinderFile(file)) {
            return true;
        }
        if (!manifest.isEmpty()) {
            return manifest.contains(manifestLine(folder, file));
        }

        // Without a manifest, only the name of the file can tell.
        if (name.startsWith("node-logs") && !NODE_LOG_NAME.matcher(name.getFileName().toString()).matches()) {
            return false;
        }
        return WRITTEN_BY_TEST.matches(name);
    }

    public Path folder() {
        return folder;
    }

    /** Deletes the run, and the bench's links to it. A file that cannot be deleted is skipped. */
    public void delete() {
        files.forEach(file -> file.toFile().delete());
        for (String name : LINKS) {
            Path link = folder.resolveSibling(name);
            boolean isDangling = Files.isSymbolicLink(link) && Files.notExists(link);
            if (isDangling) {
                FileTree.delete(link);
            }
        }
    }

    /** Deletes the largest parts of the run. Its history, results and report stay. */
    public void deleteJournalAndLogs() {
        Path journal = folder.resolve(Store.JOURNAL);
        Path logs = folder.resolve("node-logs");
        for (Path file : files) {
            if (file.equals(journal) || file.startsWith(logs)) {
                file.toFile().delete();
            }
        }
    }

    /** Records what the bench has written into a run's folder. Later changes are the user's. */
    public static void writeManifest(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(placeOf(folder));
        for (Path file : listDeepestFirst(folder)) {
            if (WRITTEN_BY_TEST.matches(folder.relativize(file))) {
                lines.add(manifestLine(folder, file));
            }
        }
        Files.write(folder.resolve(MANIFEST), lines);
    }

    /** Returns the lines of a run's manifest; none if the run has no manifest. */
    private static Set<String> readManifest(Path folder) throws IOException {
        Path manifest = folder.resolve(MANIFEST);
        return Files.exists(manifest) ? Set.copyOf(Files.readAllLines(manifest)) : Set.of();
    }

    private static String placeOf(Path folder) {
        return folder.getParent().getFileName() + "/" + folder.getFileName();
    }

    /** Returns a file's CRC-32 and relative name. The checksum of a folder, a link or an unreadable file is 0. */
    private static String manifestLine(Path folder, Path file) throws IOException {
        CRC32 checksum = new CRC32();
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file)) {
            try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
        return "%08x %s".formatted(checksum.getValue(), Platform.relative(folder, file));
    }

    /** Returns a folder and everything in it, with each folder after its content. */
    private static List<Path> listDeepestFirst(Path folder) throws IOException {
        try (Stream<Path> walk = Files.walk(folder)) {
            return walk.toList().reversed();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static PathMatcher glob(String... patterns) {
        return FileSystems.getDefault().getPathMatcher("glob:{" + String.join(",", patterns) + "}");
    }
}
