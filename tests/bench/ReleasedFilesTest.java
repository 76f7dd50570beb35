import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Version;
import bench.check.Status;
import bench.cli.compare.Comparison;
import bench.cli.compare.ComparisonTable;
import bench.course.ProgressFiles;
import bench.history.Journal;
import bench.report.StoredRun;
import bench.report.explain.Explanations;
import bench.report.html.Report;
import bench.scenario.CommandReader;
import bench.scenario.Scenario;
import bench.search.seeds.Tally;
import bench.search.soak.Ledger;
import bench.search.soak.LedgerFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What earlier versions stored opens whole, and what a newer one has stored is refused, never damaged. */
@Tag("quick")
class ReleasedFilesTest {

    private static final Path FIRST = Shell.home().resolve("tests/released/8bc5668");
    private static final Path SECOND = Shell.home().resolve("tests/released/cb090b7");
    private static final Path WITH_TRACES = Shell.home().resolve("tests/released/61818b76");
    private static final Path WITH_POWER_LOSS = Shell.home().resolve("tests/released/3a1580cd");

    @TempDir private Path folder;

    /** A copy, because a report is written into the run's folder. */
    private List<StoredRun> runs(Path release) throws IOException {
        Shell.in(folder).run("", "cp", "-r", release.resolve("stored"), "store");
        return StoredRun.allIn(folder.resolve("store"));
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

    @Test
    void runsKeepTheirVerdictsAndStories() throws IOException {
        List<StoredRun> runs = runs(SECOND);
        assertEquals(2, runs.size());
        assertEquals(List.of("8 is lost."), stories(runs.getFirst()));
        assertEquals(List.of("6 is lost."), stories(runs.getLast()));
        for (StoredRun run : runs) {
            assertEquals(Optional.of(Status.INVALID), run.ending());
            String page = Files.readString(run.report(Contexts.installation()));
            assertTrue(page.contains("is lost."), "the stories are in the page");
        }
    }

    @Test
    void runsOfTheFirstReleaseKeepTheirVerdicts() throws IOException {
        List<StoredRun> runs = runs(FIRST);
        assertEquals(1, runs.size());
        assertEquals(Optional.of(Status.INVALID), runs.getFirst().ending());
        Report page = new Report("", Optional.empty(), runs.getFirst().readableResults(), Explanations.NONE);
        assertTrue(page.facts().getFirst().value().contains("17"));
    }

    /** Between the two releases, the stories stood among the results, and {@code why.json} had no sentence. */
    @Test
    void olderPlacesAreReadToo() throws IOException {
        StoredRun run = runs(SECOND).getFirst();
        Path stories = run.folder().resolve("stories.edn");
        replace(run.folder().resolve("results.edn"), "{:stats", "{:stories " + Files.readString(stories) + ", :stats");
        Files.delete(stories);
        replace(run.folder().resolve("why.json"), "\"sentence\" : \"At 0.002 s, when ", "\"step\" : \"");
        assertEquals(List.of("8 is lost."), stories(run));
        String page = Files.readString(run.report(Contexts.installation()));
        assertTrue(
                page.contains("8 is lost.") && page.contains("\"sentence\":\"At 0.002 s, when the message from n0"),
                "the page has both");
    }

    /** These scenarios name no version of the simulator, so they run on the older version that wrote them. */
    @Test
    void aScenarioEndsAsItDid(@TempDir Path classes) throws IOException {
        Scripts scripts = Scripts.compile(List.of(SECOND.resolve("stored/forgetful.java")), classes);
        for (StoredRun run : StoredRun.allIn(SECOND.resolve("stored"))) {
            Scenario scenario = Scripts.scenario(Files.readString(run.folder().resolve("shrunk.scenario")));
            List<String> options = scenario.command().subList(1, scenario.command().size());
            Scripts.Run played =
                    scripts.run("forgetful", CommandReader.parse(options).withPlan(scenario.plan()), Journal.NOBODY);
            assertEquals("invalid: lost", scenario.expected());
            assertEquals(scenario.expected(), played.outcome().reason().toString());
        }
    }

    @Test
    void aRunKeepsItsTraceAndItsSourceLines() throws IOException {
        StoredRun run = runs(WITH_TRACES).getFirst();
        assertEquals(Optional.of(Status.INVALID), run.ending());
        assertEquals(6, run.findings().firstTrace().steps().size());
        String page = Files.readString(run.report(Contexts.installation()));
        assertTrue(page.contains("new News(request.message())"), "the listing is in the page");
    }

    @Test
    void aRunKeepsItsPowerFailure() throws IOException {
        StoredRun run = runs(WITH_POWER_LOSS).getFirst();
        assertEquals(Optional.of(Status.INVALID), run.ending());
        assertEquals(7, run.findings().firstTrace().steps().size());
        String page = Files.readString(run.report(Contexts.installation()));
        assertTrue(page.contains("the file wal has lost 3 of 3 bytes"), "the loss is in the page");
    }

    @Tag("slow")
    @Test
    void aRememberedFailureIsStillReplayed() throws IOException {
        assertReplaysRememberedFailure(WITH_TRACES, "flooding.java", "challenge", "3c", "flooding.java");
    }

    @Tag("slow")
    @Test
    void aRememberedPowerFailureIsStillReplayed() throws IOException {
        assertReplaysRememberedFailure(
                WITH_POWER_LOSS, "disk.java", "test", "--bin", "disk.java", "--power-loss", "--", "buggy");
    }

    private void assertReplaysRememberedFailure(Path release, String script, String... command) throws IOException {
        Files.createDirectory(folder.resolve(".maelstrom-failures"));
        Shell.in(folder).run("", "cp", "-r", release.resolve("failures"), ".maelstrom-failures/" + script);
        Files.copy(release.resolve("stored").resolve(script), folder.resolve(script));
        Files.copy(
                Shell.home().resolve("lib/Maelstrom.java"),
                Files.createDirectory(folder.resolve("lib")).resolve("Maelstrom.java"));
        Shell.Result result = MaelstromCommand.run(folder, command);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains("remembered run still fails"), result::toString);
    }

