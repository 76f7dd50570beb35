import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What lib/docs/helper.md promises: a habit that does not fit the helper is logged once, with its line. */
@Tag("quick")
class HabitsTest {

    private record Ping() {}

    private record PingRequest() {}

    private record PingResponse() {}

    private record PingOk(String type, long inReplyTo) {}

    private final class Inner {}

    private static final String PING = "{'type': 'ping', 'msg_id': 1}";

    private static void assertMistakes(Maelstrom.Setup setup, String... expected) {
        HandHeldNode node = HandHeldNode.started(setup::accept);
        node.receive("c1", PING);
        node.receive("c2", PING);
        assertLinesMatch(
                Stream.of(expected).map("\\[misuse] HabitsTest.java:\\d+: mistake: "::concat),
                node.logged().lines().filter(line -> line.contains("mistake: ")));
    }

    @Test
    void aMisnamedRecordIsToldItsName() {
        assertMistakes(node -> node.on(PingRequest.class, _ -> null), "PingRequest .* Name it Ping.");
        assertMistakes(node -> node.on(Ping.class, _ -> new PingResponse()), "PingResponse .* PingOk.");
    }

    @Test
    void aReplyToASentMessageIsAMistakeUnlessClientsNeedIt() {
        record Broadcast() {}
        record BroadcastOk() {}
        HandHeldNode node =
                HandHeldNode.started(n -> {
                    n.on(Ping.class, _ -> new PingOk(null, 0));
                    n.on(Broadcast.class, _ -> new BroadcastOk());
                });
        Stream.of("ping", "ping", "broadcast").forEach(type -> node.receive("n1", "{'type': '" + type + "'}"));
        assertLinesMatch(
                Stream.of(".misuse. HabitsTest.java:\\d+: mistake: PingOk is never sent, .*node.rpc.*node.hear.*"),
                node.logged().lines());
    }

    @Test
    void aReplyToASentRequestIsAMistakeIfAHandlerWaitsForIt() {
        record Add() {}
        record AddOk() {}
        HandHeldNode node =
                HandHeldNode.started(n -> {
                    n.on(Add.class, _ -> new AddOk());
                    n.hear(AddOk.class, (_, _) -> {});
                });
        node.receive("n1", "{'type': 'add'}");
        assertLinesMatch(Stream.of(".*mistake: AddOk is never sent.*"), node.logged().lines());
    }

    @Test
    void aClientWithoutAMsgIdIsToldToAddOne() {
        record Broadcast() {}
        record BroadcastOk() {}
        HandHeldNode node =
                HandHeldNode.started(n -> {
                    n.on(Ping.class, _ -> new PingOk(null, 0));
                    n.on(Broadcast.class, _ -> new BroadcastOk());
                });
        Stream.of("ping", "ping", "broadcast").forEach(type -> node.receive("c1", "{'type': '" + type + "'}"));
        assertLinesMatch(
                Stream.of("PingOk", "BroadcastOk")
                        .map(
                                ".*mistake: %s is never sent, because the client's request has no msg_id. Add .*"
                                        ::formatted),
                node.logged().lines());
    }

    @Test
    void anInnerClassIsNamed() {
        assertMistakes(node -> node.on(Inner.class, _ -> null), "Inner is an inner class.*");
        assertMistakes(node -> node.on(Ping.class, ping -> node.rpc("n1", ping, Inner.class)), "Inner is an inner.*");
    }

    @Test
    void anInnerClassInAStoreIsNamed() {
        HandHeldNode node = HandHeldNode.started(n -> n.on(Ping.class, _ -> n.linKv().read("k", Inner.class)));
        node.receive("c1", PING);
        node.receive("lin-kv", "{'type': 'read_ok', 'in_reply_to': 1, 'value': {}}");
        assertLinesMatch(
                List.of(".misuse. HabitsTest.java:\\d+: mistake: Inner is an inner class.*", ">>>>"), node.takeLog());
    }

    @Test
    void aReservedFieldIsAMistakeOnlyIfItsValueIsLost() {
        assertMistakes(node -> node.on(Ping.class, _ -> new PingOk("ping_ok", 1)));
        assertMistakes(node -> node.on(Ping.class, _ -> new PingOk("pong", 2)), ".*\"type\".*", ".*\"in_reply_to\".*");
        assertMistakes(node -> node.send("n1", new PingOk(null, 1)), ".*\"in_reply_to\" in PingOk is lost.*");
    }

