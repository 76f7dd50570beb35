import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What txn.java promises beyond the challenges: causality, with any number of nodes. */
class TxnTest extends ScriptPromise {

    record Txn(List<List<Object>> txn) {}
    record TxnOk(List<List<Object>> txn) {}

    TxnTest() {
        super("txn");
    }

    @Tag("slow")
    @Test
    void takesFewMessages() throws IOException {
        assertFewMessages("6c", "0.01");
    }

    @Tag("slow")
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
        try (var cluster = cluster("txn").nodes(2).latency(Duration.ofMillis(200)).start()) {
            cluster.request("n0", write(1, 7));
            cluster.advance(Duration.ofMillis(2_450)); // with this seed, n1 sends a digest 200 ms later
            cluster.request("n0", write(2, 8));
            cluster.advance(Duration.ofMillis(300));
            cluster.restart("n1");
            cluster.advance(Duration.ofMillis(3_400));
            assertEquals(7, read(cluster, "n1", 1));
            assertEquals(8, read(cluster, "n1", 2));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"2 --nemesis partition", "3 --nemesis partition", "5 --nemesis partition",
        "3 --nemesis pause", "5 --nemesis pause,partition", "5 --nemesis loss,duplicate,reorder"})
    void isCausallyConsistentWhateverTheNetworkDoes(String nodesAndFaults) {
        assertValid("txn", "-w txn-rw-register --consistency-models causal-cerone --concurrency 2n --rate 100 "
                + "--time-limit 20 --latency 20 --nemesis-interval 3 --node-count " + nodesAndFaults);
    }

    @Test
    void writesTravelThroughAThirdNode() {
        try (var cluster = cluster("txn").nodes(3).latency(Duration.ofMillis(100)).start()) {
            cluster.partition("n0", "n1");
            cluster.request("n0", write(1, 7));
            cluster.advance(Duration.ofSeconds(10));
            assertEquals(7, read(cluster, "n1", 1));
        }
    }

    @Test
    void aTransactionIsAnsweredAtOnceEvenDuringAPartition() {
        try (var cluster = cluster("txn").nodes(3).latency(HOP).start()) {
            cluster.isolate("n0");
            assertTakes(Duration.ZERO, cluster, cluster.send("n0", write(1, 7)));
        }
    }

    /** Each write comes 50 ms later in the period of the digests than the one before. */
    @Test
    void aWriteIsEverywhereAfter500MillisecondsAndOneHop() {
        try (var cluster = cluster("txn").nodes(3).latency(HOP).start()) {
            cluster.advance(Duration.ofSeconds(1)); // until digests are in flight
            for (int value = 0; value < 10; value++) {
                cluster.request("n0", write(1, value));
                cluster.advance(HOP.plusMillis(500).plus(HANDLING));
                assertEquals(List.of(value, value), List.of(read(cluster, "n1", 1), read(cluster, "n2", 1)));
                cluster.advance(Duration.ofMillis(550).minus(HOP));
            }
        }
    }

    @Test
    void threeNodesSendTwelveDigestsASecond() {
        try (var cluster = cluster("txn").nodes(3).start()) {
            cluster.advance(Duration.ofSeconds(1));
            int before = cluster.messages().size();
            cluster.advance(Duration.ofSeconds(10));
            assertEquals(10 * 12, cluster.messages().size() - before);
        }
    }

    private static Txn write(int key, int value) {
        return new Txn(List.of(List.of("w", key, value)));
    }

    private static Object read(Cluster cluster, String node, int key) {
        Txn read = new Txn(List.of(Arrays.asList("r", key, null)));
        return cluster.request(node, read, TxnOk.class).txn().getFirst().getLast();
    }
}
