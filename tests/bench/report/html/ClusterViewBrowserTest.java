//DEPS org.seleniumhq.selenium:selenium-chrome-driver:4.55.0

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.format.JournalFile;
import bench.report.explain.Explanations;
import bench.report.html.Headline;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import tools.jackson.databind.JsonNode;

/** The report's view of the cluster, and the moment that it shares with the page's address, in a real browser. */
@Tag("slow")
@Tag("real")
class ClusterViewBrowserTest {

    private static final String GRID =
            "test -w broadcast --node-count 25 --topology grid --time-limit 2 --rate 10 --latency 100 --seed 1";

    private static final String PARTITIONED =
            "test -w broadcast --node-count 5 --time-limit 5 --rate 20 --nemesis partition --nemesis-interval 1 "
                    + "--seed 1 --once";

    private static final long MILLI = 1_000_000;

    private static ChromeDriver browser;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        browser = Chromium.start();
        browser.manage().timeouts().scriptTimeout(Duration.ofSeconds(120));
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.quit();
        }
    }

    @AfterEach
    void thePageHasMadeNoError() {
        List<LogEntry> errors = browser.manage().logs().get(LogType.BROWSER).getAll();
        assertEquals(List.of(), errors);
    }

    @Test
    void whileItPlaysExactlyTheNodesThatHaveTheValueAreLit() {
        runAndOpen(GRID, "lib/examples/neighbours.java");
        Map<String, Long> arrivals = arrivalsInJournal(element("#cluster-value").getDomProperty("value"));
        assertEquals(25, arrivals.size());
        assertEquals("Play", element("#play").getText());
        assertEquals(true, script("return page.player.timer === null"));

        // The page records its frames by itself, so a slow test misses none of them.
        script("""
                window.played = new Promise(done => {
                  const frames = [];
                  (function look() {
                    const isPlaying = page.player.timer !== null;
                    const lit = [...document.querySelectorAll("#cluster .names .lit")].map(name => name.textContent);
                    if (isPlaying || frames.length > 0) {
                      frames.push([Math.floor(page.player.time), lit, page.diagram.cursor === page.player.time]);
                    }
                    if (!isPlaying && frames.length > 0) { done(frames); } else { requestAnimationFrame(look); }
                  })();
                });""");
        element("#play").sendKeys(Keys.SPACE);
        List<?> frames = (List<?>) browser.executeAsyncScript("window.played.then(arguments[0]);");

        Set<Integer> counts = new HashSet<>();
        for (Object each : frames) {
            List<?> frame = (List<?>) each;
            long micros = (Long) frame.get(0) / 1_000;
            Set<String> expected = new HashSet<>(arrivals.keySet());
            expected.removeIf(node -> arrivals.get(node) / 1_000 > micros);
            assertEquals(expected, Set.copyOf((List<?>) frame.get(1)), "at " + micros + " µs");
            assertEquals(true, frame.get(2));
            counts.add(expected.size());
        }
        assertTrue(counts.size() >= 3 && counts.contains(25), counts::toString);
        assertEquals(24, count("#cluster .arrivals path"));
    }

    /** Returns when each node first received a message with this value, which neighbours.java sends one by one. */
    private Map<String, Long> arrivalsInJournal(String value) {
        Set<Long> carriers = new HashSet<>();
        Map<String, Long> arrivals = new HashMap<>();
        JournalFile.read(folder.resolve("store/latest/journal.jsonl"), (nanos, event) -> {
            if (event instanceof Event.Send send) {
                JsonNode body = send.body().json();
                if (Stream.of("message", "value").anyMatch(field -> body.path(field).toString().equals(value))) {
                    carriers.add(send.id());
                }
            } else if (event instanceof Event.Recv recv && carriers.contains(recv.id())) {
                arrivals.putIfAbsent(recv.dest(), nanos);
            }
        });
        return arrivals;
    }

    @Test
    void aMissedLatencyLimitOpensOnTheViewAndChoosingAValueFiltersAndZooms() {
        runAndOpen(GRID + " --max-median 100", "lib/examples/neighbours.java");
        assertFalse(element("#trace").isDisplayed());
        assertEquals(true, script("return byId('cluster').getBoundingClientRect().bottom <= innerHeight"));
        assertDiagramFollows(script("return HEAD.stories[0].value"));

        element("#slowest-value").click();
        assertDiagramFollows(script("return page.knowledge.slowest[0].value"));

        element("#filter-value").sendKeys(Keys.chord(Keys.CONTROL, "a"), "1", Keys.ENTER);
        assertDiagramFollows("1");
    }

    private static void assertDiagramFollows(Object value) {
        assertEquals(List.of(value, value, true), script("""
                const {spread} = page.player;
                const [from, to] = page.diagram.layout.view;
                const isZoomed = from < spread.begin && spread.end < to && to - from < 2 * (spread.end - spread.begin);
                return [spread.value, page.filter.value, isZoomed];"""));
    }

    @Test
    void theSliderAndTheDiagramShareTheirMoment() {
        runAndOpen(GRID, "lib/examples/neighbours.java");
        element("#cluster-time").sendKeys(Keys.HOME);
        assertEquals(0, count("#cluster .circles .lit"));
        assertEquals(true, script("return page.diagram.cursor === page.player.range[0]"));

        for (int i = 0; i < 4; i++) {
            element("#step-on").click();
        }
        assertEquals(1, count("#cluster .circles .lit"));
        assertEquals(true, script("return page.player.time === page.run.events[page.current].time"));
    }

    @Test
    void aGridIsLaidOutAsAGridAHubAsAHubAndAMeshAsARing() {
        runAndOpen(GRID, "lib/examples/neighbours.java");
        assertEquals(List.of(5L, 5L), script("""
                const {points} = page.player.picture;
                return ["x", "y"].map(axis => new Set(points.map(point =>
                  Math.round((point[axis] - points[12][axis]) / 1.2) + 0)).size);"""));

        assertEquals(List.of(List.of(1L, 1L, 0L, 1L, 1L), List.of(1L, 1L, 1L, 1L, 1L)), script("""
                const all = d3.cross(d3.range(5), d3.range(5)).filter(([a, b]) => a < b);
                const radii = countOf => placeByLinks(5, all.map(([a, b]) => ({a, b, count: countOf(a, b)})))
                  .map(({x, y}) => Math.round(Math.hypot(x, y)));
                return [radii((a, b) => a === 2 || b === 2 ? 100 : 3), radii(() => 100)];"""));
    }

    @Test
    void aPartitionSeparatesItsSidesAndALostMessageEndsAtTheWall() throws IOException {
        Files.writeString(folder.resolve("cut.scenario"), """
                test -w broadcast --nodes n0,n1,n2 --topology total --latency 10 --seed 1
                ----
                2 s  cut n2 | n0 n1
                3 s  n0 broadcast 7
                4 s  heal
                9 s  n2 read nil :final?
                """);
        runAndOpen("test --scenario cut.scenario", "lib/examples/flooding.java");
        moveTo(3_500 * MILLI);
        assertEquals(List.of(true, true, true), script("""
                const {picture} = page.player;
                picture.arrange(0);
                const {places: [n0, n1, n2], walls: [wall]} = picture.layout;
                const cross = document.querySelector("#cluster .crosses path").getBBox();
                const [side0, side1, side2] = [n0, n1, n2].map(({x}) => Math.sign(x - wall));
                return [side0 === side1, side1 === -side2, Math.abs(cross.x + cross.width / 2 - wall) < 1];"""));

        moveTo(5_000 * MILLI);
        assertEquals(0, count("#cluster .walls path"));
    }

    @Test
    void inTheDiagramALostMessageEndsJustBeforeItsReceiversLine() {
        runAndOpen("test -w broadcast --time-limit 5 --nemesis partition --nemesis-interval 1 --node-count 5 "
                + "--seed 1", "broadcast.java");
        assertEquals(List.of(true), script("""
                const {layout} = page.diagram;
                const nearestRow = y => d3.minIndex(page.run.rows, (_, row) => Math.abs(layout.lineY(row) - y));
                return [...new Set(page.run.messages.filter(message => message.fate === LOST && !message.client)
                  .map(message => nearestRow(layout.arrow(message)[3]) === message.to))];"""));
    }

    @Test
    void aLargeRunSaysThatItIsASampleAndKeepsTheFirstArrivals() throws IOException {
        ReportSample.writeRelay(folder);
        Headline headline = new Headline("broadcast", Optional.empty(), ReportSample.results(), Explanations.NONE);
        open(ReportSample.page(headline, folder, 10_000));
        element("#slowest-value").click();
        assertTrue(element("#cluster-note").getText().contains("sample"));
        assertEquals(List.of("7", 3L), script("return [page.filter.value, page.player.spread.carriers.size]"));

        moveTo(3_500 * MILLI);
        assertEquals(List.of("n0", "n2"), texts("#cluster .names .lit"));
        assertEquals(List.of("origin", "killed", ""), texts("#cluster .captions text"));
    }

    @Test
    void aShrunkFailureOpensOnItsStepsWhichMoveTheView() {
        runAndOpen("challenge 3c --seed 4", "lib/examples/flooding.java");
        assertEquals(0, count("#opening #cluster"));
        element("#sequence em.fault").click();
        assertEquals(true, script("return page.player.time === page.stepper.time"));

        element("#cluster-time").sendKeys(Keys.END);
        assertEquals(true, script("return page.stepper.index === page.stepper.steps.length - 1"));
    }

    @Test
    void aShrunkFailureIsPlayedFromItsStartAndNoNotchSkipsItsPartition() {
        runAndOpen("challenge 3c --seed 4", "lib/examples/flooding.java");
        assertEquals(true, script("""
                const [{begun, ended}] = page.run.faults;
                return d3.range(501).map(page.player.notchOf.invert).some(time => begun <= time && time < ended);"""));
        assertEquals(true, script("""
                byId("play").click();
                page.player.pause();
                return page.time < page.run.messages.find(message => message.fate === LOST).sent;"""));
    }

    @Test
    void reloadReturnsToTheValueAndTheMoment() {
        runAndOpen(GRID, "lib/examples/neighbours.java");
        element("#slowest-value").click();
        element("#cluster-time").sendKeys(Keys.HOME, Keys.PAGE_UP, Keys.PAGE_UP, Keys.PAGE_UP);
        script("byId('zoom-in').click(); scrollTo(0, 300); document.body.click()");
        Object before = shown();

        reload();
        assertEquals(before, shown());
        assertEquals(300L, script("return scrollY"));
    }

    @Test
    void backStepsOverChoicesAndNotOverTheNotchesOfTheSlider() {
        runAndOpen(GRID, "lib/examples/neighbours.java");
        Object opening = shown();
        element("#slowest-value").click();
        for (int i = 0; i < 5; i++) {
            element("#cluster-time").sendKeys(Keys.PAGE_DOWN);
        }
        Object slowest = shown();
        element("#slow details[open] button").click();
        assertNotEquals(slowest, shown());

        go(-1);
        assertEquals(slowest, shown());
        go(-1);
        assertEquals(opening, shown());
        assertEquals(List.of("", 0L), script("return [location.hash, scrollY]"));
        go(1);
        assertEquals(slowest, shown());
    }

    @Test
    void aBookmarkAndBackReturnToAStepOfAShrunkRun() {
        runAndOpen("challenge 3c --seed 4", "lib/examples/flooding.java");
        Object opening = shown();
        element("#sequence em.fault").click();
        Object atLoss = shown();
        String bookmark = browser.getCurrentUrl();
        go(-1);
        assertEquals(opening, shown());

        open(bookmark);
        assertEquals(atLoss, shown());
    }

    @Test
    void aMistypedAddressOpensTheDefaultView() {
        runAndOpen(GRID, "lib/examples/neighbours.java");
        Object opening = shown();
        String file = browser.getCurrentUrl();
        for (String fragment : List.of("valeu=1", "value=9999", "value=1&at=soon", "at=", "at=1e9", "step=1",
                "event=1.5", "node=n99", "type=%", "from=2&to=1", "from=1")) {
            open(file + "#" + fragment);
            assertEquals(opening, shown(), fragment);
        }
    }

    @Test
    void aStepAndAClickInAChartMoveTheClusterAndThePanel() {
        runAndOpen(PARTITIONED, "lib/examples/flooding.java");
        element("#sequence .failure").click();
        assertEverythingIsAt("page.stepper.time");
        Object atStep = shown();

        element("#charts .u-over").click();
        assertNotEquals(atStep, shown());
        assertEverythingIsAt("d3.mean(page.diagram.layout.view)");
        go(-1);
        assertEquals(atStep, shown());
    }

    @Test
    void aWholeRunOpensAtItsFailingStepInAllPicturesAndBackReturnsThere() {
        runAndOpen(PARTITIONED, "lib/examples/flooding.java");
        assertEverythingIsAt("page.stepper.failureTime");
        Object opening = shown();

        element("#sequence em.fault").click();
        go(-1);
        assertEquals(opening, shown());
    }

    private static void assertEverythingIsAt(String timeInScript) {
        assertEquals(List.of(true, true, true), script("""
                const isThere = time => Math.abs(time - %s) < 1e3;
                return [isThere(page.player.time), isThere(page.diagram.cursor),
                  byId("now-title").textContent === `At ${seconds(page.player.time, 4)}`];""".formatted(timeInScript)));
    }

    @Test
    void allValuesThatSomeNodeLacksAreListed() {
        runAndOpen(PARTITIONED, "lib/examples/flooding.java");
        script("page.moveTo(page.run.end, false)");
        Set<String> inPanel = new HashSet<>();
        for (WebElement cell : browser.findElements(By.cssSelector("#views [title]"))) {
            inPanel.addAll(List.of(cell.getDomAttribute("title").split(", ")));
        }
        assertEquals(true, script("""
                return [...document.querySelectorAll("#views td")].every(td => td.scrollWidth <= td.clientWidth);"""));

        List<?> listed = texts(":is(#slow tr:has(> td > ul), #more-missing tr) > td:first-child");
        assertEquals(inPanel, Set.copyOf(listed));
        assertTrue(element("#more-missing").isDisplayed());
        assertTrue(element("#headline").getText().contains(listed.size() + " values"), element("#headline")::getText);
    }

    @Test
    void aOneWayPartitionPointsAtTheNodeThatDoesNotHear() throws IOException {
        Files.writeString(folder.resolve("cut.scenario"), """
                test -w broadcast --nodes n0,n1,n2 --topology total --latency 10 --seed 1
                ----
                2 s  cut {"n0" ["n1" "n2"], "n2" ["n0"]}
                3 s  n1 broadcast 7
                4 s  heal
                9 s  n0 read nil :final?
                """);
        runAndOpen("test --scenario cut.scenario", "lib/examples/flooding.java");
        moveTo(3_500 * MILLI);
        assertTrue(element("#cluster-now").getText().contains("n2 does not hear n0"));
        assertEquals(List.of("n0 ↔ n2", "n1 → n0"), script("""
                const nodeAt = ({x, y}) =>
                  `n${d3.minIndex(page.player.picture.layout.places, at => Math.hypot(at.x - x, at.y - y))}`;
                return [...document.querySelectorAll("#cluster .cut-links path")].map(path => {
                  const ends = [0, path.getTotalLength()].map(length => nodeAt(path.getPointAtLength(length)));
                  return getComputedStyle(path).markerStart === "none" ? ends.join(" → ") : ends.sort().join(" ↔ ");
                }).sort();"""));
    }

    @Test
    void aRaftsNodesShowTheirRolesAndTerms() {
        runAndOpen("test -w lin-kv --node-count 3 --concurrency 2n --time-limit 10 --rate 2 --invariants raft "
                + "--seed 1", "lib/examples/plain_raft.java");
        moveTo(9_000 * MILLI);
        List<String> captions = texts("#cluster .captions text").stream().map(String::valueOf).sorted().toList();
        assertTrue(String.join(";", captions).matches("follower, (term \\d+);follower, \\1;leader, \\1"),
                captions::toString);
        assertFalse(element("#value-choice").isDisplayed());
    }

    @Test
    void aCounterShowsItsServiceAndCanBePlayedInRealTime() {
        runAndOpen("test -w g-counter --node-count 3 --time-limit 1 --seed 1", "counter.java");
        assertEquals(List.of("n0", "n1", "n2", "seq-kv"), texts("#cluster .names text"));
        assertEquals(5_000 * MILLI, script("byId('speed').value = 'real'; return page.player.nanosIn(5000)"));
    }

    @Test
    void theShutdownOfAnAbortedRunKillsNobodyAndLosesNothing() throws IOException {
        try (var journal = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            journal.record(0, new Event.Send(0, "n0", "n1", "{\"type\":\"hello\"}"));
            journal.record(MILLI, new Event.NodeChange("n1", Event.State.KILLED, null));
            journal.record(MILLI, new Event.Lost(0, "n0", "n1", Event.Loss.DEAD));
            journal.record(MILLI, new Event.NodeChange("n0", Event.State.CRASHED, "a storm"));
        }
        Headline headline = new Headline("echo", Optional.empty(), ReportSample.results(), Explanations.NONE);
        open(ReportSample.page(headline, folder));
        assertEquals(List.of("crashed", ""), texts("#cluster .captions text"));
        assertEquals(0, count("#cluster .crosses path"));
    }

    @Test
    void aNodesNameStaysText() throws IOException {
        try (var journal = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            journal.record(0, new Event.Send(0, "<b>n", "__proto__", "{\"type\":\"hello\"}"));
            journal.record(MILLI, new Event.Recv(0, "<b>n", "__proto__"));
        }
        Headline headline = new Headline("echo", Optional.empty(), ReportSample.results(), Explanations.NONE);
        open(ReportSample.page(headline, folder));
        assertEquals(Set.of("<b>n", "__proto_…"), Set.copyOf(texts("#cluster .names text")));
    }

    private void runAndOpen(String command, String program) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of("--bin", Shell.home().resolve(program).toString()));
        Shell.Result result = MaelstromCommand.run(folder, arguments.toArray(String[]::new));
        assertTrue(result.status() <= 1, result::toString);
        open(folder.resolve("store/latest/report.html"));
    }

    private static void open(Path page) {
        open(page.toUri().toString());
    }

    private static void open(String address) {
        browser.get("about:blank"); // otherwise a new fragment would not load the page again
        browser.get(address);
        awaitPage();
    }

    private static void reload() {
        browser.navigate().refresh();
        awaitPage();
    }

    /** Goes back (-1) or forward (1) within a page. */
    private static void go(int entries) {
        browser.executeAsyncScript("addEventListener('popstate', () => arguments[1](), {once: true});"
                + "history.go(arguments[0]);", entries);
    }

    /** Returns what the user sees of the value, the step, the moment and the zoom. */
    private static Object shown() {
        return script("""
                page.diagram.draw();
                const ids = page.hasOnlySteps ? ["step-title", "cluster-now"]
                  : ["step-title", "cluster-now", "now-title", "now-text", "views", "shown"];
                return [byId("cluster-value").value, ...ids.map(id => byId(id).textContent)];""");
    }

    private static void awaitPage() {
        browser.executeAsyncScript("""
                const ready = arguments[0];
                (function look() {
                  if (page === undefined) { requestAnimationFrame(look); } else { ready(); }
                })();""");
    }

    private static void moveTo(long nanos) {
        browser.executeScript("page.moveTo(arguments[0], false)", nanos);
    }

    private static Object script(String code) {
        return browser.executeScript(code);
    }

    private static WebElement element(String selector) {
        return browser.findElement(By.cssSelector(selector));
    }

    private static int count(String selector) {
        return browser.findElements(By.cssSelector(selector)).size();
    }

    private static List<?> texts(String selector) {
        return (List<?>) browser.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(each => each.textContent)", selector);
    }
}
