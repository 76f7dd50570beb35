import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.testkit.Cluster;
import bench.testkit.SentMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What broadcast.java promises beyond the challenges. */
class BroadcastTest extends BroadcastPromise {

    record Broadcast(long message) {}
    record Read() {}
    record ReadOk(Set<Long> messages) {}

    BroadcastTest() {
        super("broadcast");
    }

    /** 540 ms leave 60 ms of fly.io's limit to a busy machine. */
    @Tag("slow")
    @Test
    void challenge3dTakesFewMessagesAndLittleTime() {
        assertValid("broadcast", "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 "
                + "--max-msgs-per-op 2.2 --max-median 300 --max-latency 540");
    }

    @Test
    void challenge3eTakesFewerMessages() throws IOException {
        assertFewMessages("3e", "1.3");
    }

    @Tag("slow")
    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("broadcast", "-w broadcast --node-count 5 --rate 20 --latency 100");
    }

    @Tag("slow")
    @Test
    void challenge3dTakesFewBytes() {
        double bytes = bytesPerOperation("broadcast",
                "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100");
        assertTrue(bytes <= 528, () -> bytes + " bytes per operation");
    }

    /** The nodes form a random line, and any one of them, also the hub, may be unreachable. */
    @Tag("slow")
    @Test
    void aValueCrossesAnyPathOfLinks() {
        for (int seed = 1; seed <= 4 * SEEDS; seed++) {
            try (var cluster = cluster("broadcast").nodes(6).seed(seed).start()) {
                List<String> line = new ArrayList<>(cluster.nodes());
                Collections.shuffle(line, new SplittableRandom(seed));
                cluster.isolate(line.removeFirst());
                line.forEach(node -> line.stream().skip(line.indexOf(node) + 2)
                        .forEach(distant -> cluster.partition(node, distant)));
                cluster.request(line.getFirst(), new Broadcast(7));
                cluster.advance(Duration.ofMillis(10_900));
                assertEquals(Set.of(7L), cluster.request(line.getLast(), new Read(), ReadOk.class).messages(),
                        line::toString);
            }
        }
    }

    /** Each value comes a tenth later in the hub's period than the one before. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"240,", "100, 100", "1600, 1600"})
    void aValueIsEverywhereAfterTheBatchTimeAndTwoHops(int batchMillis, String argument) {
        String[] args = Stream.ofNullable(argument).toArray(String[]::new);
        try (var cluster = cluster("broadcast", args).nodes(12).latency(HOP).start()) {
            for (long value = 0; value < 10; value++) {
                cluster.request("n1", new Broadcast(value));
                cluster.advance(HOP.multipliedBy(2).plusMillis(batchMillis).plus(HANDLING));
                assertAllHave(cluster, cluster.nodes(), value);
                cluster.advance(Duration.ofMillis(2 * batchMillis + batchMillis / 10).minus(HOP.multipliedBy(2)));
            }
        }
    }

    @Test
    void aBatchTimeOfZeroCountsAsOneMillisecond() {
        try (var cluster = cluster("broadcast", "0").nodes(3).latency(HOP).start()) {
            cluster.request("n1", new Broadcast(1L));
            cluster.advance(HOP.multipliedBy(2).plusMillis(1).plus(HANDLING));
            assertAllHave(cluster, cluster.nodes(), 1);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void withoutTheHubAValueReaches25NodesWithinTenSeconds(int seed) {
        try (var cluster = cluster("broadcast").nodes(25).latency(HOP).seed(seed).start()) {
            cluster.isolate("n0");
            cluster.request("n1", new Broadcast(7));
            cluster.advance(Duration.ofSeconds(10));
            assertAllHave(cluster, cluster.nodes().subList(1, 25), 7);
        }
    }

    private static void assertAllHave(Cluster cluster, List<String> nodes, long value) {
        for (String node : nodes) {
            assertTrue(cluster.request(node, new Read(), ReadOk.class).messages().contains(value),
                    node + " lacks " + value);
        }
    }

    @Test
    void aRestartedNodeCatchesUpAndKeepsItsNewValuesApart() {
        try (var cluster = cluster("broadcast").nodes(3).start()) {
            for (long value : List.of(1L, 2L)) {
                cluster.request("n1", new Broadcast(value));
                cluster.advance(Duration.ofSeconds(1));
                cluster.kill("n1");
                cluster.advance(Duration.ofSeconds(1));
                cluster.restart("n1");
            }
            cluster.advance(Duration.ofSeconds(2));
            assertEquals(Set.of(1L, 2L), cluster.request("n1", new Read(), ReadOk.class).messages());
        }
    }

    /** If all nodes went through the list of nodes in order, they would all ask the same peer in each round. */
    @Test
    void digestsGoToEveryPeerInRandomOrder() {
        try (var cluster = cluster("broadcast").nodes(10).start()) {
            List<String> peers = cluster.nodes().subList(1, 10);
            cluster.advance(Duration.ofMillis(900 * peers.size()));
            List<String> asked = cluster.messages().stream().filter(sent -> sent.src().equals("n0"))
                    .map(SentMessage::dest).toList();
            assertEquals(peers, asked.stream().sorted().toList());
            assertFalse(asked.equals(peers) || asked.equals(peers.reversed()), asked::toString);
        }
    }

    @Test
    void onlyWhatIsMissingTravels() {
        HandHeldNode node = HandHeldNode.running(scripts.script("broadcast")::run).initialized();
        node.receive("n1", "{'type': 'gossip', 'segments': [['a', 0, [4, 5]]]}");
        node.receive("n1", "{'type': 'gossip', 'segments': [['a', 1, [5, 6]]]}");
        node.receive("n2", "{'type': 'digest', 'lengths': {'a': 3}}");
        assertEquals(List.of(), node.sent());
        node.receive("n2", "{'type': 'digest', 'lengths': {'a': 2}}");
        assertEquals(List.of("n2 {'type': 'gossip', 'segments': [['a',2,[6]]]}"), node.sent());

        List<String> asksForTheRest = List.of("n2 {'type': 'digest', 'lengths': {'a': 3}}");
        node.receive("n2", "{'type': 'digest', 'lengths': {'a': 4}}");
        assertEquals(asksForTheRest, node.sent());
        node.receive("n2", "{'type': 'gossip', 'segments': [['a', 4, [8]]]}");
        assertEquals(asksForTheRest, node.sent());
    }
}
