import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Op;
import bench.history.Partition;
import bench.history.Skew;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.JournalFile;
import bench.report.explain.Explanations;
import bench.report.html.Headline;
import bench.report.html.PageTemplate;
import bench.run.storage.Store.StoredCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The content of {@code report.html}, checked without a browser. */
class ReportTest {

    private static final String HOSTILE = "</script><img src=x onerror=alert(1)>\u2028\u0007]]>";

    @TempDir
    private Path folder;

    @Test
    void theSameRunGivesTheSamePageByteForByte() throws IOException {
        ReportSample.write(folder, "7");
        byte[] first = Files.readAllBytes(ReportSample.page(ReportSample.run("0 is lost"), folder));
        byte[] second = Files.readAllBytes(ReportSample.page(ReportSample.run("0 is lost"), folder));
        assertEquals(new String(first, StandardCharsets.UTF_8), new String(second, StandardCharsets.UTF_8));
    }

    @Test
    void theJournalIsInThePageAsItIs() throws IOException {
        ReportSample.write(folder, HOSTILE);
        String page = page(ReportSample.page(ReportSample.run("0 is lost"), folder));
        assertEquals(Files.readString(folder.resolve("journal.jsonl")), journalOf(page));
    }

    @Test
    void noTextOfARunAddsAnElement() throws IOException {
        ReportSample.write(folder, "7");
        String harmless = page(ReportSample.page(ReportSample.run("0 is lost"), folder));
        ReportSample.write(folder, HOSTILE);
        String hostile = page(ReportSample.page(ReportSample.run(HOSTILE), folder));
        assertEquals(count("<", harmless), count("<", hostile));
        assertEquals(HOSTILE, headOf(hostile).path("stories").path(0).path("title").asString());
    }

    @Test
    void thePageNamesNoOtherFileAndNoPlaceOfThisMachine() throws IOException {
        Path run = Files.createDirectories(folder.resolve("store/broadcast/20260101T000000.000"));
        ReportSample.write(run, "7");
        StoredCommand test =
                new StoredCommand("sim", List.of("test", "--seed", "1", "--bin", folder + "/my_node.java"));
        Headline headline = new Headline("broadcast", Optional.of(test), ReportSample.results(), Explanations.NONE);
        String page = page(ReportSample.page(headline, run));
        String outside = "\\b(src|href)=\"(?!data:)|@import|url\\((?!data:|\"#)"; // # is in the page itself
        assertFalse(Pattern.compile(outside).matcher(page).find());
        assertFalse(page.contains(folder.toString()));
        assertTrue(page.contains("Content-Security-Policy"));
        assertEquals(List.of("maelstrom hint", "maelstrom why --seed 1 --bin my_node.java",
                "maelstrom test --engine sim --seed 1 --bin my_node.java"),
                headOf(page).path("steps").valueStream().map(step -> step.path("command").asString()).toList());
    }

    /** Both libraries ask for that. */
    @Test
    void thePageHasTheLicencesOfWhatIsInIt() throws IOException {
        PageTemplate.storeIn(folder);
        String page = Files.readString(folder.resolve("report.html"));
        assertTrue(page.contains("Copyright 2010-2026 Mike Bostock\n\nPermission to use, copy, modify"));
        assertTrue(page.contains("Copyright (c) 2022 Leon Sorokin"));
        assertTrue(page.contains("The above copyright notice and this permission notice shall be included"));
    }

