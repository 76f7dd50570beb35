import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonDeserialize;

/** As which class {@code rpc} and {@code forward} read a reply. */
@Tag("quick")
class RepliesTest {

    private record Ballot() {}

    private sealed interface Vote {}

    private sealed interface Refusal extends Vote {}

    private record Granted(long term) implements Vote {}

    private record Denied(long term) implements Refusal {}

    private record NotReady() implements Refusal, Vote {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    private sealed interface Shape {}

    private record Circle(int radius) implements Shape {}

    @JsonDeserialize(as = Numbered.class)
    private sealed interface Term {}

    private record Numbered(long term) implements Term {}

    private sealed interface Ambiguous {
        record Granted() implements Ambiguous {}

        interface Other {
            record Granted() implements Ambiguous {}
        }
    }

    private final List<Object> results = new ArrayList<>();

    /** Asks once for each reply, and returns the log. */
    private String ask(String whom, Class<?> type, String... replies) {
        HandHeldNode node =
                HandHeldNode.started(n -> n.hear(Ballot.class, (ballot, _) -> results.add(n.rpc(whom, ballot, type))));
        for (int i = 0; i < replies.length; i++) {
            node.receive("n2", "{'type': 'ballot'}");
            node.receive(whom, "{'in_reply_to': %d, %s}".formatted(i + 1, replies[i]));
        }
        return node.logged();
    }

    @Test
    void theTypeOfAReplyChoosesTheRecordOfASealedInterface() {
        assertEquals(
                "",
                ask(
                        "n1",
                        Vote.class,
                        "'type': 'granted', 'term': 1",
                        "'type': 'denied', 'term': 2",
                        "'type': 'not_ready'"));
        assertEquals(List.of(new Granted(1), new Denied(2), new NotReady()), results);
    }

    @Test
    void aForwardedRequestMayHaveSeveralReplies() {
        HandHeldNode node = HandHeldNode.started(n -> n.on(Ballot.class, it -> n.forward("n1", it, Vote.class)));
        node.receive("n2", "{'type': 'ballot', 'msg_id': 7}");
        node.receive("n1", "{'type': 'denied', 'in_reply_to': 1, 'term': 2}");
        assertEquals("n2 {'type': 'denied', 'in_reply_to': 7, 'term': 2}", node.sent().getLast());
    }

    @Test
    void aReplyThatFitsNoRecordIsRefused() {
        String log =
                ask(
                        "n1",
                        Refusal.class,
                        "'type': 'granted', 'term': 1",
                        "'type': 'denied'",
                        "'type': 'error', 'code': 14, 'text': 'no'");
        assertTrue(log.contains("not a valid Refusal: the type is none of [denied, not_ready] in {"), log);
        assertTrue(log.contains("not a valid Denied: \"term\" is missing"), log);
        assertTrue(log.contains("[uncaught-error 14 0]"), log);
        assertEquals(List.of(), results);
    }

    @Test
    void twoRecordsOfOneNameAreRefused() {
        String log = ask("n1", Ambiguous.class, "'type': 'granted'");
        assertTrue(log.contains("Ambiguous has two records named Granted"), log);
        assertEquals(List.of(), results);
    }

    @Test
    void annotationsStillDecideHowASealedInterfaceIsRead() {
        assertEquals("", ask("n1", Shape.class, "'type': 'ballot_ok', 'kind': 'Circle', 'radius': 2"));
        assertEquals("", ask("n1", Term.class, "'type': 'ballot_ok', 'term': 3"));
        assertEquals(List.of(new Circle(2), new Numbered(3)), results);
    }

    @Test
    void anotherRecordThrowsAtTheLineOfTheCall() {
        String log = ask("n1", Granted.class, "'type': 'granted', 'term': 1", "'type': 'denied', 'term': 2");
        assertTrue(
                log.matches("(?s).*RepliesTest.java:\\d+: .*the reply is Denied, not Granted.*sealed interface.*"),
                log);
        assertEquals(List.of(new Granted(1)), results);
    }

    static class Accepted {
        public long term;
    }

    @Test
    void aPlainClassIsCheckedLikeARecord() {
        String log = ask("n1", Accepted.class, "'type': 'accepted', 'term': 1", "'type': 'denied', 'term': 2");
        assertTrue(log.contains("the reply is Denied, not Accepted"), log);
        assertEquals(1, results.size());
    }

    @Test
    void aTypeThatIsMeantForAnyReplyIsNoMistake() {
        record AnyVote(String type, long term) {}
        for (Class<?> type : List.of(JsonNode.class, Map.class, Object.class, AnyVote.class)) {
            assertEquals("", ask("n1", type, "'type': 'denied', 'term': 2"));
        }
        assertEquals(new AnyVote("denied", 2), results.getLast());
    }

    @Test
    void theReplyOfAServiceMayBeReadAsAnyRecord() {
        record Stored(long value) {}
        assertEquals("", ask("lin-kv", Stored.class, "'type': 'read_ok', 'value': 2"));
        assertEquals(List.of(new Stored(2)), results);
    }
}
