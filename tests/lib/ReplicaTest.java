import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Op;
import bench.history.Partition;
import bench.run.Plan;
import bench.workload.generator.Invocation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What lib/Replica.java promises. The node is n0 of n0, n1 and n2; n1 is its neighbour; its patience is a second. */
@Tag("quick")
class ReplicaTest {

    private static final long PATIENCE = 1_000;
    private static final long HEALED = 21_000;

    private record Gossip(Replica.Message<String> log) {
    }

    private final List<String> heard = new ArrayList<>();
    private Replica<String> replica;
    private boolean hasNews; // what the replica said of the last message
    private final HandHeldNode node = HandHeldNode.started(node -> {
        replica = new Replica<>(node, "n0", List.of("n1"), PATIENCE, (to, log) -> node.send(to, new Gossip(log)),
                (value, origin) -> heard.add(origin + " " + value));
        node.hear(Gossip.class, (gossip, from) -> hasNews = replica.hear(gossip.log(), from));
        node.every(100, replica::tellAll);
    });

    private void append(String... values) {
        List.of(values).forEach(replica::append);
    }

    private static String entry(String origin, int number, String value) {
        return "{'origin': '%s', 'number': %d, 'value': '%s'}".formatted(origin, number, value);
    }

    private static String message(String have, boolean asks, String... news) {
        return "{'type': 'gossip', 'log': {'have': {%s}, 'news': [%s], 'asks': %b}}"
                .formatted(have, String.join(",", news), asks);
    }

    private void hear(String from, String have, boolean asks, String... news) {
        node.receive(from, message(have, asks, news));
    }

    private List<String> sentWithin(long millis) {
        node.pass(millis);
        return node.sent();
    }

    @Test
    void newsIsToldOnce() {
        append("a", "b");
        assertEquals(List.of("n1 " + message("'n0': 2", false, entry("n0", 0, "a"), entry("n0", 1, "b"))),
                sentWithin(PATIENCE));
        assertEquals(List.of("n0 a", "n0 b"), heard);
    }

    @Test
    void silentWhenThereIsNothingToSayOrAllIsConfirmed() {
        hear("n1", "", false);
        append("a");
        assertEquals(1, sentWithin(200).size());
        hear("n1", "'n0': 1", false);
        assertEquals(List.of(), sentWithin(60_000));
    }

    @Test
    void aNodeThatKnowsNothingAsksItsNeighboursOnce() {
        assertEquals(List.of("n1 " + message("", true)), sentWithin(60_000));
    }

    @Test
    void theNextMessageRepairsWhatALostOneBroke() {
        append("a");
        sentWithin(200);
        append("b");
        assertEquals(List.of("n1 " + message("'n0': 2", false, entry("n0", 0, "a"), entry("n0", 1, "b"))),
                sentWithin(200));
    }

    @Test
    void aNeighbourThatDoesNotConfirmIsAskedAndThenToldWhatItLacks() {
        append("a");
        sentWithin(200);
        List<String> sent = sentWithin(2 * PATIENCE);
        assertEquals("n1 " + message("'n0': 1", true), sent.getFirst());
        hear("n1", "", true);
        assertEquals(List.of("n1 " + message("'n0': 1", false, entry("n0", 0, "a"))), node.sent());
    }

    @Test
    void aNeighbourThatWasToldJustNowIsNotAskedYet() {
        append("a");
        sentWithin(2 * PATIENCE - 150);
        append("b");
        assertEquals(List.of("n1 " + message("'n0': 2", false, entry("n0", 0, "a"), entry("n0", 1, "b"))),
                sentWithin(300));
    }

    /** The last message may be the one that was lost. */
    @Test
    void aNeighbourThatConfirmsSomeIsAskedForTheRest() {
        append("a");
        sentWithin(200);
        append("b");
        sentWithin(200);
        hear("n1", "'n0': 1", false);
        assertEquals(List.of("n1 " + message("'n0': 2", true)), sentWithin(2 * PATIENCE - 400));
    }

    @Test
    void anUnreachableNeighbourIsSentQuestionsOnlyAndOthersAreAskedToo() {
        append("a");
        sentWithin(6 * PATIENCE);
        append("b");
        String question = message("'n0': 2", true);
        for (int second = 1; second <= 5; second++) {
            assertEquals(List.of("n1 " + question, "n2 " + question), sentWithin(1_000));
        }
    }

