import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A node that is stuck after a fault fails, and one that recovers slowly passes. */
class RecoveryPhaseTest {

    /** The second write falls into the partition, which ends after the last request. */
    private static final String REGISTERS =
            """
            test -w lin-kv --nodes n0,n1 --concurrency 2n %s
            ----
            2 s  n0 write [0 1]
            3 s  cut n0 | n1
            4 s  n0 write [1 2]
            6 s  heal
            """;

    private static final String LIVENESS = "--require liveness";
    private static final String SILENCE = "silence";

    private final List<Event.Send> requests = new ArrayList<>();
    private double seconds;

    /** Decides about each request of a client: null serves it, a number is an error, and a text a whole reply. */
    private interface Refusals {
        Object of(String node, JsonNode body);
    }

    private RunResult run(TestOptions test, FakeNode.Behaviour behaviour) {
        Journal clock =
                (nanos, event) -> {
                    seconds = nanos / 1e9;
                    if (event instanceof Event.Send send && Message.isClient(send.src())) {
                        requests.add(send);
                    }
                };
        return FakeNode.run(test, clock, () -> behaviour).outcome();
    }

    private RunResult run(String scenario, Refusals refusals) {
        return run(Scripts.parse(Scripts.scenario(scenario)), (node, message) -> answer(node, message, refusals));
    }

    private static void answer(FakeNode node, ObjectNode message, Refusals refusals) {
        String type = FakeNode.type(message);
        if (type.equals("init")) {
            return;
        }
        switch (refusals.of(node.id(), message.get("body"))) {
            case null ->
                    node.reply(
                            message,
                            !type.equals("txn")
                                    ? "{'type': '" + type + "_ok'}"
                                    : "{'type': 'txn_ok', 'txn': " + message.at("/body/txn") + "}");
            case Integer code -> node.reply(message, "{'type': 'error', 'code': " + code + ", 'text': 'no'}");
            case Object reply when reply.equals(SILENCE) -> {}
            case Object reply -> node.reply(message, reply.toString());
        }
    }

    private Refusals between(double from, double until, Object answer) {
        return (_, _) -> seconds >= from && seconds < until ? answer : null;
    }

    private static String claim(RunResult run) {
        return run.verdicts().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .findFirst()
                .orElseThrow()
                .proof()
                .lines(Violation.Clients.BY_PROCESS)
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    --require liveness,                  126, valid
                    --require liveness,                  130, invalid: failed-requests
                    --require liveness --allow-slow,     126, valid
                    --allow-slow,                        140, invalid: failed-requests
                    --allow-starvation,                  130, invalid: failed-requests
                    --require safety,                    130, invalid: failed-requests
                    --rate 5,                            126, valid
                    --rate 5,                            140, invalid: failed-requests
                    """)
    void aNodeHasTwoMinutesFromTheEndOfTheLastFault(String options, int recoversAt, String verdict) {
        assertEquals(verdict, run(REGISTERS.formatted(options), between(3, recoversAt, 0)).reason().toString());
    }

    @Test
    void aSilentNodeIsAskedOnceMoreWhenItsTimeIsOver() {
        assertFalse(run(REGISTERS.formatted(LIVENESS), between(3, 126, SILENCE)).isStuck());
        assertTrue(run(REGISTERS.formatted(LIVENESS), between(3, 130, SILENCE)).isStuck());
    }

    /** The write first fails with error 0, inside the partition. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    14                   | failed-requests | which got error 14: no.
                    22                   | failed-requests | which got error 22: no.
                    silence              | no-answers      | which got no answer in time.
                    {'type': 'written'}  | failed-requests | which got a malformed reply
                    """)
    void theLastAnswerNamesTheFailure(String later, String anomaly, String quote) {
        Object answer = later.matches("\\d+") ? Integer.valueOf(later) : later;
        RunResult run = run(REGISTERS.formatted(LIVENESS), (_, _) -> seconds < 3 ? null : seconds < 20 ? 0 : answer);
        assertEquals(List.of(anomaly), run.reason().anomalies());
        assertTrue(claim(run).contains(quote), claim(run));
    }

    @Test
    void theProofIsTheFirstOfTheLastFailures() {
        RunResult run =
                run(REGISTERS.formatted(LIVENESS).replace("6 s", "5 s  n0 write [1 3]\n6 s"), between(3, 1_000, 0));
        Violation stuck = run.verdicts().get("liveness").violations().getFirst();
        assertEquals(List.of(List.of(1L, 2L)), stuck.operations().stream().map(Op::value).toList());
    }

