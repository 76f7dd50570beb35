import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.finding.NodeError.Type;
import bench.history.Journal;
import bench.node.NodeFactory;
import bench.node.jvm.Script;
import bench.run.simulation.SteppedRun;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time in which the messages of a restarted node are held does not count towards its limit for {@code init}. */
class HeldInitTest {

    @TempDir private static Path folder;
    private static Scripts scripts;

    /** Before it answers init, the node asks lin-tso. A request sets how long its next life sleeps around that. */
    @BeforeAll
    static void compile() throws IOException {
        scripts =
                Scripts.compile(
                        "starter",
"""
record Ts() {}
record Read(int key) {}
record TsOk(long ts) {}
record Plan(int before, int after) {}
record PlanOk() {}
void main() {
    Maelstrom.serve(node -> {
        Path file = node.disk().resolve("plan");
        String[] seconds = (Files.exists(file) ? Files.readString(file) : "0 0").split(" ");
        node.sleep(1000L * Integer.parseInt(seconds[0]));
        node.rpc("lin-tso", new Ts(), TsOk.class, 1_000_000);
        node.sleep(1000L * Integer.parseInt(seconds[1]));
        node.on(Plan.class, plan -> {
            Files.writeString(file, plan.before() + " " + plan.after());
            node.after(0, () -> node.rpc("lin-kv", new Read(1), Object.class)); // outlives the node
            return new PlanOk();
        });
    });
}
""",
                        folder);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0  | 0  | delay n0 -> lin-tso #2 until 30 s |
                    4  | 5  | delay lin-tso -> n0 #2 until 30 s |
                    5  | 6  | delay lin-tso -> n0 #2 until 30 s | NO_ANSWER_AFTER_REQUEST
                    0  | 0  | lose n0 -> lin-tso #2             | NO_ANSWER_AFTER_REQUEST
                    99 | 0  | delay lin-kv -> n0 #1 until 60 s  | NO_ANSWER
                    """)
    void onlyTheRemainingTimeCounts(int before, int after, String mishap, Type mistake) {
        var scenario =
                Scripts.parse(
                        Scripts.scenario(
                                """
                                test -w echo --nodes n0
                                ----
                                2 s  n0 {"type":"plan","before":%d,"after":%d}
                                3 s  kill n0
                                4 s  restart
                                50 s  n0 {"type":"plan","before":0,"after":0}
                                %s
                                """
                                        .formatted(before, after, mishap)));

        assertEquals(
                Optional.ofNullable(mistake),
                scripts.player("starter")
                        .play(scenario, Journal.NOBODY)
                        .failure()
                        .map(failure -> failure.mistake().type()));
    }

    @Test
    void anAnswerFromBeforeTheLastRestartChangesNothing() {
        var scenario =
                Scripts.parse(
                        Scripts.scenario(
                                """
                                test -w echo --nodes n0
                                ----
                                3 s  kill n0
                                4 s  restart
                                4.001 s  kill n0
                                4.001 s  restart
                                50 s  n0 {"type":"plan","before":0,"after":0}
                                delay lin-tso -> n0 #3 until 30 s
                                """));

        assertEquals(Optional.empty(), scripts.player("starter").play(scenario, Journal.NOBODY).failure());
    }

    @Test
    void aLinkThatATestHoldsStopsTheClockUntilItsRelease() {
        NodeFactory nodes = new Script(List.of(folder), "starter", List.of());
        try (SteppedRun run =
                new SteppedRun(
                        Scripts.parse(List.of("-w", "echo", "--node-count", "1"), 1),
                        nodes,
                        Journal.NOBODY,
                        Scripts.PATIENCE,
                        List.of(),
                        _ -> Optional.empty())) {
            run.start();
            run.hold("n0", "lin-tso");
            run.restart("n0");
            run.advance(Duration.ofSeconds(35));
            run.drop("ts_ok");
            run.release("n0", "lin-tso");
            run.advance(Duration.ofSeconds(9));

            assertThrows(SteppedRun.BrokenException.class, () -> run.advance(Duration.ofSeconds(2)));
        }
    }
}
