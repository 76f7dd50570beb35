import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.history.Body;
import bench.history.Header;
import bench.history.format.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Jackson is the oracle: a body has the text and the tree that the receiver of a line would get. */
class BodyTest {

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
                    Double.NaN,
                    new BigDecimal("1e400"),
                    BigInteger.TEN.pow(30),
                    BigInteger.TWO,
                    BigDecimal.TEN,
                    new byte[] {1});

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
        for (int i = 0; i < 5_000; i++) {
            ObjectNode sent = JSON.valueToTree(Collections.singletonMap("value", value(3)));
            String passedOn = Json.text(JSON.readTree(JSON.writeValueAsString(sent)));

            Body body = Body.of(sent);
            assertEquals(passedOn, body.text());
            assertEquals(JSON.readTree(passedOn), body.json());
        }
    }

    @Test
    void theSenderCannotChangeIt() {
        ObjectNode sent = (ObjectNode) JSON.readTree("{\"values\":[1]}");
        Body body = Body.of(sent);
        sent.withArray("values").add(2);
        assertEquals("{\"values\":[1]}", body.json().toString());
    }

    @Test
    void itsReadersShareOneTreeAndOneHeader() {
        Body body = Body.of("{\"type\":\"read\",\"msg_id\":3,\"in_reply_to\":null,\"key\":[1.5]}");
        assertSame(body.json(), body.json());
        assertSame(body.header(), body.header());
        assertEquals(new Header("read", "3", "", "", "[1.5]", true), body.header());
    }

    @Test
    void aTreeBeyondTheLimitsIsRefused() {
        StreamReadConstraints limits = StreamReadConstraints.builder().maxNestingDepth(2).maxNameLength(3).build();
        ObjectNode atLimits = (ObjectNode) JSON.readTree("{\"abc\":[]}");
        assertEquals(atLimits, Body.of(atLimits, limits).json());
        for (String beyond : List.of("{\"a\":[[]]}", "{\"a\":[{}]}", "{\"abcd\":1}")) {
            assertThrows(StreamConstraintsException.class, () -> Body.of((ObjectNode) JSON.readTree(beyond), limits));
        }
    }
}
