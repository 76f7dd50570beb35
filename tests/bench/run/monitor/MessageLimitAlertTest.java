import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.budget.EarlyStops;
import bench.run.monitor.MessageLimitAlert;
import bench.run.result.RunResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageLimitAlertTest {

    /** It sends all of its messages at first, when they are far above the limit for each operation so far. */
    private static final String SCRIPT =
            """
            record Topology() {}
            record TopologyOk() {}
            record Broadcast() {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(List<Long> messages) {}
            record Hello() {}
            record Ping() {}
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Broadcast.class, _ -> new BroadcastOk());
                    node.on(Read.class, _ -> new ReadOk(List.of()));
                    node.hear(Hello.class, (_, _) -> { });
                    node.hear(Ping.class, (_, _) -> { });
                    node.after(1_000, () -> IntStream.range(0, 200).forEach(i ->
                            node.send(node.peers().getFirst(), i == 0 ? new Hello() : new Ping())));
                });
            }
            """;

    @Test
    void onlyARunThatCannotMeetItsLimitIsAnnounced(@TempDir Path folder) throws IOException {
        Player player = Scripts.compile("script", SCRIPT, folder).player("script");
        RunResult run = player.play(withLimit(1), Journal.NOBODY);
        double reached = run.stats().serverMessagesPerOp(run.operations());

        assertEquals(List.of(), alerts(player, withLimit(reached * 1.001)));
        assertEquals(List.of("over the message limit, most often ping"), alerts(player, withLimit(reached / 3)));
    }

    @Test
    void onlyARunThatCannotMeetItsLimitIsStopped(@TempDir Path folder) throws IOException {
        Player player = Scripts.compile("script", SCRIPT, folder).player("script");
        RunResult whole = player.play(withLimit(1), Journal.NOBODY);
        double reached = whole.stats().serverMessagesPerOp(whole.operations());

        RunResult barelyWithin = runUntilLimit(player, reached * 1.001, folder);
        assertEquals(Optional.empty(), barelyWithin.limitStop());
        assertEquals(whole.history().ops(), barelyWithin.history().ops());

        RunResult stopped = runUntilLimit(player, reached / 3, folder);
        assertTrue(stopped.limitStop().isPresent());
        assertEquals("invalid: limits", stopped.reason().toString());
    }

    private static RunResult runUntilLimit(Player player, double limit, Path disks) {
        Player stopping = player.with(EarlyStops.NONE.alsoAtMessageLimit());
        return stopping.run(withLimit(limit), disks::resolve, Journal.NOBODY, TestRun.Observer.NOBODY);
    }

    private static TestOptions withLimit(double limit) {
        return Scripts.parse(
                List.of(
                        "-w",
                        "broadcast",
                        "--node-count",
                        "2",
                        "--rate",
                        "20",
                        "--time-limit",
                        "5",
                        "--max-msgs-per-op",
                        String.valueOf(limit)),
                1);
    }

    private static List<String> alerts(Player player, TestOptions test) {
        AlertRecorder alerts = new AlertRecorder();
        player.play(test, new MessageLimitAlert(test, alerts));
        return List.copyOf(alerts.reasons);
    }
}
