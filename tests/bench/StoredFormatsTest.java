import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Version;
import bench.check.Status;
import bench.cli.compare.Comparison;
import bench.cli.compare.ComparisonTable;
import bench.course.ProgressFiles;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.report.html.Headline;
import bench.report.html.StoreServer;
import bench.run.result.LimitStop;
import bench.search.seeds.Ledger;
import bench.search.seeds.LedgerFile;
import bench.search.seeds.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What earlier releases stored opens whole, and what a newer one has stored is refused, never damaged. No node runs
 * here: {@code StoredFailuresTest} replays the stored failures.
 */
@Tag("quick")
class StoredFormatsTest {

    @TempDir private Path folder;

    /** Copies the runs of a format into {@code store/}, and returns them, newest first. */
    private List<StoredRun> runs(String format) throws IOException {
        return StoredRun.allIn(StoredFiles.copy("runs/" + format, folder.resolve("store")));
    }

    /** Runs a command, checks its exit status, and returns its output. Its browser opens nothing. */
    private String outputOf(int status, String... command) {
        Shell.Result result = MaelstromCommand.run(Shell.in(folder).with("BROWSER", "true"), command);
        assertEquals(status, result.status(), result::toString);
        return result.out();
    }

    /** Returns the page that {@code maelstrom report} makes of a run. */
    private String reportOf(StoredRun run) throws IOException {
        outputOf(0, "report", run.folder().toString());
        return Files.readString(run.folder().resolve("report.html"));
    }

    /** Returns the data of the index page of {@code maelstrom serve}. */
    private JsonNode servedIndex() throws IOException {
        try (StoreServer server = new StoreServer(folder.resolve("store"), "localhost", 0, List.of());
                InputStream index = server.address().resolve("runs.json").toURL().openStream()) {
            return JsonMapper.shared().readTree(index);
        }
    }

    private static String verdicts(JsonNode runs) {
        return runs.valueStream().map(run -> run.required("verdict").asString()).collect(Collectors.joining(" "));
    }

    private static List<String> stories(StoredRun run) throws IOException {
        return run.findings().errors().stream().map(story -> story.title()).toList();
    }

    private static void replace(Path file, String old, String now) throws IOException {
        String text = Files.readString(file);
        assertTrue(text.contains(old), text);
        Files.writeString(file, text.replace(old, now));
    }

