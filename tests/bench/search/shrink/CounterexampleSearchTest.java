import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.OpError;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A buggy node fails its shrunk scenario for the original reason, and a correct node passes it. */
class CounterexampleSearchTest {

    private static final int STRESSED_SEEDS = 2;
    private static final int MAX_FAILURES = 3;
    private static final int MAX_SEED = 20;

    /** A broadcast node that keeps nothing, with one more statement in its handler. */
    private static final String FORGETFUL =
            """
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(int message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(List<Integer> messages) {}
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(List.of()));
                    node.on(Broadcast.class, request -> { %s; return new BroadcastOk(); });
                });
            }
            """;

    private static CorrectNodes correct;

    @TempDir private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        correct = new CorrectNodes(classes);
    }

    static List<Specimen> buggy() {
        return Specimen.in("broken");
    }

    /** With two nodes, the value is lost without the partition, too. */
    @Tag("slow")
    @Test
    void nodesAreRemovedAsLongAsTheFailureNeedsItsFault() {
        Specimen buggy = Specimen.of(Shell.home().resolve("tests/broken/broadcast_around_a_ring_once.java"));
        Player player = Specimen.compiled().player(buggy.name());
        TestOptions small =
                Scripts.parse(
                        Scripts.scenario(
                                shrink(RecordedRun.of(buggy.conviction().options(), player), player).orElseThrow()));
        assertEquals(List.of("n0", "n1", "n2"), small.settings().nodes());
        assertFalse(
                CorrectNodes.fails(player.play(small.withPlan(small.plan().withFaults(List.of())), Journal.NOBODY)));
    }

    /** Stress and liveness add to what a scenario must keep. ShrunkFailuresTest has each node's plain failure. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("buggy")
    void onlyTheBuggyNodeFailsWhereLivenessIsRequired(Specimen buggy) {
        Player player = Specimen.compiled().player(buggy.name());
        List<String> options = Stream.concat(buggy.options().stream(), Stream.of("--require", "liveness")).toList();
        TestOptions plain = Scripts.parse(options, 1);
        Stream<TestOptions> stressed =
                LongStream.rangeClosed(1, STRESSED_SEEDS).mapToObj(plain.stressed(1, plain.rate(), 1)::withSeed);
        Iterator<TestOptions> tests =
                Stream.concat(stressed, LongStream.rangeClosed(1, MAX_SEED).mapToObj(plain::withSeed)).iterator();
        for (int failures = 0; failures < MAX_FAILURES; ) {
            RecordedRun large = RecordedRun.of(tests.next(), player);
            if (!CorrectNodes.fails(large.result())) {
                continue;
            } else if (shrink(large, player).orElse(null) instanceof String stored) {
                correct.assertOnlyFailedBy(player, buggy.twin(), large.result(), stored);
                return;
            }
            // Where the workload's checker has no verdict, there is no anomaly to keep.
            assertEquals(Status.UNKNOWN, large.result().cause().ending());
            failures++;
        }
    }

    private static void assertOnlyFailedBy(Player buggy, RecordedRun large, String stored) {
        correct.assertOnlyFailedBy(buggy, Optional.empty(), large.result(), stored);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"throw new IllegalStateException(), failed-requests", "return null, no-answers"})
    void aViolationOfLivenessStays(String failure, String anomaly) throws IOException {
        Player player =
                Scripts.compile(
                                "tiring",
                                """
                                record Generate() {}
                                record GenerateOk(int id) {}
                                int count;
                                void main() {
                                    Maelstrom.serve(node -> node.on(Generate.class, _ -> {
                                        if (++count > 3) %s;
                                        return new GenerateOk(count);
                                    }));
                                }
                                """
                                        .formatted(failure),
                                folder)
                        .player("tiring");
        RecordedRun large =
                RecordedRun.of(
                        Scripts.parse(
                                List.of(
                                        "-w",
                                        "unique-ids",
                                        "--node-count",
                                        "1",
                                        "--time-limit",
                                        "20",
                                        "--require",
                                        "liveness"),
                                1),
                        player);
        assertEquals(anomaly, large.result().cause().anomalies().getFirst());
        assertOnlyFailedBy(player, large, shrink(large, player).orElseThrow());
    }

    @Tag("slow")
    @Test
    void aCasThatNeverSucceedsKeepsTheWriteThatProvesItWrong() throws IOException {
        Player player =
                Scripts.compile(
                                "refusing",
                                """
                                record Write() {}
                                record WriteOk() {}
                                record Cas() {}
                                void main() {
                                    Maelstrom.serve(node -> {
                                        node.on(Write.class, _ -> new WriteOk());
                                        node.on(Cas.class, _ -> {
                                            throw new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "no");
                                        });
                                    });
                                }
                                """,
                                folder)
                        .player("refusing");
        RecordedRun large =
                RecordedRun.of(
                        Scripts.parse(
                                List.of(
                                        "-w",
                                        "lin-kv",
                                        "--node-count",
                                        "1",
                                        "--concurrency",
                                        "2n",
                                        "--time-limit",
                                        "5",
                                        "--rate",
                                        "50",
                                        "--without",
                                        "read"),
                                1),
                        player);
        assertEquals(List.of("wrong-cas-failure"), large.result().cause().anomalies());
        assertOnlyFailedBy(player, large, shrink(large, player).orElseThrow());
    }

    /** Only clients list this many keys, and it takes three of their listings to fail a run. */
    @Tag("slow")
    @Test
    void aVerdictThatNeedsSeveralWrongRepliesKeepsThemAll() throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("hasty.java"),
                        """
                        void main() {
                            Maelstrom.serve(node -> new Logs(node) {
                                Map<String, Long> list(List<String> keys) {
                                    return keys.size() > 4 ? Map.of() : super.list(keys);
                                }
                            });
                        }
                        """);
        Player player =
                Scripts.compile(List.of(script, Shell.home().resolve("tests/broken/Logs.java")), folder)
                        .player("hasty");
        RecordedRun large =
                RecordedRun.of(
                        Scripts.parse(
                                List.of(
                                        "-w",
                                        "kafka",
                                        "--node-count",
                                        "1",
                                        "--concurrency",
                                        "4n",
                                        "--time-limit",
                                        "15",
                                        "--rate",
                                        "500",
                                        "--require",
                                        "safety"),
                                1),
                        player);
        assertEquals(List.of("lost-commit"), large.result().cause().anomalies());
        String stored = shrink(large, player).orElseThrow();
        assertTrue(stored.lines().count() < 40, stored);
        assertOnlyFailedBy(player, large, stored);
    }

    @Test
    void theExceptionStays() throws IOException {
        RunResult small = shrunkRun("if (request.message() == 3) throw new IllegalStateException()");
        assertTrue(small.history().clientOps().anyMatch(op -> op.error() instanceof OpError.Reply));
    }

    @Test
    void noNodeIsRemovedThatAnotherWritesTo() throws IOException {
        RunResult small = shrunkRun("if (request.message() == 3) node.send(\"n\" + node.nodes().size(), new Read())");
        assertEquals(List.of("n0", "n1", "n2"), small.test().settings().nodes());
    }

    private RunResult shrunkRun(String statement) throws IOException {
        Player player = Scripts.compile("forgetful", FORGETFUL.formatted(statement), folder).player("forgetful");
        TestOptions test =
                Scripts.parse(List.of("-w", "broadcast", "--node-count", "3", "--rate", "10", "--time-limit", "3"), 1);
        String stored = shrink(RecordedRun.of(test, player), player).orElseThrow();
        return player.play(Scripts.parse(Scripts.scenario(stored)), Journal.NOBODY);
    }

    /** The scenario as a search would store it. */
    private static Optional<String> shrink(RecordedRun large, Player player) {
        return Shrinks.by(player)
                .shrinkWithSmallNumbers(large)
                .map(result -> new Scenario("", result.after(), List.of(), "").write());
    }
}
