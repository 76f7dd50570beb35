import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.LenientText;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The probes of a scenario: who must serve them, for how long they are repeated, and what waits for them. */
class ProberTest {

    private static final String HEAD =
            "test -w lin-kv --nodes n0,n1,n2 --concurrency 2n --require liveness,safety,majority\n----\n";

    private static final String WRITE_WITHOUT_N2 =
            """
            2 s  cut n2 | n0 n1
            3 s  n0 write [0 1] :probe?
            4 s  heal
            """;

    private static final int SERVED = -1;
    private static final int NO_ANSWER = -2;
    private static final int TIMEOUT = 0;
    private static final int UNAVAILABLE = 11;
    private static final int NO_SUCH_KEY = 20;

    private double seconds;
    private double healSeconds;

    /** @param outcomes gives an error code, {@link #SERVED} or {@link #NO_ANSWER} for each request to a node */
    private RunResult run(String steps, ToIntFunction<String> outcomes) {
        Journal clock =
                (nanos, event) -> {
                    seconds = nanos / 1e9;
                    if (event instanceof Event.Fault fault && !fault.begins()) {
                        healSeconds = seconds;
                    }
                };
        FakeNode.Behaviour behaviour =
                (node, message) -> {
                    String type = FakeNode.type(message);
                    int outcome = type.equals("init") ? NO_ANSWER : outcomes.applyAsInt(node.id());
                    if (outcome == SERVED) {
                        node.reply(
                                message,
                                type.equals("read") ? "{'type': 'read_ok', 'value': 1}" : "{'type': 'write_ok'}");
                    } else if (outcome != NO_ANSWER) {
                        node.reply(message, "{'type': 'error', 'code': " + outcome + ", 'text': 'no'}");
                    }
                };
        Scenario scenario = Scenario.read("x", HEAD + steps, Scripts.parse(Scripts.scenario(HEAD)));
        return FakeNode.run(Scripts.parse(scenario), clock, () -> behaviour).outcome();
    }

    private static String claim(RunResult run) {
        Violation violation = run.verdicts().get("probes").violations().getFirst();
        return violation.proof().lines(Violation.Clients.BY_PROCESS).getFirst();
    }

    @ParameterizedTest
    @CsvSource({"0, 122, valid", "11, 122, valid", "-2, 122, valid", "0, 130, invalid: stalled-majority"})
    void aMajorityHasTwoMinutesAndNoOtherCheckObjects(int outcomeAtFirst, int servesFrom, String verdict) {
        RunResult run = run(WRITE_WITHOUT_N2, _ -> seconds < servesFrom ? outcomeAtFirst : SERVED);
        assertEquals(verdict, run.reason().toString());
        assertEquals("", run.warning());
    }

    @Test
    void anyNodeOfTheMajorityMayServeAWrite() {
        assertTrue(run(WRITE_WITHOUT_N2, node -> node.equals("n1") ? SERVED : NO_ANSWER).reason().isValid());

        RunResult onlyMinority = run(WRITE_WITHOUT_N2, node -> node.equals("n2") ? SERVED : UNAVAILABLE);
        assertEquals(
                "n0 and n1 could reach each other and were a majority, but none of them served a write for 120 s.",
                claim(onlyMinority));
    }

    @Test
    void laterStepsWaitForAProbe() {
        run(WRITE_WITHOUT_N2, _ -> SERVED);
        assertEquals(4, healSeconds);

        run(WRITE_WITHOUT_N2, _ -> seconds < 60 ? TIMEOUT : SERVED);
        assertEquals(60, healSeconds, 1.1);
    }

    @Test
    void aWriteThatWasRepeatedForMinutesStillLeavesTheCheckerAVerdict() {
        String steps = WRITE_WITHOUT_N2 + "5 s  all read [0 nil] :probe?\n";
        RunResult run = run(steps, _ -> seconds < 120 ? TIMEOUT : SERVED);
        assertTrue(run.history().clientOps().filter(Op::isInfo).count() > Long.SIZE);
        assertEquals("valid", run.reason().toString());
    }

    @Test
    void eachNodeMustServeAReadUnlessItRefusesLikeAFollower() {
        String reads = "2 s  all read [0 nil] :probe?\n";
        assertTrue(run(reads, node -> node.equals("n2") ? NO_SUCH_KEY : UNAVAILABLE).reason().isValid());

        RunResult oneLags = run(reads, node -> node.equals("n1") ? TIMEOUT : NO_SUCH_KEY);
        assertEquals("invalid: stalled-when-idle", oneLags.reason().toString());
        assertEquals("All nodes could reach each other, but n1 served no read for 120 s.", claim(oneLags));
        assertEquals(
                "All nodes could reach each other, but none of them served a read for 120 s.",
                claim(run(reads, _ -> UNAVAILABLE)));
    }

    @Test
    void theReplyToAProbeMustBeCorrect() {
        RunResult run = run("2 s  n0 write [0 2] :probe?\n3 s  n1 read [0 nil] :probe?\n", _ -> SERVED);
        assertTrue(run.reason().anomalies().contains("not-linearizable"), run.reason()::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    cut n0 | n1 n2;  n0 write [0 1] :probe?;    a probe needs a majority
                    kill n1;         n0 read [0 nil] :probe?;   all faults must have ended
                    heal;            n0 cas [0 [1 2]] :probe?;  only a read or a write
                    heal;            n0/1 read [0 nil] :probe?; names only its node
                    heal;            n0 read [0 nil] :probe? :final?; no other flag
                    heal;            n0 read [0 nil] :retry?;   there is no flag retry?
                    """)
    void aProbeThatACorrectClusterMayFailIsRejectedWithItsLine(String fault, String probe, String reason) {
        String text = HEAD + "2 s  " + probe + "\n1.5 s  " + fault + "\n";
        TestOptions test = Scripts.parse(Scripts.scenario(text));
        String message = assertThrows(LenientText.Unreadable.class, () -> Scenario.read("x", text, test)).getMessage();
        assertTrue(message.contains(reason) && message.contains("3"), message);
    }
}
