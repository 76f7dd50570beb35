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

    @TempDir
    Path folder;

    private JsonResult run(String command) {
        return JsonResult.run(folder, command.split(" "));
    }

    @Test
    void aViolationIsShrunkRememberedAndRepeatedWithTheOption() throws IOException {
        String source = Files.readString(Path.of(PLAIN)).replace(" && log.get(n).term() == currentTerm", "")
                .replaceAll("(?m)^// test.*$", "//").replace("../Maelstrom", Shell.home() + "/lib/Maelstrom");
        Files.writeString(folder.resolve("buggy.java"), source);
        JsonResult failed = run("challenge 7c buggy.java --invariants raft --search-seed 1v5");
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

        JsonResult without = run("challenge 7c buggy.java --search-seed 1v5 --other-runs 1");
        assertEquals(0, without.status(), without::toString);
        assertTrue(without.finding("no-invariants").toString().contains("--invariants raft"));
        assertTrue(Files.exists(scenario), "a test without the option does not forget it");
    }

    @Test
    void theOptionChangesNoHistory() throws IOException {
        List<String> histories = new ArrayList<>();
        for (String option : List.of("", " --invariants raft")) {
            JsonResult result = run(SHORT + PLAIN + " --nemesis partition --nemesis-interval 1 --seed 1v5" + option);
            assertEquals(!option.isEmpty(), result.codes().contains("raft-rules-held"), result::toString);
            histories.add(Files.readString(folder.resolve("store/latest/history.edn")));
        }
        assertEquals(histories.getFirst(), histories.getLast());
    }

    @Test
    void messagesThatItCannotReadGetNoVerdict() {
        for (String program : List.of("raft.java", "quorum.java")) {
            JsonResult result = run(SHORT + EXAMPLES.resolve(program) + " --seed 1v5 --invariants raft");
            assertEquals(2, result.status(), result::toString);
            assertTrue(result.finding("unknown").toString().contains("maelstrom help raft"));
        }
    }

    @Test
    void theNoteOnOtherAlgorithmsDoesNotNameTheOption() {
        JsonResult result = run("challenge 7c " + EXAMPLES.resolve("raft.java") + " --search-seed 1v5 --other-runs 1");
        assertFalse(result.finding("no-invariants").toString().contains("--invariants"), result::toString);
    }
}
