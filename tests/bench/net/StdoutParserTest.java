import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import module java.base;
import bench.net.StdoutLine;
import bench.net.StdoutParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gossip to many peers is parsed once, and no line means anything else for the line that came before it. */
class StdoutParserTest {

    private final StdoutParser parser = new StdoutParser();

    @ParameterizedTest
    @ValueSource(strings = {"{'src':'n0','dest':'DEST','body':BODY}", "{'body': BODY, 'dest': 'DEST', 'src': 'n0'}"})
    void linesThatDifferOnlyInTheirDestShareTheirBody(String form) {
        for (int values : List.of(1, 50_000)) { // Jackson reads a long line in parts
            String line = form.replace("BODY", "{'n1':[" + "1,".repeat(values) + "1]}").replace('\'', '"');
            StdoutLine first = parser.parse(line.replace("DEST", "n1"));
            StdoutLine second = parser.parse(line.replace("DEST", "n10"));

            assertEquals(StdoutLine.parse(line.replace("DEST", "n10")), second);
            assertSame(first.body(), second.body());
        }
    }

    @Test
    void eachLineIsReadAsIfItWereTheFirst() {
        List<String> forms =
                List.of(
                        "{'src':'n0','dest':'NAME','body':{'a':1}}",
                        "{'src':'n0','dest':'NAME','body':{'a':2}}",
                        "{'src':'n0','dest':'NAME','body':{'a':1}} more",
                        "{'src':'n1','dest':'NAME','body':{'a':1}}",
                        "{'src':'NAME','dest':'n1','body':{'a':1}}",
                        "{'src':'n0','dest':'n1','body':{'dest':'NAME'}}",
                        "{'src':'n0','dest':'NAME','body':{'a':1},'dest':'n1'}",
                        "{'src':'n0','dest':'NAME','body':1}");
        List<String> lines = new ArrayList<>();
        for (String form : forms) {
            for (String name : List.of("n1", "n22", "", "\\u006e1", "n\\'1", "n1\\", "n1','id':'x")) {
                lines.add(form.replace("NAME", name).replace('\'', '"'));
            }
        }

        for (String earlier : lines) {
            for (String line : lines) {
                parser.parse(earlier);
                assertEquals(StdoutLine.parse(line).toString(), parser.parse(line).toString(), "after " + earlier);
            }
        }
    }
}
