import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Op;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the scripts in lib/records promise: few messages, whatever the network does, and what becomes of a kill. */
class RecordsTest extends ScriptPromise {

    private static final long TWO_PERIODS_OF_TXN = 1_000;

    RecordsTest() {
        super("lib/records/broadcast", "lib/records/counter", "lib/records/kafka", "lib/records/txn");
    }

    /** The figures in lib/docs/benchmarks.md, and some room. The scripts for 3d and 3e take a period in ms. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"3d, 480, 0.97", "3e, 1740, 0.38", "4, , 0.1", "5c, , 0.05", "6c, , 0.01"})
    void aLevelTakesFewMessages(String level, String period, String mostMessages) throws IOException {
        assertFewMessages(level, mostMessages, Stream.ofNullable(period).toArray(String[]::new));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "3 --nemesis partition",
                "5 --nemesis partition",
                "3 --nemesis pause",
                "5 --nemesis pause,partition",
                "5 --nemesis loss,duplicate,reorder"
            })
    void holdsWhateverTheNetworkDoes(String nodesAndFaults) {
        String options =
                " --concurrency 2n --rate 100 --time-limit 20 --latency 20 --nemesis-interval 3 --node-count "
                        + nodesAndFaults;
        assertValid("kafka", "-w kafka" + options);
        assertValid("txn", "-w txn-rw-register --consistency-models causal-cerone" + options);
    }

    private static String workload(String script) {
        return script.equals("txn") ? "-w txn-rw-register " : "-w kafka ";
    }

    /** n0 and n1 do not reach each other, and n2 reaches both. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    kafka | 1.1 s n0 send [[:send "k" 7]]; 1.2 s n1 assign ["k"]; 11 s n1 poll [[:poll]] | k=[[0, 7]]
                    txn   | 1.1 s n0 txn [[:w 1 7]]; 11 s n1 txn [[:r 1 nil]]                            | :r, 1, 7]
                    """)
    void newsTravelsThroughAThirdNode(String script, String steps, String read) {
        String last =
                play(
                                script,
                                workload(script) + "--nodes n0,n1,n2 --latency 100 --nemesis partition",
                                "1 s cut {\"n0\" [\"n1\"] \"n1\" [\"n0\"] \"n2\" []};" + steps)
                        .ops()
                        .getLast()
                        .toString();
        assertTrue(last.contains(read), last);
    }

    /** It has forgotten which offsets it has handed out, and the numbers of its transactions. */
    @ParameterizedTest
    @CsvSource({"kafka, 'send [[:send \"k\" 7]]'", "txn, 'txn [[:w 1 7]]'"})
    void aNodeThatComesBackRefusesItsClients(String script, String request) {
        Op last =
                play(
                                script,
                                workload(script) + "--nodes n0,n1 --nemesis kill",
                                "2 s n1 " + request + "; 4 s kill n1; 5 s restart; 6 s n1 " + request)
                        .ops()
                        .getLast();
        assertEquals(Op.Type.FAIL, last.type(), last::toString);
        assertTrue(last.error().toString().contains("n1 was killed"), last::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    kafka | {'type': 'poll', 'msg_id': 1, 'offsets': {'k': 0}}
                    kafka | {'type': 'list_committed_offsets', 'msg_id': 1, 'keys': ['k']}
                    txn   | {'type': 'txn', 'msg_id': 1, 'txn': [['r', 1, null]]}
                    """)
    void aNodeThatHasForgottenItsEntriesRefusesReadsToo(String name, String request) {
        HandHeldNode node = HandHeldNode.running(scripts.script(name)::run).initialized();
        node.receive("n1", gossip("'n0': 1", false));
        node.receive("c1", request);
        String reply = node.sent().getLast();
        assertTrue(reply.contains("n0 was killed"), reply);
    }

    @Test
    void committedOffsetsAreListedAndOnlyGrow() {
        KafkaTest.assertCommittedOffsetsAreListedAndOnlyGrow(cluster("kafka").nodes(3));
    }

    /** Otherwise each request would take memory. A peer that knows nothing shows what is kept. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    kafka | {'type': 'send', 'msg_id': 1, 'key': 'k', 'msg': 7}
                    txn   | {'type': 'txn', 'msg_id': 1, 'txn': [['w', 1, 7]]}
                    """)
    void whatAllPeersHaveConfirmedIsForgotten(String name, String request) {
        HandHeldNode node = HandHeldNode.running(scripts.script(name)::run).initialized();
        node.receive("c1", request);
        node.receive("n1", gossip("'n0': 1", false));
        node.receive("n2", gossip("'n0': 1", false));
        node.pass(TWO_PERIODS_OF_TXN);
        node.sent();
        node.receive("n1", gossip("", true));
        assertEquals(List.of("n1 " + gossip("'n0': 1", false)), node.sent());
    }

    private static String gossip(String have, boolean asks) {
        return "{'type': 'gossip', 'update': {'have': {%s}, 'news': [], 'asks': %b}}".formatted(have, asks);
    }
}
