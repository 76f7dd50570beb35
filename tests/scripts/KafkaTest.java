import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What kafka.java promises beyond the challenges. */
class KafkaTest extends ScriptPromise {

    KafkaTest() {
        super("kafka");
    }

    @Test
    void takesFewMessages() throws IOException {
        assertFewMessages("5c", "0.6");
    }

    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("kafka", "-w kafka --node-count 2 --concurrency 2n --rate 100");
    }

    @Test
    void aLongLogIsFetchedAndPolledInParts() {
        HandHeldNode leader = node("n0");
        HandHeldNode follower = node("n1");
        IntStream.range(0, 1_050).forEach(i -> leader.receive("c1", "{'type': 'send', 'key': 'k', 'msg': " + i + "}"));
        follower.pass(100);
        for (int part = 0; part < 2; part++) {
            deliver(follower, "n1", leader, "n0");
            deliver(leader, "n0", follower, "n1");
        }
        follower.receive("c1", "{'type': 'poll', 'msg_id': 2, 'offsets': {'k': 940}}");
        String polled = follower.sent().getFirst();
        assertTrue(polled.contains("[[940,940],") && polled.endsWith("[1039,1039]]}}"), polled);
        leader.receive("n1", "{'type': 'fetch', 'from': 1050}");
        assertEquals(List.of(), leader.sent());
    }

    @Test
    void aLostForwardIsRetriedWithTheSameId() {
        HandHeldNode follower = node("n1");
        follower.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'k', 'msg': 7}");
        follower.pass(3_000);
        List<String> sent = follower.sent().stream().filter(message -> !message.contains("'fetch'"))
                .map(message -> message.replaceFirst("'msg_id': \\d+", "")).toList();
        assertEquals(Collections.nCopies(3, sent.getFirst()), sent.subList(0, 3));
        assertTrue(sent.get(3).startsWith("c1 ") && sent.get(3).contains("'code': 0"), sent::toString);
        assertTrue(follower.takeLog().size() >= 3, "each failed attempt is logged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3 --nemesis partition", "5 --nemesis partition", "3 --nemesis pause",
        "5 --nemesis pause,partition", "5 --nemesis loss,duplicate,reorder"})
    void logsAreInOrderWhateverTheNetworkDoes(String nodesAndFaults) {
        assertValid("kafka", 5, "-w kafka --concurrency 2n --rate 100 --time-limit 20 --latency 20 "
                + "--nemesis-interval 3 --node-count " + nodesAndFaults);
    }

    private HandHeldNode node(String id) {
        HandHeldNode node = HandHeldNode.running(scripts.script("kafka")::run);
        node.receive("c0", "{'type': 'init', 'msg_id': 1, 'node_id': '" + id + "', 'node_ids': ['n0', 'n1']}");
        node.sent();
        return node;
    }

    @Test
    void aFollowerAnswersPollsFromItsCopy() {
        HandHeldNode node = node("n1");
        String poll = "{'type': 'poll', 'msg_id': 2, 'offsets': {'j': 1, 'k': 0}}";
        node.receive("c1", poll);
        assertEquals(List.of("c1 {'type': 'poll_ok', 'in_reply_to': 2, 'msgs': {}}"), node.sent());
        node.pass(100);
        assertEquals(List.of("n0 {'type': 'fetch', 'from': 0}"), node.sent());
        String fetched = "{'type': 'fetched', 'from': 0, 'sends': [{'key': 'j', 'msg': 8}, {'key': 'k', 'msg': 7}]}";
        node.receive("n0", fetched);
        node.receive("n0", fetched); // the network has duplicated it
        node.receive("c1", poll);
        assertEquals(List.of("c1 {'type': 'poll_ok', 'in_reply_to': 2, 'msgs': {'k': [[1,7]]}}"), node.sent());
        node.pass(100);
        assertEquals(List.of("n0 {'type': 'fetch', 'from': 2}"), node.sent(), "it asks for what follows");
    }

    /** The checker accepts a follower that never shows anything, as long as some other node shows every message. */
    @Test
    void theLeaderSendsAFollowerTheRestOfItsLog() {
        HandHeldNode leader = node("n0");
        leader.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'j', 'msg': 8}");
        leader.receive("c1", "{'type': 'send', 'msg_id': 3, 'key': 'k', 'msg': 7}");
        leader.sent();
        leader.receive("n1", "{'type': 'fetch', 'from': 1}");
        assertEquals(List.of("n1 {'type': 'fetched', 'from': 1, 'sends': [{'key': 'k', 'msg': 7}]}"), leader.sent());
    }

    @Test
    void aFollowerPassesOnASendAndTheLeaderAppendsItOnce() {
        HandHeldNode follower = node("n1");
        follower.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'k', 'msg': 7}");
        String forward = follower.sent().getFirst().replaceFirst("^n0 ", "");
        String msgId = forward.replaceFirst(".*'msg_id': ([0-9]+).*", "$1");

        HandHeldNode leader = node("n0");
        leader.receive("n1", forward);
        assertEquals(List.of("n1 {'type': 'send_ok', 'in_reply_to': " + msgId + ", 'offset': 0}"), leader.sent());
        leader.receive("n1", forward);
        assertEquals(List.of("n1 {'type': 'send_ok', 'in_reply_to': " + msgId + ", 'offset': 0}"), leader.sent(),
                "the network has doubled it");
        leader.receive("c2", "{'type': 'poll', 'msg_id': 3, 'offsets': {'k': 0}}");
        assertEquals(List.of("c2 {'type': 'poll_ok', 'in_reply_to': 3, 'msgs': {'k': [[0,7]]}}"), leader.sent());

        follower.receive("n0", "{'type': 'send_ok', 'in_reply_to': " + msgId + ", 'offset': 0}");
        assertEquals(List.of("c1 {'type': 'send_ok', 'in_reply_to': 2, 'offset': 0}"), follower.sent());
    }

    @Test
    void committedOffsetsAreListedAndOnlyGrow() {
        assertCommittedOffsetsAreListedAndOnlyGrow(node("n0"));
    }

    @Test
    void anOffsetCommittedOnAFollowerIsListedOnBothNodes() {
        HandHeldNode leader = node("n0");
        HandHeldNode follower = node("n1");
        follower.receive("c1", "{'type': 'commit_offsets', 'msg_id': 2, 'offsets': {'k': 7}}");
        deliver(follower, "n1", leader, "n0");
        deliver(leader, "n0", follower, "n1");
        assertEquals(List.of("c1 {'type': 'commit_offsets_ok', 'in_reply_to': 2}"), follower.sent());

        String list = "{'type': 'list_committed_offsets', 'msg_id': 3, 'keys': ['k']}";
        String listed = "c1 {'type': 'list_committed_offsets_ok', 'in_reply_to': 3, 'offsets': {'k': 7}}";
        leader.receive("c1", list);
        assertEquals(List.of(listed), leader.sent());
        follower.receive("c1", list);
        deliver(follower, "n1", leader, "n0");
        deliver(leader, "n0", follower, "n1");
        assertEquals(List.of(listed), follower.sent());
    }

    /** Delivers the one message that a node has sent, which must be addressed to the receiver. */
    private static void deliver(HandHeldNode sender, String senderId, HandHeldNode receiver, String receiverId) {
        List<String> sent = sender.sent();
        assertEquals(1, sent.size(), sent::toString);
        String[] destAndBody = sent.getFirst().split(" ", 2);
        assertEquals(receiverId, destAndBody[0]);
        receiver.receive(senderId, destAndBody[1]);
    }

    /** Maelstrom's client commits offsets, but never looks at those that are committed. */
    static void assertCommittedOffsetsAreListedAndOnlyGrow(HandHeldNode node) {
        node.receive("c1", "{'type': 'commit_offsets', 'msg_id': 1, 'offsets': {'a': 7, 'b': 1}}");
        node.receive("c1", "{'type': 'commit_offsets', 'msg_id': 2, 'offsets': {'a': 3, 'c': 5}}");
        node.sent();
        node.receive("c1", "{'type': 'list_committed_offsets', 'msg_id': 3, 'keys': ['a', 'b', 'd']}");
        assertEquals(List.of("c1 {'type': 'list_committed_offsets_ok', 'in_reply_to': 3, "
                + "'offsets': {'a': 7, 'b': 1}}"), node.sent());
    }

    @Test
    void aSendWithoutAKeyHidesNoOtherMessage() {
        HandHeldNode node = node("n0");
        node.receive("c1", "{'type': 'send', 'msg_id': 1, 'key': null, 'msg': 8}");
        node.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'k', 'msg': 7}");
        node.sent();
        node.receive("c1", "{'type': 'poll', 'msg_id': 3, 'offsets': {'k': -1}}");
        assertEquals(List.of("c1 {'type': 'poll_ok', 'in_reply_to': 3, 'msgs': {'k': [[1,7]]}}"), node.sent());
    }
}
