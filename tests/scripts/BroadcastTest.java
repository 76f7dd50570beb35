import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.Edn;
import org.junit.jupiter.api.Test;

/** What broadcast.java promises beyond the challenges. */
class BroadcastTest extends BroadcastPromise {

    BroadcastTest() {
        super("broadcast");
    }

    /** 540 ms leave 60 ms of fly.io's limit to a busy machine. */
    @Test
    void challenge3dTakesFewMessagesAndLittleTime() {
        assertValid("broadcast", 2 * SEEDS, "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 "
                + "--max-msgs-per-op 2.2 --max-median 300 --max-latency 540");
    }

    @Test
    void challenge3eTakesFewerMessages() throws IOException {
        assertFewMessages("3e", "1.3");
    }

    @Test
    void costsNoMoreInALongRun() {
        assertCostDoesNotGrow("broadcast", "-w broadcast --node-count 5 --rate 20 --latency 100");
    }

    @Test
    void challenge3dTakesFewBytes() {
        double bytes = bytesPerOperation("broadcast",
                "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100");
        assertTrue(bytes <= 528, () -> bytes + " bytes per operation");
    }

    /** The nodes form a random line, and any one of them, also the hub, may be unreachable. */
    @Test
    void aValueCrossesAnyPathOfLinks() {
        for (int seed = 1; seed <= 4 * SEEDS; seed++) {
            List<String> nodes = new ArrayList<>(List.of("n0", "n1", "n2", "n3", "n4", "n5"));
            Collections.shuffle(nodes, new SplittableRandom(seed));
            List<String> line = nodes.subList(1, nodes.size());
            Map<String, List<String>> blocked = new TreeMap<>();
            nodes.forEach(node -> blocked.put(node, nodes.stream().filter(other -> !other.equals(node))
                    .filter(other -> !line.containsAll(List.of(node, other))
                            || Math.abs(line.indexOf(node) - line.indexOf(other)) > 1).toList()));
            assertEquals(List.of(7L), play("broadcast", "-w broadcast --node-count 6 --seed " + seed,
                    "0 s cut %s; 0.1 s %s broadcast 7; 11 s %s read nil".formatted(Edn.write(blocked),
                            line.getFirst(), line.getLast())).ops().getLast().value(), line::toString);
        }
    }

    @Test
    void aRestartedNodeCatchesUpAndKeepsItsNewValuesApart() {
        Object read = play("broadcast", "-w broadcast --node-count 3", "0.1 s n1 broadcast 1; 1 s kill n1; "
                + "2 s restart; 2.01 s n1 broadcast 2; 3 s kill n1; 4 s restart; 6 s n1 read nil")
                .ops().getLast().value();
        assertEquals(Set.of(1L, 2L), Set.copyOf((List<?>) read));
    }

    /** If all nodes went through the list of nodes in order, they would all ask the same peer in each round. */
    @Test
    void digestsGoToEveryPeerInRandomOrder() {
        List<String> peers = IntStream.rangeClosed(1, 9).mapToObj(i -> "n" + i).toList();
        HandHeldNode node = HandHeldNode.running(scripts.script("broadcast")::run);
        node.receive("c0", "{'type': 'init', 'msg_id': 1, 'node_id': 'n0', 'node_ids': ['n0', '%s']}"
                .formatted(String.join("', '", peers)));
        node.sent();
        node.pass(900 * peers.size());
        List<String> asked = node.sent().stream().map(message -> message.split(" ")[0]).toList();
        assertEquals(peers, asked.stream().sorted().toList());
        assertFalse(asked.equals(peers) || asked.equals(peers.reversed()), asked::toString);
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
