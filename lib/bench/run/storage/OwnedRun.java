package bench.run.storage;

import module java.base;
import bench.base.io.FileTree;
import bench.workload.Workloads;

/**
 * A stored run that the bench may delete. It deletes only files that it wrote, where it wrote them. So a run that was
 * renamed or moved, or in which a file was added or edited, belongs to the user as a whole.
 */
public final class OwnedRun {

    /** Says where the bench wrote a run, and by its time when it last did. Unfinished and older runs have none. */
    static final String STAMP = ".written";

    /** The folders beside those of the workloads: for the test kit, and for scenarios that name no workload. */
    private static final Set<String> OTHER_GROUPS = Set.of("junit", "own");

    private static final Pattern FOLDER_NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}(Z|[-+]\\d{4})?");

    /** What the bench and upstream Maelstrom write during a test. */
    private static final PathMatcher WRITTEN = glob("history.edn", "history.txt", "jepsen.log", "journal.jsonl",
            "maelstrom.log", "results.edn", "results.json", "stories.edn", "test.edn", "warning.txt", "why.json",
            "test.scenario", "failing.scenario", "shrunk.scenario", "node-logs/*.log", "disks/**",
            "test.jepsen", "net-journal/*.fressian", "messages.svg", "timeline.html", "rate.png", "latency-raw.png",
            "latency-quantiles.png", "elle/**", "independent/**", "orders/*.svg", "unseen.png", "*realtime-lag**.png",
            "consume-counts.edn");

    /** What later commands of the bench write, too. */
    private static final PathMatcher REWRITTEN = glob("report.html", ".best-of-*", ".disposable-*", STAMP);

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

    static String placeOf(Path folder) {
        return folder.getParent().getFileName() + "/" + folder.getFileName();
    }

    /** Whether a run has the place and the name that the bench gave it. */
    public static boolean isInPlace(Path folder) {
        try {
            return Files.readString(folder.resolve(STAMP)).equals(placeOf(folder));
        } catch (IOException noStamp) {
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
        try (Stream<Path> walk = Files.walk(folder)) {
            List<Path> files = walk.toList().reversed();
            for (Path file : files) {
                if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) && !isUnchanged(folder, file)) {
                    return Optional.empty();
                }
            }
            return Optional.of(new OwnedRun(folder, files));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static boolean isUnchanged(Path folder, Path file) throws IOException {
        Path name = folder.relativize(file);
        Path stamp = folder.resolve(STAMP);
        boolean isNewer = Files.exists(stamp) && Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS)
                .compareTo(Files.getLastModifiedTime(stamp)) > 0;
        return REWRITTEN.matches(name) || WRITTEN.matches(name) && !isNewer;
    }

    public Path folder() {
        return folder;
    }

    /** Deletes the run, and the bench's links to it. */
    public void delete() {
        files.forEach(file -> file.toFile().delete());
        Stream.of("latest", "../latest", "../current").map(folder::resolveSibling)
                .filter(link -> Files.isSymbolicLink(link) && Files.notExists(link)).forEach(FileTree::delete);
    }

    /** Makes the run smaller. Its history, results and report stay. */
    public void deleteJournalAndLogs() {
        files.stream().filter(file -> file.equals(folder.resolve("journal.jsonl"))
                || file.startsWith(folder.resolve("node-logs"))).forEach(file -> file.toFile().delete());
    }
}
