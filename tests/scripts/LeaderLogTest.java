import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What lib/examples/leader_log.java promises beyond the challenges. */
class LeaderLogTest extends ScriptPromise {

    record Send(String key, int msg) {}

    record Poll(Map<String, Integer> offsets) {}

    record PollOk(Map<String, List<List<Integer>>> msgs) {}

    record CommitOffsets(Map<String, Integer> offsets) {}

    record ListCommittedOffsets(String... keys) {}

    record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

    record Fetched(int from) {}

    LeaderLogTest() {
        super("lib/examples/leader_log");
    }

    @Tag("slow")
    @Test
    void takesFewMessages() {
        assertValid(
                "leader_log",
                "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 "
                        + "--require liveness,safety --max-msgs-per-op 0.6");
    }

    @Tag("slow")
    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("leader_log", "-w kafka --node-count 2 --concurrency 2n --rate 100");
    }

    @Tag("slow")
    @Test
    void aLongLogIsFetchedAndPolledInParts() {
        try (var cluster = cluster("leader_log").nodes(2).start()) {
            cluster.kill("n1");
            IntStream.range(0, 1_050).forEach(i -> cluster.request("n0", new Send("k", i)));
            cluster.restart("n1");
            cluster.advance(Duration.ofMillis(150)); // the follower's timer fires only once
            assertEquals(
                    IntStream.range(940, 1_040).mapToObj(i -> List.of(i, i)).toList(),
                    cluster.request("n1", new Poll(Map.of("k", 940)), PollOk.class).msgs().get("k"));
            cluster.advance(Duration.ofSeconds(1));
            assertEquals(List.of(new Fetched(0), new Fetched(1_000)), cluster.messages(Fetched.class));
        }
    }

    @Test
    void aLostForwardIsRetriedWithTheSameId() {
        HandHeldNode follower = node("n1");
        follower.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'k', 'msg': 7}");
        follower.pass(3_000);
        List<String> sent =
                follower.sent().stream()
                        .filter(message -> !message.contains("'fetch'"))
                        .map(message -> message.replaceFirst("'msg_id': \\d+", ""))
                        .toList();
        assertEquals(Collections.nCopies(3, sent.getFirst()), sent.subList(0, 3));
        assertTrue(sent.get(3).startsWith("c1 ") && sent.get(3).contains("'code': 0"), sent::toString);
        assertTrue(follower.takeLog().size() >= 3, "each failed attempt is logged");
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
    void logsAreInOrderWhateverTheNetworkDoes(String nodesAndFaults) {
        assertValid(
                "leader_log",
                "-w kafka --concurrency 2n --rate 100 --time-limit 20 --latency 20 "
                        + "--nemesis-interval 3 --node-count "
                        + nodesAndFaults);
    }

    private HandHeldNode node(String id) {
        HandHeldNode node = HandHeldNode.running(scripts.script("leader_log")::run);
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
        assertEquals(
                List.of("n1 {'type': 'send_ok', 'in_reply_to': " + msgId + ", 'offset': 0}"),
                leader.sent(),
                "the network has doubled it");
        leader.receive("c2", "{'type': 'poll', 'msg_id': 3, 'offsets': {'k': 0}}");
        assertEquals(List.of("c2 {'type': 'poll_ok', 'in_reply_to': 3, 'msgs': {'k': [[0,7]]}}"), leader.sent());

        follower.receive("n0", "{'type': 'send_ok', 'in_reply_to': " + msgId + ", 'offset': 0}");
        assertEquals(List.of("c1 {'type': 'send_ok', 'in_reply_to': 2, 'offset': 0}"), follower.sent());
    }

    @Test
    void committedOffsetsAreListedAndOnlyGrow() {
        KafkaTest.assertCommittedOffsetsAreListedAndOnlyGrow(cluster("leader_log").nodes(2));
    }

    @Test
    void anOffsetCommittedOnAFollowerIsListedOnBothNodes() {
        try (var cluster = cluster("leader_log").nodes(2).start()) {
            cluster.request("n1", new CommitOffsets(Map.of("k", 7)));
            for (String node : cluster.nodes()) {
                assertEquals(
                        Map.of("k", 7),
                        cluster.request(node, new ListCommittedOffsets("k"), ListCommittedOffsetsOk.class).offsets());
            }
        }
    }

    @Test
    void aSendWithoutAKeyHidesNoOtherMessage() {
        try (var cluster = cluster("leader_log").nodes(2).start()) {
            cluster.request("n0", new Send(null, 8));
            cluster.request("n0", new Send("k", 7));
            assertEquals(
                    Map.of("k", List.of(List.of(1, 7))),
                    cluster.request("n0", new Poll(Map.of("k", -1)), PollOk.class).msgs());
        }
    }
}
