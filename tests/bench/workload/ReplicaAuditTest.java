import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Op;
import bench.net.nemesis.Fates.Latency;
import bench.workload.ReplicaAudit;
import bench.workload.Settings;
import bench.workload.Transactions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** After a quiet period every node is asked for every key, and all answers must agree. */
class ReplicaAuditTest {

    @Test
    void everyKeyThatWasUsedIsReadOnceInTransactionsOfTheLengthOfClients() {
        assertEquals(List.of("[[\"r\",\"x\",null],[\"r\",\"y\",null]]"), requests(4));
        assertEquals(List.of("[[\"r\",\"x\",null]]", "[[\"r\",\"y\",null]]"), requests(1));
    }

    private static List<String> requests(int maxTxnLength) {
        return audit("read-committed", maxTxnLength).requests().stream().map(each -> each.path("txn").toString())
                .toList();
    }

    @Test
    void aNodeThatDidNotAnswerIsLeftOut() {
        Map<String, List<ObjectNode>> replies = replies("n0", reply(1, 2), "n1", reply(1, 2));
        replies.put("n2", Collections.singletonList(null));
        assertEquals(Status.VALID, audit("read-committed", 4).judge(replies).get("replicas").valid());
    }

    /** The node is correct: fly.io's page on 6c tells people to abort with error 30. */
    @Test
    void aNodeThatAbortsTransactionsOrRefusesLongOnesOrGoesDeafIsJudged() {
        String test = "-w txn-rw-register --node-count 1 --concurrency 2n --rate 100 --time-limit 5 "
                + "--consistency-models read-committed";
        int[] count = new int[1];
        assertEquals(Status.VALID, FakeNode.run(test, () -> register(steps -> count[0]++ % 3 == 0)).ending());
        assertEquals(Status.VALID, FakeNode.run(test, () -> register(steps -> steps > 4)).ending());
        count[0] = 0;
        FakeNode.Behaviour correct = register(_ -> false);
        Scripts.Run deaf = FakeNode.run(test, () -> (node, message) -> {
            if (count[0]++ == 200) {
                node.print("");
            }
            correct.on(node, message);
        });
        assertEquals("invalid: deaf-node", deaf.outcome().reason().toString());
        Finding note = deaf.outcome().findings(Finding.Kind.CAVEAT).getFirst();
        assertEquals("audit-unanswered", note.code());
        assertEquals(List.of("n0"), note.nodes());
    }

    /** A single node that stores its registers. Some transactions are aborted. */
    private static FakeNode.Behaviour register(IntPredicate aborts) {
        Map<JsonNode, JsonNode> values = new HashMap<>();
        return (node, message) -> {
            if (!FakeNode.type(message).equals("txn")) {
                return;
            }
            JsonNode txn = message.at("/body/txn");
            if (aborts.test(txn.size())) {
                node.reply(message, "{'type': 'error', 'code': 30, 'text': 'aborted'}");
                return;
            }
            for (JsonNode step : txn) {
                if (step.get(0).asString().equals("w")) {
                    values.put(step.get(1), step.get(2));
                }
                ((ArrayNode) step).set(2, values.get(step.get(1)));
            }
            node.reply(message, "{'type': 'txn_ok', 'txn': " + txn + "}");
        };
    }

    /** Under stress, seq-kv often answers with the oldest state that it may. */
    @Test
    void aStaleReadOfSeqKvIsNoDivergedReplica() {
        for (int seed = 1; seed <= 10; seed++) {
            Scripts.Run run = FakeNode.run("-w txn-rw-register --node-count 3 --rate 50 --time-limit 1 --stress "
                    + "--max-txn-length 1 --consistency-models read-uncommitted --seed " + seed,
                    ReplicaAuditTest::registersInSeqKv);
            assertEquals(List.of(), run.verdicts().get("replicas").complaints(), "seed " + seed);
        }
    }

    /** A node without any state. It passes the only step of each transaction on to seq-kv. */
    private static FakeNode.Behaviour registersInSeqKv() {
        List<ObjectNode> requests = new ArrayList<>();
        return (node, message) -> {
            if (FakeNode.type(message).equals("txn")) {
                JsonNode step = message.at("/body/txn/0");
                node.send("seq-kv", "{'type': '%s', 'key': %s, 'value': %s, 'msg_id': %d}".formatted(
                        step.get(0).asString().equals("r") ? "read" : "write", step.get(1), step.get(2),
                        requests.size()));
                requests.add(message);
            } else if (message.get("src").asString().equals("seq-kv")) {
                ObjectNode request = requests.get(message.at("/body/in_reply_to").asInt());
                JsonNode step = request.at("/body/txn/0");
                node.reply(request, "{'type': 'txn_ok', 'txn': [[%s, %s, %s]]}".formatted(step.get(0), step.get(1),
                        FakeNode.type(message).equals("read_ok") ? message.at("/body/value") : step.get(2)));
            }
        };
    }

