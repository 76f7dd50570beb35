import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.node.NodeFactory;
import bench.run.TestOptions;
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LongTurnsTest {

    private static final TestOptions ECHO = Scripts.parse(List.of("-w", "echo", "--node-count", "1"), 1);
    private static final Duration NO_LIMIT = Duration.ofDays(1);

    private NodeFactory looping;

    @BeforeEach
    void compile(@TempDir Path folder) throws IOException {
        looping =
                Scripts.compile(
                                "script",
                                """
                                void main() {
                                    Maelstrom.serve(node -> node.after(500, () -> { while (true) { } }));
                                }
                                """,
                                folder)
                        .player("script")
                        .nodes();
    }

    @Test
    void aRepeatedRunDoesNotWaitForTheLimit() {
        Player first = new Player(looping, Duration.ofSeconds(2));
        RunResult run = first.play(ECHO, Journal.NOBODY);
        RunResult again =
                new Player(looping, NO_LIMIT, List.of(), Optional.empty(), first.longTurns(), EarlyStops.NONE)
                        .play(ECHO, Journal.NOBODY);

        assertTrue(run.hasEndlessLoop());
        assertEquals(run.failure(), again.failure());
        assertEquals(run.history().ops(), again.history().ops());
    }

    @Test
    void aBusyTimerIsNamedWhileItRuns() throws InterruptedException {
        AlertRecorder alerts = new AlertRecorder();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            thread.submit(() -> new Player(looping, NO_LIMIT, alerts).play(ECHO, Journal.NOBODY));
            String reason = alerts.reasons.take();
            thread.shutdownNow();
            assertEquals("still computing at script.java:2", reason);
        }
    }
}
