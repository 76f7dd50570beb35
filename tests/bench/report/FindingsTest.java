import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.Paragraph;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Frame;
import bench.history.Event;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.run.log.LoggedNodeErrors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The earliest cause leads, wherever a result is shown, and no warning is left out. */
class FindingsTest {

    private static final int SCREEN_LINES = 40;

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    /** Writes an echo node whose handler begins with this statement, in line 8. */
    private void echo(String statement) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                record Echo(Object echo) {}
                record EchoOk(Object echo) {}
                int count;
                void main() {
                    Maelstrom.serve(node -> node.on(Echo.class, request -> {
                        %s
                        return new EchoOk(request.echo());
                    }));
                }
                """
                        .formatted(Shell.home().resolve("lib/Maelstrom.java"), statement));
    }

    private Shell.Result maelstrom(String command) {
        return MaelstromCommand.run(folder, command.split(" "));
    }

    private Explanation leading() throws IOException {
        return ExplanationFile.read(folder.resolve("store/latest")).ranked().getFirst();
    }

    @Test
    void errorsComeBeforeWarningsAndCausesBeforeViolations() {
        List<Finding> ranked =
                List.of(
                        Finding.of(Code.EXCEPTION).with(Finding.Severity.ERROR),
                        Finding.of(Code.FAILED_TEST),
                        Finding.of(Code.SECOND_REPLY),
                        Finding.of(Code.REMEMBERED_SCENARIO_FAILS),
                        Finding.of(Code.BENCH_LATE));
        Explanations findings = Explanations.of(ranked.reversed());
        assertEquals(ranked, findings.ranked().stream().map(Explanation::finding).toList());
        assertEquals(findings.ranked().get(2).label() + ", " + findings.ranked().get(3).label(), findings.warning());
    }

    @Test
    void eachCodeHasSentencesAndNoSentenceIsLeftOver() {
        assertEquals(
                Stream.of(Code.values()).map(Finding::nameOf).sorted().toList(),
                Paragraph.read("bench/report/explain/findings.txt").stream()
                        .flatMap(entry -> entry.headings().stream())
                        .map(heading -> heading.split(":")[0])
                        .sorted()
                        .toList());
    }

    @Test
    void anExceptionLeadsOnTheConsoleAndInAllFiles() throws IOException {
        echo("if (++count > 7) throw new IllegalStateException(\"worn out\");");
        Shell.Result result = maelstrom("challenge 1 node.java --json result.json --junit result.xml");
        assertEquals(1, result.status(), result.out());
        assertTrue(Pattern.compile("> \\S+ +8 \\|").matcher(result.out()).find(), result.out());
        assertTrue(
                result.out().lines().dropWhile(line -> !line.startsWith("Analysis")).count() <= SCREEN_LINES,
                result.out());
        assertFalse(result.out().contains("Everything looks good"), result.out());
        assertEquals(8, leading().finding().stack().getFirst().line());

        JsonNode json = JsonMapper.shared().readTree(folder.resolve("result.json"));
        assertEquals("exception", json.at("/findings/0/kind").asString());
        assertEquals("violation", json.at("/findings/1/kind").asString());
        assertEquals(leading().title(), json.at("/story/0").asString());
        assertTrue(
                Files.readString(folder.resolve("result.xml"))
                        .contains("message=\"java.lang.IllegalStateException: worn out, at node.java:8"));
    }

    @Tag("slow")
    @Test
    void aPlainTestPassesANodeThatServesAgainAndWarnsLast() throws IOException {
        echo("if (++count % 7 == 0) { node.sleep(1); throw new IllegalStateException(\"worn out\"); }");
        Shell.Result result = maelstrom("test -w echo --bin node.java --node-count 1 --time-limit 10 --seed 1");
        assertEquals(0, result.status(), result.out());
        List<String> lines = result.out().lines().toList().reversed();
        assertTrue(lines.get(1).startsWith("Everything looks good"), result.out());
        assertTrue(lines.getFirst().matches("Warning .*node.java:8, .*"), result.out());
        assertEquals("exception", leading().finding().code());
    }

    @Test
    void aWrongAddressLeadsAndTheNodesOutputIsBesideTheReport() throws IOException {
        echo("if (++count == 4) { IO.println(\"hello\"); node.send(\"n7\", request); }");
        Shell.Result result = maelstrom("challenge 1 node.java");
        assertEquals(1, result.status(), result.out());
        assertEquals(Kind.DEAF_NODE, leading().finding().kind());
        assertTrue(leading().title().contains("'n7'"), result.out());
        assertEquals(8, leading().finding().stack().getFirst().line());
        Path report = folder.resolve(result.out().replaceFirst("(?s).*\nReport +(\\S+).*", "$1"));
        assertTrue(Files.readString(report.resolveSibling("node-logs/n0.log")).contains("hello"));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
(news, _) -> messages.add(news.message()) | (news, _) -> List.of().getFirst() | exception | node.java
new News(request.message())               | new BroadcastOk()                 | unhandled-message | ''
""")
    void aLoggedMistakeThatLosesAValueLeads(String correct, String buggy, String code, String file) throws IOException {
        String flooding = Files.readString(Shell.home().resolve("lib/examples/flooding.java"));
        Files.writeString(
                folder.resolve("node.java"),
                flooding.replace("../Maelstrom", Shell.home() + "/lib/Maelstrom").replace(correct, buggy));
        assertEquals(1, maelstrom("challenge 3b node.java").status());
        assertEquals(code, leading().finding().code());
        assertTrue(leading().label().contains(file), leading().label());
        assertEquals(
                "wrong-reply", ExplanationFile.read(folder.resolve("store/latest")).problems().get(1).finding().code());
    }

    @Tag("slow")
    @Test
    void deafnessIsAnErrorEvenIfARequestTimedOutBeforeIt() throws IOException {
        echo("if (++count == 2) node.sleep(60_000); if (count == 9) node.send(\"n7\", request);");
        assertEquals(1, maelstrom("challenge 1 node.java --time-limit 20").status());
        assertEquals(Kind.DEAF_NODE, leading().finding().kind());
        assertEquals(Finding.Severity.ERROR, leading().finding().severity());
    }

    @Test
    void aMissingHandlerIsFoundWhateverTheNodesAreCalled() throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                Files.readString(Shell.home().resolve("lib/examples/flooding.java"))
                        .replace("../Maelstrom", Shell.home() + "/lib/Maelstrom")
                        .replace("new News(request.message())", "new BroadcastOk()"));
        Shell.Result result = maelstrom("test -w broadcast --bin node.java --nodes a,b --time-limit 5 --seed 1");
        assertEquals("unhandled-message", leading().finding().code(), result.out());
        assertTrue(result.out().contains("no handler"), result.out());
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void theLineThatANodePrintedBeforeItEndedLeads() throws IOException {
        assertTrue(
                Files.writeString(folder.resolve("node"), "#!/bin/sh\necho 'no config'\n")
                        .toFile()
                        .setExecutable(true));
        Shell.Result result = maelstrom("test -w echo --bin ./node --node-count 1");
        assertEquals(Kind.DEAF_NODE, leading().finding().kind(), result.out());
        assertTrue(result.out().contains("no config"), result.out());
    }

    @Test
    void aStackTraceIsFoundBeforeItsExceptionAndAfterIt() {
        LoggedNodeErrors log = new LoggedNodeErrors();
        """
        Exception in thread Thread-1 (tick):
        Traceback (most recent call last):
          File "/app/node.py", line 20, in tick
          File "/app/node.py", line 9, in peers
        KeyError: 'n1'
        TypeError: seen.add is not a function
            at onGossip (/app/node.js:31:8)
        other.js:5: an ordinary line
        """
                .lines()
                .forEach(line -> log.record(0, new Event.Log("n0", line)));
        assertEquals(
                List.of(
                        List.of(new Frame("/app/node.py", 9), new Frame("/app/node.py", 20)),
                        List.of(new Frame("/app/node.js", 31))),
                log.occurrencesByFinding().keySet().stream().map(Finding::stack).toList());
        assertEquals(
                List.of(Detail.Plain.ENDED_THREAD, Detail.Plain.NONE),
                log.occurrencesByFinding().keySet().stream().map(Finding::detail).toList());
    }

    @Tag("slow")
    @Test
    void aRunWhosePartitionsSeparateNothingIsRepeatedOnlyForALevel() throws IOException {
        echo("");
        String test = "test -w echo --bin node.java --node-count 2 --time-limit 2 --nemesis partition --seed %d";
        int seed =
                IntStream.rangeClosed(1, 20)
                        .filter(each ->
                                JsonResult.run(folder, test.formatted(each).split(" "))
                                        .codes()
                                        .contains("no-partition"))
                        .findFirst()
                        .orElseThrow();
        assertEquals(Kind.UNTESTED, leading().finding().kind());
        assertEquals(0, maelstrom(test.formatted(seed) + " --require liveness").status());
        assertEquals(Explanations.NONE, ExplanationFile.read(folder.resolve("store/latest")));
    }

    @Tag("slow")
    @Test
    void theFaultSlowSaysWhenItDoesNothing() {
        String test =
                "test -w broadcast --time-limit 3 --nemesis slow --nemesis-interval 1 --seed 1 --bin "
                        + Shell.home().resolve("broadcast.java")
                        + " --node-count ";
        Map.of("2", true, "1 --latency 5", true, "2 --latency 5", false)
                .forEach((options, isIdle) -> {
                    JsonResult result = JsonResult.run(folder, (test + options).split(" "));
                    assertEquals(0, result.status(), result::toString);
                    assertEquals(isIdle, result.codes().contains("slow-does-nothing"), result::toString);
                });
    }
}
