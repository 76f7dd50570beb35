import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Requirement;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.OpError;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.Fairness;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A buggy node fails its shrunk scenario for the original reason, and a correct node passes it. */
class CounterexampleSearchTest {

    private static final int FAILING_SEEDS = 3;
    private static final int MAX_SEED = 20;
    private static final int MAX_RANDOMIZED_RUNS = 500;
    private static final Map<String, String> CORRECT = Map.of("echo", "echo_after_a_pause",
            "unique-ids", "ids_from_the_oracle", "broadcast", "gossip_everything", "g-counter", "counter_of_operations",
            "pn-counter", "counter_of_operations", "kafka", "logs_in_lin_kv",
            "txn-rw-register", "transactions_in_one_cell", "lin-kv", "lin_kv_by_itself");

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

    private static Scripts examples;
    private static Scripts rare;

    @TempDir
    private Path folder;

    @BeforeAll
    static void compile(@TempDir Path exampleClasses, @TempDir Path rareClasses) throws IOException {
        examples = Scripts.compile(Stream
                .of("lib/examples/write_ahead.java", "lib/examples/list_append.java", "txn.java")
                .map(Shell.home()::resolve).toList(), exampleClasses);
        rare = Scripts.compile(rarelyFailing().stream().map(Specimen::file).toList(), rareClasses);
    }

    /**
     * Short ids are detected by an estimate of their entropy, so there is no failing run to shrink. LargerRunsTest has
     * the bugs that need a size.
     */
    static List<Specimen> rarelyFailing() {
        return Specimen.withOnlyALevel("broken").stream().filter(each -> each.neededOperations().isEmpty())
                .filter(each -> !each.name().equals("ids_of_31_random_bits")).toList();
    }

    static List<Specimen> buggy() {
        return Specimen.in("broken");
    }

    static List<Specimen> withATwin() {
        return buggy().stream().filter(each -> each.twin().isPresent()).toList();
    }

