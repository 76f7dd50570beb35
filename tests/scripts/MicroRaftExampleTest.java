import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The example on MicroRaft does what its README says. All these tests are slow, because building the example downloads
 * the library.
 */
@Order(1)
@Tag("slow")
class MicroRaftExampleTest {

    private static final Path EXAMPLES = Shell.home().resolve("lib/examples");
    private static final Path NODE = EXAMPLES.resolve("microraft/microraft_kv.java");
    private static final Path OLD_NODE = EXAMPLES.resolve("microraft/microraft_0_7.java");

    @TempDir Path folder;

    @Tag("real")
    @Test
    void passesAnOfficialRunOnTheSimulatorWithTheSameHistoryEachTime() throws IOException {
        JsonResult first = officialRun();
        assertEquals(0, first.status(), first::toString);
        assertEquals("sim", first.engine());
        assertTrue(first.codes().contains("raft-rules-held"), first::toString);
        String logs = stored("node-logs/n0.log") + stored("node-logs/n1.log") + stored("node-logs/n2.log");
        assertTrue(logs.contains("snapshot is installed"), "the library's log shows that a snapshot has been sent");
        assertFalse(logs.contains("ERROR"), "the library logs an exception of the adapter, and goes on");

        String history = stored("history.edn");
        officialRun();
        assertEquals(history, stored("history.edn"));
    }

    @Test
    void stallsBecauseAFollowerTimesOutOnlyOnce() throws IOException {
        JsonResult result = replay("abandoned-pre-vote", OLD_NODE);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.output().out().contains("Invalid: stalled-majority"), result::toString);

        // n0 loses its leader twice, but notices only the first time.
        Stream<String> timeouts = stored("node-logs/n0.log").lines().filter(line -> line.contains("are timed-out"));
        assertEquals(1, timeouts.count());

        // The library's timers send heartbeats, for which the call of Maelstrom.serve is not the reason.
        List<String> script = Files.readAllLines(OLD_NODE);
        int serveLine = script.indexOf("    Maelstrom.serve(node -> new KvNode(node).start());") + 1;
        assertTrue(serveLine > 0);
        assertFalse(stored("trace.txt").contains("microraft_0_7.java:" + serveLine));
    }

    @Tag("real")
    @Test
    void theSearchFindsTheStallAndNoBrokenRule() {
        String options = "--search-seed=1 --other-runs=70 --shrink-time=1";
        List<String> command = new ArrayList<>(List.of("challenge", "7c", OLD_NODE.toString()));
        command.addAll(List.of(options.split(" ")));
        JsonResult result = JsonResult.run(folder, command.toArray(String[]::new));
        assertEquals("stalled-majority", result.codes().getFirst(), result::toString);
    }

    @Test
    void theOldVersionReturnsAStaleRead() {
        JsonResult result = replay("stale-read", OLD_NODE);
        assertEquals("not-linearizable", result.codes().getFirst(), result::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abandoned-pre-vote", "stale-read"})
    void correctRaftsPassTheScenario(String scenario) {
        for (Path node : List.of(NODE, EXAMPLES.resolve("plain_raft.java"))) {
            JsonResult result = replay(scenario, node);
            assertEquals(0, result.status(), result::toString);
        }
    }

    @Tag("real")
    @Test
    void membersAreAddedAndRemovedWhileClientsWork() {
        String node = EXAMPLES.resolve("microraft/microraft_members.java").toString();

        JsonResult result = JsonResult.run(folder, "test", "--bin", node, "--search-seed", "1", "--other-runs", "3");

        SumSystem.assertEnds(0, result.output());
        String reached = result.finding("reached").get("title").asString();
        assertTrue(reached.contains("a member is added") && reached.contains("a member is removed"), reached);
    }

    private JsonResult officialRun() {
        return JsonResult.run(folder, "challenge", "7c", NODE.toString(), "--seed", "1");
    }

    private JsonResult replay(String scenario, Path node) {
        Path file = EXAMPLES.resolve("microraft/" + scenario + ".scenario");
        return JsonResult.run(folder, "test", "--scenario", file.toString(), "--bin", node.toString());
    }

    private String stored(String file) throws IOException {
        return Files.readString(folder.resolve("store/latest").resolve(file));
    }
}