    // ---- runs ----

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    history-only,        invalid
                    unversioned,         invalid invalid
                    trace-without-flow,  invalid
                    simulator-4,         invalid
                    power-loss,          invalid
                    simulator-6,         invalid invalid valid
                    workload-file,       invalid
                    sessions,            invalid
                    provenance,          invalid invalid
                    repeats-after-loss,  valid
                    test-verdict,        valid
                    byte-limit,          unknown
                    """)
    void runsAreListedAndServedAndCanBeCleaned(String format, String verdicts) throws IOException {
        runs(format);
        assertEquals(verdicts, verdicts(JsonMapper.shared().readTree(outputOf(0, "runs", "--json"))));

        JsonNode served = servedIndex().required("runs");
        assertEquals(verdicts, verdicts(served));
        for (JsonNode run : served) {
            assertTrue(run.required("trouble").isNull(), run::toString);
        }

        outputOf(0, "clean", "--keep", "0");
        assertEquals(List.of(), StoredRun.allIn(folder.resolve("store")));
    }

    @Test
    void aProfileKeepsItsRepeatsAfterALoss() throws IOException {
        Profile profile = ProfileFile.read(runs("repeats-after-loss").getFirst().folder()).orElseThrow();
        assertEquals(1, profile.messages().stream().mapToLong(Profile.Row::afterLoss).sum());
    }

    @Tag("real")
    @Test
    void unversionedRunsKeepTheirVerdictsAndStories() throws IOException {
        List<StoredRun> runs = runs("unversioned");
        assertEquals(2, runs.size());
        assertEquals(List.of("8 is lost."), stories(runs.getFirst()));
        assertEquals(List.of("6 is lost."), stories(runs.getLast()));
        for (StoredRun run : runs) {
            assertEquals(Optional.of(Status.INVALID), run.ending());
            String page = reportOf(run);
            assertTrue(page.contains("is lost."), "the stories are in the page");
        }
    }

    @Test
    void aRunWithoutAJournalKeepsItsResults() throws IOException {
        List<StoredRun> runs = runs("history-only");
        assertEquals(1, runs.size());
        assertEquals(Optional.of(Status.INVALID), runs.getFirst().ending());
        Headline headline = new Headline("", Optional.empty(), runs.getFirst().readableResults(), Explanations.NONE);
        assertTrue(headline.facts().getFirst().value().contains("17"));
    }

    /** For a while, the stories stood among the results, and {@code why.json} had no sentence. */
    @Tag("real")
    @Test
    void olderPlacesAreReadToo() throws IOException {
        StoredRun run = runs("unversioned").getFirst();
        Path stories = run.folder().resolve("stories.edn");
        replace(run.folder().resolve("results.edn"), "{:stats", "{:stories " + Files.readString(stories) + ", :stats");
        Files.delete(stories);
        replace(run.folder().resolve("why.json"), "\"sentence\" : \"At 0.002 s, when ", "\"step\" : \"");
        assertEquals(List.of("8 is lost."), stories(run));
        String page = reportOf(run);
        assertTrue(
                page.contains("8 is lost.") && page.contains("\"sentence\":\"At 0.002 s, when the message from n0"),
                "the page has both");
    }

    @Tag("real")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    trace-without-flow,  8,   new News(request.message())
                    simulator-4,         6,   new News(request.message())
                    power-loss,          7,   the file wal has lost 3 of 3 bytes
                    simulator-6,         10,  sum += 100;
                    """)
    void aFailureKeepsItsTraceAndItsProfile(String format, int steps, String textOfTrace) throws IOException {
        StoredRun run = runs(format).getFirst();
        assertEquals(steps, run.findings().firstTrace().steps().size());
        assertTrue(ProfileFile.read(run.folder()).orElseThrow().operations() > 0);
        assertTrue(reportOf(run).contains(textOfTrace), "the trace is in the page");
    }

    @Tag("real")
    @Test
    void aPassKeepsItsTrace() throws IOException {
        StoredRun run = runs("simulator-6").getLast();
        assertEquals(5, ExplanationFile.readPass(run.folder()).orElseThrow().trace().steps().size());
        assertTrue(reportOf(run).contains("\"pass\":{"), "the trace is in the page");
    }

    @Tag("real")
    @Test
    void aRunKeepsTheAnswerOfWhy() throws IOException {
        StoredRun run = runs("simulator-6").get(1);
        JsonNode why = JsonMapper.shared().readTree(run.folder().resolve("why.json"));
        assertTrue(reportOf(run).contains("\"sentence\":" + why.required("sentence")), "the answer is in the page");
    }

    @Tag("real")
    @Test
    void aShrunkRunKeepsItsLevelAndItsWholeRun() throws IOException {
        List<StoredRun> runs = runs("provenance");
        String page = reportOf(runs.getFirst());
        assertTrue(page.contains("maelstrom hint 3c"), "the hint names the level");
        assertTrue(page.contains("\"wholeRun\":\"" + runs.getLast().place()), "the link is in the page");
    }

    @Test
    void aRunKeepsTheVerdictOfItsTest() throws IOException {
        runs("test-verdict");
        assertEquals("invalid", servedIndex().at("/runs/0/testVerdict").asString());

        String table = outputOf(0, "runs");
        assertTrue(table.matches("(?s).*test verdict +run verdict.* invalid +valid .*"), table);
        List<String> csv = outputOf(0, "runs", "--csv").lines().toList();
        assertTrue(csv.getFirst().endsWith(",kind,testVerdict") && csv.getLast().endsWith(",invalid"), csv::toString);
    }

    @Test
    void aRunStoppedAtItsLimitOnBytesSaysSo() throws IOException {
        LimitStop stop = LimitStop.inResults(runs("byte-limit").getFirst().readableResults()).orElseThrow();
        assertEquals(LimitStop.Limit.BYTES, stop.limit());
    }

    @Test
    void aManifestStillProtectsAnEditedRun() throws IOException {
        StoredRun edited = runs("simulator-6").getFirst();
        Files.writeString(edited.folder().resolve("trace.txt"), "my note", StandardOpenOption.APPEND);
        outputOf(0, "clean", "--keep", "0");
        assertEquals(List.of(edited), StoredRun.allIn(folder.resolve("store")));
    }

    @Test
    void theTableOfAClassIsServed() throws IOException {
        StoredFiles.copy("class/version-1.json", folder.resolve("store/class.json"));
        assertEquals(List.of("bob", "ada"), servedIndex().required("table").findValuesAsString("name"));
    }

    // ---- lines of JSON ----

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    seeds/unversioned.jsonl;  1;  3 valid, 2 invalid
                    seeds/simulator-6.jsonl;  1;  5 valid, 1 invalid
                    soaks/unversioned.jsonl;  1;  49,331
                    soaks/unnumbered.jsonl;   0;  18,868
                    soaks/simulator-2.jsonl;  0;  28,584
                    soaks/simulator-6.jsonl;  0;  30,008
                    """)
    void linesOfSeedsAndSoaksKeepTheirTotals(String file, int status, String total) {
        String out = outputOf(status, "seeds", StoredFiles.path(file).toString());
        assertTrue(out.contains(total), out);
    }

    @Test
    void aLedgerKeepsItsRunsAndFailures() throws IOException {
        Ledger ledger = new Ledger();
        Path file = StoredFiles.copy("soaks/unversioned.jsonl", folder.resolve("ledger.jsonl"));
        LedgerFile.open(file, ledger::add, _ -> {}).close();
        assertEquals(List.of(20L, 20L, 10L), ledger.totals().stream().map(Tally::ran).toList());
        assertEquals(6, ledger.totals().getLast().failures().size());
        assertEquals(-1, Files.mismatch(file, StoredFiles.path("soaks/unversioned.jsonl")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unversioned", "version-1"})
    void aComparisonKeepsItsRowAndMayLackReplays(String format) throws IOException {
        Path file = StoredFiles.copy("comparisons/" + format + ".jsonl", folder.resolve("comparisons.jsonl"));
        assertEquals(
                "invalid 2: lost 2",
                Comparison.verdicts(new ComparisonTable(Optional.of(file)).all().getFirst().runs()));
        Files.writeString(file, Files.readString(file).replaceAll("\"replays\":\\[.*?\\}\\}\\],", ""));
        assertEquals(List.of(), new ComparisonTable(Optional.of(file)).all().getFirst().replays());
    }

    // ---- progress ----

    @ParameterizedTest
    @CsvSource({"unversioned, 1 2", "version-1, 1"})
    void passedLevelsStayPassed(String format, String levels) throws IOException {
        StoredFiles.copy("progress/" + format + ".json", folder.resolve("store/progress.json"));
        new ProgressFiles(folder, _ -> {}).update(progress -> progress.withHint("3c", 2));
        assertEquals(Set.of(levels.split(" ")), new ProgressFiles(folder, _ -> {}).read().passed().keySet());
        assertTrue(Files.readString(folder.resolve("store/progress.json")).contains("\"version\" : 1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "null"})
    void anEmptyFileIsNoProgress(String text) throws IOException {
        Path file = Files.writeString(Files.createDirectory(folder.resolve("store")).resolve("progress.json"), text);
        new ProgressFiles(folder, _ -> {}).update(progress -> progress.withHint("3c", 2));
        assertTrue(Files.readString(file).contains("\"3c\" : 2"), "it is noted again");
    }

    @Test
    void progressThatCannotBeReadIsNeverOverwritten() throws IOException {
        Path file = folder.resolve("store/progress.json");
        for (String damage : List.of("\"last\" : \"2\",", "\"last\" : {}", "\"last\" : \"2\", \"version\" : 2")) {
            StoredFiles.copy("progress/unversioned.json", file);
            replace(file, "\"last\" : \"2\"", damage);
            String before = Files.readString(file);
            new ProgressFiles(folder, _ -> {}).update(progress -> progress.withLast("1"));
            assertEquals(before, Files.readString(file));
        }
    }

    // ---- newer versions ----

    @Test
    void whatANewerVersionWroteIsRefusedAndStays() throws IOException {
        StoredRun run = runs("unversioned").getFirst();
        replace(run.folder().resolve("test.edn"), "{:engine", "{:version 2, :engine");
        String complaint = assertThrows(Version.Newer.class, () -> run.report(Contexts.installation())).getMessage();
        assertTrue(complaint.matches(".*test\\.edn \\D+2\\D+1"), complaint);
        Path ledger = StoredFiles.copy("soaks/unversioned.jsonl", folder.resolve("ledger.jsonl"));
        replace(ledger, "\"faults\":25", "\"faults\":25,\"version\":2");
        String before = Files.readString(ledger);
        List<Tally> known = new ArrayList<>();
        assertThrows(Version.Newer.class, () -> LedgerFile.open(ledger, known::add, _ -> {}));
        assertEquals(before, Files.readString(ledger));
    }
}
