import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.net.StdoutLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is wrong with a line on stdout is said so exactly that its sender can be found in the code. */
class StdoutLineTest {

    private static final String MESSAGE = "{\"src\": \"n0\", \"dest\": \"c0\", \"body\": {}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            {"src": null, "dest": "n1", "body": {}} | whose src is null (a node learns its id from init)
            {"dest": "n1", "body": {}}              | whose src is missing (a node learns its id from init)
            {"src": "n0", "body": {}}               | whose dest is missing
            {"src": "n0", "dest": null, "body": {}} | whose dest is null
            {"src": "n0", "dest": 1, "body": {}}    | whose dest is not a string
            """)
    void aMessageWithoutBothEndsIsWrong(String line, String mistake) {
        assertEquals("it sent a message " + mistake, StdoutLine.parse(line).mistake().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            {'src': 'n0', 'dest': 'c0'} | a line on stdout that is not JSON (JSON needs double quotes)
            {"src": "n0", "{"src": "n0" | a line on stdout that is not JSON (do two threads print at once?)
            {"src": "say "hi"", "dest"  | a line on stdout that is not JSON (from its character 15 on)
            got a request               | a line on stdout that is not JSON (diagnostics belong on stderr)
            \uFEFF{"src": "n0"}         | a line on stdout that is not JSON (remove its byte-order mark)
            """)
    void whatIsNotJsonIsToldByWhatItLooksLike(String line, String mistake) {
        assertEquals("it printed " + mistake, StdoutLine.parse(line).mistake().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "{\"src\": \"n0\", \"dest\": \"c"})
    void anUnfinishedMessageIsToldWhatEndsALine(String line) {
        assertEquals("it printed the start of a message on stdout without its end (a message is one line, without CR "
                + "or LF)", StdoutLine.parse(line).mistake().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \t", MESSAGE, " junk", "}"})
    void moreThanWhiteSpaceAfterAMessageIsSomethingThatNobodyReads(String rest) {
        assertEquals(!rest.isBlank(), StdoutLine.parse(MESSAGE + rest).goesOn());
    }

    @Test
    void aLineBeyondALimitIsToldTheLimit() {
        assertNull(withValue("7".repeat(1_000)).mistake());
        assertEquals("it printed JSON on stdout that is too large to read: "
                + "number value length (1001) exceeds the maximum allowed (1000)",
                withValue("7".repeat(1_001)).mistake().toString());
        assertEquals("it printed JSON on stdout that is too large to read: "
                + "document nesting depth (1001) exceeds the maximum allowed (1000)",
                withValue("[".repeat(200_000) + "]".repeat(200_000)).mistake().toString());
        assertTrue(withValue("{\"" + "k".repeat(50_001) + "\": 1}").mistake().toString().endsWith("(50000)"));
    }

    private static StdoutLine withValue(String json) {
        return StdoutLine.parse(MESSAGE.replace("{}", "{\"value\": " + json + "}"));
    }
}
