import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.format.Edn;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the opening comments of the solutions say about cost and failure, where no test of a single script has it. */
class ClaimsTest extends ScriptPromise {

    private static final String TXN = "-w txn-rw-register --node-count 2";
    private static final String KAFKA = "-w kafka --node-count 2 --latency 10";

    ClaimsTest() {
        super("unique_ids", "broadcast", "lib/examples/leader_log", "txn");
    }

    /** The value of each operation that succeeded, and the kind of end of each other one. */
    private List<String> results(String script, String options, String steps) {
        return play(script, options, steps)
                .clientOps()
                .filter(op -> !op.isInvoke())
                .map(op -> op.isOk() ? Edn.write(op.value()) : op.type().label())
                .toList();
    }

    @Tag("slow")
    @Test
    void idsTakeNoMessages() {
        assertEquals(0, bytesPerOperation("unique_ids", "-w unique-ids --node-count 3 --time-limit 2"));
    }

    @Tag("slow")
    @Test
    void theDefaultBatchMeetsTheLimitsOf3e() throws IOException {
        assertFewMessages("3e", "2.2", "240");
    }

    @Test
    void aValueIsEverywhereAfterABatchAndTwoHopsAndWithoutTheHubAfterSeconds() {
        String options = "-w broadcast --node-count 25 --latency 100";
        assertEquals(List.of("7", "[7]"), results("broadcast", options, "2 s n1 broadcast 7; 2.445 s n2 read nil"));
        assertEquals(
                List.of("7", "[]", "[7]"),
                results(
                        "broadcast",
                        options,
                        "1.5 s kill n0; 2 s n1 broadcast 7; 2.445 s n2 read nil; 12 s n2 read nil"));
    }

    @Test
    void aKilledNodeLosesWhatNoOtherHas() {
        String steps = "2 s cut n0 | n1; 3 s n1 %s; 4 s kill n1; 5 s restart; 6 s heal; 16 s n1 %s";
        assertEquals(
                "[]",
                results("broadcast", "-w broadcast --node-count 2", steps.formatted("broadcast 7", "read nil"))
                        .getLast());
        assertEquals(
                "[[:r 1 nil]]", results("txn", TXN, steps.formatted("txn [[:w 1 7]]", "txn [[:r 1 nil]]")).getLast());
    }

    /** With this seed, n1 fetches at 2.047 s and at 2.147 s. */
    @Test
    void aFollowerIsAtMostAFetchBehind() {
        List<String> results =
                results(
                        "leader_log",
                        KAFKA,
                        "1.5 s n1 assign [\"a\"]; 2.07 s n1 send [[:send \"a\" 7]]; "
                                + "2.1 s n1 poll nil; 2.2 s n1 poll nil");
        assertEquals(List.of(false, true), results.subList(2, 4).stream().map(poll -> poll.contains("[0 7]")).toList());
    }

    @Test
    void withoutTheLeaderOnlyPollsSucceedAndAKilledLeaderReusesOffsets() {
        List<String> results =
                results(
                        "leader_log",
                        KAFKA,
                        """
                        2 s n0 send [[:send "a" 7]]; 3 s kill n0; 3.5 s n1 poll nil; 4 s n1 send [[:send "a" 8]]
                        10 s restart; 11 s n0 send [[:send "a" 9]]\
                        """);
        assertEquals(
                List.of("[[:send \"a\" [0 7]]]", "[[:poll {}]]", "info", "[[:send \"a\" [0 9]]]"),
                results.subList(0, 4));
    }

    @Test
    void digestsDependOnTheNodesAndNotOnTheLoad() {
        IntUnaryOperator digests =
                seconds ->
                        Collections.frequency(
                                serverMessages(
                                        "txn", "-w txn-rw-register --node-count 5", seconds + " s n0 txn [[:w 1 7]]"),
                                "digest");
        assertEquals(10 * 2 * 5 * 4, digests.applyAsInt(12) - digests.applyAsInt(2));
    }

    @Test
    void aConcurrentWriteIsLostAndSoIsOneOfANodeWhoseClockIsBehind() {
        assertEquals(
                "[[:r 1 8]]",
                results("txn", TXN, "2.1 s n1 txn [[:w 1 8]]; 2.2 s n0 txn [[:w 1 7]]; 6 s n0 txn [[:r 1 nil]]")
                        .getLast());
        assertEquals(
                "[[:r 1 8]]",
                results(
                                "txn",
                                TXN,
                                """
                                2 s n0 txn [[:w 1 7]]; 3 s n0 txn [[:w 1 8]]; 5 s kill n1; 6 s restart
                                6.1 s n1 txn [[:w 1 9]]; 10 s n1 txn [[:r 1 nil]]\
                                """)
                        .getLast());
    }
}
