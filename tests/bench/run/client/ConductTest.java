import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError.Type;
import bench.report.explain.FindingText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Misbehaviour towards clients is named clearly, and once for all nodes that show it. */
@Tag("quick")
class ConductTest {

    private static final String IDS = "-w unique-ids --time-limit 20 --rate 5 --node-count ";

    private static List<Finding> findings(String options, Supplier<FakeNode.Behaviour> behaviours) {
        return FakeNode.run(options, behaviours).outcome().findings(Finding.Kind.PROTOCOL);
    }

    private static Supplier<FakeNode.Behaviour> onGenerate(FakeNode.Behaviour behaviour) {
        return () -> (node, message) -> {
            if (FakeNode.type(message).equals("generate")) {
                behaviour.on(node, message);
            }
        };
    }

    /** What a node sends the client that asks it for an id. It is told once, and the node is not called silent, too. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1 | 'in_reply_to': ASKED; 'in_reply_to': ASKED | second-reply
            1 | 'in_reply_to': 77    | stray-reply
            1 | 'in_reply_to': '1'   | stray-reply
            1 | 'in_reply_to': 1.5   | stray-reply
            1 | 'msg_id': 1          | not-a-reply
            1 | 'in_reply_to': null  | not-a-reply
            1 | 'in_reply_to': ASKED, 'type': 'generated' | malformed-reply
            2 | 'msg_id': 1          | not-a-reply
            2 |                      | missing-reply
            """)
    void aMistakeIsToldOnce(int nodes, String fields, String code) {
        List<Finding> found = findings(IDS + nodes, onGenerate((node, message) -> Stream.ofNullable(fields)
                .flatMap(all -> Stream.of(all.split("; "))).forEach(each -> node.send(message.get("src").asString(),
                        "{'type': 'generate_ok', 'id': %s, %s}".formatted(message.get("id"),
                                each.replace("ASKED", message.at("/body/msg_id").toString()))))));
        assertEquals(List.of(code), found.stream().map(Finding::code).toList());
        assertEquals(List.of("n0", "n1").subList(0, nodes), found.getFirst().nodes().stream().sorted().toList());
        assertTrue(found.getFirst().count() > 1 && found.getFirst().nanos().isPresent(), found::toString);
        String told = FindingText.of(found.getFirst()).title();
        assertTrue(told.contains(found.getFirst().nodes().getFirst()), told);
        assertTrue(told.contains(found.getFirst().count() + " times"), told);
        assertEquals(nodes > 1, told.contains("1 more"), told);
    }

    @Test
    void onlyANodeThatSentBothRepliesHasRepliedTwice() {
        List<Finding> found = findings(IDS + 2, () -> (node, message) -> {
            if (FakeNode.type(message).equals("generate")) {
                node.reply(message, "{'type': 'generate_ok', 'id': " + message.get("id") + "}");
                node.send("n1", "{'type': 'again', 'request': " + message + "}");
            } else if (FakeNode.type(message).equals("again")) {
                node.reply((ObjectNode) message.at("/body/request"), "{'type': 'generate_ok', 'id': 0}");
            }
        });
        assertEquals(List.of("Node n1 replied to a request that already had a reply from another node",
                        "Node n1 sent a second reply to a request"),
                found.stream().map(each -> FindingText.of(each).title().split(",")[0]).sorted().toList());
    }

    @Test
    void typesThatANodeMakesUpAreToldTogetherWhenThereAreTooMany() {
        List<Finding> faults = FakeNode.run(IDS + 1, onGenerate((node, message) -> {
            node.send("lin-kv", "{'type': 'type " + message.get("id") + "'}");
            node.reply(message, "{'type': 'generate_ok', 'id': " + message.get("id") + "}");
        })).outcome().findings(Finding.Kind.PROTOCOL);
        assertEquals(21, faults.size());
        assertTrue(faults.stream().anyMatch(fault -> fault.count() > 30
                && fault.is(Code.UNKNOWN_REQUEST) && fault.nodes().equals(List.of("n0"))), faults.toString());
    }

    @Test
    void aLateReplyIsToldWithTheSilenceBeforeIt() {
        Map<String, ObjectNode> last = new HashMap<>();
        assertTrue(findings(IDS + 1, onGenerate((node, message) -> {
            ObjectNode before = last.put(message.get("src").asString(), message);
            if (before != null) {
                node.reply(before, "{'type': 'generate_ok', 'id': 1}");
            }
        })).stream().anyMatch(fault -> fault.is(Code.LATE_REPLY) && fault.nodes().equals(List.of("n0"))));
    }

    @Test
    void aMalformedReplyIsPrintedOnce() {
        Scripts.Run run = FakeNode.run(IDS + 1, onGenerate((node, message) ->
                node.reply(message, "{'type': 'generated'}")));
        String complaints = run.complaints().toString();
        assertTrue(complaints.contains("\"generate_ok\""), complaints);
        assertEquals(2, complaints.split("in_reply_to", -1).length, complaints);
    }

    @Test
    void aTransactionThatIsAnsweredWithOtherStepsIsToldByTheCheckerAlone() {
        String txn = "-w txn-rw-register --consistency-models read-uncommitted --node-count 1 --time-limit 10";
        Scripts.Run run = FakeNode.run(txn, () -> (node, message) -> {
            if (FakeNode.type(message).equals("txn")) {
                node.reply(message, "{'type': 'txn_ok', 'txn': [" + message.at("/body/txn/0") + "]}");
            }
        });
        assertTrue(run.verdicts().values().stream().flatMap(verdict -> verdict.violations().stream())
                .anyMatch(violation -> violation.anomaly().equals("other-steps")), run.complaints()::toString);
        assertEquals(List.of(), run.outcome().findings(Finding.Kind.PROTOCOL));
    }

    @Test
    void aNodeThatWasKilledOrPausedIsNotBlamedForItsSilence() {
        for (String fault : List.of("kill", "pause")) {
            assertEquals(List.of(), findings(IDS + "2 --nemesis-interval 2 --nemesis " + fault, () -> {
                boolean[] initialized = new boolean[1];
                return (node, message) -> {
                    initialized[0] |= FakeNode.type(message).equals("init");
                    if (FakeNode.type(message).equals("generate") && initialized[0]) {
                        node.reply(message, "{'type': 'generate_ok', 'id': " + message.get("id") + "}");
                    }
                };
            }), fault);
        }
    }

    @Test
    void aMessageToAClientThatHasLeftSaysWhyItHasLeft() {
        Map<String, Type> reasons = Map.of("{'type': 'init_ok', 'in_reply_to': 1}", Type.CLIENT_HAD_REPLY,
                "{'type': 'gossip'}", Type.CLIENT_LEFT);
        reasons.forEach((body, reason) -> {
            Scripts.Run run = FakeNode.run(IDS + 1, onGenerate((node, _) -> node.send("c0", body)));
            Finding deaf = run.outcome().findings(Finding.Kind.DEAF_NODE).getFirst();
            assertEquals(reason.with("c0"), deaf.detail(Detail.Deafness.class).orElseThrow().mistake());
        });
    }

    /** Each message has all that its receiver knows, twice. */
    @Tag("slow")
    @Test
    void messagesThatGrowAndGrowEndTheTest() {
        Scripts.Run run = FakeNode.run("-w broadcast --node-count 2 --rate 10 --time-limit 20 --latency 10",
                () -> (node, message) -> {
                    String values = message.at("/body/message").asString("x");
                    if (FakeNode.type(message).equals("broadcast")) {
                        List.of("n0", "n1").forEach(peer -> node.send(peer,
                                "{'type': 'broadcast', 'message': '" + values + values + "'}"));
                    }
                });
        assertEquals(Type.MUCH_IN_FLIGHT, run.outcome().failure().orElseThrow().mistake().type());
    }

    /** Each message is forwarded to all nodes for ever. The history up to then is kept. */
    @Tag("slow")
    @Test
    void aStormOfMessagesEndsTheTestAndNamesItsNode() {
        Scripts.Run run = FakeNode.run("-w broadcast --node-count 5 --rate 100 --time-limit 20 --latency 100",
                () -> (node, message) -> {
                    if (FakeNode.type(message).equals("broadcast")) {
                        List.of("n0", "n1", "n2", "n3", "n4").forEach(peer ->
                                node.send(peer, "{'type': 'broadcast', 'message': 1}"));
                    }
                });
        assertEquals(Type.MANY_IN_FLIGHT, run.outcome().failure().orElseThrow().mistake().type());
        assertTrue(run.outcome().history().invocations().findAny().isPresent());
    }
}
