import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.Json;
import bench.net.Body;
import bench.net.BodyFactory;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Jackson is the oracle: a body has the text that it writes, and the tree that it reads from that text. */
class BodyFactoryTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final List<String> TEXTS = List.of("", "a", "b c", "</~", "type", "é", "\"", "\\", "\n", "\u007f");
    private static final List<Object> SCALARS =
            Arrays.asList(
                    null,
                    true,
                    0,
                    -1,
                    5L,
                    (short) 5,
                    1L << 31,
                    -(1L << 31),
                    Long.MIN_VALUE,
                    Integer.MAX_VALUE,
                    1.0,
                    0.1f,
                    BigInteger.TWO,
                    BigDecimal.TEN,
                    new byte[] {1});

    private final BodyFactory bodies = new BodyFactory();
    private final RandomGenerator random = new SplittableRandom(1);

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Object value(int depth) {
        return switch (random.nextInt(depth == 0 ? 2 : 4)) {
            case 0 -> oneOf(SCALARS);
            case 1 -> oneOf(TEXTS);
            case 2 -> Stream.generate(() -> value(depth - 1)).limit(random.nextInt(3)).toList();
            default -> Collections.singletonMap(oneOf(TEXTS), value(depth - 1));
        };
    }

    @Test
    void aBodyIsAsIfItHadBeenWrittenAndParsed() {
        int plain = 0;
        for (int i = 0; i < 5_000; i++) {
            ObjectNode tree = JSON.valueToTree(Collections.singletonMap("value", value(3)));
            if (bodies.ofPlain(tree).orElse(null) instanceof Body body) {
                plain++;
                assertEquals(Json.text(tree), body.text());
                assertEquals(JSON.readTree(body.text()), body.json());
            }
        }
        assertTrue(plain > 1_000, plain + " were plain");
    }

    @Test
    void neitherTheSenderNorAnEarlierReceiverCanChangeIt() {
        ObjectNode sent = (ObjectNode) JSON.readTree("{\"values\":[1]}");
        Body once = bodies.ofPlain(sent).orElseThrow();
        Body duplicated = bodies.ofPlain(sent).orElseThrow();
        sent.withArray("values").add(2);
        Optional.ofNullable(duplicated.takeSpareTree()).ifPresent(tree -> tree.withArray("values").add(3));

        assertNull(duplicated.takeSpareTree());
        assertEquals("{\"values\":[1]}", duplicated.json().toString());
        assertEquals("{\"values\":[1]}", once.json().toString());
    }

    @Test
    void aRepeatedBodySharesItsTextButNotItsTree() {
        ObjectNode sent = JSON.valueToTree(Map.of("values", List.of(1L)));
        List<Body> copies = Stream.generate(() -> bodies.ofPlain(sent).orElseThrow()).limit(4).toList();
        for (Body body : copies) {
            assertSame(copies.getFirst().text(), body.text());
            assertEquals(JSON.readTree("{\"values\":[1]}"), body.json());
            body.json().withArray("values").add(2);
        }
    }

    @Test
    void aSimilarBodyIsNotTakenForARepetition() {
        List<String> texts =
                Stream.of(
                                "{'a':[1],'b':[1]}",
                                "{'b':[1],'a':[1]}",
                                "{'a':[1]}",
                                "{'a':[1,1]}",
                                "{'a':[4294967297]}",
                                "{'a':['1']}",
                                "{'a':[[1]]}",
                                "{'a':[]}",
                                "{'a':{}}",
                                "{'a':null}")
                        .map(text -> text.replace('\'', '"'))
                        .toList();
        for (String repeated : texts) {
            for (String next : texts) {
                for (String text : List.of(repeated, repeated, next)) {
                    assertEquals(text, bodies.ofPlain((ObjectNode) JSON.readTree(text)).orElseThrow().text());
                }
            }
        }
    }

    @Test
    void whatAParserMayRefuseIsLeftToIt() {
        ObjectNode deep = (ObjectNode) JSON.readTree("{\"a\":" + "[".repeat(200) + "]".repeat(200) + "}");
        assertEquals(Optional.empty(), bodies.ofPlain(deep));
        assertEquals(Optional.empty(), bodies.ofPlain(JSON.createObjectNode().put("a".repeat(60_000), 1)));
    }
}