    @Test
    void aJournalThatIsTooLargeIsShortenedAndThePageSaysSo() throws IOException {
        try (var journal = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            for (int i = 0; i < 1000; i++) {
                journal.record(i, new Event.Send(i, "n0", "n1", "{\"type\":\"gossip\",\"message\":" + i + "}"));
                journal.record(i, i == 501
                        ? new Event.Lost(i, "n0", "n1", Event.Loss.CUT) : new Event.Recv(i, "n0", "n1"));
            }
            journal.record(1000, new Event.Send(1000, "n0", "c0",
                    "{\"type\":\"read_ok\",\"messages\":[" + "1,".repeat(500) + "1],\"term\":3}"));
        }
        String page = page(ReportSample.page(ReportSample.run("7 is lost"), folder, 20_000));
        JsonNode head = headOf(page);
        assertEquals("the content of 1 long message to clients", head.path("leftOut").path(0).asString());
        assertTrue(head.path("leftOut").path(1).asString().contains("messages between servers"), head.toString());
        String journal = journalOf(page);
        long shown = count("\"event\":\"send\",", journal) - 1;
        assertTrue(shown < 200, shown + " messages are shown");
        assertEquals(1000, shown + head.path("omitted").path(0).path("count").asInt());
        assertTrue(journal.contains("\"event\":\"lost\",\"id\":501") && journal.contains("\"message\":501"));
        assertTrue(journal.contains("{\"type\":\"read_ok\",\"left out\":\"1,042 characters\",\"term\":3}"));
    }

    @Test
    void whatNodesLoggedAndWhatOperationsReadFitsThePageToo() throws IOException {
        String polled = "a message of a log ".repeat(50);
        try (var journal = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            for (int i = 0; i < 1000; i++) {
                journal.record(i, new Event.Log("n0", "line " + i + " of a node that logs all the time"));
            }
            for (int i = 0; i < 50; i++) {
                Op poll = new Op(i, 1000 + i, Op.Type.INFO, 0, "poll", List.of(Map.of("8", List.of(polled))), null,
                        List.of());
                journal.record(1000 + i, new Event.Operation(poll, "n0", "c0"));
            }
        }
        String page = page(ReportSample.page(ReportSample.run("0 is lost"), folder, 50_000));
        String journal = journalOf(page);
        assertTrue(journal.length() < 50_000, journal.length() + " characters");
        long lines = count("\"event\":\"log\"", journal);
        assertTrue(lines > 10, lines + " lines");
        assertEquals("%,d lines that nodes logged".formatted(1000 - lines),
                headOf(page).path("leftOut").path(0).asString());
        assertEquals(50, count("\"event\":\"op\"", journal));
    }

    @Test
    void thePageIsToldWhenEachNodeGotEachValue() throws IOException {
        ReportSample.write(folder, "hello");
        JsonNode spread = headOf(page(ReportSample.page(ReportSample.run("7 is lost"), folder))).path("spread");
        assertEquals(JsonMapper.shared().readTree("""
                {"values": [7], "typical": null, "slowest": null, "missing": [{"index": 0, "nodes": ["n2"]}], "lives": {
                 "n0": [{"begun": 0, "micros": [201000], "senders": [null]}],
                 "n1": [{"begun": 0, "micros": [204000], "senders": ["n0"]}],
                 "n2": [{"begun": 0, "micros": [null], "senders": [null]}]}}"""), spread);
    }

    @Test
    void aRunOfAFormerReleaseGetsAProfileWithoutLinesFromItsJournal() throws IOException {
        JsonNode profile = headOf(page(ReportSample.released(folder).report(Contexts.installation()))).path("profile");
        String journal = Files.readString(ReportSample.RELEASED.resolve("journal.jsonl"));
        JsonNode row = profile.path("messages").path(0);
        assertEquals("news", row.path("type").asString());
        assertEquals(count("\"type\":\"news\"", journal), row.path("count").asLong());
        assertEquals(count("\"type\":\"invoke\"", journal), profile.path("operations").asLong());
        assertEquals(Set.of("[]"),
                profile.findValues("sent-at").stream().map(JsonNode::toString).collect(Collectors.toSet()));
    }

