import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.PlainJsonReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Jackson is the oracle: whatever line the reader takes, Jackson takes too, and reads and writes in the same way. */
class PlainJsonReaderTest {

    private static final String LINE =
            """
            {"src":"n0","body":{"a":[0,-1,2147483648,[],{}],"b":{"a":null,"body":{}},"c":[true,false,""]},"id":10,\
            "long":-9223372036854775807}\
            """;
    private static final String EDITS = "{}[]\":,-+.e0019 \t\\/abcnu\u007fé";

    @ParameterizedTest
    @ValueSource(strings = {LINE, "{\"src\": \"n0\", \"body\": {\"a\": [1, -2147483648]}}", "{\"body\":[]}"})
    void usualLinesArePlain(String line) {
        assertTrue(isReadAsJacksonReadsIt(line));
    }

    @Test
    void theBodyIsKeptAsCompactText() {
        assertEquals("{\"a\":1}", PlainJsonReader.readEnvelope("{\"body\":{\"a\":1},\"id\":1}").orElseThrow().body());
        assertEquals("{\"a b\":1}", PlainJsonReader.readEnvelope("{\"body\": {\"a b\": 1}}").orElseThrow().body());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":1,\"a\":2}",
                "{\"a\":-0}",
                "{\"a\":1.0}",
                "{\"a\":9223372036854775808}",
                "{}{}",
                "{\"body\":{},\"body\":{}}",
                "{\"body\":{},\"body\":1}",
                "{\"body\":1,\"body\":{}}",
                "{}\u0000",
                "{}é"
            })
    void otherLinesAreLeftToJackson(String line) {
        assertEquals(Optional.empty(), PlainJsonReader.read(line));
        assertEquals(Optional.empty(), PlainJsonReader.readEnvelope(line));
        assertEquals(Optional.empty(), PlainJsonReader.readEnvelope("{\"body\":" + line + "}"));
    }

    @Test
    void noChangeToALineMakesThemDisagree() {
        RandomGenerator random = new SplittableRandom(1);
        int plain = 0;
        for (int i = 0; i < 50_000; i++) {
            StringBuilder line = new StringBuilder(LINE);
            for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
                int at = random.nextInt(line.length());
                int choice = random.nextInt(EDITS.length());
                line.replace(at, at + random.nextInt(2), EDITS.substring(choice, choice + random.nextInt(2)));
            }
            plain += isReadAsJacksonReadsIt(line.toString()) ? 1 : 0;
        }
        assertTrue(plain > 5_000, plain + " were plain");
    }

    /** Fails if the reader takes the line, but differs from Jackson. */
    private static boolean isReadAsJacksonReadsIt(String line) {
        Optional<ObjectNode> read = PlainJsonReader.read(line);
        assertEquals(read.isPresent(), PlainJsonReader.readEnvelope(line).isPresent(), line);
        read.ifPresent(plain -> {
            ObjectNode expected = (ObjectNode) JsonMapper.shared().readTree(line);
            assertEquals(expected, plain, line);
            String body = expected.path("body").isObject() ? expected.remove("body").toString() : null;
            assertEquals(new PlainJsonReader.Envelope(expected, body), PlainJsonReader.readEnvelope(line).get(), line);
        });
        return read.isPresent();
    }
}
