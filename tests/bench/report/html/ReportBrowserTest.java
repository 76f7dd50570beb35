//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.55.0

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;

import bench.check.raft.RaftTable;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.Share;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.ProfileFile;
import bench.report.cost.Route;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.Trace.Role;
import bench.report.html.Headline;
import bench.run.storage.Store.StoredCommand;
import java.awt.Color;
import java.awt.image.BufferedImage;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** What a user sees and does in a report, in a real browser. */
@Tag("slow")
@Tag("real")
class ReportBrowserTest {

    private static final String HOSTILE = "</script><img src=x onerror=document.title='taken'>\u2028\u0007";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** What scripts of these tests write a journal with; times are in milliseconds. */
    private static final String JOURNAL = """
            const lines = [];
            const say = (t, event, more) => lines.push(JSON.stringify({t: t * 1e6, event, ...more}));
            const operate = (t, node, f, asked, told, end = "ok") =>
              [["invoke", asked], [end, told]].forEach(([type, value]) =>
                say(t, "op", {index: lines.length, type, process: 0, node, client: "c0", f, value}));
            const travel = (t, id, src, dest, body = {type: "echo"}, links = {}) =>
              ["send", "recv"].forEach((event, i) => say(t + i, event, {id, src, dest, ...links, body}));
            const read = () => new Run(lines.join("\\n"));
            """;

