import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.node.SimulationAbortedException;
import bench.run.TestOptions;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Randomized runs detect buggy nodes. {@code Detections.java} tries those of fly.io's levels. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunTableTest {

    private static final List<String> WRONG =
            List.of(
                    "registers_without_comparison",
                    "registers_read_from_copies",
                    "registers_silence_means_no",
                    "registers_in_memory",
                    "broadcast_saved_for_clients_only",
                    "txn_refused_and_kept",
                    "txn_stamped_in_milliseconds",
                    "kafka_skips_a_commit_while_saving",
                    "broadcast_compares_sizes");
    private static final int ENOUGH_RUNS = 300;

    private Scripts scripts;

    @BeforeAll
    void compile(@TempDir Path classes) throws IOException {
        Path folder = Shell.home().resolve("tests/broken");
        scripts = Scripts.compile(WRONG.stream().map(name -> folder.resolve(name + ".java")).toList(), classes);
    }

    private SimulationPool pool(int cores, String script) {
        return new SimulationPool(cores, () -> scripts.player(script));
    }

    /** The mix alone has no operation that shows the mistake. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theOfficialTestRunsAgainAfterTheMix(int cores) throws InterruptedException {
        String wrong = WRONG.getFirst();
        TestOptions official = Scripts.parse(Catalogue.named("7a").orElseThrow().options(), 1);
        TestOptions harmless =
                Scripts.parse(
                        List.of(
                                "-w",
                                "lin-kv",
                                "--node-count",
                                "1",
                                "--time-limit",
                                "3000",
                                "--rate",
                                "0.01",
                                "--concurrency",
                                "2n",
                                "--without",
                                "cas"),
                        1);
        SwarmSearch search = Searches.of(official, CostModel.IN_JVM, harmless);
        try (SimulationPool pool = pool(cores, wrong)) {
            SwarmResult result = playUntil(search, search.plan().size(), pool);
            assertEquals(official, result.failure().orElseThrow().run().test().withSeed(official.seed()));
        }
    }

    /** The node sends numbered messages to its peer, which fails all requests once they have come out of order. */
    @Test
    void messagesOfOneSenderOvertakeEachOther(@TempDir Path folder) throws IOException, InterruptedException {
        Scripts ordered =
                Scripts.compile(
                        "ordered",
                        """
                        record Echo(String echo) {}
                        record EchoOk(String echo) {}
                        record Copy(int number) {}
                        int sent;
                        int received;
                        boolean isConfused;
                        void main() {
                            Maelstrom.serve(node -> {
                                node.hear(Copy.class, (copy, _) -> isConfused |= copy.number() != received++);
                                node.on(Echo.class, request -> {
                                    node.send(node.id().equals("n0") ? "n1" : "n0", new Copy(sent++));
                                    return new EchoOk(isConfused ? "" : request.echo());
                                });
                            });
                        }
                        """,
                        folder);
        TestOptions official = Scripts.parse(List.of("-w", "echo", "--node-count", "2", "--rate", "100"), 1);
        SwarmSearch search = SwarmSearch.of(official, ordered.player("ordered"), CostModel.IN_JVM);
        try (SimulationPool pool = new SimulationPool(1, () -> ordered.player("ordered"))) {
            assertTrue(playUntil(search, search.plan().size(), pool).showsBug());
        }
    }

    /** The first run fails, and the others would take hours. */
    @Test
    void runsAfterAFailureAreCanceled() throws InterruptedException {
        String wrong = WRONG.getFirst();
        TestOptions official = Scripts.parse(Catalogue.named("7a").orElseThrow().options(), 1);
        TestOptions endless =
                Scripts.parse(
                        List.of(
                                "-w",
                                "lin-kv",
                                "--node-count",
                                "1",
                                "--time-limit",
                                "1000000",
                                "--rate",
                                "100",
                                "--concurrency",
                                "2n"),
                        1);
        SwarmSearch search = Searches.of(official, CostModel.MANAGED, official.stressed(100, 100, 1), endless);
        try (SimulationPool pool = pool(2, wrong)) {
            assertEquals(1, playUntil(search, 2, pool).failure().orElseThrow().number());
        }
    }

    /** Otherwise each of them would wait for a stuck node. */
    @Test
    void earlyRunsEndWhenTheSimulatorGivesUp() throws InterruptedException {
        TestOptions official = Scripts.parse(Catalogue.named("6a").orElseThrow().options(), 1);
        Player working = scripts.player(WRONG.getFirst());
        Player givingUp =
                new Player(
                        working.nodes()
                                .madeBy(around -> {
                                    throw new SimulationAbortedException(around.id(), "cannot be simulated");
                                }),
                        working.patience());
        SwarmSearch search = SwarmSearch.of(official, givingUp, CostModel.IN_JVM);
        try (SimulationPool pool = new SimulationPool(1, () -> givingUp)) {
            SwarmResult result = search.runBeforeOfficial(ENOUGH_RUNS, pool, (_, _) -> {});
            assertEquals(List.of(1, 0), List.of(result.endedRuns(), result.judgedRuns()));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"0, 7a", "1, 7b", "2, 7c", "3, 7d", "4, 8", "5, 9"})
    void aWrongNodeOfEachLevelBeyondIsConvicted(int index, String level) throws InterruptedException {
        String wrong = WRONG.get(index);
        TestOptions official = Scripts.parse(Catalogue.named(level).orElseThrow().options(), 1);
        SwarmSearch search = SwarmSearch.of(official, scripts.player(wrong), CostModel.IN_JVM);
        try (SimulationPool pool = pool(1, wrong)) {
            assertTrue(playUntil(search, ENOUGH_RUNS, pool).showsBug(), wrong);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "txn_stamped_in_milliseconds, 6c, diverged-replicas",
        "kafka_skips_a_commit_while_saving, 5a, lost-commit"
    })
    void singleUseKeysShowALossThatLaterWritesWouldCover(String node, String level, String anomaly)
            throws InterruptedException {
        TestOptions official = Catalogue.require(level).test().withSeed(1);
        SwarmSearch search = SwarmSearch.of(official, scripts.player(node), CostModel.IN_JVM);
        try (SimulationPool pool = pool(1, node)) {
            SwarmResult result =
                    search.runStressedOnly(search.plan().size(), kind -> kind.name().equals("single-use keys"), pool);
            assertEquals(List.of(anomaly), result.failure().orElseThrow().run().result().cause().anomalies());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void twoWritesDetectANodeThatComparesOnlyTheSizesOfSets(int seed) throws InterruptedException {
        String node = "broadcast_compares_sizes";
        TestOptions official = Catalogue.require("3c").test().withSeed(seed);
        SwarmSearch search = SwarmSearch.of(official, scripts.player(node), CostModel.IN_JVM);
        try (SimulationPool pool = pool(1, node)) {
            SwarmResult.Failure failure = playUntil(search, search.plan().size(), pool).failure().orElseThrow();
            assertEquals("two writes", search.plan().kind(failure.index()).name());
            assertEquals(List.of("lost"), failure.run().result().cause().anomalies());
        }
    }

    private static SwarmResult playUntil(SwarmSearch search, int runs, SimulationPool pool)
            throws InterruptedException {
        return search.runUntil(OptionalInt.of(runs), SwarmSearch.Until.WRONG_ANSWER, pool, (_, _) -> {});
    }
}
