import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.cli.course.WorkshopFile;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.course.Progress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a workshop begin where the learner is. */
@Tag("slow")
class LearnersLevelTest {
    private static final String TEST = "test --bin broadcast.java --other-runs 1";

    @TempDir private Path folder;

    @Test
    void aTestOfAStarterGoesFromLevelToLevel() throws IOException {
        outputOf(0, "init .");
        BroadcastNode.write(folder, BroadcastNode.SENDS_ONCE);

        assertTrue(outputOf(0, TEST).startsWith("Level 3a: "));
        assertTrue(outputOf(0, TEST).startsWith("Level 3b: "));
        assertTrue(outputOf(1, TEST).startsWith("Level 3c: "));
    }

    @Test
    void aFinishedFileStaysAtItsLastLevelUntilTheLearnerIsBeyondFlyIo() {
        List<Challenge> levels = Stream.of("3d", "3e", "8").map(Catalogue::require).toList();
        WorkshopFile file = new WorkshopFile(folder.resolve("broadcast.java"), levels);
        assertEquals("3e", file.currentLevel(afterPassing("3d", "3e")).level());
        assertEquals("8", file.currentLevel(afterPassing("3d", "3e", "6c")).level());
    }

    private static Progress afterPassing(String... levels) {
        Progress.Pass pass =
                new Progress.Pass("broadcast.java", "2027-01-01T12:00", "sim", null, null, null, null, true);
        Map<String, Progress.Pass> passed = Stream.of(levels).collect(Collectors.toMap(level -> level, _ -> pass));
        return new Progress(passed, Map.of(), levels[0], 1);
    }

    @Test
    void typedAndEditedOptionsWin() throws IOException {
        outputOf(0, "init .");
        BroadcastNode.write(folder, BroadcastNode.SENDS_ONCE);
        assertTrue(outputOf(0, TEST + " --node-count 2").startsWith("Level 3a with changes: --node-count"));
        assertFalse(outputOf(0, TEST + " -w broadcast").contains("Level 3"));

        Path file = folder.resolve("broadcast.java");
        Files.writeString(file, Files.readString(file).replace("--rate 10", "--rate 11"));
        assertFalse(outputOf(0, TEST).contains("Level 3"));
    }

    @Test
    void outsideAWorkshopTheTestLineCounts() throws IOException {
        BroadcastNode.write(folder, BroadcastNode.SENDS_ONCE);
        assertTrue(outputOf(0, TEST).contains("the test line in broadcast.java"));
    }

    @Test
    void aPassNamesTheLineAtWhichRequestsHaveTimedOut() throws IOException {
        String waitsForEachPeer =
                "for (String peer : node.peers()) { while (true) { try { node.rpc(peer, new Ask(value), AskOk.class);"
                        + " break; } catch (Maelstrom.RpcError _) { } } }";
        String place = BroadcastNode.write(folder, waitsForEachPeer);

        String output = outputOf(0, "challenge 3c broadcast.java --seed 1");
        assertTrue(
                output.matches("(?s).*\\d+ of \\d+ requests timed out.* waited for n\\d\\s+at\\s+" + place + ".*"),
                output);
        assertFalse(outputOf(0, "challenge 3b broadcast.java --seed 1").contains("timed out"));
    }

    @Test
    void hintsBeginAfterThoseThatAFailureHasOutgrown() throws IOException {
        String sendsToOnePeer = "node.peers().stream().limit(1).forEach(peer -> node.send(peer, new News(value)));";
        BroadcastNode.write(folder, sendsToOnePeer);
        outputOf(1, "challenge 3b broadcast.java --other-runs 1");

        assertTrue(outputOf(0, "hint 3c").contains("Hint 1 of"), "the failure says nothing of another level");
        assertTrue(outputOf(0, "hint").contains("Hint 4 of 5 for 3b"));
        String earlier = outputOf(0, "hint --earlier");
        assertTrue(earlier.contains("A node that learns a value") && !earlier.contains("Keep the set"), earlier);
    }

    /** Runs a command, checks its exit status, and returns its stdout. */
    private String outputOf(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(status, result.status(), result::toString);
        return result.out();
    }
}
