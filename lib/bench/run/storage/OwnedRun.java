package bench.run.storage;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.workload.Workloads;

/**
 * A stored run that the bench may delete. It deletes only files that it wrote, where it wrote them. So a run that was
 * renamed or moved, or in which a file was added or edited, belongs to the user as a whole.
 */
public final class OwnedRun {

    /** Has the run's place, and then the checksum and name of each file. Killed and older runs have none. */
    private static final String MANIFEST = ".written";

    /** The folders beside those of the workloads: for the test kit, and for scenarios that name no workload. */
    private static final Set<String> OTHER_GROUPS = Set.of("junit", "own");

    private static final Pattern FOLDER_NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}(Z|[-+]\\d{4})?");

    /** What the bench and upstream Maelstrom write during a test. */
    private static final PathMatcher WRITTEN =
            glob(
                    "history.edn",
                    "history.txt",
                    "jepsen.log",
                    "journal.jsonl",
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

    /** What later commands of the bench write, too. */
    private static final PathMatcher REWRITTEN = glob("report.html", ".best-of-*", ".disposable-*", MANIFEST);

    private final Path folder;

    /** Each folder comes after its files. */
    private final List<Path> files;

    private OwnedRun(Path folder, List<Path> files) {
        this.folder = folder;
        this.files = files;
    }

    private static PathMatcher glob(String... patterns) {
        return FileSystems.getDefault().getPathMatcher("glob:{" + String.join(",", patterns) + "}");
    }

    private static String placeOf(Path folder) {
        return folder.getParent().getFileName() + "/" + folder.getFileName();
    }

    /** Records what the bench has written into a run's folder. Later changes are the user's. */
    public static void writeManifest(Path folder) throws IOException {
        List<String> lines = new ArrayList<>(List.of(placeOf(folder)));
        for (Path file : filesIn(folder)) {
            if (WRITTEN.matches(folder.relativize(file))) {
                lines.add(entry(folder, file));
            }
        }
        Files.write(folder.resolve(MANIFEST), lines);
    }

    private static String entry(Path folder, Path file) throws IOException {
        CRC32 checksum = new CRC32();
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file)) {
            try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
        return "%08x %s".formatted(checksum.getValue(), Platform.relative(folder, file));
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> walk = Files.walk(folder)) {
            return walk.toList().reversed();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Whether a run has the place and the name that the bench gave it. */
    public static boolean isInPlace(Path folder) {
        try {
            return Files.readAllLines(folder.resolve(MANIFEST)).contains(placeOf(folder));
        } catch (IOException noManifest) {
            String group = folder.getParent().getFileName().toString();
            return FOLDER_NAME.matcher(folder.getFileName().toString()).matches()
                    && (Workloads.names().contains(group) || OTHER_GROUPS.contains(group));
        }
    }

    /** Empty if the run belongs to the user, or cannot be read. */
    public static Optional<OwnedRun> at(Path folder) {
        if (!isInPlace(folder)) {
            return Optional.empty();
        }
        try {
            Set<String> manifest =
                    Files.exists(folder.resolve(MANIFEST))
                            ? Set.copyOf(Files.readAllLines(folder.resolve(MANIFEST)))
                            : Set.of();
            List<Path> files = filesIn(folder);
            for (Path file : files) {
                if (!isUnchanged(folder, file, manifest)) {
                    return Optional.empty();
                }
            }
            return Optional.of(new OwnedRun(folder, files));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Without a manifest, only the name of a file can tell. */
    private static boolean isUnchanged(Path folder, Path file, Set<String> manifest) throws IOException {
        Path name = folder.relativize(file);
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                || REWRITTEN.matches(name)
                || FileTree.isFinderFile(file)) {
            return true;
        } else if (!manifest.isEmpty()) {
            return manifest.contains(entry(folder, file));
        }
        return WRITTEN.matches(name)
                && (!name.startsWith("node-logs") || name.getFileName().toString().matches("n\\d+\\.log"));
    }

    public Path folder() {
        return folder;
    }

    /** Deletes the run, and the bench's links to it. */
    public void delete() {
        files.forEach(file -> file.toFile().delete());
        Stream.of("latest", "../latest", "../current")
                .map(folder::resolveSibling)
                .filter(link -> Files.isSymbolicLink(link) && Files.notExists(link))
                .forEach(FileTree::delete);
    }

    /** Makes the run smaller. Its history, results and report stay. */
    public void deleteJournalAndLogs() {
        files.stream()
                .filter(file ->
                        file.equals(folder.resolve("journal.jsonl")) || file.startsWith(folder.resolve("node-logs")))
                .forEach(file -> file.toFile().delete());
    }
}
