import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;
import org.junit.jupiter.api.Test;

/** Values are shown in the nodes' notation. */
class JsonTest {

    @Test
    void typesCanBeTold() {
        assertEquals("[1,\"1\",1.0,null,true,\"w\"]",
                Json.write(Arrays.asList(1L, "1", 1.0, null, true, Keyword.of("w"))));
        assertEquals("{\"echo\":\"a \\\"b\\\"\"}", Json.write(Map.of(Keyword.of("echo"), "a \"b\"")));
    }

    @Test
    void aNumberThatIsTooLargeIsATextBecauseJsonHasNoInfinity() {
        assertEquals("[\"Infinity\",\"-Infinity\"]",
                Json.write(List.of(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY)));
    }

    @Test
    void onlyUnprintableCharactersAreEscaped() {
        assertEquals("\"é😀 \\u001b\\u009b\\ud800\"", Json.write("é😀 \033\233\ud800"));
    }

    @Test
    void anOperationHasItsFields() {
        assertEquals("{\"index\":2,\"time\":5,\"type\":\"ok\",\"process\":0,\"f\":\"add\",\"value\":7}",
                Json.write(new Op(2, 5, Op.Type.OK, 0, "add", 7L, null, List.of())));
    }
}
