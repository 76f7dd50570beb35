import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.budget.WorkLimit;
import bench.run.result.RunResult;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A wasteful node cannot hold up a test, and a run that is cut short claims nothing that it has not shown. */
class WorkLimitTest {

    /** A broadcast that is correct without faults, and does something else besides. */
    private static final String NODE =
            """
            record Topology() {} record TopologyOk() {}
            record Broadcast(long message) {} record BroadcastOk() {}
            record Read() {} record ReadOk(Set<Long> messages) {}
            record Gossip(long message) {}
            record Ping(String text) {}

            final Set<Long> messages = new TreeSet<>();
            long delayMillis;

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Broadcast.class, request -> {
                        node.sleep(delayMillis);
                        messages.add(request.message());
                        node.sendAll(node.peers(), new Gossip(request.message()));
                        return new BroadcastOk();
                    });
                    node.on(Read.class, _ -> new ReadOk(messages));
                    node.hear(Gossip.class, (gossip, _) -> messages.add(gossip.message()));
                    node.hear(Ping.class, (_, _) -> {});
                    %s
                });
            }
            """;

    private static final String MANY_MESSAGES = "node.every(20, () -> node.sendAll(node.peers(), new Ping(\"\")));";
    private static final String MANY_TIMERS = "node.every(2, () -> {});";
    private static final String MANY_BYTES =
            "node.every(1000, () -> node.sendAll(node.peers(), new Ping(\"x\".repeat(50_000))));";

    private static final TestOptions TEST =
            Scripts.parse(List.of("-w broadcast --node-count 3 --rate 5 --time-limit 10".split(" ")), 1);

    /** About three times what the node costs without its waste. */
    private static final double MAX_MILLIS = 50;

    @TempDir private Path folder;

    private Player player(String waste) throws IOException {
        return Scripts.compile("wasteful", NODE.formatted(waste), folder).player("wasteful");
    }

    private static RunResult runWithLimit(Player player, TestOptions test, double maxMillis) {
        return player.limitedTo(CostModel.IN_JVM.limitOf(maxMillis)).play(test, Journal.NOBODY);
    }

    @Test
    void aLimitThatIsNotReachedChangesNothing() throws IOException {
        Player player = player("");
        RunResult limited = runWithLimit(player, TEST, MAX_MILLIS);

        assertTrue(limited.reason().isValid());
        assertEquals(player.play(TEST, Journal.NOBODY).history().ops(), limited.history().ops());
    }

    @ParameterizedTest
    @ValueSource(strings = {MANY_MESSAGES, MANY_TIMERS, MANY_BYTES})
    void eachKindOfWorkEndsARunAtTheSameEventAndWithoutAVerdict(String waste) throws IOException {
        Player player = player(waste);
        RunResult cut = runWithLimit(player, TEST, MAX_MILLIS);

        assertTrue(cut.wasCutShort());
        assertEquals(Status.UNKNOWN, SwarmSearch.status(cut));
        assertEquals(cut.work(), runWithLimit(player, TEST, MAX_MILLIS).work());
        assertTrue(CostModel.IN_JVM.workMillis(cut) < 1.5 * MAX_MILLIS, cut.work()::toString);
    }

    @Test
    void aWrongReplyBeforeTheCutCounts() throws IOException {
        RunResult cut =
                runWithLimit(player("messages.add(-7L);" + MANY_BYTES.replace("1000", "3000")), TEST, MAX_MILLIS);

        assertTrue(cut.history().invocations().noneMatch(Op::isFinal), "the run is cut short");
        assertEquals("invalid: left-over", cut.reason().toString());
    }

    /** Wherever a run is cut, what was in flight must not look like a bug. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "broadcast.java, broadcast",
        "counter.java, g-counter",
        "kafka.java, kafka",
        "txn.java, txn-rw-register --consistency-models read-committed",
        "lib/examples/plain_raft.java, lin-kv --invariants raft"
    })
    void aCorrectNodeFailsNoRunThatIsCutShort(String script, String workload) throws IOException {
        Path file = Shell.home().resolve(script);
        Player player =
                Scripts.compile(List.of(file), folder).player(file.getFileName().toString().replace(".java", ""));
        String options = " --node-count 3 --concurrency 4n --rate 100 --time-limit 4 --latency 20 --nemesis partition";
        for (int seed = 1; seed <= 30; seed++) {
            TestOptions test =
                    Scripts.parse(List.of(("-w " + workload + options + " --nemesis-interval 1").split(" ")), seed);
            int maxMessages = 15 * seed;
            RunResult cut = player.limitedTo(work -> work.messages() > maxMessages).play(test, Journal.NOBODY);
            assertTrue(cut.wasCutShort(), "seed " + seed + ": " + cut.reason());
        }
    }

    @Tag("slow")
    @Test
    void aViolationBeforeTheCutCountsAndNothingElseDoes() throws IOException {
        String votesTwice = PlainRaft.edited("votedFor == null ||", "true ||");
        Player player = Scripts.compile("raft", votesTwice, folder).player("raft");
        String options = "-w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 5 --latency 100 ";
        String faults = "--nemesis partition --nemesis-interval 1 --invariants raft --require liveness";
        RunResult whole =
                LongStream.rangeClosed(1, 40)
                        .mapToObj(seed -> Scripts.parse(List.of((options + faults).split(" ")), seed))
                        .map(test -> player.play(test, Journal.NOBODY))
                        .filter(run -> run.reason().anomalies().contains(Violation.BROKEN_INVARIANT))
                        .findFirst()
                        .orElseThrow();

        WorkLimit justBeforeTheEnd = work -> work.messages() > whole.work().messages() - 20;
        RunResult cut = player.limitedTo(justBeforeTheEnd).play(whole.test(), Journal.NOBODY);
        assertTrue(cut.work().messages() < whole.work().messages());
        assertEquals(List.of(Violation.BROKEN_INVARIANT), cut.reason().anomalies());
    }

    @Tag("slow")
    @Test
    void aQuietRunThatIsCutShortIsListedAsUncheckedAndTheTestGoesOn() throws IOException {
        String waste = "delayMillis = 3000;" + MANY_MESSAGES.repeat(4);
        JsonResult result = challenge("3b", waste, "--other-runs", "1");

        assertEquals(0, result.status(), result::toString);
        assertTrue(result.codes().contains("quiet-run-cut-short"), result::toString);
    }

    @Tag("slow")
    @Test
    void randomizedRunsThatAreCutShortAreListedAsUnchecked() throws IOException {
        // Only a stressed run has this many values so early. Two nodes send a tenth of what five do.
        String flood = "node.every(50, () -> node.sendAll(node.peers(), new Ping(\"x\".repeat(80_000))));";
        String waste = "node.after(3000, () -> { if (messages.size() > 35) " + flood + " });";
        JsonResult result = challenge("3b", waste, "--other-runs", "1");

        assertEquals(0, result.status(), result::toString);
        assertTrue(result.finding("runs-cut-short").toString().contains("brief"), result::toString);
        assertTrue(result.output().out().contains("Cut short   maelstrom test "), result::toString);
    }

    private JsonResult challenge(String level, String waste, String... options) throws IOException {
        String header =
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s/lib/Maelstrom.java
                """;
        Files.writeString(folder.resolve("wasteful.java"), header.formatted(Shell.home()) + NODE.formatted(waste));
        List<String> arguments = new ArrayList<>(List.of("challenge", level, "wasteful.java", "--search-seed", "1"));
        arguments.addAll(List.of(options));
        return JsonResult.run(folder, arguments.toArray(String[]::new));
    }
}
