import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.budget.EarlyStops;
import bench.run.monitor.MessageLimitAlert;
import bench.run.result.RunResult;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ByteLimitMonitorTest {

    /**
     * After 1.5 s, n1 sends as many megabytes as the first argument says, and n0 sends a hundred small messages. The
     * ids are all equal if the second argument says so.
     */
    private static final String SCRIPT =
            """
            record Generate() {}
            record GenerateOk(String id) {}
            record Ping() {}
            record State(String padding) {}
            long count;
            void main(String... args) {
                Maelstrom.serve(node -> {
                    node.on(Generate.class, _ -> new GenerateOk(args[1].equals("equal") ? "" : node.id() + count++));
                    node.hear(Ping.class, (_, _) -> { });
                    node.hear(State.class, (_, _) -> { });
                    node.after(1_500, () -> {
                        boolean isLarge = node.id().equals("n1");
                        for (int i = 0; i < (isLarge ? Integer.parseInt(args[0]) : 100); i++) {
                            node.sendAll(node.peers(), isLarge ? new State("x".repeat(1_000_000)) : new Ping());
                        }
                    });
                });
            }
            """;

    /** The limit is 2 nodes × (12 s × 0.5 MB + 40 operations × 4 KB), or 12.3 MB. */
    private static final TestOptions TWO_SECONDS = lasting(2);

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        scripts = Scripts.compile("script", SCRIPT, folder);
    }

    @Test
    void aRunPastTheLimitIsStoppedWithoutAVerdict() {
        RunResult run = stoppingPlayer(13, "unique").play(TWO_SECONDS, Journal.NOBODY);
        assertEquals("unknown: too-many-bytes", run.reason().toString());
        assertTrue(run.limitStop().isPresent());
    }

    @Test
    void aRunWithinTheLimitIsFinished() {
        assertEquals(Status.VALID, stoppingPlayer(12, "unique").play(TWO_SECONDS, Journal.NOBODY).ending());
    }

    @Test
    void aLongerRunMaySendMore() {
        assertEquals(Status.VALID, stoppingPlayer(13, "unique").play(lasting(3), Journal.NOBODY).ending());
    }

    @Test
    void aWrongAnswerBeforeTheStopFailsTheRun() {
        RunResult run = stoppingPlayer(13, "equal").play(TWO_SECONDS, Journal.NOBODY);
        assertEquals("invalid: duplicate-id", run.reason().toString());
        assertTrue(run.limitStop().isPresent());
    }

    @Test
    void aRunThatMayNotStopNamesTheLargestTypeAndItsSenderOnce() {
        AlertRecorder alerts = new AlertRecorder();
        RunResult run = player(15, "unique").play(TWO_SECONDS, new MessageLimitAlert(TWO_SECONDS, alerts));

        assertEquals(Status.VALID, run.ending());
        List<String> reasons = List.copyOf(alerts.reasons);
        assertEquals(1, reasons.size());
        assertTrue(reasons.getFirst().matches(".* 12 MB .* state .* n1\\."), reasons.getFirst());
    }

    private static Player stoppingPlayer(int megabytes, String ids) {
        return player(megabytes, ids).with(EarlyStops.NONE.alsoAtByteLimit());
    }

    private static Player player(int megabytes, String ids) {
        return new Player(scripts.script("script", String.valueOf(megabytes), ids), Scripts.PATIENCE);
    }

    private static TestOptions lasting(int seconds) {
        String options = "-w unique-ids --node-count 2 --rate 20 --time-limit " + seconds;
        return Scripts.parse(List.of(options.split(" ")), 1);
    }
}