    @Test
    void aNeighbourThatSpeaksButNeverConfirmsIsUnreachableToo() {
        append("a");
        List<String> sent = new ArrayList<>();
        for (int i = 1; i <= 8; i++) {
            sent.addAll(sentWithin(PATIENCE));
            hear("n1", "'n1': " + i, false, entry("n1", i - 1, "v" + i));
        }
        assertTrue(sent.stream().anyMatch(each -> each.startsWith("n2 ")), () -> "sent " + sent);
    }

    @Test
    void aNeighbourThatIsOneMessageBehindAllTheTimeIsReachable() {
        for (int i = 1; i <= 8; i++) {
            append("v" + i);
            List<String> sent = sentWithin(PATIENCE);
            assertTrue(sent.stream().allMatch(each -> each.startsWith("n1 ")), () -> "sent " + sent);
            hear("n1", "'n0': " + (i - 1), false);
        }
    }

    @Test
    void whoeverAnswersOneThatIsCutOffIsToldItsNews() {
        append("a");
        sentWithin(6 * PATIENCE);
        hear("n2", "", false);
        assertTrue(sentWithin(200).contains("n2 " + message("'n0': 1", false, entry("n0", 0, "a"))));
    }

    @Test
    void whoeverAsksIsToldTheNewsForAWhile() {
        hear("n2", "", true);
        node.sent();
        append("a");
        String news = message("'n0': 1", false, entry("n0", 0, "a"));
        assertEquals(List.of("n1 " + news, "n2 " + news), sentWithin(200));
        hear("n1", "'n0': 1", false);
        hear("n2", "'n0': 1", false);
        assertEquals(List.of(), sentWithin(10_000));
        hear("n2", "'n0': 1", false);
        append("b");
        assertEquals(List.of("n1 " + message("'n0': 2", false, entry("n0", 1, "b"))), sentWithin(200));
    }

    @Test
    void everythingIsHeardOnceInOrderAndPassedOnInThatOrder() {
        hear("n1", "'n2': 1, 'n1': 1", false, entry("n2", 0, "x"), entry("n1", 0, "a"));
        hear("n1", "'n1': 1", false, entry("n1", 0, "a"));
        hear("n1", "'n1': 2, 'n2': 1", false, entry("n1", 0, "a"), entry("n1", 1, "b"));
        assertEquals(List.of("n2 x", "n1 a", "n1 b"), heard);
        hear("n2", "", true);
        assertEquals(List.of("n2 " + message("'n2': 1, 'n1': 2", false, entry("n2", 0, "x"), entry("n1", 0, "a"),
                entry("n1", 1, "b"))), node.sent());
    }

    @Test
    void whatFollowsAGapWaitsBecauseItMayDependOnWhatIsMissing() {
        hear("n1", "'n1': 3, 'n2': 1", false, entry("n1", 2, "c"), entry("n2", 0, "effect of c"));
        assertEquals(List.of(), heard);
        assertEquals(List.of("n1 " + message("", true)), node.sent());
    }

    @Test
    void aMessageIsBoundedAndTheReceiverAsksForTheRest() {
        IntStream.range(0, 5_001).forEach(i -> append("w" + i));
        hear("n2", "", true);
        String sent = node.sent().getFirst();
        assertTrue(sent.contains("'w4999'") && !sent.contains("'w5000'"));
        hear("n2", "'n0': 5000", true);
        assertEquals(List.of("n2 " + message("'n0': 5001", false, entry("n0", 5_000, "w5000"))), node.sent());
    }

    @Test
    void inAMeshThePeersAreToldInTurn() {
        HandHeldNode mesh = mesh();
        append("a");
        List<String> told = IntStream.range(0, 3).mapToObj(_ -> told(mesh)).toList();
        assertEquals(List.of("[n1]", "[n2]", "[]"), told);
    }

    private static String told(HandHeldNode mesh) {
        mesh.pass(100);
        return mesh.sent().stream().map(each -> each.substring(0, 2)).toList().toString();
    }

    /** A node that tells one peer after the other, each 100 ms. */
    private HandHeldNode mesh() {
        return HandHeldNode.started(this::tellInTurn);
    }

