import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Commands keep the promises of "Results for scripts" in {@code lib/docs/commands.md}. The exit statuses and the names
 * of the fields are read from that page, so a promise that is added there is tested, too.
 */
@Tag("slow")
class ResultsForScriptsTest {

    private static final Pattern STATUS_ROW = Pattern.compile("(?m)^\\| (\\d+) \\|");
    private static final Pattern NAME_IN_BACKTICKS = Pattern.compile("`([a-z-]+)`");

    /** An echo node. Its first placeholder is the helper, and the second is the text of a reply. */
    private static final String ECHO =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Echo(String echo) {}
            record EchoOk(String echo) {}
            int requests;
            void main() {
                Maelstrom.serve(node -> node.on(Echo.class, request -> new EchoOk(%s)));
            }
            """;

    private static final String SHORT_ECHO_TEST = "test -w echo --node-count 1 --time-limit 1 --bin echo.java";

    @TempDir private Path folder;

    static List<Integer> promisedStatuses() throws IOException {
        return STATUS_ROW.matcher(promises()).results().map(row -> Integer.valueOf(row.group(1))).toList();
    }

    /** {@code UserJavaOptionsTest} covers the other cause of 255, which is a JVM that refuses its options. */
    @Tag("real")
    @ParameterizedTest
    @MethodSource("promisedStatuses")
    void eachExitStatusHasItsMeaning(int status) throws IOException {
        switch (status) {
            case 0 -> assertVerdict(0, "valid", testEcho("request.echo()", "--once"));
            case 1 -> assertVerdict(1, "invalid", testEcho("\"wrong\"", "--once"));
            case 2 -> assertVerdict(2, "unknown", testABroadcastWithoutValues());
            case 254 -> assertEquals(254, testEcho("request.echo()", "--no-such-option").status());
            case 255 -> assertVerdict(255, "broken", testANodeThatCrashesAtItsStart());
            default -> throw new AssertionError("Add a command that ends with the status " + status);
        }
    }

    @Test
    void aFailureOfTheOfficialRunHasEveryField() throws IOException {
        copyFloodingTo("node.java");
        JsonResult result = run("challenge 3c node.java --search-seed 4");
        JsonNode json = result.json();

        assertVerdict(1, "invalid", result);
        assertHasFields(json, fieldsInRows(_ -> true));
        assertHasFields(json, storedRun(json).readableResults().names());
        for (String metric : List.of("msgs-per-op", "median-ms", "max-ms", "ok-fraction")) {
            assertTrue(json.get(metric).isNumber(), metric);
        }
        assertEquals(4, json.get("search-seed").asLong());
        assertEquals("lost", result.codes().getFirst());
        assertEquals(result.finding("lost").get("title"), json.get("story").get(0));

        JsonNode shrunk = json.get("shrunk");
        assertHasFields(shrunk, List.of("findings", "story", "store"));
        assertNotEquals(storedRun(json), storedRun(shrunk));
        assertFalse(storedRun(json).has("test.scenario"), "the object describes the whole run");
        assertTrue(storedRun(shrunk).has("test.scenario"), "a shrunk run is a scenario");
    }

    @Test
    void aFailureOfARandomizedRunIsDescribedByItsShrunkRun() throws IOException {
        String wrongUnderLoad = "++requests > 60 ? \"wrong\" : request.echo()";
        JsonResult result = testEcho(wrongUnderLoad, "--search-seed 1 --other-runs 20");

        assertVerdict(1, "invalid", result);
        assertTrue(result.json().get("randomized-runs").asInt() > 0, result::toString);
        assertTrue(storedRun(result.json()).has("test.scenario"), "a shrunk run is a scenario");
        assertFalse(result.json().has("shrunk"), result::toString);
    }

    @Test
    void aMetricThatARunLacksIsNull() throws IOException {
        assertTrue(testEcho("request.echo()", "--once").json().required("median-ms").isNull());
    }

    @Test
    void aWarningFromARandomizedRunHasEveryFieldOfAFinding() throws IOException {
        // This Raft breaks a rule in a safe way: leader_commit is one too high, and the follower corrects that.
        String raft =
                PlainRaft.edited(
                        "entries, commitIndex)", "entries, commitIndex + 1)",
                        "request.leaderCommit()", "request.leaderCommit() - 1");
        Files.writeString(folder.resolve("raft.java"), raft.replaceAll("(?m)^// test.*$", "//"));
        JsonResult result = run("challenge 7c raft.java --search-seed 1 --other-runs 2");

        assertVerdict(0, "valid", result);
        String paragraph = promises().substring(promises().indexOf("In a finding")).split("\n\n")[0];
        assertHasFields(result.finding("raft-rule-broken"), namesIn(paragraph));
    }

    @Test
    void aScorecardIsAListOfSuchObjects() throws IOException {
        copyFloodingTo("broadcast_3c.java");
        Shell.Result result = MaelstromCommand.run(folder, "scorecard", ".", "--engine", "sim", "--json");
        JsonNode list = JsonMapper.shared().readTree(result.out());

        assertEquals(1, result.status(), result::toString);
        assertTrue(list.isArray(), result::toString);
        assertHasFields(list.get(0), fieldsInRows(row -> !row.contains("a scorecard leaves these out")));
    }

    /** Returns the manual's section "Results for scripts". */
    private static String promises() throws IOException {
        String page = Files.readString(Shell.home().resolve("lib/docs/commands.md"));
        return page.split("\n## Results for scripts\n")[1].split("\n## ")[0];
    }

    /** Returns the names in the first column of the table of fields, from the rows that meet a condition. */
    private static List<String> fieldsInRows(Predicate<String> condition) throws IOException {
        return promises()
                .lines()
                .filter(row -> row.startsWith("| `"))
                .filter(condition)
                .flatMap(row -> namesIn(row.split("\\|")[1]).stream())
                .toList();
    }

    private static List<String> namesIn(String text) {
        return NAME_IN_BACKTICKS.matcher(text).results().map(name -> name.group(1)).toList();
    }

    private JsonResult run(String command) {
        return JsonResult.run(folder, command.split(" "));
    }

    /** Tests an echo node that replies with the value of a Java expression. */
    private JsonResult testEcho(String reply, String options) throws IOException {
        Files.writeString(folder.resolve("echo.java"), ECHO.formatted(helper(), reply));
        return run(SHORT_ECHO_TEST + " " + options);
    }

    private JsonResult testABroadcastWithoutValues() throws IOException {
        copyFloodingTo("node.java");
        return run("test -w broadcast --node-count 1 --time-limit 1 --rate 0 --bin node.java --once");
    }

    private JsonResult testANodeThatCrashesAtItsStart() throws IOException {
        Files.writeString(folder.resolve("echo.java"), "void main() { throw new IllegalStateException(); }");
        return run(SHORT_ECHO_TEST + " --once");
    }

    /** Copies a node that loses values in a partition. */
    private void copyFloodingTo(String name) throws IOException {
        String source = Files.readString(Shell.home().resolve("lib/examples/flooding.java"));
        Files.writeString(folder.resolve(name), source.replace("../Maelstrom.java", helper().toString()));
    }

    private static Path helper() {
        return Shell.home().resolve("lib/Maelstrom.java");
    }

    private static StoredRun storedRun(JsonNode description) {
        return new StoredRun(Path.of(description.required("store").asString()));
    }

    private static void assertVerdict(int status, String verdict, JsonResult result) {
        assertEquals(status, result.status(), result::toString);
        assertEquals(status, result.json().required("exit-status").asInt());
        assertEquals(verdict, result.json().required("verdict").asString());
    }

    private static void assertHasFields(JsonNode object, Collection<String> names) {
        assertFalse(names.isEmpty(), "no names were found");
        assertEquals(List.of(), names.stream().filter(name -> !object.has(name)).toList(), "missing fields");
    }
}
