import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure on many nodes gets a short trace. */
@Tag("slow")
class SmallClustersTest {
    private static final String SMALL_CLUSTER = "the trace is from a run on";

    @TempDir private Path folder;

    @Test
    void aLostValueIsShownOnTwoNodesAndRepeatedOnAll() throws IOException {
        BroadcastNode.write(folder, "if (value < 40) { " + BroadcastNode.SENDS_ONCE + " }");

        String output = outputOf(1, "challenge 3d broadcast.java --other-runs 1");
        assertTrue(output.contains(SMALL_CLUSTER + " 2 nodes"), output);
        assertTrue(output.contains("maelstrom challenge 3d broadcast.java --seed"), output);
    }

    @Test
    void aMissedLimitIsShownOnTheWholeCluster() throws IOException {
        BroadcastNode.write(folder, "node.after(700, () -> { " + BroadcastNode.SENDS_ONCE + " });");

        String output = outputOf(1, "challenge 3d broadcast.java --other-runs 1");
        assertTrue(output.contains("limit"), output);
        assertFalse(output.contains(SMALL_CLUSTER), output);
    }

    @Test
    void equalChangesOfManyKeysAreOneLine() throws IOException {
        String fillsOutboxes =
                "node.peers().forEach(peer -> outboxes.computeIfAbsent(peer, _ -> new TreeSet<>()).add(value));";
        BroadcastNode.write(folder, fillsOutboxes + BroadcastNode.SENDS_ONCE);
        String scenario = "test -w broadcast --node-count 7\n----\n1.0 s  n0 broadcast 1\n2.0 s  n0 broadcast 2\n";
        Files.writeString(folder.resolve("two.scenario"), scenario + "9.0 s  n1 read nil :final?\n");

        String output = outputOf(0, "test --bin broadcast.java --scenario two.scenario");
        assertTrue(output.contains("n0.outboxes[\"n1\", \"n2\", \"n3\" and 3 more]: +2"), output);
    }

    /** Runs a command, checks its exit status, and returns its stdout. */
    private String outputOf(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(status, result.status(), result::toString);
        return result.out();
    }
}
