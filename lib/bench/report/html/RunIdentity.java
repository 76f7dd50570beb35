package bench.report.html;

import module java.base;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.run.storage.Store;

/**
 * Tells the heading of a report which run it shows, which other runs its test has stored, and how the test has ended.
 *
 * <p>A page that is opened from a file cannot look into the store, and the page of a whole run is written before there
 * is a shrunk run to link to, or a verdict of the test. So this data has an element of its own, which {@link
 * #updateAll} replaces later.
 */
public final class RunIdentity {

    /** Matches the JSON in that element. No JSON of the page has a {@code <}, so a user's text cannot imitate it. */
    private static final Pattern CONTENT = Pattern.compile("(<script type=\"application/json\" id=\"identity\">)[^<]*");

    private RunIdentity() {}

    /** Brings the headings of all reports of a test up to date, given any of its runs. */
    public static void updateAll(StoredRun anyRun) throws IOException {
        for (RunSummary summary : new RunSummary(anyRun).runsOfTest()) {
            Path folder = summary.run().folder();
            Optional<Path> report = Store.findReport(folder);
            if (report.isPresent()) {
                AtomicFile.write(report.get(), insert(folder, Files.readString(report.get())));
            }
        }
    }

    /** Returns a page, or its beginning, with the identity of the run in this folder. */
    static String insert(Path folder, String page) {
        String json = Json.write(of(new StoredRun(folder))).replace("<", "\\u003c");
        return CONTENT.matcher(page).replaceFirst("$1" + Matcher.quoteReplacement(json));
    }

    private static Map<Keyword, Object> of(StoredRun run) {
        RunSummary summary = new RunSummary(run);
        List<Map<Keyword, Object>> runsOfTest = new ArrayList<>();
        for (RunSummary each : summary.runsOfTest()) {
            Map<Keyword, Object> fields = each.toBriefMap();
            fields.put(Keyword.of("hasReport"), each.run().equals(run) || each.run().has(Store.REPORT));
            runsOfTest.add(fields);
        }
        boolean hasLogs = FileTree.size(run.folder().resolve(Store.NODE_LOGS)) > 0;
        return Keyword.map(
                "folder",
                run.place(),
                "level",
                summary.attemptedLevel().orElse(null),
                "hasLogs",
                hasLogs,
                "runs",
                runsOfTest);
    }
}
