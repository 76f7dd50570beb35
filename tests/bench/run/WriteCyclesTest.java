import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;

import bench.finding.Finding;
import bench.history.Journal;
import bench.report.RunExplainer;
import bench.report.explain.advice.Advice;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In which runs the final values of registers count as the order of their writes. */
class WriteCyclesTest {

    private static final String BUGGY = "txn_clock_for_each_key";
    private static final String CHECKED = "--nodes n0,n1 --require safety";

    /** Each node is ahead on one key, and the last two transactions write both in opposite orders. */
    private static final String CROSSING =
            """
            3.0 s  cut n0 | n1
            3.1 s  n0 txn [[:w 7 1]]
            3.1 s  n1 txn [[:w 8 1]]
            3.2 s  n0 txn [[:w 8 2] [:w 7 2]]
            3.2 s  n1 txn [[:w 7 3] [:w 8 3]]
            4.0 s  heal
            """;

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        scripts =
                Scripts.compile(
                        Stream.of("broken/" + BUGGY, "good/txn_newest_by_time_and_node", "good/txn_versions_in_a_long")
                                .map(name -> Shell.home().resolve("tests/" + name + ".java"))
                                .toList(),
                        classes);
    }

    private static Scripts.Run run(Scripts compiled, String script, String options, String steps) {
        return compiled.run(
                script,
                Scripts.parse(
                        Scripts.scenario(
                                "test -w txn-rw-register --consistency-models read-uncommitted "
                                        + options
                                        + "\n----\n"
                                        + steps)),
                Journal.NOBODY);
    }

    private static String reason(Scripts.Run run) {
        return run.outcome().reason().essential().toString();
    }

    @Test
    void aCycleIsExplainedByWhoOverwroteWhat() {
        Scripts.Run run = run(scripts, BUGGY, CHECKED, CROSSING);
        assertEquals("invalid: G0", reason(run));
        String proof = run.verdicts().get("safety").complaints().getFirst();
        assertTrue(proof.matches("(?s).*T2\\D+T1\\D+2\\D+key 8\\D+3\\b.*"), proof);
        assertTrue(proof.matches("(?s).*T1\\D+T2\\D+3\\D+key 7\\D+2\\b.*"), proof);
        assertEquals(1, StricterCheck.notes(run.outcome()).size());
    }

    @Test
    void theAdviceForACycleIsThatOfItsWorkload() {
        RunResult outcome = run(scripts, BUGGY, CHECKED, CROSSING).outcome();
        Finding cycle = RunExplainer.explainViolations(outcome).errors().getFirst().finding();
        String forRegisters =
                Advice.on(cycle, Map.of("workload", "txn-rw-register", "plain-test", true)).orElseThrow().line();
        String forLists =
                Advice.on(cycle, Map.of("workload", "txn-list-append", "plain-test", true)).orElseThrow().line();
        assertTrue(forRegisters.contains("maelstrom hint 6b"), forRegisters);
        assertTrue(forLists.contains("maelstrom hint 9"), forLists);
    }

    @ParameterizedTest
    @CsvSource({"txn_newest_by_time_and_node", "txn_versions_in_a_long"})
    void oneTimestampForATransactionAvoidsIt(String script) {
        assertEquals("valid", reason(run(scripts, script, CHECKED, CROSSING)));
    }

    @Test
    void aTestWithoutRequirementsFailsToo() {
        assertEquals("invalid: G0", reason(run(scripts, BUGGY, "--nodes n0,n1", CROSSING)));
    }

    @Test
    void aKillOrAFaultThatNeverEndsLeavesTheOrderUnknown() {
        assertEquals("valid", reason(run(scripts, BUGGY, CHECKED, "1.5 s  kill n0\n2.0 s  restart n0\n" + CROSSING)));
        assertEquals("valid", reason(run(scripts, BUGGY, CHECKED, CROSSING + "8.0 s  cut n0 | n1\n")));
    }

    /** The first audit comes when three of the four writes are stored. */
    @Test
    void aNodeThatMayBeSlowGetsTimeToCatchUp(@TempDir Path folder) throws IOException {
        Scripts slow =
                Scripts.compile(
                        "slow",
                        """
                        record Txn(List<List<Object>> txn) {}
                        record TxnOk(List<List<Object>> txn) {}
                        Map<Object, Object> stored = new HashMap<>();
                        int writes;
                        void main() {
                            Maelstrom.serve(node -> node.on(Txn.class, request -> {
                                for (List<Object> step : request.txn()) {
                                    if (step.get(0).equals("w")) {
                                        node.after(3_000 * ++writes, () -> stored.put(step.get(1), step.get(2)));
                                    } else {
                                        step.set(2, stored.get(step.get(1)));
                                    }
                                }
                                return new TxnOk(request.txn());
                            }));
                        }
                        """,
                        folder);
        String options = "--nodes n0 --require safety";
        String steps = "2.0 s  n0 txn [[:w 7 1] [:w 8 1]]\n2.1 s  n0 txn [[:w 7 2] [:w 8 2]]\n";
        assertEquals("invalid: G0", reason(run(slow, "slow", options, steps)));
        assertEquals("valid", reason(run(slow, "slow", options + " --allow-slow", steps)));
    }
}