    private static ChromeDriver browser;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        browser = Chromium.start();
        browser.manage().timeouts().scriptTimeout(PATIENCE).pageLoadTimeout(PATIENCE);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.quit();
        }
    }

    private void open() throws IOException {
        open("hello", "7 is lost");
    }

    private void open(String text, String title) throws IOException {
        open(text, ReportSample.run(title));
    }

    private void open(String text, Headline run) throws IOException {
        ReportSample.write(folder, text);
        open(ReportSample.page(run, folder));
    }

    /** A large journal takes seconds; here it never comes. */
    @Test
    void theVerdictAndTheStoryDoNotWaitForTheJournal() throws IOException {
        ReportSample.write(folder, "hello");
        Path page = ReportSample.page(ReportSample.run("7 is lost"), folder);
        Files.writeString(page, Files.readString(page).replaceFirst("id=\"journal\">[^<]*", "id=\"journal\">"));
        browser.get(page.toUri().toString());
        assertEquals("✗ invalid", text("#verdict-badge"));
        assertEquals("7 is lost", text(".story h2"));
        assertEquals("", browser.executeScript("return typeof page === 'undefined' ? '' : page?.run ?? ''"));
    }

    private static void open(Path page) {
        logs(LogType.BROWSER); // drops what earlier pages have logged
        logs(LogType.PERFORMANCE);
        browser.get(page.toUri().toString());
        browser.executeAsyncScript("""
                const ready = arguments[0];
                (function look() {
                  const isDrawn = page?.stepper || page?.diagram?.picture.drawn.length > 0;
                  if (isDrawn) { ready(); } else { requestAnimationFrame(look); }
                })();""");
    }

    @Test
    void thePageMakesNoErrorAndNoRequest() throws IOException {
        open();
        assertEquals(List.of(), logs(LogType.BROWSER));
        List<String> requests = logs(LogType.PERFORMANCE).stream()
                .filter(line -> line.contains("Network.requestWillBeSent\"")).toList();
        assertEquals(List.of(), requests.stream().filter(line -> !line.contains("\"url\":\"file:///")).toList());
    }

    @Test
    void theVerdictAndTheStoryStandOnTop() throws IOException {
        open();
        assertEquals("✗ invalid", text("#verdict-badge"));
        assertEquals("7 is lost", text(".story h2"));
        assertTrue(element("#stories").getLocation().getY() < element("#diagram").getLocation().getY());
    }

    @Test
    void theFirstStepIsWhatTheStorySuggests() throws IOException {
        open();
        assertEquals("Send it again.", text("#advice"));
        assertEquals(0, browser.findElements(By.cssSelector(".hint")).size());
    }

    @Test
    void theSourceStandsBesideTheMarkedMessageAndStaysText() throws IOException {
        String code = "send(peer, \"</script><img src=x onerror=document.title='taken'>\")";
        Finding lost = Finding.of("lost", Finding.Kind.VIOLATION, Finding.Severity.ERROR);
        Explanation story = Explainer.madeUp(lost.withEvidence(List.of(), List.of(1L)), "7 is lost",
                List.of(new SourceExcerpt("n0 sent it at a.py:10.", "a.py", 10, 9, List.of("for peer in peers:", code),
                        List.of(1L), List.of())), Trace.NONE);
        open("hello", new Headline("broadcast", Optional.empty(), ReportSample.results(),
                new Explanations(List.of(story))));
        assertEquals("n0 sent it at a.py:10.", text(".story .source figcaption span"));
        assertEquals("10" + code, text(".story .source mark").replaceFirst("\\s*send", "send").strip());
        element(".story .source button.mark").click();
        assertTrue(text("#now-source mark").contains(code), text("#now"));
        assertEquals(0, browser.findElements(By.tagName("img")).size());
        browser.executeScript("page.choose(page.run.events[0])");
        assertEquals("", text("#now-source"));
    }

    @Test
    void stepsMoveTheDiagramTheSourceAndTheFieldsTogether(@TempDir Path work) throws IOException {
        String markup = "</script><img src=x>";
        Files.writeString(work.resolve("node.java"), """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                record Generate() {}
                record GenerateOk(String id) {}
                List<String> ids = new ArrayList<>();
                void main() {
                    Maelstrom.serve(node -> node.on(Generate.class, _ -> {
                        ids.add("%s");
                        return new GenerateOk(ids.getLast());
                    }));
                }
                """.formatted(Shell.home().resolve("lib/Maelstrom.java"), markup));
        MaelstromCommand.run(work, "test", "-w", "unique-ids", "--bin", "node.java", "--node-count", "1", "--seed",
                "1");
        MaelstromCommand.run(work, "report"); // makes the page again, from the stored trace
        open(work.resolve("store/latest/report.html"));
        assertTrue(text("#sequence [aria-selected=true]").startsWith("✗ 3"), text("#trace"));
        assertEquals("ids = [\"%s\",\"%<s\"]".formatted(markup), text("#step-fields .changed"));
        assertTrue(text("#step-source mark").contains("ids.add"), text("#step"));

        press(Keys.ARROW_UP);
        assertEquals("2", text("#sequence [aria-selected=true] b"));
        assertEquals("ids = [\"%s\"]".formatted(markup), text("#step-fields .changed"));
        assertEquals(0, browser.findElements(By.tagName("img")).size());
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    @Test
    void aStepHighlightsTheLinesThatItExecutedAndEachChangeNamesItsLine() throws IOException {
        open(sampleTrace(Extent.WHOLE));
        element("#step-2").click();
        assertEquals(List.of("n0 was at a.py:11.", "b.py"), texts("#step-source figcaption"));
        assertEquals(List.of("10 <img src=10>", "11 <img src=11>", "20 <img src=20>", "3 <img src=3>"),
                texts("#step-source .executed"));
        assertEquals(List.of("11 <img src=11>"), texts("#step-source mark"));
        assertEquals(1, texts("#step-source .gap").size());
        assertEquals(List.of("n0.seen: +7 at a.py:11", "n0.<img>: 0 → 1 at b.py:3", "n0.sum: 0 → 7"),
                texts("#step ins"));
        assertEquals(0, browser.findElements(By.tagName("img")).size());
        assertEquals("", text("#trace-extent"));
        press("n");
        assertEquals("", text("#step-source"));
    }

    @Test
    void aClientHasTheNameThatTheTraceGivesIt() throws IOException {
        open(sampleTrace(Extent.WHOLE));
        assertEquals("A", text("#step-2 .client"));
        assertEquals("n0 → A", browser.executeScript("return describe(page.run.messagesById.get(1)).split(':')[0]"));
    }

    @Test
    void rowsGrowToFitTheirWordsAndTheFailingOneIsOnTheFirstScreen() throws IOException {
        List<Trace.Step> steps = new ArrayList<>(List.of(step(3, 100, Role.PROOF, "n0", "sets a timer")));
        for (Trace.Kind kind : Trace.Kind.values()) {
            steps.addAll(Collections.nCopies(10, stepWithText(kind, "T2 → n1", "long ".repeat(100))));
        }
        steps.add(step(26, 700, Role.FAILURE, "n0", "a timer fires"));
        open(Explainer.trace(steps, 10, Extent.WHOLE, List.of(), Map.of(), Trace.Coverage.SENDS));
        assertEquals(List.of(true, "failure"), browser.executeScript("""
                const rows = [...byId("sequence-steps").children].map(row => row.getBoundingClientRect());
                const apart = (a, b) =>
                  a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;
                const fits = (row, i) => [...row.querySelectorAll(".words > *, .lane-name")]
                  .map(part => part.getBoundingClientRect()).every((box, _, all) => box.right <= rows[i].right
                    && box.bottom <= rows[i].bottom && all.every(other => other === box || apart(box, other)));
                return [[...byId("sequence-steps").children].every(fits),
                  document.elementFromPoint(rows.at(-1).left + 5, rows.at(-1).bottom - 5).closest("li").className];
                """));
    }

    @Test
    void theChosenStepHasItsTableOfRaftsState() throws IOException {
        Trace plain = sampleTrace(Extent.WHOLE);
        List<RaftTable> tables = IntStream.range(0, plain.steps().size())
                .mapToObj(i -> new RaftTable.Row("n0", "leader", i, "", 1, List.of("1", "3"), 1))
                .map(row -> new RaftTable(List.of("1", "2-9"), List.of(row))).toList();
        open(new Trace(plain.steps(), 10, Extent.WHOLE, List.of(), Map.of(), plain.coverage(), Optional.empty(),
                tables, OptionalInt.empty()));
        browser.findElement(By.id("step-1")).click();
        assertEquals(List.of("n0", "leader", "0", "–", "1", "", "1", "3"), texts("#step-raft td"));
        assertEquals(List.of("1"), texts("#step-raft .committed"));
    }

    @Test
    void aRaftsReportHasItsTermsAndKeepsAFailureInView(@TempDir Path work) throws IOException {
        Files.writeString(work.resolve("raft.java"), PlainRaft.edited(" && log.get(n).term() == currentTerm", ""));
        MaelstromCommand.run(work, "test", "--bin", "raft.java", "--scenario",
                Shell.home().resolve("lib/examples/scenarios/figure-8.scenario").toString());
        Dimension usual = browser.manage().window().getSize();
        try {
            for (int width : List.of(1024, 1366)) {
                browser.manage().window().setSize(new Dimension(width, 768));
                open(work.resolve("store/latest/report.html"));
                assertEquals(List.of(true, true), browser.executeScript("""
                        return ["#step-raft tr:last-child td:last-child", "#step-source mark"].map(selector => {
                          const part = document.querySelector(selector);
                          const {right, bottom} = part.getBoundingClientRect();
                          return part.contains(document.elementFromPoint(right - 20, bottom - 2));
                        });"""));
            }
        } finally {
            browser.manage().window().setSize(usual);
        }
        assertEquals(List.of(List.of(1L, 3L), List.of(2L, 4L), List.of()), browser.executeScript("""
                return page.run.terms.lanes.map(({spans}) =>
                  spans.filter(span => span.role === "leader").map(span => span.term));"""));
        browser.executeScript("page.views.show(page.stepper.steps.at(-1).nanos, page.filter)");
        assertEquals(texts("#step-raft :is(th, td)"), texts("#now-raft :is(th, td)"));
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    @Test
    void aCasThatFindsAnotherValueIsAnswered() throws IOException {
        open();
        assertEquals(List.of("no", "fail"), browser.executeScript(JOURNAL + """
                [22, 11].forEach((code, t) => ["invoke", "fail"].forEach(type =>
                  say(t, "op", {type, process: 0, node: "n0", client: "c0", f: "cas", error: [code, ""]})));
                return read().operations.map(operation => operation.outcome);"""));
    }

    @Test
    void aShortenedMessageKeepsItsNumbers() throws IOException {
        open();
        String shorten = "return shortenJson(arguments[0], 80)";
        String fits = "{\"data\":\"a,]\\\"\",\"list\":[[1],2]}";
        assertEquals(fits, browser.executeScript(shorten, fits));
        String longText = "{\"data\":\"%s\",\"id\":9007199254740993}".formatted("😀".repeat(99));
        assertEquals("{\"data\":\"%s…\",\"id\":9007199254740993}".formatted("😀".repeat(17)),
                browser.executeScript(shorten, longText));
        String longList = "{\"a\":{\"list\":[%s[0]],\"ok\":true},\"term\":3}".formatted("[1234567],".repeat(99));
        assertEquals("{\"a\":{\"list\":[[1234567],[1234567],[1234567],[1234567],…],\"ok\":true},\"term\":3}",
                browser.executeScript(shorten, longList));
        String manyNumbers = "{%s\"z\":0}".formatted("\"key\":1234567890,".repeat(99));
        assertEquals("{%s\"key\":…".formatted("\"key\":1234567890,".repeat(4)),
                browser.executeScript(shorten, manyNumbers));
    }

    @Test
    void noTextOfAStepBecomesMarkup() throws IOException {
        String markup = "\"></svg></script><img src=x onerror=document.title='taken'>";
        open(Explainer.trace(List.of(stepWithText(Trace.Kind.MESSAGE, "n0 → <img>", markup)), 10, Extent.WHOLE,
                List.of(), Map.of(), Trace.Coverage.SENDS));
        assertEquals(List.of(markup, "<img>", markup, "(" + markup + ")", markup),
                texts("#step-1 :is(.lane-name, .what, .reply, em, ins)"));
        assertEquals(List.of(markup + " = " + markup), texts("#step-fields dd"));
        assertEquals(0, browser.findElements(By.tagName("img")).size());
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    @Test
    void faultsAreDrawnWhereTheyHappenedAndOnlyTheyAreRed(@TempDir Path work) throws IOException {
        Files.writeString(work.resolve("faults.scenario"), """
                test -w broadcast --nodes n0,n1 --latency 10 --seed 1
                ----
                1.100 s  n0 broadcast 1
                1.200 s  n1 read nil
                2.000 s  cut n0 | n1
                2.100 s  n0 broadcast 2
                2.500 s  heal
                3.000 s  kill n1
                3.100 s  n0 broadcast 3
                3.500 s  restart
                10.000 s  n1 read nil :final?
                delay n0 -> n1 #1 until 1.5 s
                """);
        MaelstromCommand.run(work, "test", "--scenario", "faults.scenario", "--bin",
                Shell.home().resolve("lib/examples/flooding.java").toString());
        open(work.resolve("store/latest/report.html"));
        assertEquals(List.of("clients", "n0", "n1"), texts("#lane-names span"));
        assertEquals(List.of("(late: sent at 1.100)", "(dropped by the partition)", "(lost: the receiver is down)"),
                texts("#sequence em.fault"));
        assertEquals(List.of("wall 6 8", "down 9 12", "arrow late 3 5", "arrow lost 8 8", "arrow lost 11 11"),
                browser.executeScript("""
                        const stepAt = y => d3.bisectLeft(page.stepper.sequence.tops, y.baseVal.value - 0.1);
                        const red = getComputedStyle(byId("verdict-badge")).color;
                        return [...document.querySelectorAll("#sequence line")]
                          .filter(line => getComputedStyle(line).stroke === red)
                          .map(line => `${line.classList} ${stepAt(line.y1)} ${stepAt(line.y2)}`);"""), text("#trace"));
        assertFalse(element("#timeline").isDisplayed());
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    @Test
    void aScenarioThatPassesOpensAtItsLostMessageAlsoInAPageThatIsMadeAgain(@TempDir Path work) throws IOException {
        Files.writeString(work.resolve("a.scenario"), """
                test -w broadcast --nodes n0,n1 --seed 1
                ----
                2.010 s  cut n0 | n1
                2.011 s  n1 broadcast 1
                2.012 s  heal
                13 s  n0 read nil :final?
                """);
        MaelstromCommand.run(work, "test", "--scenario", "a.scenario", "--bin",
                Shell.home().resolve("broadcast.java").toString());
        open(new StoredRun(work.resolve("store/latest").toRealPath()).report(Contexts.in(work).installation()));
        assertEquals(List.of("(dropped by the partition)"), texts("#step-text em.fault"));
        assertTrue(text("#step-source mark").contains("node.send(hub"), text("#step"));
        assertTrue(texts("#step-fields dd").contains("values = [1]"), text("#step"));
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    @Test
    void aRemarkOnRepetitionsIsNoFault() throws IOException {
        open(Explainer.trace(List.of(stepWithText(Trace.Kind.MESSAGE, "A → 3 nodes", "overwrites 1; 2× until 0.500")),
                10, Extent.WHOLE, List.of(), Map.of(), Trace.Coverage.SENDS));
        assertEquals(List.of("(overwrites 1)"), texts("#sequence em.fault"));
        assertEquals(List.of("clients", "n0", "n1", "n2"), texts("#lane-names span"));
    }

    @Test
    void aTimeIsCutOffAsByANodesClock() throws IOException {
        open();
        assertEquals(List.of("0.002 s", "1.001 s"),
                browser.executeScript("return [seconds(2_999_999), seconds(1.001 * 1e9)]"));
    }

    @Test
    void theWholeRunHasTheNumbersOfTheProofWhateverTheFilterIs() throws IOException {
        open(sampleTrace(Extent.SELECTION));
        assertEquals("This is a selection: 6 steps of a run with 10 messages.", text("#trace-extent"));
        assertEquals("7", element("#filter-value").getDomProperty("value"));
        browser.executeScript("page.setFilter(new Filter('gossip'))");
        assertEquals(List.of(2L, 6L), numbersInTheWholeRun());
        assertTrue(element("#rates").isDisplayed());
    }

    private static Object numbersInTheWholeRun() {
        return browser.executeScript("""
                const numbers = [];
                page.diagram.pens.overlay.fillText = text => text === "" || numbers.push(Number(text));
                page.diagram.showAll();
                numbers.length = 0;
                page.diagram.draw();
                return numbers.sort();""");
    }

    @Test
    void theKeysAndAClickReachAStepThatTheJournalDoesNotHave() throws IOException {
        open(sampleTrace(Extent.WHOLE));
        press("pp");
        assertEquals(List.of("n1 a timer fires"), texts("#step-text"));
        press("nnn");
        assertEquals("Step 6 of 6, at 0.701 s", text("#step-title"));
        element("#step-3").click();
        press(Keys.ARROW_DOWN);
        assertEquals("Step 4 of 6, at 0.350 s", text("#step-title"));
        element("#zoom-all").click();
        press(Keys.ARROW_RIGHT);
        assertEquals("Step 4 of 6, at 0.350 s", text("#step-title"), "the diagram of the whole run has the keys now");
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    @Test
    void aTraceOfAnEarlierReleaseShowsTheExcerptOfItsStep() throws IOException {
        open(Explainer.trace(sampleTrace(Extent.WHOLE).steps(), 10, null, null, null, null));
        element("#step-2").click();
        assertEquals(List.of("11 seen.add(7)"), texts("#step-source mark"));
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    private void open(Trace trace) throws IOException {
        Explanation story = new Explanation(Finding.of("lost", Finding.Kind.VIOLATION, Finding.Severity.ERROR),
                "7 is lost", List.of("7 is lost"), List.of(), "7", List.of(), List.of(), trace, "", 0);
        open("hello", new Headline("broadcast", Optional.empty(), ReportSample.results(),
                new Explanations(List.of(story))));
    }

    /** Of the sample: the partition, the broadcast, the lost gossip, a timer, another message, and n2's read. */
    private static Trace sampleTrace(Extent extent) {
        SourceExcerpt main = new SourceExcerpt("n0 was at a.py:11.", "a.py", 11, 11, List.of("seen.add(7)"), List.of(),
                List.of());
        Frame other = new Frame("b.py", 3);
        Trace.Execution execution = new Trace.Execution(Optional.of(main),
                List.of("n0.seen: +7", "n0.<img>: 0 → 1", "n0.sum: 0 → 7"),
                Map.of("n0.seen: +7", main.frame(), "n0.<img>: 0 → 1", other),
                List.of(new Frame("a.py", 10), main.frame(), other, new Frame("a.py", 20)), Map.of());
        Trace.Step broadcast = new Trace.Step(new Trace.Place(6, 201_000_000, "", List.of(0L, 1L)), Trace.Kind.MESSAGE,
                Role.PROOF, 0, new Trace.Wording("A → n0", "broadcast", "ok", ""), execution, Optional.empty());
        List<Trace.Code> code = Stream.of("a.py", "b.py").flatMap(file -> IntStream.rangeClosed(1, 30)
                .mapToObj(line -> new Trace.Code(file, line, "<img src=" + line + ">"))).toList();
        return Explainer.trace(List.of(step(3, 100, Role.CAUSE, "", "partition"), broadcast,
                step(13, 303, Role.CAUSE, "", "gossip", 3L), step(14, 350, Role.CONTEXT, "n1", "a timer fires"),
                step(15, 401, Role.CONTEXT, "", "hello", 4L), step(26, 701, Role.FAILURE, "", "read", 7L, 8L)),
                10, extent, code,
                Map.of(0, "A"), Trace.Coverage.EXECUTED);
    }

    private static Trace.Step step(long position, long millis, Role role, String node, String text, Long... messages) {
        return new Trace.Step(new Trace.Place(position, millis * 1_000_000, node, List.of(messages)),
                Trace.Kind.MESSAGE, role, 0, new Trace.Wording(node, text, "", ""),
                new Trace.Execution(Optional.empty(), List.of(), Map.of(), List.of(), Map.of()), Optional.empty());
    }

    /** A step that has this text wherever a node's text can be. */
    private static Trace.Step stepWithText(Trace.Kind kind, String actors, String text) {
        Trace.Execution execution = new Trace.Execution(Optional.empty(), List.of(text), Map.of(), List.of(),
                Map.of("n0", Map.of(text, text)));
        return new Trace.Step(new Trace.Place(4, 150_000_000, "", List.of()), kind, Role.CONTEXT, 0,
                new Trace.Wording(actors, text, text, text), execution, Optional.empty());
    }

    /** The bench sees only at 1 s that n1 has ended. */
    @Test
    void aNodeEndsWithTheLastLineOfItsLog() throws IOException {
        open();
        assertEquals(List.of(5L, 1_000L), browser.executeScript(JOURNAL + """
                ["n0", "n1"].forEach(node => say(0, "node", {node, state: "started"}));
                say(3, "log", {node: "n0", line: "still here"});
                travel(4, 0, "n0", "n1");
                say(5, "log", {node: "n1", line: "KeyError: 'value'"});
                ["n0", "n1"].forEach(node => say(1_000, "node", {node, state: "crashed"}));
                say(1_001, "log", {node: "n0", line: "end"});
                return read().changes.filter(change => change.state === "crashed").map(change => change.time / 1e6)
                  .sort((a, b) => a - b);"""));
    }

    /** The sample's gossip to n2 sets out at 203 ms, and is lost at 303 ms. */
    @Test
    void thePageOpensAtTheLostMessageAndTheRestIsAKeyAway() throws IOException {
        open();
        assertEquals("gossip from n0 to n2 is lost (partition)", text("#now-text"));
        assertEquals(List.of("7", true, true), browser.executeScript("""
                const [from, to] = page.diagram.layout.view;
                const lost = page.diagram.picture.drawn.find(message => message.fate === LOST);
                return [byId("filter-value").value, page.marks.includes(lost),
                  from < lost.sent && to > lost.ended && to - from < 300e6];"""));
        press("0");
        assertEquals(List.of("", true), browser.executeScript("""
                const [from, to] = page.diagram.layout.view;
                return [byId("filter-value").value, to - from > 799e6];"""));
    }

    /** Its story names neither the value nor the message. */
    @Test
    void aRunOfAFormerReleaseOpensAtItsFailure() throws IOException {
        open(ReportSample.released(folder).report(Contexts.installation()));
        assertEquals("news from n1 to n0 is lost (partition)", text("#now-text"));
        assertEquals("6", element("#filter-value").getDomProperty("value"));
    }

    @Test
    void whatIsCopiedIsTheCommandEvenIfItIsShownOtherwise() throws IOException {
        StoredCommand test = new StoredCommand("live", List.of("test", "--bin", "/a b/\u202eyp.java"));
        open("hello", new Headline("broadcast", Optional.of(test), ReportSample.results(), Explanations.NONE));
        assertTrue(text("#steps").contains("'/a b/\\u202eyp.java'"), text("#steps"));
        browser.findElements(By.cssSelector(".copy")).getLast().click();
        press("v");
        new Actions(browser).keyDown(Keys.CONTROL).sendKeys("v").keyUp(Keys.CONTROL).perform();
        assertEquals("maelstrom test --engine live --bin '/a b/\u202eyp.java'",
                element("#filter-value").getDomProperty("value"));
    }

    @Test
    void noTextMakesThePageWiderThanAPhone() throws IOException {
        browser.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", 390, "height", 844, "deviceScaleFactor", 1, "mobile", true));
        try {
            storeProfile("z".repeat(10_000), "z".repeat(10_000));
            open("x".repeat(10_000), "y".repeat(10_000));
            assertEquals(390L, browser.executeScript("return document.documentElement.scrollWidth"));
        } finally {
            browser.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    @Test
    void aClickInTheStoryReachesTheMarkedOperation() throws IOException {
        open();
        element("button.mark[data-index='5']").click();
        assertEquals("At 0.7000 s", text("#now-title"));
        assertEquals("n2's client begins read", text("#now-text"));
        assertEquals("diagram", browser.switchTo().activeElement().getDomAttribute("id"));
        assertEquals(true, browser.executeScript("return page.diagram.layout.shows(700e6, 702e6)"));
    }

    @Test
    void arrowsAreDrawnAndALostOneBreaksOff() throws IOException {
        open();
        element("#zoom-all").click();
        byte[] png = element("#diagram").getScreenshotAs(OutputType.BYTES);
        BufferedImage picture = ImageIO.read(new ByteArrayInputStream(png));
        List<Long> through = arrowPoint("receive", 0.5);
        assertTrue(isInkedAround(picture, through), "an arrow between n0 and n1");
        List<Long> before = arrowPoint("lose", 0.25);
        assertTrue(colours(picture, before, 2).anyMatch(colour -> colour.getRed() - colour.getGreen() > 80),
                "the marked arrow of the message that gets lost");
        List<Long> cross = arrowPoint("lose", 1);
        assertTrue(colours(picture, cross, 4).anyMatch(colour -> colour.getRed() > 180 && colour.getGreen() < 90),
                "a red cross where it was lost");
        List<Long> beyond = arrowPoint("lose", 1.25);
        assertTrue(!isInkedAround(picture, beyond), "nothing of it beyond the cross");
    }

    /**
     * A point on the arrow of the gossip that arrived, or of the one that did not. 0 is the arrow's start, 1 its end.
     */
    @SuppressWarnings("unchecked") // the script returns two whole numbers
    private static List<Long> arrowPoint(String kind, double share) {
        return (List<Long>) browser.executeScript("""
                const [kind, share] = arguments;
                const {of} = page.run.events.find(event => event.kind === kind && event.of.type === "gossip");
                const [x1, y1, x2, y2] = page.diagram.layout.arrow(of);
                const point = [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
                return point.map(each => Math.round(each) + 1);""", kind, share);
    }

    private static boolean isInkedAround(BufferedImage picture, List<Long> point) {
        return colours(picture, point, 2).anyMatch(colour -> colour.getBlue() - colour.getRed() > 40);
    }

    private static Stream<Color> colours(BufferedImage picture, List<Long> point, int reach) {
        List<Color> colours = new ArrayList<>();
        for (int x = -reach; x <= reach; x++) {
            for (int y = -reach; y <= reach; y++) {
                colours.add(new Color(picture.getRGB(point.get(0).intValue() + x, point.get(1).intValue() + y)));
            }
        }
        return colours.stream();
    }

    @Test
    void arrowKeysStepThroughTheEventsAndBack() throws IOException {
        open();
        press("0");
        element("button.mark[data-index='1']").click();
        assertEquals("n0's client begins broadcast 7", text("#now-text"));
        List<String> steps = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            press(Keys.ARROW_RIGHT);
            steps.add(text("#now-text"));
        }
        assertEquals(List.of("c0 sends broadcast to n0", "n0 receives broadcast from c0, 1.0 ms after it was sent",
                "n0 sends broadcast_ok to c0", "c0 receives broadcast_ok from n0, 1.0 ms after it was sent"), steps);
        press(Keys.ARROW_LEFT);
        assertEquals(steps.get(2), text("#now-text"));
    }

    @Test
    void besideEachEventStandsWhatEachNodeHasBeenToldByThen() throws IOException {
        open();
        element("button.mark[data-index='1']").click();
        assertEquals(List.of("n0 0 of 1 7", "n1 0 of 1 7", "n2 0 of 1 7"), views());
        element("button.mark[data-index='5']").click();
        assertEquals(List.of("n0 1 of 1 –", "n1 1 of 1 –", "n2 0 of 1 7"), views());
    }

    @Test
    void whatAnotherClientAskedMeanwhileIsNoPartOfAnOperationsPath() throws IOException {
        open();
        assertEquals("c0 → n0 (1.0 ms) waited 4.0 ms → c0 (1.0 ms)", browser.executeScript(JOURNAL + """
                const operation = {process: 0, node: "n0", client: "c0", f: "echo", value: 7};
                say(0, "op", {index: 0, type: "invoke", ...operation});
                travel(0, 0, "c0", "n0");
                travel(2, 1, "c1", "n0");
                travel(5, 2, "n0", "c0", {type: "echo_ok"}, {cause: 1, request: 0});
                say(6, "op", {index: 1, type: "ok", ...operation});
                const run = read();
                return describePath(pathOfOperation(run, run.operations[0]));"""));
    }

    @Test
    void aPathFollowsTheRecordedCausesAndNotTheLatestArrival() throws IOException {
        open();
        assertEquals(List.of(0L, 1L, 2L, 4L), browser.executeScript(JOURNAL + """
                const operation = {process: 0, node: "n0", client: "c0", f: "echo", value: 7};
                say(0, "op", {index: 0, type: "invoke", ...operation});
                travel(0, 0, "c0", "n0");
                travel(1, 1, "n0", "n1", {}, {cause: "timer", task: 0});
                travel(2, 2, "n1", "n0", {}, {cause: 1, request: 1});
                travel(3, 3, "n2", "n0", {}, {cause: "timer"});
                travel(5, 4, "n0", "c0", {}, {cause: 2, task: 0, request: 0});
                say(6, "op", {index: 1, type: "ok", ...operation});
                const run = read();
                return pathOfOperation(run, run.operations[0]).map(hop => hop.id);"""));
    }

    /** The loop of a live bench may be late. */
    @Test
    void aRequestThatArrivesAfterItsReplyStillBeginsThePath() throws IOException {
        open();
        assertEquals("c0 → n0 (5.0 ms) → c0 (3.0 ms)", browser.executeScript(JOURNAL + """
                const operation = {process: 0, node: "n0", client: "c0", f: "echo", value: 7};
                const [request, reply] = [{id: 0, src: "c0", dest: "n0"}, {id: 1, src: "n0", dest: "c0"}];
                say(0, "op", {index: 0, type: "invoke", ...operation});
                say(1, "send", {...request, body: {type: "echo"}});
                say(5, "send", {...reply, request: 0, body: {type: "echo_ok"}});
                say(6, "recv", request);
                say(8, "recv", reply);
                say(8, "op", {index: 1, type: "ok", ...operation});
                const run = read();
                return describePath(pathOfOperation(run, run.operations[0]));"""));
    }


    /** A canvas of a new size is blank. */
    @Test
    void aDiagramOfANewSizeIsDrawnBeforeTheNextFrame() throws IOException {
        open();
        assertEquals(List.of(true, true), browser.executeScript("""
                const {diagram} = page;
                const isBlank = () => {
                  const {width, height} = byId("picture");
                  return diagram.pens.picture.getImageData(0, 0, width, height).data.every(part => part === 0);
                };
                diagram.fitCanvases();
                const before = isBlank();
                diagram.layout.width--;
                diagram.resize();
                return [before, !isBlank()];"""));
    }

    /** The smaller page has room for few of the messages. */
    @ParameterizedTest
    @ValueSource(longs = {1_000_000, 10_000})
    void valuesAreFollowedWhateverThePageLeavesOut(long maxBytes) throws IOException {
        ReportSample.writeRelay(folder);
        open(ReportSample.page(new Headline("broadcast", Optional.empty(), ReportSample.results(), Explanations.NONE),
                folder, maxBytes));
        assertEquals(maxBytes == 10_000, element("#left-out").isDisplayed());
        assertEquals(List.of("n0 2 of 2 –", "n1 2 of 2 –", "n2 – crashed"), views());
        assertEquals(List.of(false, true, false, false, true), browser.executeScript(
                "return [300, 301, 3_500, 4_500, 5_001].map(millis => page.knowledge.has(1, '7', millis * 1e6))"));
        assertEquals(List.of(List.of(0L, 201L), List.of(1L, 301L), List.of(1L, 5_001L), List.of(2L, 501L)),
                browser.executeScript("""
                        const {overlay, layout, pens} = page.diagram;
                        const dots = [];
                        const rowAt = y => page.run.rows.findIndex((row, i) => layout.lineY(i) === y);
                        const millisAt = x => d3.least(d3.range(8_000), at => Math.abs(layout.x(at * 1e6) - x));
                        pens.overlay.arc = (x, y) => dots.push([rowAt(y), millisAt(x)]);
                        overlay.drawSpread(pens.overlay, "7");
                        return dots;"""));
        assertEquals(List.of("missing at n2", "n2 crashed before the value arrived"), texts("#slow li"));
        assertEquals("2 hops from n0 to n2: it waited 298 ms, and travelled 2 ms", text("#slow summary"));
        assertEquals(List.of("0.300 99 1 n0 → n1 gossip", "0.500 199 1 n1 → n2 gossip"), rows("#slow details"));
        assertEquals(List.of("clients work 1,004 100 % 335", "n2 1,000 100 % 333", "n0 3 0.3 % 1", "n1 1 0.1 % 0.333"),
                rows("#cost"));
        browser.executeScript("page.followValue('8')");
        browser.findElements(By.cssSelector("#slow details button")).getLast().click();
        assertEquals("7", element("#filter-value").getDomProperty("value"));
        assertEquals("n1 sends gossip to n2", text("#now-text"));
    }

    @Test
    void aValueThatANodeLacksNamesTheLostMessage() throws IOException {
        open();
        assertEquals(List.of("7 – missing at n2 n0 → n2: gossip, sent at 0.203 s, lost at 0.303 s (partition)"),
                rows("#slow"));
    }

    @Test
    void theProfileHasEveryShareAndEveryLatency() throws IOException {
        storeProfile("cas", "swap(key);");
        open();
        assertEquals(List.of("cas to lin-kv 1,000 100 % 2.5 120 a.py:3 swap(key); 300 (30 %) got error 22 "
                + "1 (below 1 %) was lost 999 (99 %) repeat the body of an earlier one "
                + "1 (below 1 %) follows a lost copy 25 % of a sample of 8 changed nothing "
                + "50 % of a sample of 40 came after their timeout 20 (2 %) came after a retry 1.25 per send"),
                rows("#profile"));
        assertEquals(List.of("poll 3 3 – –", "send 800 2 1.5 40", "90 0 1,200"), rows("#latencies"));
        assertEquals(List.of("0.203 2 1 n0 → n1 cas a.py:3 swap(key);"), rows("#slow details"));
    }

    @Test
    void aShrunkRunShowsNoRatesAndNoLatencies() throws IOException {
        storeProfile("cas", "swap(key);");
        StoredCommand test = new StoredCommand("sim", List.of("test", "--scenario", "a.scenario", "--bin", "a.py"));
        open("hello", new Headline("broadcast", Optional.of(test), ReportSample.results(), Explanations.NONE));
        String section = text("[aria-labelledby=cost-title]");
        assertTrue(section.contains("300 (30 %) got error 22"), section);
        assertFalse(section.contains("per ") || section.contains("bytes"), section);
        assertFalse(element("#latency").isDisplayed());
        assertFalse(element("#rates").isDisplayed());
    }

    @Test
    void aTypeAndASourceLineOfTheProfileStayText() throws IOException {
        storeProfile(HOSTILE, HOSTILE);
        open();
        assertEquals(List.of(HOSTILE + " to lin-kv", HOSTILE, HOSTILE, HOSTILE), browser.executeScript("""
                return ["#profile td", "#profile code", "#slow details td:nth-child(5)", "#slow code"]
                  .map(selector => document.querySelector(selector).textContent);"""));
        assertEquals(0, browser.findElements(By.tagName("img")).size());
        assertEquals("✗ invalid broadcast", browser.getTitle());
        assertEquals(List.of(), logs(LogType.BROWSER));
    }

    /** A made-up profile with all that one can have. Its row and its hop have this type, and a line with this code. */
    private void storeProfile(String type, String code) throws IOException {
        List<SourceLine> lines = List.of(new SourceLine("a.py", 3, code));
        Row row = new Row(type, "lin-kv", false, lines, 1_000, 2.5, 120, 1, 999, 1, Map.of("22", 300L), 20,
                Map.of("send", 1.25), new Share(2, 8), new Share(20, 40));
        Route route = new Route("7", "n0", 201_000_000, "n1", 3_000_000,
                List.of(new Route.Hop(2, type, "n0", "n1", 203_000_000, 2_000_000, 1_000_000, lines, Optional.empty())),
                List.of(), List.of());
        ProfileFile.write(folder, new Profile(400, List.of(row),
                List.of(new Latency("poll", 3, 3, 0, 0), new Latency("send", 800, 2, 1.5, 40)),
                Optional.of(new Latency("poll", 90, 0, 0, 1_200)), Optional.of(route), List.of(route), List.of()),
                Optional.empty());
    }

    @Test
    void ofManyNodesThoseOfTheStoryStandOnTop() throws IOException {
        open();
        assertEquals(List.of("n12", "n17", "n0", "n1"), browser.executeScript(JOURNAL + """
                d3.range(25).forEach(i => say(0, "node", {node: `n${i}`, state: "started"}));
                travel(1, 0, "n17", "n12");
                const run = read();
                const layout = new Layout(run, run.messages);
                layout.fit(1_000);
                return d3.sort(run.rows.keys(), row => layout.lineY(row)).slice(0, 4)
                  .map(row => run.rows[row].name);"""));
    }

    @Test
    void noViewGoesBeyondTheRun() throws IOException {
        open();
        assertEquals(List.of(true, true), browser.executeScript("""
                const {run, diagram} = page;
                diagram.show(run.begin - 1e9, run.begin + 1e6);
                const early = diagram.layout.view;
                diagram.show(run.end - 1e6, run.end + 1e9);
                const late = diagram.layout.view;
                return [early[0] > run.begin - 1e3, late[1] < run.end + 1e3];"""));
    }

    @Test
    void overlappingPartitionsEndTogether() throws IOException {
        open();
        assertEquals(List.of(4_000_000L, 4_000_000L), browser.executeScript(JOURNAL + """
                say(1, "fault", {fault: "partition", state: "begin", value: ["one", {n0: ["n1"]}]});
                say(2, "fault", {fault: "partition", state: "begin", value: ["one", {n2: ["n0"]}]});
                say(4, "fault", {fault: "partition", state: "end"});
                return read().faults.map(fault => fault.ended);
                """));
    }

    @Test
    void theShutdownAtTheEndIsNoKill() throws IOException {
        open();
        assertEquals(List.of("n0 1 of 1 –", "n1 1 of 1 –", "n2 0 of 1 7"), views());
        assertEquals(true, browser.executeScript("return page.run.changes.every(each => each.state === 'started')"));
        assertEquals(0L, browser.executeScript("return page.run.messages.filter(each => each.why === 'dead').length"));
    }

    private static List<String> views() {
        return rows("#views");
    }

    private static List<String> rows(String selector) {
        return browser.findElements(By.cssSelector(selector + " > .scroll > table > tbody > tr")).stream()
                .map(row -> row.getText().replaceAll("\\s+", " ").strip()).toList();
    }

    @Test
    void theKeyboardAloneFiltersByValueAndZooms() throws IOException {
        open();
        press("0");
        press("v");
        assertEquals("filter-value", browser.switchTo().activeElement().getDomAttribute("id"));
        press("7");
        press(Keys.ENTER);
        draw();
        assertTrue(text("#shown").startsWith("0.187 s to 0.315 s: 3 messages that pass the filter."), text("#shown"));
        press(Keys.ESCAPE);
        assertEquals(true, browser.executeScript("return page.filter.none"));
        press("0");
        press("+");
        draw();
        assertEquals(true, browser.executeScript("return page.diagram.layout.transform.k === 2"));
    }

    /** Otherwise the page draws with the next frame. */
    private static void draw() {
        browser.executeScript("page.diagram.draw()");
    }

    /** A browser drops what a canvas draws while it is printed. */
    @Test
    void nothingIsDrawnAnewForAPrinter() throws IOException {
        open();
        browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
        try {
            assertEquals(0L, drawnByRecolour());
        } finally {
            browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", ""));
        }
        assertEquals(1L, drawnByRecolour());
    }

    private static Object drawnByRecolour() {
        return browser.executeScript("""
                let drawn = 0;
                page.diagram.picture.draw = () => drawn++;
                page.recolour();
                return drawn;""");
    }

    @Test
    void whatANodePrintedStaysText() throws IOException {
        open(HOSTILE, HOSTILE);
        assertEquals("✗ invalid broadcast", browser.getTitle());
        assertEquals(HOSTILE, browser.executeScript("return document.querySelector('.story h2').textContent"));
        assertEquals(0, browser.findElements(By.tagName("img")).size());
        assertEquals(true, browser.executeScript("return page.run.typeNames.includes(arguments[0])", HOSTILE));
        browser.executeScript("page.run.events.forEach(event => page.choose(event))");
        assertEquals(List.of(), logs(LogType.BROWSER));
        assertEquals("✗ invalid broadcast", browser.getTitle());
    }

    private static WebElement element(String selector) {
        return browser.findElement(By.cssSelector(selector));
    }

    private static String text(String selector) {
        return element(selector).getText();
    }

    /** The text of each match, with a blank after a line number. */
    private static List<?> texts(String selector) {
        return (List<?>) browser.executeScript("""
                return [...document.querySelectorAll(arguments[0])].map(({childNodes}) =>
                  [...childNodes].map(part => part.textContent.trim()).join(" ").trim());""", selector);
    }

    private static void press(CharSequence key) {
        new Actions(browser).sendKeys(key).perform();
    }

    private static List<String> logs(String type) {
        return browser.manage().logs().get(type).getAll().stream().map(LogEntry::getMessage).toList();
    }
}
