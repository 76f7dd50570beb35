import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.testkit.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In-process nodes share the trees of their messages, and yet each sees what it would read from a line. */
class ScriptMessagesTest {

    private static final String SCRIPT =
            """
            import tools.jackson.databind.JsonNode;
            import tools.jackson.databind.node.ArrayNode;

            record Spread(List<JsonNode> values) {}
            record SpreadNumbers() {}
            record ChangeReply() {}
            record Seen() {}
            record Gossip(JsonNode value) {}
            record Plain(List<Object> values) {}
            record Fetch() {}
            record Fetched(List<Integer> values) {}
            record SpreadOk() {}
            record SpreadNumbersOk() {}
            record ChangeReplyOk() {}
            record SeenOk(List<String> seen) {}

            final List<String> seen = new ArrayList<>();

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Spread.class, request -> {
                        for (JsonNode value : request.values()) {
                            node.peers().forEach(peer -> node.send(peer, new Gossip(value)));
                        }
                        for (JsonNode value : request.values()) {
                            node.sendAll(node.peers(), new Gossip(value));
                        }
                        return new SpreadOk();
                    });
                    node.hear(Gossip.class, (gossip, _) -> {
                        seen.add(gossip.value().toString());
                        if (gossip.value() instanceof ArrayNode array) {
                            array.add("changed");
                        }
                    });
                    node.on(SpreadNumbers.class, _ -> {
                        node.send("n1", new Plain(List.of(5L, 1L << 40, 0.1f, BigInteger.TWO, Double.NaN)));
                        return new SpreadNumbersOk();
                    });
                    node.hear(Plain.class, (plain, _) ->
                            plain.values().forEach(value -> seen.add(value.getClass().getSimpleName() + " " + value)));
                    node.on(Fetch.class, _ -> new Fetched(List.of(1)));
                    node.on(ChangeReply.class, _ -> {
                        node.rpc("n1", new Fetch(), JsonNode.class).withArray("values").add(2);
                        return new ChangeReplyOk();
                    });
                    node.on(Seen.class, _ -> new SeenOk(seen));
                });
            }
            """;

    record Spread(List<Object> values) {}

    record SpreadNumbers() {}

    record ChangeReply() {}

    record Seen() {}

    record Fetched(List<Integer> values) {}

    record SeenOk(List<String> seen) {}

    @TempDir private static Path folder;
    private static Scripts scripts;
    private Cluster cluster;

    @BeforeAll
    static void compile() throws IOException {
        scripts = Scripts.compile("sharer", SCRIPT, folder);
    }

    @BeforeEach
    void start() {
        cluster = Cluster.of(folder.resolve("sharer.java"), scripts.script("sharer")).nodes(3).start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void noReceiverSeesWhatAnotherHasChanged() {
        cluster.request("n0", new Spread(List.of(List.of(1))));
        assertEquals(List.of("[1]", "[1]"), seenBy("n1"));
        assertEquals(List.of("[1]", "[1]"), seenBy("n2"));
    }

    @Test
    void aReplyThatAScriptChangesStaysAsItWasForTheBench() {
        cluster.request("n0", new ChangeReply());
        assertEquals(List.of(new Fetched(List.of(1))), cluster.messages(Fetched.class));
    }

    @Test
    void aSimilarBodyIsNotTakenForARepetition() {
        record Ab(int a, int b) {}
        record Ba(int b, int a) {}
        List<Object> values = List.of(new Ab(1, 1), new Ba(1, 1), List.of(1), List.of("1"), List.of(), Map.of());
        cluster.request("n0", new Spread(values));

        List<String> texts = List.of("{\"a\":1,\"b\":1}", "{\"b\":1,\"a\":1}", "[1]", "[\"1\"]", "[]", "{}");
        assertEquals(Stream.concat(texts.stream(), texts.stream()).toList(), seenBy("n1"));
    }

    @Test
    void numbersHaveTheTypesThatAParserGivesThem() {
        cluster.request("n0", new SpreadNumbers());
        assertEquals(List.of("Integer 5", "Long 1099511627776", "Double 0.1", "Integer 2", "String NaN"), seenBy("n1"));
    }

    private List<String> seenBy(String node) {
        cluster.advance(Duration.ofSeconds(1));
        return cluster.request(node, new Seen(), SeenOk.class).seen();
    }
}
