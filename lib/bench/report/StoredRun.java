package bench.report;

import module java.base;

import bench.base.Context;
import bench.base.io.FileTree;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.html.Headline;
import bench.report.html.Report;
import bench.run.result.RunResult;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;

/** The folder of a run that ended some time ago, on whichever engine: what it says of itself. */
public record StoredRun(Path folder) {

    /** The folder of a store that has the runs of failed JUnit tests, in place of the name of a workload. */
    public static final String JUNIT_FOLDER = "junit";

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

    /** The runs of the same workload that began before the time in this name of a run, newest first. */
    List<StoredRun> before(String name) {
        Path limit = folder.resolveSibling(name);
        return newestFirst(folders(folder.getParent()).filter(other -> other.compareTo(limit) < 0));
    }

    /** The runs of the same workload from the one with this name on, in any order. */
    Stream<StoredRun> since(String name) {
        return FileTree.children(folder.getParent())
                .filter(other -> other.getFileName().toString().compareTo(name) >= 0)
                .filter(StoredRun::isVisibleFolder).map(StoredRun::new);
    }

    private static List<StoredRun> newestFirst(Stream<Path> folders) {
        return folders.map(StoredRun::new).sorted(Comparator.comparing(StoredRun::name).reversed()).toList();
    }

    /** None if nobody may look into this one. */
    private static Stream<Path> folders(Path folder) {
        return FileTree.children(folder).filter(StoredRun::isVisibleFolder);
    }

    /** Neither a link nor a hidden folder, in which the real Maelstrom works. */
    private static boolean isVisibleFolder(Path file) {
        return Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) && !file.getFileName().toString().startsWith(".");
    }

    public String workload() {
        return folder.getParent().getFileName().toString();
    }

    /** The name of the folder: when the run began. */
    public String name() {
        return folder.getFileName().toString();
    }

    /** The path of the folder inside its store, such as {@code echo/20250101T120000.000}. */
    public String place() {
        return workload() + "/" + name();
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
    public void report(Context.Installation bench, EdnMap results, Explanations findings, Recording recording,
                       Run recorded) throws IOException {
        ExplanationFile.write(folder, findings);
        Headline headline = new Headline(workload(), StoredCommand.read(folder), results, findings);
        Report.ofRecording(folder, headline, recorded, recording).write(bench.build());
        OwnedRun.writeManifest(folder);
    }

    /** Makes its {@code report.html} again. */
    public Path report(Context.Installation bench) throws IOException {
        Headline headline = new Headline(workload(), StoredCommand.read(folder), readableResults(), findings());
        return Report.ofJournalFile(folder, headline, Recording.MAX_TEXT_BYTES).write(bench.build());
    }

    /** What went wrong. If that cannot be told, a finding says so. */
    public Explanations findings() throws IOException {
        Explanations stored = ExplanationFile.read(folder);
        EdnMap results = readableResults();
        if (!results.isEmpty()) {
            return has(ExplanationFile.NAME) ? stored : ExplanationFile.ofMaps(results.get("stories")); // an old run
        }
        return !stored.errors().isEmpty() ? stored
                : Explanations.of(List.of(Finding.of(has("results.edn") ? Code.DAMAGED_RESULTS : Code.NO_RESULTS)));
    }

    /** Whether another run ends like this one, and shares an anomaly with it if the stored findings name any. */
    public boolean failsLike(RunResult other) throws IOException {
        List<String> anomalies = findings().errors().stream().map(Explanation::finding)
                .filter(error -> error.kind() == Finding.Kind.VIOLATION || error.kind() == Finding.Kind.HANG)
                .map(Finding::code).filter(code -> !code.isEmpty()).toList();
        boolean sharesAnomaly = anomalies.isEmpty() || !Collections.disjoint(anomalies, other.reason().anomalies());
        return ending().equals(Optional.of(other.ending())) && sharesAnomaly;
    }

    /** Nothing if {@code results.edn} is missing or damaged, as after a full disk. */
    public EdnMap readableResults() {
        try {
            return results();
        } catch (IOException | IllegalArgumentException e) {
            return EdnMap.NONE;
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
        return has(WARNING) ? results.with(RunReport.WARNING, Files.readString(folder.resolve(WARNING)).strip())
                : results;
    }
}
