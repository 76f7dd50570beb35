import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.search.pool.SimulationPool;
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

    /** The tool tests/tools/Detections.java tries more. */
    private static final int SEEDS = 2;

    /** The ends of the ranges come within this many runs. */
    private static final int EARLY = 12;

    private static final List<String> SOLUTIONS =
            List.of("lib/examples/retry.java", "lib/examples/one_store.java", "txn.java");

    private static Scripts scripts;

    @TempDir private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        scripts = Scripts.compile(SOLUTIONS.stream().map(Shell.home()::resolve).toList(), classes);
    }

    static List<Specimen> buggy() {
        return Specimen.withOnlyALevel("broken").stream().filter(each -> each.neededOperations().isPresent()).toList();
    }

    private static SwarmResult search(Player player, TestOptions official, OptionalInt runs)
            throws InterruptedException {
        SwarmSearch search = SwarmSearch.of(official, player, CostModel.IN_JVM);
        try (SimulationPool pool = new SimulationPool(1, () -> player)) {
            return search.runUntil(runs, SwarmSearch.Until.FAILURE, pool, (_, _) -> {});
        }
    }

    /** ShrunkFailuresTest shrinks these bugs, and tests/tools/Acquittals.java searches their fixed versions. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("buggy")
    void eachSeedDetectsTheBug(Specimen buggy) throws InterruptedException {
        Player player = Specimen.compiled().player(buggy.name());
        for (int seed = 1; seed <= SEEDS; seed++) {
            assertTrue(
                    search(player, Scripts.parse(buggy.options(), seed), OptionalInt.empty()).showsBug(),
                    "seed " + seed);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "broadcast_in_small_batches, 3c",
        "retry, 3c",
        "counter_refuses_when_busy, 4",
        "kafka_with_short_polls, 5a",
        "txn, 6c",
        "one_store, 7a"
    })
    void correctNodesReachEachEndEarlyHoweverSlowly(String script, String level) throws InterruptedException {
        TestOptions official = Catalogue.require(level).test().withSeed(1);
        boolean isSolution = SOLUTIONS.stream().anyMatch(file -> file.endsWith(script + ".java"));
        Player player = (isSolution ? scripts : Specimen.compiled()).player(script);
        SwarmResult result = search(player, official, OptionalInt.of(EARLY));
        assertFalse(result.showsBug());
        Sizes ends = official.ranges().maxSizes().filterDimensions(each -> each != Dimension.SERVICE_LATENCY);
        assertEquals(ends, result.coverage().sizes().filterDimensions(ends::has));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"2", "3a", "3c", "3d", "4", "5b", "6c", "7c", "7d", "8", "9"})
    void drawnRunsStayWithinTheirLevel(String level) {
        TestOptions official = Catalogue.require(level).test().withSeed(1);
        SwarmPlan plan = SwarmSearch.of(official, scripts.player("one_store"), CostModel.IN_JVM).plan();
        Set<Integer> clients = new TreeSet<>();
        for (TestOptions run : IntStream.range(0, 1_000).mapToObj(plan::drawOptions).toList()) {
            List<String> command = CommandWriter.write(run, List.of(), List.of());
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
        JsonResult result = JsonResult.run(folder, "challenge", "5b", segments(), "--search-seed", "1");
        assertEquals(1, result.status());
        assertTrue(result.finding("needed-sizes").toString().contains("21 messages"), result::toString);
    }

    @Tag("slow")
    @Test
    void aPlainTestFailsTooWithACommandThatRepeatsTheFailure() {
        JsonResult result =
                JsonResult.run(
                        folder,
                        "test",
                        "-w",
                        "kafka",
                        "--node-count",
                        "1",
                        "--rate",
                        "100",
                        "--time-limit",
                        "3",
                        "--search-seed",
                        "1",
                        "--other-runs",
                        "5",
                        "--bin",
                        segments());
        assertEquals(1, result.status());
        assertTrue(result.codes().contains("official-run-valid"), result::toString);
        String repeat =
                result.output().out().lines().filter(line -> line.startsWith("Repeat")).findFirst().orElseThrow();
        List<String> words = ShellWords.split("the output", repeat);
        assertEquals(1, MaelstromCommand.run(folder, words.stream().skip(2).toArray(String[]::new)).status());
    }

    private static String segments() {
        return Shell.home().resolve("tests/broken/kafka_offsets_within_a_segment.java").toString();
    }

    @Tag("slow")
    @Test
    void aCostlyNodeGetsAsFarAsItsBudgetAllows() throws IOException {
        Files.writeString(
                folder.resolve("costly.java"),
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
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
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "test",
                        "-w",
                        "g-set",
                        "--node-count",
                        "1",
                        "--time-limit",
                        "3",
                        "--search-seed",
                        "1",
                        "--other-runs",
                        "4",
                        "--bin",
                        "costly.java");
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.out().matches("(?s).*\nReached [^\n]* 4 requests[^\n]* 275 values.*"), result::out);
        assertTrue(result.out().matches("(?s).*\nUnchecked [^\n]* 1,100 values.*"), result::out);
    }
}
