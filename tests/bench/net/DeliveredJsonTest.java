import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.format.JournalFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Whatever valid JSON a node sends, the bench delivers and stores what Jackson would make of it. */
class DeliveredJsonTest {

    private static final int MESSAGES = 300;
    private static final List<String> STRINGS =
            Stream.of(
                            "", "a", "a b", "body", "},:[", "\\\"", "\\\\", "\\/", "\\n", "\\u0000", "\\u0061", "\177",
                            "é€😀")
                    .map(text -> '"' + text + '"')
                    .toList();
    private static final List<String> LITERALS =
            List.of(
                    "null",
                    "true",
                    "false",
                    "0",
                    "-0",
                    "-7",
                    "2147483648",
                    "9223372036854775807",
                    "9223372036854775808",
                    "-9223372036854775808",
                    "18446744073709551617",
                    "1.50",
                    "-0.0",
                    "1E3",
                    "1e400");

    private final List<JsonNode> expected = new ArrayList<>();
    private RandomGenerator random;

    @ParameterizedTest
    @ValueSource(strings = {"n0", "lin-kv", "seq-kv"})
    void everyLineIsValidAndUnchanged(String dest) throws IOException {
        random = new SplittableRandom(dest.hashCode());
        List<JsonNode> delivered = new ArrayList<>();
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (JournalFile.Writer journal = new JournalFile.Writer(stored)) {
            FakeNode.run(
                    "-w echo --node-count 1 --rate 20 --time-limit 2",
                    journal,
                    () ->
                            (node, message) -> {
                                switch (FakeNode.type(message)) {
                                    case "init" -> IntStream.range(0, MESSAGES).forEach(_ -> sendValue(node, dest));
                                    case "echo" ->
                                            print(
                                                    node,
                                                    message.get("src").asString(),
                                                    "{\"type\":\"echo_ok\",\"in_reply_to\":%s,\"echo\":%s}"
                                                            .formatted(message.at("/body/msg_id"), value(2)));
                                    default -> delivered.add(message.get("body"));
                                }
                            });
        }
        assertEquals(expected, delivered);
        assertEquals(
                expected,
                stored.toString(StandardCharsets.UTF_8)
                        .lines()
                        .map(FakeNode.JSON::readTree)
                        .filter(event ->
                                event.has("body")
                                        && event.get("src").asString().equals(dest)
                                        && event.get("dest").asString().equals("n0"))
                        .map(event -> event.get("body"))
                        .toList());
    }

    /** Sends a value to the node itself, or writes it to a service and reads it back. */
    private void sendValue(FakeNode node, String dest) {
        String id = random.nextBoolean() ? "" : ",\"msg_id\":" + value(1);
        String write = "{\"type\":\"write\",\"key\":1,\"value\":" + value(3) + id + "}";
        print(node, dest, write);
        JsonNode sent = FakeNode.JSON.readTree(FakeNode.JSON.readTree(write).toString());
        if (dest.equals(node.id())) {
            expected.add(sent);
        } else {
            print(node, dest, "{\"type\":\"read\",\"key\":1" + id + "}");
            ObjectNode reply = FakeNode.JSON.createObjectNode().set("in_reply_to", sent.get("msg_id"));
            expected.add(reply.deepCopy().put("type", "write_ok"));
            expected.add(reply.put("type", "read_ok").set("value", sent.get("value")));
        }
    }

    private static void print(FakeNode node, String dest, String body) {
        node.print("{\"src\":\"n0\",\"dest\":\"" + dest + "\",\"body\":" + body + "}");
    }

    private String value(int depth) {
        return oneOf(List.of("", "", "", " ", " ", "\t"))
                + switch (random.nextInt(depth == 0 ? 2 : 4)) {
                    case 0 -> oneOf(STRINGS);
                    case 1 -> oneOf(LITERALS);
                    case 2 -> "[" + several(() -> value(depth - 1)) + "]";
                    default -> "{" + several(() -> oneOf(STRINGS) + ":" + value(depth - 1)) + "}";
                };
    }

    private String several(Supplier<String> item) {
        return Stream.generate(item).limit(random.nextInt(4)).collect(Collectors.joining(","));
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