    @Test
    void aHandlerWithoutAReplyIsNamedOnlyIfAClientWaits() {
        HandHeldNode node = HandHeldNode.started(n -> n.on(Ping.class, _ -> null));
        node.receive("n1", PING);
        node.receive("c1", PING);
        assertLinesMatch(
                Stream.of(".handler. HabitsTest.java:\\d+: the handler of Ping returned null.*"),
                node.logged().lines());
    }

    @Test
    void aNodeWhoseSetupFailedServesNobody() {
        HandHeldNode node =
                HandHeldNode.running(
                        0,
                        () -> {
                            Maelstrom.serve(_ -> List.of().getFirst());
                            return null;
                        });
        node.receive("c0", "{'type': 'init', 'msg_id': 1, 'node_id': 'n0', 'node_ids': ['n0']}");
        assertEquals(1, node.sent().size());
        node.receive("c1", PING);
        assertEquals(List.of(), node.sent());
    }

    @Test
    void aListFromAStoreHasTheTypeOfItsElements() {
        List<List<Long>> read = new ArrayList<>();
        HandHeldNode node =
                HandHeldNode.started(n -> n.hear(Ping.class, (_, _) -> read.add(n.linKv().readList("k", Long.class))));
        node.receive("n1", PING);
        node.receive("lin-kv", "{'type': 'read_ok', 'in_reply_to': 1, 'value': [7]}");
        node.receive("n1", PING);
        node.receive("lin-kv", "{'type': 'error', 'in_reply_to': 2, 'code': 20}");
        assertEquals(List.of(List.of(7L), List.of()), read);
    }

    @Test
    void aDefaultThatTellsNoTypesIsAMistakeOnceTheKeyExists() {
        List<Consumer<Maelstrom.Kv>> calls =
                List.of(store -> store.readOr("k", null), store -> store.update("k", new HashSet<Long>(), set -> set));
        for (Consumer<Maelstrom.Kv> call : calls) {
            HandHeldNode node = HandHeldNode.started(n -> n.hear(Ping.class, (_, _) -> call.accept(n.linKv())));
            node.receive("n1", PING);
            node.receive("lin-kv", "{'type': 'read_ok', 'in_reply_to': 1, 'value': [1, 2]}");
            assertLinesMatch(
                    Stream.of(".misuse. HabitsTest.java:\\d+: mistake: .* Add the type after it.*"),
                    node.logged().lines().filter(line -> line.contains("mistake: ")));
        }
    }

    @Test
    void aForwardedRequestGetsItsReply() {
        record CountOk(int count) {}
        HandHeldNode node = HandHeldNode.started(n -> n.on(Ping.class, ping -> n.forward("n1", ping, CountOk.class)));
        node.receive("c1", PING);
        node.sent();
        node.receive("n1", "{'type': 'count_ok', 'in_reply_to': 1, 'count': 7}");
        assertLinesMatch(List.of("c1 .*'count': 7.*"), node.sent());
    }

    @Test
    void aForwardedRequestKeepsItsError() {
        HandHeldNode node = HandHeldNode.started(n -> n.on(Ping.class, ping -> n.forward("n1", ping, PingOk.class)));
        node.receive("c1", PING);
        node.receive("c2", PING);
        node.sent();
        node.receive("n1", "{'type': 'error', 'in_reply_to': 1, 'code': 20, 'text': 'no key'}");
        node.pass(2_100);
        assertLinesMatch(List.of("c1 .*'code': 20, 'text': 'no key'.", "c2 .*'code': 0,.*"), node.sent());
    }

    @Test
    void aForwardedRequestOfLinKvTimesOutWhileItsClientWaits() {
        record Read(Object key) {}
        HandHeldNode node = HandHeldNode.started(n -> n.on(Read.class, read -> n.forward("n1", read, PingOk.class)));
        node.receive("c1", "{'type': 'read', 'msg_id': 1, 'key': 0}");
        node.sent();
        node.pass(900);

        assertLinesMatch(List.of("c1 .*'code': 0,.*"), node.sent());
    }

    @Test
    void aClientOfLinKvGetsNoLateError() {
        record Read(Object key) {}
        HandHeldNode node = HandHeldNode.started(n -> n.on(Read.class, _ -> n.waitUntil(() -> false, 9_000)));
        node.receive("c1", "{'type': 'read', 'msg_id': 1, 'key': 0}");
        node.pass(5_000);
        assertEquals(List.of(), node.sent());
    }
}
