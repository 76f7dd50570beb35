import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.format.MessageText;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Jackson is the oracle: a node must get the same bytes as if Jackson had written them. */
class MessageTextTest {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String CHARACTERS = "az09 /<\"\\\n\t\b\0\u007f\u009fé€\ud83d\ude00";

    private final RandomGenerator random = new SplittableRandom(1);

    @Test
    void anyValueIsWrittenAsJacksonWritesIt() {
        for (int i = 0; i < 2_000; i++) {
            JsonNode value = value(3);
            assertEquals(value.toString(), MessageText.of(value));
        }
    }

    private JsonNode value(int depth) {
        return switch (random.nextInt(depth == 0 ? 8 : 12)) {
            case 0 -> NODES.numberNode(random.nextInt());
            case 1 -> NODES.numberNode(random.nextLong());
            case 2 -> NODES.numberNode(Double.longBitsToDouble(random.nextLong()));
            case 3 -> NODES.numberNode(BigInteger.valueOf(random.nextLong()).pow(3));
            case 4 -> NODES.booleanNode(random.nextBoolean());
            case 5 -> NODES.nullNode();
            case 6 -> NODES.pojoNode(random.nextLong());
            case 7 -> NODES.stringNode(text());
            case 8, 9 -> {
                ArrayNode array = NODES.arrayNode();
                IntStream.range(0, random.nextInt(4)).forEach(_ -> array.add(value(depth - 1)));
                yield array;
            }
            default -> {
                ObjectNode object = NODES.objectNode();
                IntStream.range(0, random.nextInt(4)).forEach(_ -> object.set(text(), value(depth - 1)));
                yield object;
            }
        };
    }

    private String text() {
        return random.ints(random.nextInt(4), 0, CHARACTERS.length())
                .mapToObj(i -> CHARACTERS.substring(i, i + 1)).collect(Collectors.joining());
    }
}