    /** These twins are correct at the size of their test, but not at every size. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("withATwin")
    void theTwinPassesWhatItsBuggyNodeFails(Specimen buggy) {
        Player player = Specimen.compiled().player(buggy.name());
        List<RecordedRun> failures = LongStream.rangeClosed(1, MAX_SEED)
                .mapToObj(seed -> RecordedRun.of(Scripts.parse(buggy.options(), seed), player))
                .filter(run -> fails(run.result())).limit(FAILING_SEEDS).toList();
        assertEquals(FAILING_SEEDS, failures.size());
        for (RecordedRun large : failures) {
            assertOnlyFailedBy(player, correctRuns(buggy, large.test()), large, shrink(large, player).orElseThrow());
        }
    }

    /** With two nodes, the value is lost without the partition, too. */
    @Test
    void nodesAreRemovedAsLongAsTheFailureNeedsItsFault() {
        Specimen buggy = Specimen.of(Shell.home().resolve("tests/broken/broadcast_around_a_ring_once.java"));
        Player player = Specimen.compiled().player(buggy.name());
        TestOptions small = Scripts.parse(Scripts.scenario(
                shrink(RecordedRun.of(buggy.conviction().options(), player), player).orElseThrow()));
        assertEquals(List.of("n0", "n1", "n2"), small.settings().nodes());
        assertFalse(fails(player.play(small.withPlan(small.plan().withFaults(List.of())), Journal.NOBODY)));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("buggy")
    void onlyTheBuggyNodeFails(Specimen buggy) {
        Player player = Specimen.compiled().player(buggy.name());
        List<String> options = Stream.concat(buggy.options().stream(), Stream.of("--require", "liveness")).toList();
        TestOptions plain = Scripts.parse(options, 1);
        Stream<TestOptions> stressed = LongStream.range(1, FAILING_SEEDS)
                .mapToObj(plain.stressed(1, plain.rate(), 1)::withSeed);
        List<RecordedRun> failures = Stream
                .concat(stressed, LongStream.rangeClosed(1, MAX_SEED).mapToObj(plain::withSeed))
                .map(test -> RecordedRun.of(test, player)).filter(run -> fails(run.result()))
                .limit(FAILING_SEEDS).toList();
        assertFalse(failures.isEmpty());
        long shrunk = 0;
        for (RecordedRun large : failures) {
            Optional<String> stored = shrink(large, player);
            stored.ifPresent(scenario -> assertOnlyFailedBy(player, correctRuns(buggy, plain), large, scenario));
            shrunk += stored.stream().count();
        }
        // Where the workload's checker has no verdict, there is no anomaly to keep.
        assertTrue(shrunk > 0 || failures.getFirst().result().cause().ending() == Status.UNKNOWN);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("rarelyFailing")
    void onlyTheBuggyNodeFailsWhatASearchFound(Specimen buggy) {
        Player player = rare.player(buggy.name());
        TestOptions official = Scripts.parse(buggy.options(), 1).withLatestSimVersion();
        SwarmPlan plan = SwarmSearch.of(official, player, CostModel.IN_JVM).plan();
        RecordedRun large = IntStream.range(0, MAX_RANDOMIZED_RUNS).mapToObj(plan::run)
                .map(test -> RecordedRun.of(test, player))
                .filter(run -> SwarmSearch.status(run.result(), official).isFailure()).findFirst().orElseThrow();
        assertOnlyFailedBy(player, correctRuns(buggy, official), large, shrink(large, player).orElseThrow());
    }

    private static void assertOnlyFailedBy(Player buggy, RecordedRun large, String stored) {
        assertOnlyFailedBy(buggy, correctRuns(large.test()), large, stored);
    }

    private static void assertOnlyFailedBy(Player buggy, Function<TestOptions, RunResult> correct, RecordedRun large,
                                           String stored) {
        TestOptions small = Scripts.parse(Scripts.scenario(stored));
        assertTrue(Fairness.isFair(small, large.test().settings().nodes()), stored);
        assertTrue(large.result().failsLike(buggy.play(small, Journal.NOBODY)), stored);
        Set<Requirement> required = new HashSet<>(small.required());
        required.remove(Requirement.NO_SERVICES); // the correct registers use lin-kv
        RunResult fixed = correct.apply(small.with(TestOption.REQUIRE, required));
        assertFalse(fails(fixed), fixed.reason() + "\n" + stored);
    }

    /** A twin is judged as on a remembered scenario: without a quorum, it may refuse the only read there is. */
    private static Function<TestOptions, RunResult> correctRuns(Specimen buggy, TestOptions test) {
        if (buggy.twin().isEmpty()) {
            return correctRuns(test);
        }
        Player twin = Specimen.compiled().player(buggy.twin().orElseThrow());
        return scenario -> twin.play(scenario, Journal.NOBODY).asVariant();
    }

    private static Function<TestOptions, RunResult> correctRuns(TestOptions test) {
        return scenario -> correctNode(test).play(scenario, Journal.NOBODY);
    }

    private static Player correctNode(TestOptions test) {
        if (test.workload().equals("broadcast") && test.nemesis().contains("kill")) {
            return examples.player("write_ahead");
        } else if (test.workload().equals("txn-rw-register") && test.availability() != null) {
            return examples.player("txn");
        }
        return test.workload().equals("txn-list-append") ? examples.player("list_append")
                : Specimen.compiled().player(CORRECT.get(test.workload()));
    }

    @ParameterizedTest
    @CsvSource({"throw new IllegalStateException(), failed-requests", "return null, no-answers"})
    void aViolationOfLivenessStays(String failure, String anomaly) throws IOException {
        Player player = Scripts.compile("tiring", """
                record Generate() {}
                record GenerateOk(int id) {}
                int count;
                void main() {
                    Maelstrom.serve(node -> node.on(Generate.class, _ -> {
                        if (++count > 3) %s;
                        return new GenerateOk(count);
                    }));
                }
                """.formatted(failure), folder).player("tiring");
        RecordedRun large = RecordedRun.of(Scripts.parse(
                List.of("-w", "unique-ids", "--node-count", "1", "--time-limit", "20", "--require", "liveness"), 1),
                player);
        assertEquals(List.of(anomaly), large.result().cause().anomalies());
        assertOnlyFailedBy(player, large, shrink(large, player).orElseThrow());
    }

    @Test
    void aCasThatNeverSucceedsKeepsTheWriteThatProvesItWrong() throws IOException {
        Player player = Scripts.compile("refusing", """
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
                """, folder).player("refusing");
        RecordedRun large = RecordedRun.of(Scripts.parse(List.of("-w", "lin-kv", "--node-count", "1",
                "--concurrency", "2n", "--time-limit", "5", "--rate", "50", "--without", "read"), 1), player);
        assertEquals(List.of("never-succeeded"), large.result().cause().anomalies());
        assertOnlyFailedBy(player, large, shrink(large, player).orElseThrow());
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
        TestOptions test = Scripts.parse(
                List.of("-w", "broadcast", "--node-count", "3", "--rate", "10", "--time-limit", "3"), 1);
        String stored = shrink(RecordedRun.of(test, player), player).orElseThrow();
        return player.play(Scripts.parse(Scripts.scenario(stored)), Journal.NOBODY);
    }

    /** The scenario as a search would store it. */
    private static Optional<String> shrink(RecordedRun large, Player player) {
        return CounterexampleSearch.withWork(large, player, (_, _) -> { }, CostModel.IN_JVM).shrink()
                .map(result -> new Scenario("", result.after(), List.of(), "").write());
    }

    private static boolean fails(RunResult run) {
        return run.reason().ending().isFailure() && !run.hasNothingToJudge();
    }
}