    private void tellInTurn(Maelstrom.Node node) {
        replica = new Replica<>(node, 100, Gossip::new, (_, _) -> { });
        node.hear(Gossip.class, (gossip, from) -> hasNews = replica.hear(gossip.log(), from));
    }

    @Test
    void inAMeshNobodyIsNeglectedAlthoughNewsKeepsComing() {
        HandHeldNode mesh = mesh();
        List<String> told = IntStream.range(0, 4).mapToObj(_ -> {
            append("more");
            return told(mesh);
        }).toList();
        assertEquals(List.of("[n1]", "[n2]", "[n1]", "[n2]"), told);
    }

    /** A script has to speak only then. */
    @Test
    void itSaysWhetherItHeardNewsThatANeighbourLacks() {
        hear("n1", "'n1': 1", false, entry("n1", 0, "a"));
        assertFalse(hasNews, "the neighbour has it itself");
        hear("n2", "'n2': 1", false, entry("n2", 0, "b"));
        assertTrue(hasNews);
        hear("n2", "'n2': 1", false, entry("n2", 0, "b"));
        assertFalse(hasNews, "it is no news any more");
        hear("n0", "'n2': 2", false, entry("n2", 1, "c"));
        assertFalse(hasNews, "our own message");
        hear("n2", "'n0': 7", false);
        assertFalse(hasNews, "we have forgotten");
        assertEquals(List.of("n1 a", "n2 b"), heard);
    }

    @Test
    void newsIsConfirmedWithoutAQuestionOnceItsSenderIsQuiet() {
        hear("n1", "'n1': 1", false, entry("n1", 0, "a"));
        sentWithin(500);
        hear("n1", "'n1': 2", false, entry("n1", 1, "b"));
        assertEquals(List.of(), sentWithin(PATIENCE - 251));
        assertEquals(List.of("n1 " + message("'n1': 2", false)), sentWithin(1));
        assertEquals(List.of(), sentWithin(60_000));
    }

    @Test
    void newsThatAnotherMessageHasConfirmedIsNotConfirmedAgain() {
        hear("n1", "'n1': 1", false, entry("n1", 0, "a"));
        append("b");
        assertEquals(1, sentWithin(200).size());
        hear("n1", "'n0': 1, 'n1': 1", false);
        assertEquals(List.of(), sentWithin(60_000));
    }

    @Test
    void inAMeshWhatAllPeersHaveConfirmedIsForgotten() {
        HandHeldNode mesh = mesh();
        append("a", "b");
        mesh.receive("n1", message("'n0': 2", false));
        mesh.receive("n2", message("'n0': 1", false));
        mesh.pass(100);
        mesh.receive("n2", message("", true));
        List<String> sent = mesh.sent();
        assertTrue(sent.getLast().contains(entry("n0", 1, "b")), () -> "sent " + sent);
        assertFalse(sent.getLast().contains(entry("n0", 0, "a")), () -> "sent " + sent);
    }

    @Test
    void aNodeThatHasForgottenItsEntriesSaysSoAndRefusesItsClients() {
        append("a");
        hear("n1", "'n0': 7", false);
        assertTrue(node.logged().contains("must not come back"), node.logged());
        Maelstrom.RpcError refusal = assertThrows(Maelstrom.RpcError.class, () -> append("b"));
        assertTrue(refusal.definite(), "the client must know that nothing has happened");
        assertThrows(Maelstrom.RpcError.class, replica::refuseIfForgotten);
        hear("n1", "'n0': 7", true);
        assertEquals(List.of(), sentWithin(60_000));
        assertEquals(List.of("n0 a"), heard);
    }

    @Test
    void inAMeshANodeAsksAllPeersAtItsStartBecauseItMayHaveBeenKilled() {
        HandHeldNode mesh = HandHeldNode.unborn(this::tellInTurn);
        mesh.receive("c0", "{'type': 'init', 'node_id': 'n0', 'node_ids': ['n0', 'n1', 'n2']}");
        assertEquals(List.of("n1 " + message("", true), "n2 " + message("", true)), mesh.sent());
        mesh.receive("n1", message("", true));
        assertEquals(List.of(), mesh.sent(), "neither knows anything");
        replica.refuseIfForgotten();
    }

