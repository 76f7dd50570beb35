import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What txn.java promises beyond the challenges: causality, with any number of nodes. */
class TxnTest extends ScriptPromise {

    /** n0 and n1 do not reach each other, and n2 reaches both. */
    static final String CUT_FOR_GOOD = "0 s cut {\"n0\" [\"n1\"] \"n1\" [\"n0\"] \"n2\" []};";

    TxnTest() {
        super("txn");
    }

    @Test
    void takesFewMessages() throws IOException {
        assertFewMessages("6c", "0.01");
    }

    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("txn",
                "-w txn-rw-register --node-count 2 --rate 100 --consistency-models read-committed");
    }

    @Test
    void onlyTheLastWriteToAKeyTravelsAndOnlyIfItIsMissing() {
        HandHeldNode node = HandHeldNode.running(scripts.script("txn")::run).initialized();
        node.receive("c1", "{'type': 'txn', 'msg_id': 1, 'txn': [['w', 1, 7], ['w', 1, 8]]}");
        assertEquals(List.of("c1 {'type': 'txn_ok', 'in_reply_to': 1, 'txn': [['w',1,7],['w',1,8]]}"), node.sent());
        node.receive("n1", "{'type': 'digest', 'incarnation': 'a', 'timestamps': {}}");
        String delta = node.sent().getFirst();
        assertTrue(delta.contains("'value': 8") && !delta.contains("'value': 7"), delta);
        String origin = delta.replaceFirst(".*'origin': '([^']+)'.*", "$1");
        node.receive("n1", "{'type': 'digest', 'incarnation': 'a', 'timestamps': {'" + origin + "': 1}}");
        assertEquals(List.of(), node.sent());
    }

    /** The restarted n1 first gets the delta with key 2 alone, which its earlier incarnation had asked for. */
    @Test
    void aRestartedNodeCatchesUp() {
        String read = play("txn", "-w txn-rw-register --node-count 2 --latency 200", "0.1 s n0 txn [[:w 1 7]]; "
                + "2.3 s n0 txn [[:w 2 8]]; 2.55 s kill n1; 2.6 s restart; 6 s n1 txn [[:r 1 nil] [:r 2 nil]]")
                .ops().getLast().toString();
        assertTrue(read.contains("[:r, 1, 7], [:r, 2, 8]"), read);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2 --nemesis partition", "3 --nemesis partition", "5 --nemesis partition",
        "3 --nemesis pause", "5 --nemesis pause,partition", "5 --nemesis loss,duplicate,reorder"})
    void isCausallyConsistentWhateverTheNetworkDoes(String nodesAndFaults) {
        assertValid("txn", 5, "-w txn-rw-register --consistency-models causal-cerone --concurrency 2n --rate 100 "
                + "--time-limit 20 --latency 20 --nemesis-interval 3 --node-count " + nodesAndFaults);
    }

    @Test
    void writesTravelThroughAThirdNode() {
        String read = play("txn", "-w txn-rw-register --nodes n0,n1,n2 --latency 100 --nemesis partition", CUT_FOR_GOOD
                + "0.1 s n0 txn [[:w 1 7]]; 10 s n1 txn [[:r 1 nil]]").ops().getLast().toString();
        assertTrue(read.contains(":r, 1, 7]"), read);
    }
}
