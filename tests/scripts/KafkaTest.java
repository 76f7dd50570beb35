import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.Cluster;
import bench.testkit.ClusterBuilder;
import bench.testkit.RequestFailedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What kafka.java promises beyond the challenges. */
class KafkaTest extends ScriptPromise {

    record Send(String key, int msg) {}
    record SendOk(int offset) {}
    record Poll(Map<String, Integer> offsets) {}
    record PollOk(Map<String, List<List<Integer>>> msgs) {}
    record CommitOffsets(Map<String, Integer> offsets) {}
    record ListCommittedOffsets(String... keys) {}
    record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}
    record Batch(int slot) {}
    record Read(int key) {}

    KafkaTest() {
        super("kafka");
    }

    @Tag("slow")
    @Test
    void takesFewMessages() throws IOException {
        assertFewMessages("5c", "0.9");
    }

    @Tag("slow")
    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("kafka", "-w kafka --node-count 2 --concurrency 2n --rate 100");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"3 --nemesis partition", "5 --nemesis partition", "3 --nemesis pause", "2 --nemesis kill",
        "5 --nemesis pause,partition", "5 --nemesis loss,duplicate,reorder", "3 --nemesis kill,partition,loss"})
    void logsAreInOrderWhateverFails(String nodesAndFaults) {
        assertValid("kafka", "-w kafka --concurrency 2n --rate 100 --time-limit 20 --latency 20 "
                + "--nemesis-interval 3 --node-count " + nodesAndFaults);
    }

    private static int send(Cluster cluster, String node, int message) {
        return cluster.request(node, new Send("k", message), SendOk.class).offset();
    }

    /** The pairs of offset and message, as text. */
    private static String poll(Cluster cluster, String node, int from) {
        return cluster.request(node, new Poll(Map.of("k", from)), PollOk.class).msgs().getOrDefault("k", List.of())
                .toString();
    }

    private static Map<String, Integer> listed(Cluster cluster, String node) {
        return cluster.request(node, new ListCommittedOffsets("k"), ListCommittedOffsetsOk.class).offsets();
    }

    @Test
    void aSendIsAcknowledgedOnlyWhenItIsInTheStore() {
        try (var cluster = cluster("kafka").start()) {
            cluster.hold("n0", "lin-kv");
            var reply = cluster.send("n0", new Send("k", 7));
            cluster.advance(Duration.ofSeconds(1));
            assertFalse(reply.isDone());
            cluster.release("n0", "lin-kv");
            assertEquals(0, reply.await(SendOk.class).offset());
        }
    }

    @Test
    void aNodeGoesOnAfterTheStoreWasUnreachable() {
        HandHeldNode node = node();
        node.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'k', 'msg': 7}");
        node.pass(4_100);
        assertEquals(List.of("lin-kv {'type': 'cas'", "lin-kv {'type': 'read'", "c1 {'type': 'error'",
                "lin-kv {'type': 'cas'"), sentTypes(node));
        assertTrue(node.takeLog().toString().contains("lin-kv has not answered"));
    }

    @Test
    void messagesAndCommitsSurviveTheKillOfAllNodes() {
        try (var cluster = cluster("kafka").nodes(2).start()) {
            send(cluster, "n0", 7);
            send(cluster, "n1", 8);
            cluster.request("n1", new CommitOffsets(Map.of("k", 1)));
            cluster.nodes().forEach(cluster::kill);
            cluster.nodes().forEach(cluster::restart);
            assertEquals("[[0, 7], [1, 8]]", poll(cluster, "n1", 0));
            assertEquals(Map.of("k", 1), listed(cluster, "n1"));
            assertEquals(2, send(cluster, "n0", 9));
        }
    }

    @Test
    void sendsOfBothNodesShareAWriteAndIdleNodesSendNothing() {
        assertEquals(List.of("cas", "cas_ok", "batch", "forward", "cas", "cas_ok", "batch"),
                serverMessages("kafka", "-w kafka --node-count 2 --concurrency 2n --seed 1", """
                        2 s n0 send [[:send "k" 1]]
                        30.000 s n1 send [[:send "k" 2]]; 30.001 s n1/1 send [[:send "k" 3]]
                        30.004 s n0 send [[:send "k" 4]]"""));
    }

    @Test
    void aFollowerLeadsAfterASecondWithoutItsLeader() {
        try (var cluster = cluster("kafka").nodes(2).start()) {
            send(cluster, "n0", 7);
            cluster.advance(Duration.ofMillis(10));
            cluster.isolate("n0");
            var reply = cluster.send("n1", new Send("k", 8));
            cluster.advance(Duration.ofMillis(990));
            assertFalse(reply.isDone());
            cluster.advance(Duration.ofMillis(30));
            assertTrue(reply.isDone());
            assertEquals(2, send(cluster, "n0", 9), "the old leader finds its slot taken");
            cluster.nodes().forEach(node -> assertEquals(Map.of(), listed(cluster, node)));
            cluster.nodes().forEach(node -> assertEquals("[[0, 7], [1, 8], [2, 9]]", poll(cluster, node, 0)));
        }
    }

    @Test
    void aSendWaitsThreeMillisecondsAndTwoHopsOnTheLeaderAndTwiceThatOnAFollower() {
        try (var cluster = cluster("kafka").nodes(2).latency(HOP).start()) {
            send(cluster, "n0", 7);
            cluster.advance(Duration.ofSeconds(1));
            assertTakes(HOP.multipliedBy(2).plusMillis(3), cluster, cluster.send("n0", new Send("k", 8)));
            cluster.advance(Duration.ofSeconds(1));
            assertTakes(HOP.multipliedBy(4).plusMillis(6), cluster, cluster.send("n1", new Send("k", 9)));
        }
    }

    /** The leader's next batch arrives just before, during or after the 3 ms between a takeover and its write. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {990, 999, 1_000, 1_001, 1_002, 1_003, 1_004})
    void aMissedBatchHoldsUpASendForASecond(int millisToNextSend) {
        try (var cluster = cluster("kafka").nodes(2).start()) {
            send(cluster, "n0", 7);
            cluster.advance(Duration.ofMillis(10));
            cluster.drop(Batch.class);
            var reply = cluster.send("n1", new Send("k", 8));
            cluster.advance(Duration.ofMillis(10));
            cluster.heal();
            cluster.advance(Duration.ofMillis(millisToNextSend - 10));
            cluster.send("n0", new Send("k", 9));
            cluster.advance(HANDLING.plusMillis(6 + 1_000 - millisToNextSend));
            assertTrue(reply.isDone());
            assertEquals(1, reply.await(SendOk.class).offset());
        }
    }

    @ParameterizedTest
    @CsvSource({"cas, 2006", "cas_ok, 2003"})
    void aLostMessageToOrFromTheStoreHoldsUpALeaderForTwoSeconds(String lostType, int millis) {
        try (var cluster = cluster("kafka").start()) {
            cluster.drop(lostType);
            var reply = cluster.send("n0", new Send("k", 7));
            cluster.advance(Duration.ofSeconds(1));
            cluster.heal();
            assertTakes(Duration.ofMillis(millis - 1_000), cluster, reply);
        }
    }

    @Test
    void aWriteWhoseReplyIsLostIsFoundInTheStore() {
        try (var cluster = cluster("kafka").start()) {
            cluster.drop("cas_ok");
            assertEquals(0, send(cluster, "n0", 7));
            assertEquals("[[0, 7]]", poll(cluster, "n0", 0));
        }
    }

    @Test
    void aPollReadsTheStoreOnlyAfter200MillisecondsWithoutABatch() {
        try (var cluster = cluster("kafka").nodes(2).start()) {
            send(cluster, "n0", 7);
            cluster.advance(Duration.ofMillis(5));
            cluster.drop(Batch.class);
            send(cluster, "n0", 8);
            cluster.advance(Duration.ofMillis(170));
            assertEquals("[[0, 7]]", poll(cluster, "n1", 0));
            cluster.advance(Duration.ofMillis(30));
            assertEquals("[[0, 7], [1, 8]]", poll(cluster, "n1", 0));

            cluster.advance(Duration.ofSeconds(1));
            int reads = cluster.messages(Read.class).size();
            poll(cluster, "n1", 0);
            poll(cluster, "n1", 0);
            assertEquals(reads + 1, cluster.messages(Read.class).size(), "finding nothing new counts, too");
        }
    }

    @Tag("slow")
    @Test
    void aLongLogIsReadManySlotsAtOnceAndPolledInParts() {
        try (var cluster = cluster("kafka").latency(Duration.ofMillis(100)).start()) {
            IntStream.range(0, 520).forEach(i -> send(cluster, "n0", i));
            cluster.kill("n0");
            cluster.restart("n0");
            assertEquals(IntStream.range(410, 510).mapToObj(i -> List.of(i, i)).toList().toString(),
                    poll(cluster, "n0", 410));
            assertEquals(511 + 256, cluster.messages(Read.class).size(), "1, 2, 4, … 256 slots, and 256 again");
        }
    }

    private HandHeldNode node() {
        return HandHeldNode.running(scripts.script("kafka")::run).initialized();
    }

    /** The receiver and the type of each message since the last call. */
    private static List<String> sentTypes(HandHeldNode node) {
        return node.sent().stream().map(sent -> sent.split(",")[0]).toList();
    }

    /** Each message is its own id. */
    private static String batch(int slot, int... messages) {
        return "{'type': 'batch', 'slot': %d, 'entries': %s}".formatted(slot, IntStream.of(messages)
                .mapToObj("{'id': %d, 'send': {'key': 'k', 'msg': %<d}, 'commits': {}}"::formatted).toList());
    }

    @Test
    void batchesAreAppliedInOrderAndAnEntryCountsOnce() {
        HandHeldNode node = node();
        String poll = "{'type': 'poll', 'msg_id': 2, 'offsets': {'j': 0, 'k': 0}}";
        node.receive("n1", batch(0, 7));
        node.receive("n1", batch(2, 8, 9));
        node.receive("c1", poll);
        assertEquals(List.of("c1 {'type': 'poll_ok', 'in_reply_to': 2, 'msgs': {'k': [[0,7]]}}"), node.sent());
        node.receive("n1", batch(1, 8));
        node.receive("c1", poll);
        assertEquals(List.of("c1 {'type': 'poll_ok', 'in_reply_to': 2, 'msgs': {'k': [[0,7],[1,8],[2,9]]}}"),
                node.sent());
    }

    @Test
    void anOldBatchDoesNotChangeTheLeader() {
        HandHeldNode node = node();
        node.receive("n2", batch(0, 7));
        node.receive("n1", batch(1, 8));
        node.receive("n2", batch(0, 7));
        node.receive("c1", "{'type': 'send', 'msg_id': 2, 'key': 'k', 'msg': 9}");
        node.pass(3);
        assertEquals(List.of("n1 {'type': 'forward'"), sentTypes(node));
    }

    @Test
    void committedOffsetsAreListedAndOnlyGrow() {
        assertCommittedOffsetsAreListedAndOnlyGrow(cluster("kafka").nodes(2));
    }

    @Test
    void aCommitIsListedAtOnceByANodeThatMissedItsBatch() {
        try (var cluster = cluster("kafka").nodes(2).start()) {
            assertEquals(Map.of(), listed(cluster, "n0"));
            cluster.isolate("n0");
            cluster.request("n1", new CommitOffsets(Map.of("k", 7)));
            assertEquals(Map.of("k", 7), listed(cluster, "n0"));
        }
    }

    /** Maelstrom's client commits offsets, but never looks at those that are committed. */
    static void assertCommittedOffsetsAreListedAndOnlyGrow(ClusterBuilder kafka) {
        try (var cluster = kafka.start()) {
            cluster.request("n0", new CommitOffsets(Map.of("a", 7, "b", 1)));
            cluster.request("n0", new CommitOffsets(Map.of("a", 3, "c", 5)));
            var listed = cluster.request("n0", new ListCommittedOffsets("a", "b", "d"), ListCommittedOffsetsOk.class);
            assertEquals(Map.of("a", 7, "b", 1), listed.offsets());
        }
    }

    @Test
    void aMalformedRequestDoesNotBlockTheLog() {
        try (var cluster = cluster("kafka").nodes(2).start()) {
            cluster.request("n0", new Send(null, 8));
            assertThrows(RequestFailedException.class,
                    () -> cluster.request("n0", new CommitOffsets(Collections.singletonMap("k", null))));
            send(cluster, "n0", 7);
            assertEquals("[[0, 7]]", poll(cluster, "n0", -1));
        }
    }
}
