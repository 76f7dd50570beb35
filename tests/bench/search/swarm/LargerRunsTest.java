import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.Fairness;
import bench.search.shrink.ShrinkResult;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.workload.larger.Dimension;
import bench.workload.larger.Sizes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A search reaches the ends of its workload's ranges, and detects the nodes that are wrong only there. */
class LargerRunsTest {

    private static final int SEEDS = 10;
    private static final int SHRUNK_SEEDS = 2;
    /** The ends of the ranges come within this many runs. */
    private static final int EARLY = 12;
    private static final List<String> CORRECT = List.of("tests/good/broadcast_in_small_batches.java",
            "tests/good/counter_refuses_when_busy.java", "tests/good/kafka_with_short_polls.java",
            "lib/examples/retry.java", "lib/examples/one_store.java", "txn.java");

    private static Scripts scripts;

    @TempDir
    private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        Stream<String> pairs = buggy().stream().flatMap(node ->
                Stream.of(node.file().toString(), "tests/good/" + node.twin().orElseThrow() + ".java"));
        scripts = Scripts.compile(Stream.concat(pairs, CORRECT.stream()).map(Shell.home()::resolve).toList(), classes);
    }

    static List<Specimen> buggy() {
        return Specimen.withOnlyALevel("broken").stream().filter(each -> each.neededOperations().isPresent()).toList();
    }

    private static SwarmResult search(Player player, TestOptions official, OptionalInt runs)
            throws InterruptedException {
        SwarmSearch search = SwarmSearch.of(official, player, CostModel.IN_JVM);
        try (SimulationPool pool = new SimulationPool(1, () -> player)) {
            return search.play(runs, SwarmSearch.Until.FAILURE, pool, (_, _) -> { });
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("buggy")
    void eachSeedDetectsTheBugAndTheTwinPasses(Specimen buggy) throws InterruptedException {
        Player player = scripts.player(buggy.name());
        Player twin = scripts.player(buggy.twin().orElseThrow());
        TestOptions official = Scripts.parse(buggy.options(), 1).withLatestSimVersion();
        assertFalse(search(twin, official, OptionalInt.empty()).showsBug());
        for (int seed = 1; seed <= SEEDS; seed++) {
            SwarmResult result = search(player, official.withSeed(seed), OptionalInt.empty());
            assertTrue(result.showsBug(), "seed " + seed);
            if (seed <= SHRUNK_SEEDS) {
                assertShrinks(result.failure().orElseThrow().run(), player, twin, buggy.neededOperations().get());
            }
        }
    }

    private static void assertShrinks(RecordedRun large, Player buggy, Player twin, int needed) {
        ShrinkResult shrunk = CounterexampleSearch.withWork(large, buggy, (_, _) -> { }, CostModel.IN_JVM).shrink()
                .orElseThrow();
        String stored = new Scenario("", shrunk.after(), List.of(), "").write();
        TestOptions small = Scripts.parse(Scripts.scenario(stored));
        assertTrue(shrunk.operationsAfter() <= 2 * needed, shrunk.operationsAfter() + " operations\n" + stored);
        assertTrue(Fairness.isFair(small, large.test().settings().nodes()), stored);
        assertTrue(large.result().failsLike(buggy.play(small, Journal.NOBODY)), stored);
        assertEquals(Reason.valid(), twin.play(small, Journal.NOBODY).reason(), stored);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"broadcast_in_small_batches, 3c", "retry, 3c", "counter_refuses_when_busy, 4",
        "kafka_with_short_polls, 5a", "txn, 6c", "one_store, 7a"})
    void correctNodesReachEachEndEarlyHoweverSlowly(String script, String level) throws InterruptedException {
        TestOptions official = Catalogue.require(level).test().withSeed(1).withLatestSimVersion();
        SwarmResult result = search(scripts.player(script), official, OptionalInt.of(EARLY));
        assertFalse(result.showsBug());
        Sizes ends = official.ranges().ends().only(each -> each != Dimension.SERVICE_LATENCY);
        assertEquals(ends, result.reached().only(ends::has));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"2", "3a", "3c", "3d", "4", "5b", "6c", "7c", "7d", "8", "9"})
    void drawnRunsStayWithinTheirLevel(String level) {
        TestOptions official = Catalogue.require(level).test().withSeed(1).withLatestSimVersion();
        SwarmPlan plan = SwarmSearch.of(official, scripts.player("one_store"), CostModel.IN_JVM).plan();
        Set<Integer> clients = new TreeSet<>();
        for (TestOptions run : IntStream.range(0, 1_000).mapToObj(plan::run).toList()) {
            List<String> command = CommandWriter.write(run, true, List.of(), List.of());
            assertEquals(run.identity(), CommandReader.parse(command.subList(1, command.size())).identity());
            assertEquals(official.settings().nodes(), run.settings().nodes());
            assertTrue(official.nemesis().containsAll(run.nemesis()), command::toString);
            clients.add(run.settings().concurrency() / run.settings().nodes().size());
        }
        assertEquals(4, Collections.max(clients));
        assertTrue(clients.containsAll(List.of(2, 3)));
    }

    @Tag("slow")
    @Test
    void aLevelSaysWhatItsFailureNeeded() {
        Shell.Result result = MaelstromCommand.run(folder, "challenge", "5b", segments(), "--search-seed", "1");
        assertEquals(1, result.status());
        assertTrue(result.out().contains("the failure needed a log of 21 messages"), result::out);
    }

    @Tag("slow")
    @Test
    void aPlainTestOnlyWarnsWithACommandThatFails() {
        Shell.Result result = MaelstromCommand.run(folder, "test", "-w", "kafka", "--node-count", "1", "--rate", "100",
                "--time-limit", "3", "--search-seed", "1", "--other-runs", "5", "--bin", segments());
        assertEquals(0, result.status());
        assertTrue(result.out().contains("beyond this test's sizes"), result::out);
        assertFalse(Files.exists(folder.resolve(".maelstrom-failures")));
        String repeat = result.out().lines().filter(line -> line.startsWith("Repeat")).findFirst().orElseThrow();
        List<String> words = ShellWords.split("the output", repeat);
        assertEquals(1, MaelstromCommand.run(folder, words.stream().skip(2).toArray(String[]::new)).status());
    }

    private static String segments() {
        return Shell.home().resolve("tests/broken/kafka_offsets_within_a_segment.java").toString();
    }

    @Tag("slow")
    @Test
    void aCostlyNodeGetsAsFarAsItsBudgetAllows() throws IOException {
        Files.writeString(folder.resolve("costly.java"), """
                //DEPS tools.jackson.core:jackson-databind:3.2.4
                //SOURCES Maelstrom.java
                record Add(long element) {}
                record AddOk() {}
                record Read() {}
                record ReadOk(Set<Long> value) {}
                Set<Long> set = new HashSet<>();
                void main() {
                    Maelstrom.serve(node -> {
                        node.on(Read.class, _ -> new ReadOk(set));
                        node.on(Add.class, add -> {
                            set.add(add.element());
                            node.linKv().write("padding", "x".repeat(80_000));
                            return new AddOk();
                        });
                    });
                }
                """);
        Files.copy(Shell.home().resolve("lib/Maelstrom.java"), folder.resolve("Maelstrom.java"));
        Shell.Result result = MaelstromCommand.run(folder, "test", "-w", "g-set", "--node-count", "1", "--time-limit",
                "3", "--search-seed", "1", "--other-runs", "4", "--bin", "costly.java");
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.out().contains("Reached     up to 4 requests at once on a node, sets of 275 values"),
                result::out);
        assertTrue(result.out().contains("Unchecked   sets of 1,100 values"), result::out);
    }
}
