import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code --invariants raft} from the command line to the stored failure. The guide shows its four scenarios. */
@Tag("slow")
class InvariantsOptionTest {

    private static final Path EXAMPLES = Shell.home().resolve("lib/examples");
    private static final String PLAIN = EXAMPLES.resolve("plain_raft.java").toString();
    private static final String SHORT =
            "test -w lin-kv --node-count 3 --concurrency 2n --time-limit 5 --rate 100 --bin ";

    @TempDir Path folder;

    private JsonResult run(String command) {
        return JsonResult.run(folder, command.split(" "));
    }

    @Test
    void aViolationIsShrunkRememberedAndRepeatedWithTheOption() throws IOException {
        String source =
                Files.readString(Path.of(PLAIN))
                        .replace(" && log.get(n).term() == currentTerm", "")
                        .replaceAll("(?m)^// test.*$", "//")
                        .replace("../Maelstrom", Shell.home() + "/lib/Maelstrom");
        Files.writeString(folder.resolve("buggy.java"), source);
        JsonResult failed = run("challenge 7c buggy.java --invariants raft --search-seed 1");
        assertEquals("broken-invariant", failed.codes().getFirst(), failed::toString);
        assertTrue(failed.output().out().matches("(?s).*\nRepeat [^\n]*--invariants raft.*"), failed::toString);

        JsonNode shown = failed.json().has("shrunk") ? failed.json().get("shrunk") : failed.json();
        JsonNode trace = shown.at("/findings/0/trace");
        JsonNode last = trace.get("steps").get(trace.get("steps").size() - 1);
        assertEquals("FAILURE", last.get("role").asString());
        assertTrue(last.get("source").toString().contains("node.rpc(follower"), last::toString);
        assertEquals(trace.get("steps").size(), trace.get("raft").size());

        Path scenario = folder.resolve(".maelstrom-failures/buggy.java/7c.scenario");
        assertEquals(1, run("test --scenario " + scenario + " --bin buggy.java").status());
        assertEquals(0, run("test --scenario " + scenario + " --bin " + PLAIN).status());

        JsonResult without = run("challenge 7c buggy.java --search-seed 1 --other-runs 1");
        assertEquals(0, without.status(), without::toString);
        assertFalse(without.codes().contains("broken-invariant"), without::toString);
        assertTrue(Files.exists(scenario), "a test without the option does not forget it");
    }

    @Test
    void theOptionChangesNoHistory() throws IOException {
        List<String> histories = new ArrayList<>();
        for (String option : List.of("", " --invariants raft")) {
            JsonResult result = run(SHORT + PLAIN + " --nemesis partition --nemesis-interval 1 --seed 1" + option);
            assertEquals(!option.isEmpty(), result.codes().contains("raft-rules-held"), result::toString);
            histories.add(Files.readString(folder.resolve("store/latest/history.edn")));
        }
        assertEquals(histories.getFirst(), histories.getLast());
    }

    /** Writes {@code edited.java}: the plain Raft with each even argument replaced by the next one. */
    private void edit(String... changes) throws IOException {
        Files.writeString(folder.resolve("edited.java"), PlainRaft.edited(changes));
    }

    @Test
    void aLevelWarnsOfNeedlessElectionsWhicheverRunHasThem() throws IOException {
        edit(PlainRaft.RESET_BY_HEARTBEAT, "leaderId = request.leaderId();");
        JsonResult result = run("challenge 7c edited.java --seed 1");
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.finding("needless-elections").toString().contains("reset the election timer"));
        assertFalse(
                run(SHORT + "edited.java --invariants raft --latency 5 --seed 1")
                        .codes()
                        .contains("needless-elections"));
    }

    @Test
    void aHalfReadRaftGetsAWarningAndNoTable() throws IOException {
        edit("prevLogIndex", "before");
        JsonResult pass = run("challenge 7c edited.java --seed 1");
        assertEquals(0, pass.status(), pass::toString);
        assertTrue(pass.output().out().matches("(?s).*\nWarning .* before.* needs prev_log_index.*"), pass::toString);

        edit("prevLogIndex", "before", "return new ReadOk(value);", "return new ReadOk(-1);");
        String failure = run("challenge 7c edited.java --seed 1").output().out();
        assertTrue(failure.contains("needs prev_log_index") && !failure.contains("messages imply"), failure);
    }

    @Test
    void aRunThatIsShrunkToOneNodeSaysSo() throws IOException {
        edit("Class<R> replyType) {", "Class<R> replyType) { if (true) throw new IllegalStateException();");
        JsonResult result = run("challenge 7c edited.java --seed 1");
        assertTrue(result.output().out().contains("shrunk from 3 nodes to one"), result::toString);
        assertFalse(result.output().out().contains("single node"), result::toString);
    }

    @Test
    void thePlainRaftReadsAWrittenNull() throws IOException {
        Files.writeString(
                folder.resolve("null.scenario"),
                """
                test --nodes n0 --seed 1
                ----
                3 s  n0 {"type":"write","key":1,"value":null} -> {"type":"write_ok"}
                4 s  n0 {"type":"read","key":1} -> {"type":"read_ok"}
                5 s  n0 {"type":"cas","key":1,"from":2,"to":3} -> {"type":"error","code":22}
                6 s  n0 {"type":"cas","key":1,"from":null,"to":3} -> {"type":"cas_ok"}
                """);
        JsonResult result = run("test --scenario null.scenario --bin " + PLAIN);
        assertEquals(0, result.status(), result::toString);
    }

    @Test
    void messagesThatItCannotReadGetNoVerdict() {
        for (String program : List.of("raft.java", "quorum.java")) {
            JsonResult result = run(SHORT + EXAMPLES.resolve(program) + " --seed 1 --invariants raft");
            assertEquals(2, result.status(), result::toString);
            assertTrue(result.finding("unknown").toString().contains("maelstrom help raft"));
        }
    }

    @Test
    void theNoteOnARaftThatNoSearchHasCheckedNamesTheOption() throws IOException {
        Files.writeString(folder.resolve("edited.java"), PlainRaft.edited().replaceAll("(?m)^// test.*$", "//"));
        JsonResult result = run("challenge 7c edited.java --seed 1");
        assertTrue(result.finding("no-invariants").toString().contains("--invariants raft"), result::toString);
    }

    @Test
    void theNoteOnOtherAlgorithmsDoesNotNameTheOption() {
        JsonResult result = run("challenge 7c " + EXAMPLES.resolve("raft.java") + " --search-seed 1 --other-runs 1");
        assertFalse(result.finding("no-invariants").toString().contains("--invariants"), result::toString);
    }
}