    @Test
    void thePageIsToldWhomAFaultHits() throws IOException {
        try (var journal = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            for (String node : List.of("n0", "n1", "n2")) {
                journal.record(0, new Event.NodeChange(node, Event.State.STARTED, null));
            }
            journal.record(0, Event.Fault.beginOf(FaultType.PARTITION, Partition.parse("n0 | n1 n2")));
            journal.record(0, Event.Fault.endOf(FaultType.PARTITION));
            journal.record(0, Event.Fault.beginOf(FaultType.PARTITION,
                    Partition.of(List.of("ring", Map.of("n0", List.of("n1"))))));
            journal.record(0, Event.Fault.beginOf(FaultType.CLOCK, new Skew("n2", 300, 107)));
            journal.record(0, Event.Fault.beginOf(FaultType.KILL, FaultTarget.of("n1")));
        }
        JsonNode head = headOf(page(ReportSample.page(ReportSample.run("0 is lost"), folder)));
        assertEquals(List.of("partition: n0 | n1 n2 [\"n0\"]", "partition: n0 does not hear n1 []",
                "clock of n2 leaps 300 ms ahead and runs at 107 % [\"n2\"]", "kill n1 [\"n1\"]"),
                head.path("faults").valueStream().map(fault -> fault.path("words").asString() + " "
                        + fault.path("nodes")).toList());
    }

    @Test
    void aFigureHasThreeDigitsAndAVerdictIsOneWord() {
        Headline run = new Headline("broadcast", Optional.empty(), ReportSample.results(), Explanations.NONE);
        assertEquals(Status.INVALID, run.ending());
        assertEquals(List.of(new Headline.Fact("operations", "all 4 answered"),
                new Headline.Fact("messages", "0.873 server messages per operation"),
                new Headline.Fact("reads could be stale for", "median 12 ms, at most 400 ms")), run.facts());
    }

    @Test
    void aLimitHasItsUnitAndSaysWhetherItIsMissed() {
        EdnMap limits = EdnMap.of(Edn.read("""
                {:valid? false, :msgs-per-op {:limit 30.0, :reached 0.87}, :median {:limit 400.0, :reached 462.0},
                 :max-latency {:limit 600.0, :reached nil}}"""));
        EdnMap results = ReportSample.results().with("limits", limits.map());
        assertEquals(List.of(new Headline.Fact("operations", "all 4 answered"),
                new Headline.Fact("server messages per operation", "0.87, limit 30"),
                new Headline.Fact("median stable latency", "462 ms, misses the limit of 400 ms", true),
                new Headline.Fact("largest stable latency", "unknown, misses the limit of 600 ms", true)),
                new Headline("broadcast", Optional.empty(), results, Explanations.NONE).facts());
    }

    @Test
    void aShrunkRunHasNoRatesAndNoLatencies() {
        StoredCommand test = new StoredCommand("sim", List.of("test", "--scenario", "a.scenario", "--bin", "a.py"));
        assertEquals(List.of(new Headline.Fact("operations", "all 4 answered")),
                new Headline("broadcast", Optional.of(test), ReportSample.results(), Explanations.NONE).facts());
    }

    @Test
    void whatACrashOnPurposeLeavesOpenIsNoOperationOfUnknownOutcome() {
        Headline run = new Headline("kafka", Optional.empty(), EdnMap.of(Edn.read("""
                {:stats {:valid? true, :count 12, :ok-count 8, :fail-count 1, :info-count 3,
                         :by-f {:crash {:valid? false, :count 2, :ok-count 0, :fail-count 0, :info-count 2},
                                :send {:valid? true, :count 10, :ok-count 8, :fail-count 1, :info-count 1}}}}""")),
                Explanations.NONE);
        assertEquals(List.of(new Headline.Fact("operations",
                "10: 8 succeeded, 1 failed, 1 with an unknown outcome; 2 clients crashed on purpose")),
                run.facts());
    }

    private static String page(Path file) throws IOException {
        return Files.readString(file);
    }

    private static JsonNode headOf(String page) {
        return JsonMapper.shared().readTree(between("id=\"head\">", "</script>", page));
    }

    private static String journalOf(String page) throws IOException {
        byte[] packed = Base64.getDecoder().decode(between("id=\"journal\">", "</script>", page));
        try (var unpacked = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return new String(unpacked.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String between(String begin, String end, String page) {
        int from = page.indexOf(begin) + begin.length();
        return page.substring(from, page.indexOf(end, from));
    }

    private static long count(String part, String text) {
        return Pattern.compile(Pattern.quote(part)).matcher(text).results().count();
    }
}
