import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** A request must not get both a success and a definite error, unless the network has duplicated a message. */
class ContradictoryReplyCheckerTest {

    private static final String ANOMALY = "contradictory-replies";
    private static final String TEST = "-w unique-ids --time-limit 10 --rate 5 --node-count 2";

    /** Returns the reply {@code ok}, or the error with this code. */
    private static String reply(String word, ObjectNode request) {
        return word.equals("ok")
                ? "{'type': 'generate_ok', 'id': " + request.get("id") + "}"
                : "{'type': 'error', 'code': " + word + "}";
    }

    @ParameterizedTest
    @CsvSource({"ok 11, true", "22 ok, true", "ok 0 30, true", "ok ok, false", "ok 13, false", "11 14, false"})
    void onlyASuccessAndADefiniteErrorContradictEachOther(String replies, boolean fails) {
        AtomicInteger requests = new AtomicInteger();
        FakeNode.Behaviour repliesOddlyOnce =
                (node, message) -> {
                    if (FakeNode.type(message).equals("generate")) {
                        String words = requests.incrementAndGet() == 7 ? replies : "ok";
                        Stream.of(words.split(" ")).forEach(word -> node.reply(message, reply(word, message)));
                    }
                };

        RunResult run = FakeNode.run(TEST, () -> repliesOddlyOnce).outcome();

        assertEquals(fails ? "invalid: " + ANOMALY : "valid", run.reason().toString());
        assertEquals(fails, !StricterCheck.notes(run).isEmpty(), "upstream Maelstrom accepts such a node");
        assertTrue(run.findings().stream().anyMatch(finding -> finding.is(Code.SECOND_REPLY)));
    }

    @Test
    void aForwardedRequestThatArrivesTwiceMayBeRefusedTheSecondTime() {
        Set<String> served = new HashSet<>();
        FakeNode.Behaviour forwardsToN0 =
                (node, message) -> {
                    if (FakeNode.type(message).equals("generate")) {
                        node.send(
                                node.id().equals("n0") ? "n1" : "n0", "{'type': 'serve', 'request': " + message + "}");
                    } else if (message.at("/body/request") instanceof ObjectNode request) {
                        node.reply(request, reply(served.add(request.toString()) ? "ok" : "14", request));
                    }
                };

        RunResult run = FakeNode.run(TEST + " --nemesis duplicate", () -> forwardsToN0).outcome();

        assertTrue(run.findings().stream().anyMatch(finding -> finding.is(Code.SECOND_REPLY)));
        assertFalse(run.reason().anomalies().contains(ANOMALY), run.reason()::toString);
    }
}
