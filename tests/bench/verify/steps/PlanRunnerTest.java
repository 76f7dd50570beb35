import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;

import bench.finding.Code;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** What follows a step that has failed, or that cannot run on its engine. */
class PlanRunnerTest {

    /** No broadcast meets this limit. The official run is too slow for two requests to overlap. */
    private static final String OVER_LIMIT =
            "test -w broadcast --node-count 3 --rate 2 --time-limit 5 --engine sim "
                    + "--max-msgs-per-op 0 --search-seed 1 --other-runs 20 --json out.json --bin ";

    @TempDir private Path folder;

    private Shell.Result run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(status, result.status(), result::toString);
        return result;
    }

    private JsonNode json() {
        return FakeNode.JSON.readTree(folder.resolve("out.json"));
    }

    private String story() {
        return json().at("/story/0").asString();
    }

    private static void assertInOrder(String out, String... parts) {
        assertTrue(
                out.matches(Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(".*", "(?s).*", ".*"))),
                out);
    }

    @Tag("slow")
    @Test
    void aWrongAnswerInTheSearchLeadsAnExceededLimit() throws IOException {
        String out = run(1, OVER_LIMIT + Shell.home().resolve("tests/broken/broadcast_throttled.java")).out();
        assertInOrder(out, "✗ Invalid: lost (randomized run", "shrunk", "per operation (limit 0)", "is lost");
        assertFalse(story().contains("limit"), story());
        assertFalse(json().at("/limits/valid?").asBoolean(true), "the fields are those of the official run");
        assertFalse(json().at("/shrunk/workload/valid?").asBoolean(true));
    }

    @Test
    void withoutAWrongAnswerTheLimitLeads() throws IOException {
        String out = run(1, OVER_LIMIT + Shell.home().resolve("lib/examples/flooding.java")).out();
        assertInOrder(out, "no wrong", " 20 randomized runs", "per operation", "limit is 0", "what became");
        assertTrue(story().contains("limit"), story());
    }

    @Tag("slow")
    @Test
    void aRememberedRunOverALimitFailsTheLevel() throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                Files.readString(Shell.home().resolve("broadcast.java")).replace("lib/", Shell.home() + "/lib/"));
        Path command = Files.createDirectories(folder.resolve(".maelstrom-failures/node.java")).resolve("3b.command");
        Files.writeString(command, "test -w broadcast --node-count 5 --time-limit 5 --max-msgs-per-op 0 --seed 1");
        String out = run(1, "challenge 3b node.java --engine sim --other-runs 2 --json out.json").out();
        assertInOrder(
                out,
                "a remembered failure",
                "no wrong",
                " 2 randomized runs",
                CodeText.of(Code.REMEMBERED_RUN_FAILS),
                "what became");
        assertTrue(story().contains("limit") && Files.exists(command), story());
    }

    /** In one run of four, n0 is slow to gossip. So some seed passes the official run, but not its search. */
    @Tag("slow")
    @Test
    void aRandomizedRunOverALimitDoesNotEndTheSearch() throws IOException {
        Files.writeString(
                folder.resolve("moody.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s/lib/Maelstrom.java
                //SOURCES %<s/tests/broken/Messages.java
                void main() {
                    Maelstrom.serve(node -> new Messages(node) {
                        final long delayMillis = node.id().equals("n0") && node.random().nextInt(4) == 0 ? 1_000 : 0;

                        @Override
                        void accept(long message) {
                            messages.add(message);
                            node.after(delayMillis,
                                    () -> node.peers().forEach(peer -> node.send(peer, new News(messages))));
                        }
                    });
                }
                """
                        .formatted(Shell.home()));
        String command =
                "test -w broadcast --node-count 2 --rate 10 --time-limit 5 --engine sim --max-latency 300"
                        + " --other-runs 40 --bin moody.java --search-seed ";
        String out =
                IntStream.rangeClosed(1, 20)
                        .mapToObj(seed -> MaelstromCommand.run(folder, (command + seed).split(" ")).out())
                        .filter(each -> each.contains("✗ Invalid: limits (randomized run"))
                        .findFirst()
                        .orElseThrow();
        assertInOrder(out, "no wrong", " 40 randomized runs", "Analysis invalid", "limit is 300 ms");
    }

    @Tag("slow")
    @Test
    void theJsonOfAFailedOfficialRunDescribesThatRunAndHasAKeyForTheShrunkOne() throws IOException {
        String node = Shell.home().resolve("lib/examples/flooding.java").toString();
        run(
                1,
                "test -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition --require "
                        + "liveness,safety --seed 1 --json out.json --bin "
                        + node);
        JsonNode named = json();
        assertFalse(named.has("shrunk"));

        run(1, "challenge 3c --seed 1 --json out.json --bin " + node);
        JsonNode level = json();
        for (String field : List.of("stats", "workload", "net", "msgs-per-op", "max-ms")) {
            assertEquals(named.get(field), level.get(field), field);
        }

        // The level adds only its advice.
        ArrayNode lines = (ArrayNode) level.at("/findings/0/lines");
        String advice = lines.remove(lines.size() - 1).asString();
        assertTrue(advice.startsWith("Next: "), advice);
        assertEquals(named.get("findings"), level.get("findings"));
        List<JsonNode> story =
                level.get("story").valueStream().filter(line -> !line.asString().equals(advice)).toList();
        assertEquals(named.get("story").valueStream().toList(), story);

        for (JsonNode run : List.of(level, level.get("shrunk"))) {
            Path results = Path.of(run.get("store").asString(), "results.json");
            assertEquals(FakeNode.JSON.readTree(results).get("stats"), run.get("stats"));
        }
        assertEquals(2, level.at("/shrunk/stats/count").asInt());
        assertEquals("lost", level.at("/shrunk/findings/0/code").asString());
    }

    @Tag("slow")
    @Test
    void seedsMakeNoQuietRunOfATestThatLeavesOutAnOperation() throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s/lib/Maelstrom.java
                record Write(long key, long value) {}
                record WriteOk() {}
                void main() {
                    Maelstrom.serve(node -> node.on(Write.class, _ -> new WriteOk()));
                }
                """
                        .formatted(Shell.home()));
        String test =
                "test -w lin-kv --node-count 1 --concurrency 2n --time-limit 2 --rate 20 --without cas,read "
                        + "--require liveness --bin node.java ";
        assertTrue(run(0, test + "--seeds 1..2").out().contains("2 valid"));
        assertTrue(run(0, test + "--seed 1").out().matches("(?s).*Unchecked [^\n]*quiet run.*"));
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aSeedRunsAProgramInRealTimeIfItCannotBeSimulated() throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
        Shell.program(folder.resolve("run.sh"), "python3 '" + folder.resolve("node.py") + "' | cat");
        String out = run(0, "test -w echo --node-count 1 --time-limit 1 --seed 1 --bin ./run.sh").out();
        assertTrue(out.contains("Engine: live") && out.contains("--seed cannot"), out);
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aProgramThatStartsOnNoEngineGetsOnlyItsOwnError() throws IOException {
        Shell.program(folder.resolve("run.sh"), "echo no such module >&2; exit 1");
        String out = run(255, "challenge 1 ./run.sh").out();
        assertTrue(out.contains("no such module"), out);
        assertFalse(out.contains("virtual time") || out.contains("maelstrom hint"), out);
    }
}
