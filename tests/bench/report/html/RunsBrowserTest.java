//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.55.0

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.report.ClassroomTable;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.html.StoreServer;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.scenario.CommandReader;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import tools.jackson.databind.json.JsonMapper;

/** What a user sees and does on the page of all runs, in a real browser. */
@Tag("slow")
@Tag("real")
class RunsBrowserTest {

    private static final String HOSTILE = "</script><img src=x onerror=document.title='taken'>";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private Path folder;
    private StoreServer server;
    private ChromeDriver browser;

    @BeforeEach
    void open() throws IOException {
        server = new StoreServer(folder.resolve("store"), "localhost", 0, List.of(
                new RunSummary.Level("3a", "Broadcast, one node",
                        CommandReader.optionsIn(List.of("-w", "broadcast", "--node-count", "1")), null, ""),
                new RunSummary.Level("3d", "Broadcast, few messages",
                        CommandReader.optionsIn(List.of("-w", "broadcast", "--max-msgs-per-op", "30")), 7.75, "")));
        browser = Chromium.start();
        browser.manage().timeouts().scriptTimeout(PATIENCE).pageLoadTimeout(PATIENCE);
        browser.manage().window().setSize(new Dimension(1366, 768));
        loadPage();
        waitFor("#none", "No runs yet");
    }

    /** Call this after writing into the store in several steps. An open page may have drawn one of the earlier ones. */
    private void loadPage() {
        browser.get(server.address().toString());
    }

    @AfterEach
    void stop() {
        server.close();
        if (browser != null) {
            browser.quit();
        }
    }

    /** Adds a run of a script in one step. The run ends at a time of the first day of 2026. */
    private void run(String time, String script, double messages, String story, String... options) throws IOException {
        Path made = Files.createDirectory(folder.resolve("next-run"));
        JsonMapper json = JsonMapper.shared();
        ReportSample.write(made, story);
        List<String> command = new ArrayList<>(List.of("test", "-w", "broadcast", "--bin", folder + "/" + script));
        command.addAll(List.of(options));
        Files.writeString(made.resolve("test.edn"), "{:version 1, :engine \"sim\", :command %s}".formatted(
                json.writeValueAsString(command)));
        Files.writeString(made.resolve("stories.edn"), story.isEmpty() ? "[]"
                : "[{:title %s, :lines [], :hint [], :operations []}]".formatted(json.writeValueAsString(story)));
        Files.writeString(made.resolve("results.edn"), """
                {:valid? %s, :net {:servers {:msgs-per-op %s}}, :workload {:stable-latencies {0.5 277, 1 497}}}
                """.formatted(story.isEmpty(), messages));
        Path runs = Files.createDirectories(folder.resolve("store/broadcast"));
        Files.move(made, runs.resolve("20260101T" + time + ".000"));
    }

    private void waitFor(String selector, String text) {
        browser.executeAsyncScript("""
                const [selector, text, found] = arguments;
                (function look() {
                  const isThere = document.querySelector(selector).innerText.includes(text);
                  if (isThere) { found(); } else { setTimeout(look, 50); }
                })();""", selector, text);
    }

    private String text(String selector) {
        return browser.findElement(By.cssSelector(selector)).getText();
    }

    private void tick(String endOfFolder) {
        browser.findElement(By.cssSelector("[data-run$='" + endOfFolder + "']")).click();
    }

    private List<String> texts(String selector) {
        return browser.findElements(By.cssSelector(selector)).stream().map(WebElement::getText).toList();
    }

    private void waitUntil(String condition) {
        browser.executeAsyncScript("""
                const done = arguments[0];
                (function look() {
                  if (%s) { done(); } else { setTimeout(look, 50); }
                })();""".formatted(condition));
    }

    /** Waits until the page has all its tables, and returns its ticks, its rows, its comparison and its position. */
    private Object place() {
        waitFor("#types", "gossip");
        return browser.executeScript("""
                const ticks = [...document.querySelectorAll("input:checked")].map(box => box.dataset.run);
                return [ticks, byId("runs").rows.length, byId("figures").innerText, scrollY];""");
    }

    private void click(String link) {
        browser.findElement(By.linkText(link)).click();
    }

    @Test
    void reloadBackAndABookmarkReturnToTheSamePlace() throws IOException {
        for (int minute = 10; minute < 40; minute++) {
            run("10" + minute + "00", "mine.java", minute, "");
        }
        waitFor("#older", "(20)");
        browser.findElement(By.id("older")).click();
        tick("101000.000");
        tick("101500.000");
        waitFor("#figures", "+50 %");
        browser.executeScript("scrollTo(0, 500)");
        waitUntil("location.hash.endsWith('y=500')");
        Object place = place();
        String bookmark = browser.getCurrentUrl();

        browser.navigate().refresh();
        assertEquals(place, place());

        browser.executeScript("document.querySelector('#runs td:last-child a').click()"); // without scrolling to it
        waitUntil("document.querySelector('a[href$=\"results.edn\"]')");
        browser.navigate().back();
        assertEquals(place, place());

        browser.get("about:blank");
        browser.get(bookmark);
        assertEquals(place, place());

        FileTree.delete(folder.resolve("store/broadcast/20260101T101000.000"));
        browser.navigate().refresh();
        waitFor("#deleted", "no longer");
        assertEquals(1, browser.findElements(By.cssSelector("input:checked")).size());
    }

