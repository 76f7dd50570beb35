import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Commands show what a run has cost, and which lines of the node are responsible. Most tests write a broadcast node
 * that wastes messages or time in one way. They check the numbers in its JSON profile, and that the screen shows them.
 */
class ProfileTest {

    /** A broadcast node without its gossip. The placeholders are the helper's path and a test's handlers. */
    private static final String NODE =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s

            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record Copy(Set<Long> values) {}
            record CopyOk() {}

            Set<Long> seen = new TreeSet<>();

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(seen));
            %s
                });
            }
            """;

    /** Four nodes, whose round trips take 200 ms. Each test adds the limit that its node misses. */
    private static final String TEST =
            "test -w broadcast --bin node.java --node-count 4 --time-limit 5 --rate 20 --latency 100 --seed 1";

    private static final int VALID = 0;
    private static final int INVALID = 1;

    @TempDir private Path folder;

    @Tag("slow")
    @Test
    void aTimeoutThatIsTooShortShowsAsRepeatsAndLateReplies() throws IOException {
        writeNode(
                """
                node.on(Broadcast.class, request -> {
                    seen.add(request.message());
                    node.peers().forEach(peer -> node.after(0, () -> {
                        for (int attempt = 0; attempt < 2; attempt++) {
                            try {
                                node.rpc(peer, new Copy(Set.of(request.message())), CopyOk.class, 120);
                                return;
                            } catch (Maelstrom.RpcError timeout) {
                                // tries again
                            }
                        }
                    }));
                    return new BroadcastOk();
                });
                node.on(Copy.class, copy -> {
                    seen.addAll(copy.values());
                    return new CopyOk();
                });
                """);
        int rpcLine = lineOf("node.rpc(");
        int replyLine = lineOf("return new CopyOk()");

        JsonResult result = run(INVALID, TEST + " --max-msgs-per-op 3");

        JsonNode copies = rowSentAt(result, rpcLine);
        assertEquals(0.5, shareOfMessages(copies, "repeated"), "each copy is sent twice");
        assertEquals(0.5, shareOfSample(copies, "useless"), 0.1, "the second copy changes nothing");
        JsonNode replies = rowSentAt(result, replyLine);
        assertEquals(0.5, shareOfMessages(replies, "after-retry"), "the first reply comes after the second copy");
        assertEquals(1, shareOfSample(replies, "timed-out"), "no reply comes in time");

        assertShows(result, "copy node.java:%d 50 %% repeat the body of an earlier one".formatted(rpcLine));
        assertShows(result, "% of a sample of " + sampleSize(copies, "useless") + " changed nothing");
        assertShows(
                result,
                "copy_ok node.java:%d 100 %% of a sample of %d came after their timeout"
                        .formatted(replyLine, sampleSize(replies, "timed-out")));
        assertShows(result, rpcLine + " | node.rpc(peer");
    }

    @Test
    void eachLineThatSendsATypeHasItsRow() throws IOException {
        writeNode(
                """
                node.on(Broadcast.class, request -> {
                    seen.add(request.message());
                    node.peers().forEach(peer -> node.send(peer, new Copy(Set.of(request.message()))));
                    return new BroadcastOk();
                });
                node.hear(Copy.class, (copy, _) -> {
                    if (seen.addAll(copy.values())) {
                        node.peers().forEach(peer -> node.send(peer, copy));
                    }
                });
                """);
        int sendLine = lineOf("node.send(peer, new Copy");
        int forwardLine = lineOf("node.send(peer, copy)");

        JsonResult result = run(INVALID, TEST + " --max-msgs-per-op 1");

        JsonNode forwarded = rowSentAt(result, forwardLine);
        assertEquals(3, rowSentAt(result, sendLine).requiredAt("/per-request/broadcast").asDouble());
        assertEquals(9, forwarded.requiredAt("/per-request/broadcast").asDouble());
        assertEquals(1, shareOfSample(forwarded, "useless"), "every node already has a forwarded value");

        assertShows(result, "copy node.java:%d 3 per broadcast".formatted(sendLine));
        assertShows(
                result,
                "copy node.java:%d 100 %% of a sample of %d changed nothing 9 per broadcast"
                        .formatted(forwardLine, sampleSize(forwarded, "useless")));
    }

    /** Half of the beats change nothing. A sample would say none or all, depending on the node that it is from. */
    @Test
    void neitherAHubNorALeafIsASampleOfBoth() throws IOException {
        writeNode(
                """
                boolean isHub = node.id().equals("n0");
                List<String> neighbours = isHub ? node.peers() : List.of("n0");
                node.on(Broadcast.class, request -> {
                    seen.add(request.message());
                    node.peers().forEach(peer -> node.send(peer, new Copy(Set.of(request.message()))));
                    return new BroadcastOk();
                });
                node.hear(Copy.class, (copy, _) -> seen.addAll(copy.values()));
                record Beat() {}
                int[] beats = {0};
                node.hear(Beat.class, (_, _) -> beats[0] += isHub ? 0 : 1);
                node.every(100, () -> neighbours.forEach(each -> node.send(each, new Beat())));
                """);

        JsonResult result = run(INVALID, TEST + " --max-msgs-per-op 1");

        assertEquals(0, sampleSize(rowSentAt(result, lineOf("new Beat()")), "useless"));
        assertEquals(0, shareOfSample(rowSentAt(result, lineOf("new Copy(")), "useless"), "all nodes get copies alike");
    }

    @Test
    void aSlowValueShowsWhereItWaited() throws IOException {
        writeNode(
                """
                node.on(Broadcast.class, request -> {
                    seen.add(request.message());
                    node.send("n0", new Copy(Set.of(request.message())));
                    return new BroadcastOk();
                });
                node.hear(Copy.class, (copy, _) -> seen.addAll(copy.values()));
                if (node.id().equals("n0")) {
                    node.every(900, () -> node.peers().forEach(peer -> node.send(peer, new Copy(seen))));
                }
                """);

        JsonResult result = run(INVALID, TEST + " --max-latency 500");

        // The slowest value just misses a tick of the hub, and so waits there for most of the 900 ms.
        assertShowsMatch(result, "reached the last node in 2 hops: it waited 8\\d\\d ms, and travelled 20\\d ms");
        // A hop's row has its time, how long the value waited and travelled, the link, and the message with its line.
        String toHub = "[\\d.]+ 0 100 n\\d → n0 copy node.java:" + lineOf("node.send(\"n0\"");
        String fromHub = "[\\d.]+ 8\\d\\d 100 n0 → n\\d copy node.java:" + lineOf("node.every(900");
        assertShowsMatch(result, toHub + " " + fromHub);
    }

    @Tag("slow")
    @Test
    void aStormEndsWithItsProfile() throws IOException {
        writeNode(
                """
                node.on(Broadcast.class, request -> {
                    seen.add(request.message());
                    node.send(node.peers().getFirst(), new Copy(Set.of(request.message())));
                    return new BroadcastOk();
                });
                node.hear(Copy.class, (copy, from) -> node.send(from, copy));
                """);

        JsonResult result = run(INVALID, "challenge 3b node.java --once");

        assertShows(result, "at node.java:" + lineOf("node.send(from, copy)"));
        assertShowsMatch(
                result, "copy 99 % repeat the body of an earlier one;? 100 % of a sample of \\d+ changed nothing");
    }

    /** The replay for source lines sees only the start of the run, where another line sends the same type of reply. */
    @Tag("slow")
    @Test
    void aStormThatBeginsLateDoesNotGetTheLinesOfTheStart() throws IOException {
        writeNode(
                """
                record Offer() {}
                record Taken(boolean yes) {}
                int[] offers = {0};
                node.on(Broadcast.class, _ -> new BroadcastOk());
                node.on(Offer.class, _ -> {
                    if (offers[0]++ < 600) {
                        return new Taken(true);
                    }
                    return new Taken(false);
                });
                if (node.id().equals("n0")) {
                    node.every(2, () -> {
                        while (!node.rpc("n1", new Offer(), Taken.class).yes()) {
                            // offers again at once
                        }
                    });
                }
                """);

        JsonResult result = run(INVALID, "challenge 3b node.java --once --seed 1");

        assertShowsMatch(result, "got the same reply: \\S+\"yes\":false");
        assertShowsMatch(result, "One of those requests: \\S+offer");
        assertDoesNotShow(result, "node.java:" + lineOf("new Taken(true)"));
    }

    @Tag("slow")
    @Test
    void aLevelAboutCostIsComparedWithEarlierRunsAndOthersStayShort() throws IOException {
        Path kafka = Shell.home().resolve("kafka.java");
        JsonResult ordinaryLevel = run(VALID, "challenge 5b " + kafka + " --once");
        assertDoesNotShow(ordinaryLevel, "sent at");

        JsonResult firstTry = run(VALID, "challenge 5c " + kafka + " --once");
        assertShowsMatch(firstTry, "this run 5b server messages per operation [\\d.]+ [\\d.]+ bytes");
        assertShows(firstTry, "failed compare-and-sets");
        assertShows(firstTry, "poll, worst");
        assertShows(firstTry, "lag of polls, median");
        assertShowsMatch(firstTry, "kafka.java:\\d+");

        JsonResult secondTry = run(VALID, "challenge 5c " + kafka + " --once");
        assertShows(secondTry, "this run before 5b ");

        String copy = Files.readString(kafka).replace("lib/", Shell.home() + "/lib/");
        Files.writeString(folder.resolve("other.java"), copy);
        JsonResult otherProgram = run(VALID, "challenge 5c other.java --once");
        assertShows(otherProgram, "this run before (kafka.java) 5b (kafka.java) ");
    }

    private void writeNode(String handlers) throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        Files.writeString(folder.resolve("node.java"), NODE.formatted(helper, handlers));
    }

    /** Returns the number of the node's first line that contains this code. */
    private int lineOf(String code) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("node.java"));
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains(code)) {
                return i + 1;
            }
        }
        throw new AssertionError("The node has no line with " + code);
    }

    private JsonResult run(int expectedStatus, String command) {
        JsonResult result = JsonResult.run(folder, command.split(" "));
        assertEquals(expectedStatus, result.status(), result::toString);
        return result;
    }

    /** Returns the profile's row for the messages that this line of the node has sent. */
    private static JsonNode rowSentAt(JsonResult result, int line) {
        JsonNode rows = result.json().requiredAt("/profile/messages");
        return rows.valueStream()
                .filter(row -> row.at("/sent-at/0/line").asInt() == line)
                .findFirst()
                .orElseThrow(() -> new AssertionError("No row has the line " + line + ": " + rows));
    }

    /** Returns the share of a row's messages that a field counts, from 0 to 1. */
    private static double shareOfMessages(JsonNode row, String field) {
        return row.required(field).asDouble() / row.required("count").asDouble();
    }

    /** Returns the share that a field counts among those of a row's messages that were replayed, from 0 to 1. */
    private static double shareOfSample(JsonNode row, String field) {
        return row.required(field).required("count").asDouble() / sampleSize(row, field);
    }

    private static int sampleSize(JsonNode row, String field) {
        return row.required(field).required("sampled").asInt();
    }

    private static void assertShows(JsonResult result, String text) {
        assertTrue(screenOf(result).contains(text), () -> text + " is not in " + result);
    }

    private static void assertShowsMatch(JsonResult result, String pattern) {
        assertTrue(Pattern.compile(pattern).matcher(screenOf(result)).find(), () -> pattern + " is not in " + result);
    }

    private static void assertDoesNotShow(JsonResult result, String text) {
        assertFalse(screenOf(result).contains(text), () -> text + " is in " + result);
    }

    /** Returns the output as one line, so that the tests do not depend on the widths of columns. */
    private static String screenOf(JsonResult result) {
        return result.output().out().replaceAll("\\s+", " ");
    }
}
