import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What follows a step that has failed, or that cannot run on its engine. */
class PlanRunnerTest {

    /** No broadcast meets this limit. The official run is too slow for two requests to overlap. */
    private static final String OVER_LIMIT = "test -w broadcast --node-count 3 --rate 2 --time-limit 5 --engine sim "
            + "--max-msgs-per-op 0 --search-seed 1 --other-runs 20 --json out.json --bin ";

    @TempDir
    private Path folder;

    private Shell.Result run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(status, result.status(), result::toString);
        return result;
    }

    private String story() throws IOException {
        return FakeNode.JSON.readTree(folder.resolve("out.json")).at("/story/0").asString();
    }

    @Test
    void aWrongAnswerInTheSearchLeadsAnExceededLimit() throws IOException {
        String out = run(1, OVER_LIMIT + Shell.home().resolve("tests/broken/broadcast_throttled.java")).out();
        assertTrue(out.contains("✗ Fix this before the limits"), out);
        assertFalse(story().contains("limit"), story());
    }

    @Test
    void withoutAWrongAnswerTheLimitLeads() throws IOException {
        String out = run(1, OVER_LIMIT + Shell.home().resolve("lib/examples/flooding.java")).out();
        assertTrue(out.contains("no wrong answer in 20 randomized runs"), out);
        assertTrue(story().contains("limit"), story());
    }

    @Tag("slow")
    @Test
    void aSeedRunsAProgramInRealTimeIfItCannotBeSimulated() throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
        Shell.program(folder.resolve("run.sh"), "python3 '" + folder.resolve("node.py") + "' | cat");
        String out = run(0, "test -w echo --node-count 1 --time-limit 1 --seed 1 --bin ./run.sh").out();
        assertTrue(out.contains("Engine: live") && out.contains("--seed cannot replay a run on live"), out);
    }

    @Tag("slow")
    @Test
    void aProgramThatStartsOnNoEngineGetsOnlyItsOwnError() throws IOException {
        Shell.program(folder.resolve("run.sh"), "echo no such module >&2; exit 1");
        String out = run(255, "challenge 1 ./run.sh").out();
        assertTrue(out.contains("no such module"), out);
        assertFalse(out.contains("virtual time") || out.contains("maelstrom hint"), out);
    }
}