    @Test
    void aTestIsOneRowWhoseReportsLinkToEachOther() throws IOException {
        Path script = Shell.home().resolve("lib/examples/flooding.java");
        assertEquals(1, MaelstromCommand.run(folder, "challenge", "3c", script.toString(), "--seed", "4").status());
        loadPage();
        waitFor("#runs", "✗shrunk run");
        assertEquals(List.of("whole run", "shrunk run"), texts("#runs nav a"));
        assertEquals(1, browser.findElements(By.cssSelector("#runs tbody tr")).size());
        assertEquals("", text("#answer"), "it is one failure, and no before and after");

        click("whole run");
        String whole = browser.getTitle();
        assertTrue(whole.matches("✗ invalid flooding.java · level 3c · whole run · [-0-9]+ [:0-9]+"), whole);
        assertTrue(text("#steps").contains("maelstrom hint 3c"), text("#steps"));
        click("all runs");
        waitFor("#runs", "flooding.java");

        browser.get(folder.resolve("store/latest/report.html").toUri().toString());
        String shrunk = browser.getTitle();
        assertTrue(shrunk.contains("flooding.java · level 3c · shrunk run"), shrunk);
        assertTrue(text("#steps").contains("maelstrom hint 3c"), text("#steps"));
        assertEquals(List.of("whole run", "files"), texts("#related a"));
        click("whole run");
        assertEquals(whole, browser.getTitle());
        click("shrunk run");
        assertEquals(shrunk, browser.getTitle());
    }

    /** Tests echo.java with a short search. */
    private void testEcho(TestListener listener) throws IOException, InterruptedException {
        TestOptions options = TestOptions.builder("echo").nodeCount(1).timeLimitSeconds(2).seed(1).build();
        TestSpec spec = TestSpec.of(Shell.home().resolve("echo.java").toString(), options);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Context context = Contexts.of(Shell.in(folder), out, out, 1, Context.NodeLimits.DEFAULT);
        new TestService(context).run(spec.withEngine(EngineKind.SIM).withRandomizedRuns(2), listener);
    }

    @Test
    void aValidOfficialRunPassesNoTestWhoseSearchHasNotEnded() throws Exception {
        TestListener cancelsAfterOfficialRun = event -> {
            if (event instanceof TestEvent.Searching && Files.exists(folder.resolve("store/latest/results.edn"))) {
                throw new CancellationException();
            }
        };
        assertThrows(CancellationException.class, () -> testEcho(cancelsAfterOfficialRun));
        assertVerdictOfRowAndReport("… unfinished");

        testEcho(TestListener.NONE);
        assertVerdictOfRowAndReport("✓ valid");
    }

    @Test
    void aTestThatFailsWithoutAFailingRunIsInvalid() throws IOException {
        StoredFiles.copy("runs/test-verdict", folder.resolve("store"));
        waitFor("#runs", "✗ invalid The nodes have a data race.");
    }

    private void assertVerdictOfRowAndReport(String verdict) {
        loadPage();
        waitFor("#runs", "echo.java");
        assertEquals(verdict, text("#runs .outcome .verdict"));
        browser.findElement(By.cssSelector("#runs a")).click();
        assertEquals(verdict, text("#verdict-badge"));
        assertTrue(browser.getTitle().startsWith(verdict), browser::getTitle);
    }

    @Test
    void repeatedRunsAreNumbered() {
        String echo = Shell.home().resolve("echo.java").toString();
        MaelstromCommand.run(folder, "test", "--bin", echo, "--engine", "sim", "--time-limit", "1", "--seed", "1",
                "--test-count", "2");
        loadPage();
        waitFor("#runs", "✓ valid");
        assertEquals(List.of("official run 1", "official run 2"), texts("#runs nav a"));
    }

    @Test
    void aHeadingHasNoLinkToAMissingReportOrToMissingLogs() throws IOException {
        Path store = StoredFiles.copy("runs/provenance", folder.resolve("store"));
        Path report = StoredRun.allIn(store).getFirst().report(Contexts.installation());
        browser.get(report.toUri().toString());
        assertTrue(text("#related").contains("whole run"), text("#related"));
        assertEquals(List.of("files"), texts("#related a"));
    }