    @Test
    void replicasThatReadTheSameAreEqual() {
        assertEquals(Status.VALID, replicas("n0", reply(1, null), "n1", reply(1, null)).valid());
    }

    @Test
    void replicasThatDifferHaveDiverged() {
        Verdict verdict = replicas("n0", reply(1, 2), "n1", reply(1, null));
        assertEquals(List.of("diverged-replicas"), verdict.violations().stream().map(Violation::anomaly).toList());
        assertLinesMatch(List.of(".*\"y\".*n0\\D+2\\D+n1\\D+null.*"), verdict.complaints());
        assertEquals(1, verdict.fields().get("divergent-keys"));
    }

    @Test
    void causalityIsJudgedOnlyUnderAModelThatAsksForIt() {
        Map<String, List<ObjectNode>> same = replies("n0", reply(1, 2), "n1", reply(1, 2));
        assertEquals(Set.of("replicas"), audit("read-committed", 4).judge(same).keySet());
        assertEquals(Set.of("replicas", "causality"), audit("causal-cerone", 4).judge(same).keySet());
        assertEquals(Set.of("replicas", "causality"), audit("strict-serializable", 4).judge(same).keySet());
    }

    @Test
    void finalValuesOrderWritesOnlyIfAllNodesAnswerAndAgree() {
        ReplicaAudit audit = audit("read-committed", 4,
                Histories.of("0 ok w \"x\" 1, w \"y\" 1 | 1 ok w \"x\" 2, w \"y\" 2"));
        Map<String, List<ObjectNode>> replies = replies("n0", reply(1, 2), "n1", reply(1, 2));
        assertEquals("G0", audit.cycles(replies).getFirst().anomaly());
        replies.put("n2", Collections.singletonList(null));
        assertEquals(List.of(), audit.cycles(replies));
        replies.put("n2", List.of(reply(2, 2)));
        assertEquals(List.of(), audit.cycles(replies));
    }

    private static Verdict replicas(String one, ObjectNode first, String other, ObjectNode second) {
        return audit("read-committed", 4).judge(replies(one, first, other, second)).get("replicas");
    }

    private static Map<String, List<ObjectNode>> replies(String one, ObjectNode first, String other,
                                                         ObjectNode second) {
        Map<String, List<ObjectNode>> replies = new LinkedHashMap<>();
        replies.put(one, List.of(first));
        replies.put(other, List.of(second));
        return replies;
    }

    private static ObjectNode reply(Integer x, Integer y) {
        ObjectNode reply = JsonMapper.shared().createObjectNode();
        var txn = reply.putArray("txn");
        txn.addArray().add("r").add("x").add(x);
        txn.addArray().add("r").add("y").add(y);
        return reply;
    }

    /** The audit of a history in which one transaction wrote x and another read x and y. */
    private static ReplicaAudit audit(String model, int maxTxnLength) {
        History.Recorder recorder = new History.Recorder();
        List<List<Object>> write = List.of(Histories.step("w", "x", 1L));
        List<List<Object>> reads = List.of(Histories.step("r", "x", 1L), Histories.step("r", "y", null));
        recorder.add(0, Op.Type.INVOKE, 0, "txn", write, null, List.of());
        recorder.add(1, Op.Type.OK, 0, "txn", write, null, List.of());
        recorder.add(2, Op.Type.INVOKE, 1, "txn", Histories.asked(reads), null, List.of());
        recorder.add(3, Op.Type.OK, 1, "txn", reads, null, List.of());
        return audit(model, maxTxnLength, recorder.history());
    }

    private static ReplicaAudit audit(String model, int maxTxnLength, History history) {
        Settings settings = new Settings(List.of("n0", "n1"), 2, Latency.NONE, "grid", null, maxTxnLength, 16,
                List.of(model), 0, Set.of());
        return new Transactions(settings, false).audits().replicas().orElseThrow().apply(history);
    }
}
