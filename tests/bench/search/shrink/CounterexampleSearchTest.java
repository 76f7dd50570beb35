import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.OpError;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.Fairness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A buggy node fails its shrunk scenario for the original reason, and a correct node passes it. */
class CounterexampleSearchTest {

    private static final int FAILING_SEEDS = 3;
    private static final int MAX_SEED = 20;
    private static final Map<String, String> CORRECT = Map.of("echo", "echo_after_a_pause",
            "unique-ids", "ids_from_the_oracle", "broadcast", "gossip_everything", "g-counter", "counter_of_operations",
            "pn-counter", "counter_of_operations", "kafka", "logs_in_lin_kv",
            "txn-rw-register", "transactions_in_one_cell");

    /** A broadcast node that keeps nothing, with one more statement in its handler. */
    private static final String FORGETFUL = """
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

    @TempDir
    private Path folder;

    static List<Specimen> buggy() {
        return Specimen.in("broken");
    }

    @ParameterizedTest
    @MethodSource("buggy")
    void onlyTheBuggyNodeFails(Specimen buggy) {
        Player player = Specimen.compiled().player(buggy.name());
        List<RecordedRun> failures = IntStream.rangeClosed(1, MAX_SEED)
                .mapToObj(seed -> Scripts.parse(buggy.name(), buggy.options(), seed))
                .map(test -> test.seed() % 2 == 0 ? test : test.stressed(2, test.rate(), 1))
                .map(test -> RecordedRun.of(test, player)).filter(run -> fails(run.result()))
                .limit(FAILING_SEEDS).toList();
        List<RecordedRun> shrunk = new ArrayList<>();
        for (RecordedRun large : failures) {
            shrink(large, player).ifPresent(stored -> {
                shrunk.add(large);
                TestOptions small = Scripts.parse(Scripts.scenario(stored));
                assertTrue(Fairness.isFair(small, large.test().settings().nodes()), stored);
                assertTrue(large.result().failsLike(player.play(small, Journal.NOBODY)), stored);
                Player correct = Specimen.compiled().player(CORRECT.get(small.workload()));
                RunResult fixed = correct.play(small, Journal.NOBODY);
                assertFalse(fails(fixed), fixed.reason() + "\n" + stored);
            });
        }
        assertFalse(shrunk.isEmpty());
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
        TestOptions test = Scripts.parse("forgetful",
                List.of("-w", "broadcast", "--node-count", "3", "--rate", "10", "--time-limit", "3"), 1);
        String stored = shrink(RecordedRun.of(test, player), player).orElseThrow();
        return player.play(Scripts.parse(Scripts.scenario(stored)), Journal.NOBODY);
    }

    /** The scenario as a search would store it. */
    private static Optional<String> shrink(RecordedRun large, Player player) {
        return CounterexampleSearch.withWork(large, player, (_, _) -> { }, CostModel.IN_JVM).quickly()
                .map(result -> new Scenario("", result.after(), List.of(), "").write());
    }

    private static boolean fails(RunResult run) {
        return run.reason().ending().isFailure() && !run.hasNothingToJudge();
    }
}