    @Test
    void aMissingKeyAnswersARead() {
        String scenario = REGISTERS.formatted("--allow-starvation").replace("write [1 2]", "read [1 nil]");
        assertEquals("valid", run(scenario, (_, _) -> seconds < 3 ? null : seconds < 20 ? 0 : 20).reason().toString());
    }

    @ParameterizedTest
    @CsvSource({"11, valid", "14, invalid: failed-requests"})
    void onlyAFollowerMayLeaveARequestToAnotherNode(int code, String verdict) {
        RunResult run = run(REGISTERS.formatted(LIVENESS), (node, _) -> seconds > 3 && node.equals("n0") ? code : null);
        assertEquals(verdict, run.reason().toString());
    }

    @Test
    void aSilentNodeToWhichAFollowerLeavesARequestIsAskedUntilTheEnd() {
        Refusals refusals = (node, _) -> node.equals("n1") ? SILENCE : between(3, 60, 11).of(node, null);
        assertEquals("invalid: no-answers", run(REGISTERS.formatted(LIVENESS), refusals).reason().toString());
    }

    @Test
    void thereIsNoPhaseIfAFaultNeverEnds() {
        String scenario = REGISTERS.formatted(LIVENESS).replace("6 s  heal\n", "");
        assertEquals("valid", run(scenario, between(3, 1_000, 0)).reason().toString());
        assertTrue(seconds < 6, "it ended at " + seconds);
    }

