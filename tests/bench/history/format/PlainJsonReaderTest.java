import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.PlainJsonReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Jackson is the oracle: whatever line the reader takes, Jackson takes too, and reads and writes in the same way. */
class PlainJsonReaderTest {

    private static final String LINE = """
            {"src":"n0","body":{"a":[0,-1,2147483648,[],{}],"b":{"a":null,"body":{}},"c":[true,false,""]},"id":10}""";
    private static final String EDITS = "{}[]\":,-+.e0019 \t\\/abcnu\u007fé";

    @ParameterizedTest
    @ValueSource(strings = {LINE, "{\"src\": \"n0\", \"body\": {\"a\": [1, -2147483648]}}", "{\"body\":[]}"})
    void usualLinesArePlain(String line) {
        assertTrue(isReadAsJacksonReadsIt(line));
    }

    @Test
    void theBodyOfACompactLineIsKept() {
        assertEquals("{\"a\":1}", PlainJsonReader.read("{\"body\":{\"a\":1},\"id\":1}").orElseThrow().body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":1,\"a\":2}", "{\"a\":-0}", "{\"a\":1.0}", "{\"a\":9223372036854775808}", "{}{}"})
    void otherLinesAreLeftToJackson(String line) {
        assertEquals(Optional.empty(), PlainJsonReader.read(line));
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
        Optional<PlainJsonReader.Line> read = PlainJsonReader.read(line);
        read.ifPresent(plain -> {
            JsonNode expected = JsonMapper.shared().readTree(line);
            assertEquals(expected, plain.json(), line);
            assertTrue(plain.body() == null || plain.body().equals(expected.get("body").toString()), line);
        });
        return read.isPresent();
    }
}