    @Test
    void levelsThatAreNotStartedHaveASignAndAreNoFailure() throws IOException {
        new ClassroomTable(List.of("1", "2"), List.of(new ClassroomTable.Person("ada", Map.of(), Map.of(), "", "",
                Optional.empty(), Set.of(), List.of("1"), List.of()))).write(folder);
        waitFor("#people", "ada");
        assertEquals("ada 0 ○ ·", text("#people tbody"));
    }

    @Test
    void aScenarioIsMarkedAndHasNoRates() throws IOException {
        StoredFiles.copy("runs/trace-without-flow/broadcast", folder.resolve("store/broadcast"));
        loadPage();
        waitFor("#runs", "flooding.java");
        waitFor("#pair-note", "too few operations");
        assertEquals("✗scenario", text("#runs nav"));
        assertEquals("no rates", text("#runs .no-rates"));
        assertEquals("", text("#figures") + text("#types"));
    }

    @Test
    void differentTestsStandSideBySideWithoutAChange() throws IOException {
        run("100000", "mine.java", 20, "");
        run("100100", "other.java", 10, "7 is lost");
        run("100200", "mine.java", 15, "", "--node-count", "7");
        waitUntil("byId('runs').tBodies[0].rows.length === 3");
        assertEquals("", text("#answer"));

        for (String other : List.of("100100.000", "100200.000")) {
            tick(other);
            tick("100000.000");
            boolean isOneScript = other.equals("100200.000");
            assertEquals("Two different tests" + (isOneScript ? " of mine.java" : ""), text("#headline"));
            assertEquals(isOneScript, text("#figures thead").contains("--node-count 7"));
            assertEquals(3, texts("#figures thead th").size(), "no column has a change");
            browser.findElement(By.id("newest")).click();
        }
    }

    @Test
    void aRunWithOtherFaultsIsNoGain() throws IOException {
        run("100000", "mine.java", 20, "", "--nemesis", "partition", "--seed", "1");
        run("100100", "mine.java", 14, "", "--nemesis", "partition", "--seed", "2");
        waitFor("#answer", "Their faults differ");
        assertEquals(3, texts("#figures thead th").size(), "no column has a change");

        run("100200", "mine.java", 7, "", "--nemesis", "partition", "--seed", "2");
        waitFor("#answer", "their metrics can be compared");
        assertTrue(text("#figures thead").contains("change"));
    }

    @Test
    void theTableOfAnotherRunDoesNotStayWhileTheServerCounts() throws IOException {
        run("100000", "first.java", 20, "");
        run("100100", "second.java", 10, "");
        waitFor("#headline", "second.java");
        waitUntil("byId('runs').tBodies[0].rows.length === 2");
        waitFor("#types", "gossip");
        Object isHidden = browser.executeScript("""
                countsByRun.clear();
                document.querySelector("[data-run$='100000.000']").click();
                return byId("types").hidden;""");
        assertEquals(true, isHidden);
        waitFor("#types", "gossip");
    }

    @Test
    void aRunThatMissesALimitHasItsMarkBeyondThatLimit() throws IOException {
        run("100000", "mine.java", 20, "");
        run("100100", "mine.java", 45, "too many");
        AtomicFile.write(folder.resolve("store/broadcast/20260101T100100.000/results.edn"), """
                {:valid? false, :limits {:valid? false}, :net {:servers {:msgs-per-op 45}}}""");
        waitFor("#levels", "45 messages per operation");
        int cross = browser.findElement(By.cssSelector(".trend .cross")).getRect().getY();
        assertTrue(cross < browser.findElement(By.cssSelector(".trend path.limit")).getRect().getY());
    }

    @Test
    void runsAppearByThemselvesAndTellWhetherTheLastChangeHelped() throws IOException {
        run("100000", "mine.java", 20, "");
        waitFor("#headline", "mine.java");
        run("100100", "mine.java", 15, "");
        waitFor("#figures", "−25 %");
        assertEquals("✓ valid\nmine.java\n3d Broadcast, few messages", text("#headline"));
        assertTrue(text(".level").contains("15 messages per operation\nlimit 30 best published 7.75"), text(".level"));
        assertEquals("Both runs are valid, so their metrics can be compared.", text("#answer"));
        assertEquals(1, browser.findElements(By.cssSelector("#figures .better")).size());
        waitFor("#types", "gossip");

        run("100130", "mine.java", 0, "");
        waitFor(".level", "0 messages per operation");

        run("100200", HOSTILE.replace('/', '|'), 1, HOSTILE);
        waitFor("#story", HOSTILE);
        waitFor("#types", HOSTILE.substring(0, 40));
        assertTrue(text("#runs").contains(HOSTILE), text("#runs"));
        assertEquals(List.of(), browser.findElements(By.tagName("img")), "texts of nodes stay texts");

        run("100230", "mine.java", 1, "7 is lost");
        waitFor("#runs", "7 is lost");
        tick("100000.000");
        tick("100230.000");
        waitFor("#figures", "−95 %");
        waitFor("#figures", "✗ invalid");
        assertEquals("It is invalid now. The run before was valid.", text("#answer"));
        assertEquals(List.of(), browser.findElements(By.cssSelector("#figures .better")), "no invalid run is better");
        browser.findElement(By.id("newest")).click();
        assertEquals(List.of(), browser.findElements(By.cssSelector("input:checked")));

        run("100300", "x".repeat(200) + "/\u202eyp.java", 1, "y".repeat(10_000));
        waitFor("#story", "yyy");
        browser.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", 390, "height", 844, "deviceScaleFactor", 1, "mobile", true));
        assertEquals(390L, browser.executeScript("return document.documentElement.scrollWidth"));

        assertEquals(List.of(), takeErrors());

        server.close();
        waitFor("#state", "The server does not answer.");
        // Which network error a request gets depends on how far it has come when the server stops.
        assertEquals(List.of(), takeErrors().stream().filter(line -> !line.contains("net::ERR_")).toList());
    }

