import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a level's search reports about a Raft whose author has not asked for {@code --invariants raft}. */
@Tag("slow")
class UnaskedRaftCheckTest {

    @TempDir Path folder;

    /** Tests an edited plain_raft.java, without the header that turns the option on. */
    private JsonResult challenge(String options, String... changes) throws IOException {
        Files.writeString(folder.resolve("node.java"), PlainRaft.edited(changes).replaceAll("(?m)^// test.*$", "//"));
        JsonResult result = JsonResult.run(folder, ("challenge 7c node.java " + options).split(" "));
        assertEquals(0, result.status(), result::toString);
        return result;
    }

    @Test
    void aBrokenRuleIsAWarningWhoseCommandShowsTheFailure() throws IOException {
        // A safe variant: leader_commit is one too high, and the follower corrects that.
        String[] changes = {
            "entries, commitIndex)", "entries, commitIndex + 1)", "request.leaderCommit()", "request.leaderCommit() - 1"
        };
        JsonResult result = challenge("--search-seed 1 --other-runs 2", changes);
        JsonNode warning = result.finding("raft-rule-broken");
        assertEquals("warning", warning.get("severity").asString());
        assertTrue(warning.get("title").asString().contains("\"commitment\""), warning::toString);
        assertFalse(result.codes().contains("no-invariants"), result::toString);
        int runs = result.json().get("randomized-runs").asInt();
        assertTrue(2 < runs && runs <= 42, "the broken rule leads to a bounded number of further runs, not " + runs);

        String command = warning.get("repeat").asString();
        assertTrue(result.output().out().contains("\nRepeat      " + command + "\n"), result::toString);
        JsonResult repeated = JsonResult.run(folder, ShellWords.split(command).stream().skip(1).toArray(String[]::new));
        assertEquals(1, repeated.status(), repeated::toString);
        assertTrue(repeated.finding("broken-invariant").toString().contains("commitment"), repeated::toString);
    }

    @Test
    void aCorrectRaftIsNotCalledUnchecked() throws IOException {
        JsonResult result = challenge("--search-seed 1 --other-runs 2");
        assertTrue(result.codes().contains("raft-checked-in-search"), result::toString);
        assertFalse(result.codes().contains("no-invariants"), result::toString);
        assertFalse(result.output().out().contains("Warning"), result::toString);
    }

    @Test
    void aHalfReadRaftIsCalledPartlyChecked() throws IOException {
        JsonResult result = challenge("--search-seed 1 --other-runs 2", "prevLogIndex", "before");
        assertTrue(result.codes().contains("raft-partly-checked"), result::toString);
        assertFalse(result.codes().contains("no-invariants"), result::toString);
        assertFalse(result.output().out().contains("Warning"), result::toString);
    }
}
