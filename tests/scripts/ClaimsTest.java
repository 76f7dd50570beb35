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
        super("unique_ids", "broadcast", "kafka", "txn");
    }

    /** The value of each operation that succeeded, and the kind of end of each other one. */
    private List<String> results(String script, String options, String steps) {
        return play(script, options, steps).clientOps().filter(op -> !op.isInvoke())
                .map(op -> op.isOk() ? Edn.write(op.value()) : op.type().label()).toList();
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
        assertEquals(List.of("7", "[7]"), results("broadcast", options, "1 s n1 broadcast 7; 1.445 s n2 read nil"));
        assertEquals(List.of("7", "[]", "[7]"), results("broadcast", options,
                "0.5 s kill n0; 1 s n1 broadcast 7; 1.445 s n2 read nil; 11 s n2 read nil"));
    }

    @Test
    void aKilledNodeLosesWhatNoOtherHas() {
        String steps = "1 s cut n0 | n1; 2 s n1 %s; 3 s kill n1; 4 s restart; 5 s heal; 15 s n1 %s";
        assertEquals("[]", results("broadcast", "-w broadcast --node-count 2",
                steps.formatted("broadcast 7", "read nil")).getLast());
        assertEquals("[[:r 1 nil]]", results("txn", TXN, steps.formatted("txn [[:w 1 7]]", "txn [[:r 1 nil]]"))
                .getLast());
    }

    @Test
    void aFollowerIsAtMostAFetchBehind() {
        List<String> results = results("kafka", KAFKA,
                "0.5 s n1 assign [\"a\"]; 1.02 s n1 send [[:send \"a\" 7]]; 1.05 s n1 poll nil; 1.15 s n1 poll nil");
        assertEquals(List.of(false, true), results.subList(2, 4).stream().map(poll -> poll.contains("[0 7]")).toList());
    }

    @Test
    void withoutTheLeaderOnlyPollsSucceedAndAKilledLeaderReusesOffsets() {
        List<String> results = results("kafka", KAFKA, """
                1 s n0 send [[:send "a" 7]]; 2 s kill n0; 2.5 s n1 poll nil; 3 s n1 send [[:send "a" 8]]
                9 s restart; 10 s n0 send [[:send "a" 9]]""");
        assertEquals(List.of("[[:send \"a\" [0 7]]]", "[[:poll {}]]", "info", "[[:send \"a\" [0 9]]]"),
                results.subList(0, 4));
    }

    @Test
    void digestsDependOnTheNodesAndNotOnTheLoad() {
        IntUnaryOperator digests = seconds -> Collections.frequency(serverMessages("txn",
                "-w txn-rw-register --node-count 5", seconds + " s n0 txn [[:w 1 7]]"), "digest");
        assertEquals(10 * 2 * 5 * 4, digests.applyAsInt(11) - digests.applyAsInt(1));
    }

    @Test
    void aConcurrentWriteIsLostAndSoIsOneOfANodeWhoseClockIsBehind() {
        assertEquals("[[:r 1 8]]", results("txn", TXN,
                "1.1 s n1 txn [[:w 1 8]]; 1.2 s n0 txn [[:w 1 7]]; 5 s n0 txn [[:r 1 nil]]").getLast());
        assertEquals("[[:r 1 8]]", results("txn", TXN, """
                1 s n0 txn [[:w 1 7]]; 2 s n0 txn [[:w 1 8]]; 4 s kill n1; 5 s restart
                5.1 s n1 txn [[:w 1 9]]; 9 s n1 txn [[:r 1 nil]]""").getLast());
    }
}