    @ParameterizedTest
    @CsvSource({"'', never-succeeded", "--stress, 'never-succeeded, failed-requests'"})
    void aRequestThatNeverWorkedIsRepeatedOnlyIfSomethingDisturbedIt(String options, String anomalies) {
        String scenario =
                "test -w unique-ids --nodes n0 --require liveness " + options + "\n----\n2 s  n0 generate nil";
        assertEquals("invalid: " + anomalies, run(scenario, (_, _) -> 10).reason().toString());
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    '',                  heal, invalid: never-succeeded
                    --require liveness,  heal, invalid: never-succeeded
                    --allow-starvation,  heal, valid
                    --allow-starvation,  '',   invalid: never-succeeded
                    """)
    void onlyItsOwnOptionLetsRecoveryMakeUpForStarvation(String options, String end, String verdict) {
        String scenario = REGISTERS.formatted(options).replace("6 s  heal", end.isEmpty() ? "" : "6 s  heal");
        assertEquals(verdict, run(scenario, between(0, 10, 0)).reason().toString());
    }

    /** From 22 s until 60 s, every transaction is in conflict, which is a lawful answer. */
    @ParameterizedTest
    @CsvSource({"false, invalid: failed-requests", "true, valid"})
    void anOutageThatEndsAfterTheRunNeedsAFaultAsItsExcuse(boolean hasFault, String verdict) {
        String scenario =
                "test -w txn-list-append --nodes n0,n1 --require liveness\n----\n"
                        + (hasFault ? "1 s  cut n0 | n1\n2 s  heal\n" : "")
                        + IntStream.range(130, 300)
                                .mapToObj(i -> "%d.%d s  n0 txn [[:r 0 nil]]\n".formatted(i / 10, i % 10))
                                .collect(Collectors.joining());
        assertEquals(verdict, run(scenario, between(22, 60, 30)).reason().essential().toString());
    }

    /** Each of 3,000 keys fails once in a partition. */
    private static String manyKeys() {
        return "test -w txn-rw-register --consistency-models read-uncommitted --nodes n0,n1 --require liveness\n----\n"
                + "2 s  n0 txn [[:r 0 nil]]\n3 s  cut n0 | n1\n"
                + IntStream.rangeClosed(1, 3_000)
                        .mapToObj("4 s  n0 txn [[:w %d 1] [:r 0 nil]]\n"::formatted)
                        .collect(Collectors.joining())
                + "9 s  heal\n";
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"1234, invalid: failed-requests", "5000, valid"})
    void eachKeyIsRepeated(int stuckKey, String verdict) {
        RunResult run =
                run(
                        manyKeys(),
                        (_, body) ->
                                seconds > 3 && (seconds < 9 || body.at("/txn/0/1").asInt() == stuckKey) ? 30 : null);
        assertEquals(verdict, run.reason().essential().toString());
    }

    @Tag("slow")
    @Test
    void thePhaseEndsIfThousandsOfKeysAreSlow() {
        Set<JsonNode> refused = new HashSet<>();
        RunResult run =
                run(
                        manyKeys(),
                        (_, body) -> seconds > 3 && (seconds < 9 || refused.add(body.at("/txn/0/1"))) ? 30 : null);
        assertEquals("valid", run.reason().toString());
        assertTrue(run.findings().stream().anyMatch(finding -> finding.is(Code.RECOVERY_CUT_SHORT)));
        assertTrue(refused.size() < 2_000, refused.size() + " keys were repeated");
    }

    @Test
    void onlyTheLastFailureOfAKeyIsRepeated() {
        run(REGISTERS.formatted(LIVENESS).replace("6 s", "5 s  n0 write [1 3]\n6 s"), between(3, 6, 0));
        List<String> writes =
                requests.stream()
                        .map(send -> Message.withoutIds(send.body().text()))
                        .filter(body -> body.contains("\"key\":1"))
                        .toList();
        assertEquals(
                List.of(2, 3, 3),
                writes.stream().map(body -> FakeNode.JSON.readTree(body).get("value").asInt()).toList());
    }

    /** n0 serves an echo when n1 has answered its ping. If it waits in order, one missing answer holds up all. */
    private FakeNode.Behaviour pinging(boolean waitsInOrder) {
        SortedMap<Integer, ObjectNode> waiting = new TreeMap<>();
        Set<Integer> answered = new HashSet<>();
        return (node, message) -> {
            int ping = message.at("/body/ping").asInt(message.get("id").asInt());
            switch (FakeNode.type(message)) {
                case "echo" -> {
                    waiting.put(ping, message);
                    node.send("n1", "{'type': 'ping', 'ping': " + ping + "}");
                }
                case "ping" -> node.send("n0", "{'type': 'pong', 'ping': " + ping + "}");
                case "pong" -> answered.add(ping);
                default -> {}
            }
            List.copyOf(waiting.keySet()).stream()
                    .takeWhile(id -> !waitsInOrder || answered.contains(id))
                    .filter(answered::contains)
                    .map(waiting::remove)
                    .forEach(request ->
                            node.reply(request, "{'type': 'echo_ok', 'echo': " + request.at("/body/echo") + "}"));
        };
    }

    private static TestOptions echoes(String lastLines) {
        return Scripts.parse(
                Scripts.scenario(
                        """
                        test -w echo --nodes n0,n1 --require liveness
                        ----
                        2 s  n0 echo "a"
                        3 s  n0 echo "b"
                        """
                                + lastLines));
    }

    @Test
    void theLossesOfAScenarioDoNotReachIntoThePhase() {
        String loses = IntStream.range(2, 60).mapToObj("lose n1 -> n0 #%d\n"::formatted).collect(Collectors.joining());
        RunResult run = run(echoes(loses), pinging(false));
        assertEquals("valid", run.reason().toString());
        assertEquals(2, run.stats().serverMessagesPerOp(2), "the phase's messages are in no result");
        assertTrue(run(echoes(loses), pinging(true)).isStuck());
    }

    @Test
    void thePhaseWaitsForADelayedMessage() {
        assertEquals("valid", run(echoes("delay n1 -> n0 #2 until 200 s\n"), pinging(true)).reason().toString());
    }

    @Test
    void theLatencyOfATestWithoutRequirementsIsLoweredSoThatOnlyAStuckNodeFails() {
        String scenario = "test -w echo --nodes n0,n1 --latency 200000 --allow-starvation\n----\n2 s  n0 echo \"a\"\n";
        TestOptions slow = Scripts.parse(Scripts.scenario(scenario));
        assertEquals("valid", run(slow, pinging(true)).reason().toString());
        assertTrue(run(slow, (_, _) -> {}).isStuck());
    }

    @Test
    void theLatencyOfAChaosRunEndsWithItsFaults() {
        TestOptions slow =
                Scripts.parse(
                        Scripts.scenario(
                                """
                                test -w echo --nodes n0,n1 --stress --latency 3000 --allow-starvation --require safety
                                ----
                                2 s  n0 echo "a"
                                """));
        assertTrue(run(slow, pinging(false)).isStuck());
        assertFalse(run(slow.with(TestOption.CHAOS, true), pinging(false)).isStuck());
    }

    /** The third echo makes the client of the second one leave. Upstream's test would end before the late reply. */
    @Test
    void aLateReplyInThePhaseMakesNoNodeDeaf() {
        RunResult run = run(echoes("9 s  n0 echo \"c\"\ndelay n1 -> n0 #2 until 30 s\n"), pinging(true));
        assertEquals(List.of(), run.findings(Finding.Kind.DEAF_NODE));
        assertFalse(run.isStuck());
    }
}