    // ---- lines of JSON ----

    @Test
    void aLedgerKeepsItsRunsAndFailures() throws IOException {
        Ledger ledger = new Ledger();
        Path file = Files.copy(SECOND.resolve("ledger.jsonl"), folder.resolve("ledger.jsonl"));
        LedgerFile.open(file, ledger::add, _ -> {}).close();
        assertEquals(List.of(20L, 20L, 10L), ledger.totals().stream().map(Tally::ran).toList());
        assertEquals(6, ledger.totals().getLast().failures().size());
        assertEquals(-1, Files.mismatch(file, SECOND.resolve("ledger.jsonl")));
    }

    @Test
    void aComparisonKeepsItsRowAndMayLackReplays() throws IOException {
        Path file = Files.copy(SECOND.resolve("comparisons.jsonl"), folder.resolve("comparisons.jsonl"));
        assertEquals(
                "invalid 2: lost 2",
                Comparison.verdicts(new ComparisonTable(Optional.of(file)).all().getFirst().runs()));
        Files.writeString(file, Files.readString(file).replaceAll("\"replays\":\\[.*?\\}\\}\\],", ""));
        assertEquals(List.of(), new ComparisonTable(Optional.of(file)).all().getFirst().replays());
    }

    // ---- progress ----

    @Test
    void passedLevelsStayPassed() throws IOException {
        runs(SECOND);
        new ProgressFiles(folder, _ -> {}).update(progress -> progress.withHint("3c", 2));
        assertEquals(Set.of("1", "2"), new ProgressFiles(folder, _ -> {}).read().passed().keySet());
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
        runs(SECOND);
        Path file = folder.resolve("store/progress.json");
        for (String damage : List.of("\"last\" : \"2\",", "\"last\" : {}", "\"last\" : \"2\", \"version\" : 2")) {
            Files.copy(SECOND.resolve("stored/progress.json"), file, StandardCopyOption.REPLACE_EXISTING);
            replace(file, "\"last\" : \"2\"", damage);
            String before = Files.readString(file);
            new ProgressFiles(folder, _ -> {}).update(progress -> progress.withLast("1"));
            assertEquals(before, Files.readString(file));
        }
    }

    // ---- newer versions ----

    @Test
    void whatANewerVersionWroteIsRefusedAndStays() throws IOException {
        StoredRun run = runs(SECOND).getFirst();
        replace(run.folder().resolve("test.edn"), "{:engine", "{:version 2, :engine");
        String complaint = assertThrows(Version.Newer.class, () -> run.report(Contexts.installation())).getMessage();
        assertTrue(complaint.matches(".*test\\.edn \\D+2\\D+1"), complaint);
        Path ledger = Files.copy(SECOND.resolve("ledger.jsonl"), folder.resolve("ledger.jsonl"));
        replace(ledger, "\"faults\":25", "\"faults\":25,\"version\":2");
        String before = Files.readString(ledger);
        List<Tally> known = new ArrayList<>();
        assertThrows(Version.Newer.class, () -> LedgerFile.open(ledger, known::add, _ -> {}));
        assertEquals(before, Files.readString(ledger));
    }
}
