package bench.report;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.check.Status;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.report.html.Report;
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;

/** The folder of a run that ended some time ago, on whichever engine: what it says of itself. */
public record StoredRun(Path folder) {

    /** Has the warning of a run on the real Maelstrom, whose {@code results.edn} is Maelstrom's own. */
    private static final String WARNING = "warning.txt";

    /** All runs of a store, newest first. A run's folder is named after its time. */
    public static List<StoredRun> allIn(Path store) {
        return newestFirst(folders(store).flatMap(StoredRun::folders));
    }

    /**
     * The last run that came to an end. {@code store/latest} leads there, unless the store was copied without its
     * links, or its file system has none.
     */
    public static Optional<StoredRun> latest(Path store) throws IOException {
        Path link = store.resolve("latest");
        return Files.isSymbolicLink(link) && Files.exists(link) ? Optional.of(new StoredRun(link.toRealPath()))
                : allIn(store).stream().filter(run -> run.name().matches("\\d{8}T.*") && run.isComplete()).findFirst();
    }

    /** The runs of the same workload that began before this one, newest first. */
    List<StoredRun> before() {
        return newestFirst(folders(folder.getParent()).filter(other -> other.compareTo(folder) < 0));
    }

    private static List<StoredRun> newestFirst(Stream<Path> folders) {
        return folders.map(StoredRun::new).sorted(Comparator.comparing(StoredRun::name).reversed()).toList();
    }

    /** Neither links nor hidden folders, in which the real Maelstrom works. None if nobody may look into this one. */
    private static Stream<Path> folders(Path folder) {
        return FileTree.children(folder).filter(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                .filter(file -> !file.getFileName().toString().startsWith("."));
    }

    public String workload() {
        return folder.getParent().getFileName().toString();
    }

    /** The name of the folder: when the run began. */
    public String name() {
        return folder.getFileName().toString();
    }

    public boolean has(String file) {
        return Files.exists(folder.resolve(file));
    }

    /** Whether the test came to its end; otherwise it was interrupted, or is not over. */
    public boolean isComplete() {
        return has("history.edn");
    }

    /** Empty if it has not come to its end. Results that cannot be read count as broken: a full disk leaves such. */
    public Optional<Status> ending() {
        if (!has("results.edn")) {
            return isComplete() ? Optional.of(Status.BROKEN) : Optional.empty();
        }
        try {
            return Optional.of(Status.of(results()));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(Status.BROKEN);
        }
    }

    /** Writes down what went wrong in a run that has just ended, and makes its report. */
    public void report(Context.Installation bench, FinishedRun run, Recording recording, Stories stories)
            throws IOException {
        Findings all = run.findings().and(incompleteness(recording));
        all.write(folder);
        Report.write(bench.build(), folder, new FinishedRun(run.workload(), run.command(), run.results(), all),
                stories.run, recording);
        Store.stamp(folder);
    }

    /** A note if not all events of a run could be kept. */
    public static List<Finding> incompleteness(Recording recording) {
        return recording.failure().stream().map(failure -> Finding.note("The journal is incomplete: the report may "
                + "lack messages, and explanations may miss them. It could not be written: " + Store.reason(failure)
                + ".")).toList();
    }

    /** Makes its {@code report.html} again. */
    public Path report(Context.Installation bench) throws IOException {
        return Report.write(bench.build(), folder, read().of(StoredCommand.read(folder)));
    }

    /** Reads how the run ended, and why, but not what was run. If that cannot be told, its story says so. */
    public FinishedRun read() throws IOException {
        Findings findings = Findings.read(folder);
        if (has("results.edn") && ending().filter(Status.BROKEN::equals).isEmpty()) {
            EdnMap results = results();
            return new FinishedRun(workload(), results,
                    has(Findings.FILE) ? findings : Findings.ofMaps(results.get("stories"))); // as in an old run
        }
        Story unreadable = Story.broken(has("results.edn") ? "Its results.edn is damaged." : "It has no results.edn.");
        return new FinishedRun(workload(), EdnMap.NONE, !findings.explanations().isEmpty() ? findings
                : Findings.of(Finding.error(Finding.Kind.BREAKDOWN, unreadable)));
    }

    /** The same without a word on what is missing. A full disk leaves half a file, and the verdict may be known. */
    public FinishedRun asFarAsItIsReadable() {
        return new FinishedRun(workload(), orElse(EdnMap.NONE, this::results),
                orElse(Findings.NONE, () -> Findings.read(folder)));
    }

    private static <T> T orElse(T otherwise, Callable<? extends T> reader) {
        try {
            return reader.call();
        } catch (Exception e) { // a damaged file may break its reader in any way
            return otherwise;
        }
    }

    /** Writes down what a valid run leaves open, if there is anything. */
    public void warn(String warning) throws IOException {
        if (!warning.isEmpty()) {
            Files.writeString(folder.resolve(WARNING), warning + "\n");
        }
    }

    /** What {@code results.edn} says, and the warning, wherever it stands. */
    EdnMap results() throws IOException {
        EdnMap results = Store.read(folder.resolve("results.edn"));
        return has(WARNING) ? results.with(FinishedRun.WARNING, Files.readString(folder.resolve(WARNING)).strip())
                : results;
    }
}
