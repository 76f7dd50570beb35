import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.UsageException;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.report.RunExplainer;
import bench.run.TestOptions;
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs with {@code --rounds} find a Raft that needs its third node or a write, and pass a correct one. */
class ProbeRoundsTest {

    private static final String CHAOS =
            "-w lin-kv --concurrency 2n --time-limit 30 --rate 7 --nemesis-interval 2 --latency 2 --stress --chaos "
                    + "--aim --require safety --allow-starvation ";

    private static final String MAJORITY = "--node-count 3 --nemesis partition --rounds majority";
    private static final String IDLE = "--node-count 3 --nemesis partition --rounds idle";
    private static final int MAX_SEED = 40;

    /** A voter wants a log that is ahead in both its term and its length. */
    private static final String[] STRICT_VOTER = {
        "== lastTerm ? request.lastLogIndex() >= lastIndex() : request.lastLogTerm() > lastTerm;",
        ">= lastTerm && request.lastLogIndex() >= lastIndex();"
    };

    /** A node that has been deposed serves no read until a client sends it a write. */
    private static final String[] DEPOSED_UNTIL_WRITE = {
        "String leaderId;\n",
        "String leaderId;\nboolean isDeposed;\n",
        "if (term > currentTerm) {",
        "if (term > currentTerm) { isDeposed |= role == Role.LEADER;",
        "    if (role != Role.LEADER) {",
        """
        isDeposed &= command.kind().equals("read");
        if (isDeposed) throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "deposed");
        if (role != Role.LEADER) {
        """
    };

    /** The leader of any later term sends its heartbeats without a pause. */
    private static final String[] RESTLESS_LEADER = {"HEARTBEAT_MILLIS);", "term > 2 ? 1 : HEARTBEAT_MILLIS);"};

    @TempDir Path folder;

    private Player raft(String... changes) throws IOException {
        return Scripts.compile("raft", PlainRaft.edited(changes), Files.createTempDirectory(folder, "")).player("raft");
    }

    private static TestOptions options(String more, long seed) {
        return Scripts.parse(List.of((CHAOS + more).split(" ")), seed);
    }

    private static RecordedRun firstRunWhere(Predicate<RunResult> condition, String options, Player player) {
        return LongStream.rangeClosed(1, MAX_SEED)
                .mapToObj(seed -> RecordedRun.of(options(options, seed), player))
                .filter(run -> condition.test(run.result()))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isRestless(RunResult run) {
        return run.findings().stream().anyMatch(finding -> finding.is(Code.NEVER_AT_REST));
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "4, 1", "5, 2", "7, 3"})
    void eachNodeIsOutsideInEachRound(int nodeCount, int minoritySize) {
        String oneRound = "--time-limit 1 --nemesis partition --rounds majority --node-count " + nodeCount;
        TestOptions test = options(oneRound, 1);
        RunResult run = FakeNode.run(test, Journal.NOBODY, FakeNode.answering("{'type': 'write_ok'}")).outcome();

        List<String> nodes = test.settings().nodes();
        Set<String> outside = new TreeSet<>();
        Op lastFault = null;
        for (Op op : run.history().ops()) {
            lastFault = op.isClient() ? lastFault : op;
            if (op.isProbe()) {
                List<String> minority = Partition.of(lastFault.value()).sides(nodes).getFirst();
                assertEquals(minoritySize, minority.size());
                assertFalse(minority.contains(test.settings().nodeOf(op.process())));
                outside.addAll(minority);
            }
        }
        assertEquals(nodes, List.copyOf(outside));
    }

    @ParameterizedTest
    @CsvSource({
        "--node-count 2 --nemesis partition --rounds majority, at least 3 nodes",
        "'--node-count 3 --nemesis partition,kill --rounds majority', no other fault",
        "--node-count 3 --nemesis kill --rounds idle --without read, the reads and writes",
        "--node-count 3 --nemesis kill --rounds busy, 'majority, idle'"
    })
    void roundsThatCannotBeAskedAreRefused(String options, String reason) {
        String message = assertThrows(UsageException.class, () -> options(options, 1)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        MAJORITY,
        IDLE,
        "--node-count 5 --nemesis partition --rounds majority",
        "--node-count 3 --nemesis kill --rounds idle"
    })
    void aCorrectRaftPassesAndItsScenarioRepeatsTheRun(String options) throws IOException {
        Player correct = raft();
        RecordedRun run = RecordedRun.of(options(options, 1), correct);
        assertEquals("valid", run.result().reason().toString());
        assertFalse(isRestless(run.result()));

        RunResult replay = correct.play(run.scenario(), Journal.NOBODY);
        assertEquals(run.result().history().clientOps().toList(), replay.history().clientOps().toList());
    }

    @Tag("slow")
    @Test
    void anElectionThatNeedsTheThirdNodeFails() throws IOException {
        assertShrinksToFairScenario(raft(STRICT_VOTER), MAJORITY, "invalid: stalled-majority");
    }

    @Tag("slow")
    @Test
    void aNodeThatOnlyAWriteRepairsFails() throws IOException {
        assertShrinksToFairScenario(raft(DEPOSED_UNTIL_WRITE), IDLE, "invalid: stalled-when-idle");
    }

    private void assertShrinksToFairScenario(Player buggy, String options, String verdict) throws IOException {
        RecordedRun failing = firstRunWhere(RunResult::hasFailedProbe, options, buggy);
        TestOptions shrunk = Shrinks.by(buggy).shrink(failing).orElseThrow().after();
        String text = new Scenario("", shrunk, List.of(), verdict).write();
        assertTrue(shrunk.plan().calls().size() <= 10, text);

        TestOptions stored = Scripts.parse(Scenario.read("shrunk", text, shrunk));
        assertEquals(verdict, buggy.play(stored, Journal.NOBODY).reason().toString(), text);
        RunResult fixed = raft().play(stored, Journal.NOBODY);
        assertEquals("valid", fixed.reason().toString(), text);
        assertEquals("", fixed.warning(), text);
    }

    @Tag("slow")
    @Test
    void aCandidateOfShrinkingWaitsLessForAProbeAndSaysSo() throws IOException {
        Player buggy = raft(STRICT_VOTER);
        RunResult whole = firstRunWhere(RunResult::hasFailedProbe, MAJORITY, buggy).result();
        RunResult brief = buggy.with(EarlyStops.NONE.alsoAtLikelyFailure()).play(whole.test(), Journal.NOBODY);

        assertTrue(whole.failsLike(brief));
        assertTrue(brief.work().messages() < whole.work().messages() / 2);
        assertTrue(RunExplainer.explainViolations(whole).errors().getFirst().title().contains(" 120 s"));
        assertFalse(RunExplainer.explainViolations(brief).errors().getFirst().title().contains(" 120 s"));
    }

    @Tag("slow")
    @Test
    void trafficThatDoesNotComeToRestIsOnlyAWarning() throws IOException {
        RecordedRun restless = firstRunWhere(ProbeRoundsTest::isRestless, IDLE, raft(RESTLESS_LEADER));
        assertEquals("valid", restless.result().reason().toString());
    }
}