    /** A peer sends what the node has not confirmed. If that is not all that it lacks, it has forgotten the rest. */
    @ParameterizedTest
    @ValueSource(strings = {"", "{'origin': 'n1', 'number': 2, 'value': 'c'}"})
    void inAMeshANodeThatOnlyHeardOthersBeforeItWasKilledIsRefusedToo(String news) {
        HandHeldNode mesh = mesh();
        mesh.receive("n1", message("'n1': 3", true));
        replica.refuseIfForgotten();
        mesh.receive("n1", message("'n1': 3", false, news));
        assertFalse(hasNews);
        assertThrows(Maelstrom.RpcError.class, replica::refuseIfForgotten);
    }

    @Test
    void aNodeThatIsBehindAsksOnceHoweverOftenAMessageComes() {
        String question = "n1 " + message("'n1': 1", true);
        hear("n1", "'n1': 3", false, entry("n1", 0, "a"));
        assertEquals(List.of(question), node.sent());
        hear("n1", "'n1': 3", false, entry("n1", 0, "a"));
        hear("n1", "'n1': 3", false);
        assertEquals(List.of(), node.sent());
        hear("n1", "'n1': 3", true);
        assertEquals(List.of(question), node.sent(), "the peer asks if the question got lost");
    }

    /** Takes values by the hundred. */
    private static final String HUNDREDS = """
            import module java.base;

            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(List<Long> messages) {}
            record Gossip(Replica.Message<Long> log) {}

            void main() {
                Maelstrom.serve(node -> {
                    List<Long> values = new ArrayList<>();
                    Replica<Long> replica = new Replica<>(node, 60, Gossip::new, (value, _) -> values.add(value));
                    node.hear(Gossip.class, (gossip, from) -> replica.hear(gossip.log(), from));
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Broadcast.class, request -> {
                        LongStream.range(0, 100).forEach(i -> replica.append(100 * request.message() + i));
                        return new BroadcastOk();
                    });
                    node.on(Read.class, _ -> new ReadOk(values));
                });
            }
            """;

    /**
     * n0 takes 1,000 values a second. After 1 s it is cut off from n1 for 20 s, and then goes on for 4 s. The missed
     * values take 0.9 MB in four messages. Each comes several times, because n0 speaks every 60 ms, and hears only
     * after 200 ms what has arrived. But a message that comes twice must not cause two more.
     */
    @Tag("slow")
    @Test
    void whatACutHeldBackIsNotSentAgainAndAgain(@TempDir Path classes) throws IOException {
        List<Plan.Call> calls = new ArrayList<>(IntStream.range(0, 250).mapToObj(i ->
                call(i * 100, "n0", "broadcast", (long) i)).toList());
        calls.add(call(40_000, "n1", "read", null));
        List<Plan.FaultChange> faults = List.of(change(0, "duplicate", true, FaultTarget.ALL),
                change(1_000, "partition", true, Partition.parse("n0 | n1")),
                change(HEALED, "partition", false, FaultTarget.ALL));
        long[] sent = {0, 0};
        List<Op> ops = Scripts.compile("hundreds", HUNDREDS, classes).run("hundreds",
                Scripts.parse(List.of("-w", "broadcast", "--nodes", "n0,n1", "--latency", "100"), 1)
                        .withPlan(new Plan(calls, faults, List.of())), (nanos, event) -> {
                    if (nanos > HEALED * 1_000_000 && event instanceof Event.Send send && send.src().startsWith("n")
                            && send.dest().startsWith("n")) {
                        sent[0]++;
                        sent[1] += send.body().length();
                    }
                }).outcome().history().ops();
        assertEquals(25_000, ((List<?>) ops.getLast().value()).size());
        assertTrue(sent[0] < 80 && sent[1] < 6_000_000, () -> sent[0] + " messages, " + sent[1] + " characters");
    }

    private static Plan.Call call(long millis, String node, String f, Object value) {
        return new Plan.Call(millis * 1_000_000, node, 0, new Invocation(f, value));
    }

    private static Plan.FaultChange change(long millis, String fault, boolean begins, FaultTarget target) {
        return new Plan.FaultChange(millis * 1_000_000, FaultType.named(fault).orElseThrow(), begins, target);
    }
}
