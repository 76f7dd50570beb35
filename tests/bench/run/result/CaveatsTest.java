import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.Finding;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** What a reader should know before trusting a verdict. */
class CaveatsTest {

    private static final String TXN =
            "-w txn-rw-register --consistency-models read-committed --time-limit 20 --rate 20 ";

    private static List<String> notes(String options, FakeNode.Behaviour behaviour) {
        return Explainer.texts(FakeNode.run(options, () -> behaviour).outcome(), Finding.Kind.CAVEAT);
    }

    private static void echo(FakeNode node, ObjectNode message) {
        if (FakeNode.type(message).equals("txn")) {
            node.reply(message, "{'type': 'txn_ok', 'txn': " + message.at("/body/txn") + "}");
        }
    }

    @Test
    void aKafkaKeyThatIsAlwaysEmptyIsValidWithANoteOnUpstream() {
        Map<String, List<List<Integer>>> logs = new HashMap<>(Map.of("unused", List.of()));
        ObjectNode commits = FakeNode.JSON.createObjectNode();
        Scripts.Run run = FakeNode.run("-w kafka --node-count 1 --rate 50 --time-limit 2 --stress",
                () -> (node, message) -> kafka(node, message, logs, commits));
        assertEquals(List.of(), run.complaints());
        Finding note = run.outcome().test().newWorkload().checkers().upstreamCaveat()
                .apply(run.outcome().history()).orElseThrow();
        assertEquals("empty-polls", note.code());
    }

    /** Names every key in every poll, with an empty list if it has nothing new or was not asked for. */
    private static void kafka(FakeNode node, ObjectNode message, Map<String, List<List<Integer>>> logs,
                              ObjectNode commits) {
        switch (FakeNode.type(message)) {
            case "send" -> {
                var log = logs.computeIfAbsent(message.at("/body/key").asString(), _ -> new ArrayList<>());
                log.add(List.of(log.size(), message.at("/body/msg").asInt()));
                node.reply(message, "{'type': 'send_ok', 'offset': " + (log.size() - 1) + "}");
            }
            case "poll" -> {
                ObjectNode polled = FakeNode.JSON.createObjectNode();
                logs.forEach((key, log) -> polled.putPOJO(key,
                        log.subList(message.at("/body/offsets").path(key).asInt(log.size()), log.size())));
                node.reply(message, "{'type': 'poll_ok', 'msgs': " + polled + "}");
            }
            case "commit_offsets" -> {
                commits.setAll((ObjectNode) message.at("/body/offsets"));
                node.reply(message, "{'type': 'commit_offsets_ok'}");
            }
            case "list_committed_offsets" ->
                    node.reply(message, "{'type': 'list_committed_offsets_ok', 'offsets': " + commits + "}");
            default -> { }
        }
    }

    @Test
    void aRunWithoutFailuresHasNothingToNote() {
        assertEquals(List.of(), notes(TXN + "--node-count 1", CaveatsTest::echo));
    }
}
