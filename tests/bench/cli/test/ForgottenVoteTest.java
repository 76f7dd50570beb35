import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What level 7d says about a Raft whose candidates ask for votes before they have saved their own. */
@Tag("slow")
class ForgottenVoteTest {

    private static final String OWN_VOTE = "votedFor = node.id();";
    private static final String SAVED_OWN_VOTE = OWN_VOTE + "\n    saveTermAndVote();";
    private static final String WIN = "        becomeLeader();";

    @TempDir Path folder;

    private JsonResult challenge(String... changes) throws IOException {
        Files.writeString(folder.resolve("node.java"), PlainRaft.edited(changes));
        return JsonResult.run(folder, "challenge 7d node.java --search-seed 1 --other-runs 40".split(" "));
    }

    @Test
    void aCandidateThatSavesItsVoteBeforeItLeadsPassesWithAWarning() throws IOException {
        JsonResult result = challenge(SAVED_OWN_VOTE, OWN_VOTE, WIN, "saveTermAndVote();" + WIN);
        assertEquals(0, result.status(), result::toString);
        JsonNode warning = result.finding("raft-own-vote-forgotten");
        assertEquals("warning", warning.get("severity").asString());

        List<String> command = ShellWords.split(warning.get("repeat").asString());
        JsonResult repeated = JsonResult.run(folder, command.stream().skip(1).toArray(String[]::new));
        assertEquals(0, repeated.status(), repeated::toString);
        assertTrue(repeated.output().out().contains("and after a restart voted for"), repeated::toString);
    }

    @Test
    void aLeaderThatHasNotSavedItsVoteFails() throws IOException {
        JsonResult result = challenge(SAVED_OWN_VOTE, OWN_VOTE);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.finding("broken-invariant").toString().contains("one vote per term"), result::toString);
    }
}