    private List<String> takeErrors() {
        return browser.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage).toList();
    }

    @Test
    void chartsNeedTwoPointsAndFollowTheOrderOfTheLevels() throws IOException {
        run("100000", "first.java", 2, "", "--node-count", "1");
        waitFor("#runs", "first.java");
        assertEquals("", text("#trends"));

        run("100050", "failed.java", 1, "7 is lost", "--node-count", "1");
        waitFor("#runs", "failed.java");
        assertEquals("", text("#trends"), "a failed run has no value");

        run("100100", "first.java", 3, "", "--node-count", "1");
        run("100200", "second.java", 20, "");
        run("100300", "second.java", 15, "");
        run("100400", "own.java", 5, "", "--node-count", "7");
        run("100500", "last.java", 6, "", "--node-count", "7");
        waitFor("#runs", "last.java");
        assertEquals(List.of("3a", "3d", "broadcast"), texts(".level h3"));
    }

    @Test
    void aClassSeesHowFarEverybodyHasCome() throws IOException {
        List<String> levels = List.of("1", "2");
        new ClassroomTable(levels, List.of(new ClassroomTable.Person("ada", Map.of("1", Status.VALID), Map.of(), "", "",
                Optional.empty(), Set.of("2"), List.of(), List.of()))).write(folder);
        waitFor("#people", "ada");
        assertTrue(text("#people").contains("ada 1 ✓ …"), text("#people"));
        assertTrue(text("#signs").contains("not tested yet"), text("#signs"));
        run("095900", "ada/mine.java", 25, "");
        run("100000", "ada/mine.java", 20, "");
        run("100100", "ada/mine.java", 1, "7 is lost");
        run("100200", "bob/mine.java", 9, "");
        run("100300", "bob/other.java", 8, "");
        waitFor("#runs", "other.java");
        assertEquals(List.of("3d", "3d, ada"), texts(".level h3"), "the class and everybody else have separate trends");
        assertTrue(text("#levels").contains("20 messages per operation"), "a run that lost a value has no figure");
        new ClassroomTable(levels, List.of(new ClassroomTable.Person(HOSTILE, Map.of("1", Status.VALID, "2",
                Status.INVALID), Map.of(),
                "2", HOSTILE, Optional.of(folder.resolve("store/unique-ids/20260101T100000.000")), Set.of(),
                List.of(), List.of()))).write(folder);
        waitFor("#people", HOSTILE);
        assertEquals("name passed 1 2 first failure\n" + HOSTILE + " 1 ✓ ✗ 2: " + HOSTILE, text("#people"));
        assertEquals(List.of(), browser.findElements(By.tagName("img")), "names stay text");
    }

    @Test
    void aClassComparesCostsUnlessAnEarlierReleaseHasGradedIt() throws IOException {
        new ClassroomTable(List.of("3d"), List.of(new ClassroomTable.Person(HOSTILE, Map.of("3d", Status.VALID),
                Map.of("3d", new ClassroomTable.Metrics(new Figures(1.6789, 310.0, 440.0, 1.0), 961)), "", "",
                Optional.empty(), Set.of(), List.of(), List.of()))).write(folder);
        waitFor("#costs", "3d median ms");
        assertEquals(HOSTILE + " 1.68 961 310 440 - - - - - -", text("#costs tbody"));
        assertEquals(List.of(), browser.findElements(By.tagName("img")), "names stay text");

        AtomicFile.write(folder.resolve("store/class.json"), """
                {"version":1,"levels":["3d"],"people":[{"name":"ada","endings":{"3d":"valid"},"failed":"","story":"",
                "run":null,"waiting":[]}]}""");
        waitFor("#people", "ada");
        assertEquals("", text("#costs"));
    }
}
