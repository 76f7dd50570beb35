import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.PastedLines;
import bench.scenario.ScenarioFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Texts from any editor are read, and typographic characters are named. */
@Tag("quick")
class LenientTextTest {

    private static final String TEXT = "# Größe\ntest -w broadcast --nodes n0,n1\n----\n1 s  n0 broadcast 1\n";

    @TempDir Path folder;

    private String read(String text, String charset) throws IOException {
        return LenientText.read(Files.write(folder.resolve("x"), text.getBytes(charset)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncoding(String charset) throws IOException {
        assertEquals(TEXT, read("\uFEFF" + TEXT, charset));
    }

    /** A guess takes these for Thai, and for Chinese in an encoding that Java lacks. */
    @ParameterizedTest
    @ValueSource(strings = {"ça va", "§ 1", "~{~a~}"})
    void aTextWithoutAMarkIsUtf8(String text) throws IOException {
        assertEquals(text, read(text, "UTF-8"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Grüße", "ação", "a\u00a0b"})
    void windows1252IsRefusedInAStepButNotInAComment(String word) throws IOException {
        String scenario = "# %1$s\ntest -w echo\n----\n1 s  n0 echo \"%2$s\" # %1$s\n";
        String inComments = read(scenario.formatted(word, "plain"), "windows-1252");
        assertEquals(1, ScenarioFile.parse("x", inComments).steps().size());

        String inStep = read(scenario.formatted("plain", word), "windows-1252");
        String message = assertThrows(LenientText.Unreadable.class, () -> ScenarioFile.parse("x", inStep)).getMessage();
        assertTrue(message.startsWith("x, line 4: a character is not in UTF-8"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAMarkIsNamed(String charset) {
        String message = assertThrows(LenientText.Unreadable.class, () -> read(TEXT, charset)).getMessage();
        assertTrue(message.endsWith("UTF-16 without a byte-order mark: save it as UTF-8"), message);
    }

    @Test
    void aMarkOfAnEncodingThatJavaLacksCountsAsBinary() {
        assertEquals("\uFFFD\uFFFD\0\0a", LenientText.decode(new byte[] {(byte) 0xFE, (byte) 0xFF, 0, 0, 'a'}));
    }

    @Test
    void aFileOfTheBenchIsUtf8() throws IOException {
        String text = "\u001B[32m\"öc\"";
        assertEquals(text, LenientText.readUtf8(Files.writeString(folder.resolve("results.edn"), text)));
    }

    @Test
    void theHeadOfABinaryFileHasReplacementCharacters() throws IOException {
        Path file = Files.write(folder.resolve("x"), new byte[] {(byte) 0xFE, (byte) 0xFF, 0, 0, 'a', 'b'});
        assertEquals("\uFFFD\uFFFD\0\0a", LenientText.head(file, 5));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    –w echo                 | U+2013 (en dash) is a typographic dash
                    --node‑count 1          | U+2011
                    --rate −1               | U+2212
                    --bin “jbang a.java”    | U+201C (left double quotation mark) is a typographic quotation mark
                    „so“                    | U+201E
                    "a – “b”\u00a0c" —d     | U+2014
                    a\u00a0b                | U+00A0 (no-break space) is a typographic space
                    a\u200bb                | U+200B
                    n0 → n1                 | U+2192 (rightwards arrow) is a typographic arrow: type ->
                    """)
    void aTypographicCharacterIsNamed(String line, String description) {
        String found = PastedLines.findTypographic(line).orElseThrow();
        assertTrue(found.startsWith(description), found);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-w echo", "Größe", "'a – b'", "\"a \\\" “b”\u00a0\""})
    void lettersAndQuotedTextAreNotTypographic(String line) {
        assertEquals(Optional.empty(), PastedLines.findTypographic(line));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            nullValues = "-",
            textBlock =
                    """
                    a 2 # the second  | a 2
                    a 2 ; the second  | a 2
                    a 2 //            | a 2
                    a "x # y" # z     | a "x # y"
                    a -> b #3         | a -> b #3
                    a #{1 2}          | a #{1 2}
                    a http://b        | a http://b
                    """)
    void aCommentStandsBehindABlankAndOutsideOfQuotes(String line, String rest) {
        assertEquals(rest, PastedLines.withoutComment(line));
    }

    @Test
    void aMistakeInJsonHasItsLine() {
        var mistake = assertThrows(JacksonException.class, () -> JsonMapper.shared().readTree("{\n shell: 1}"));
        String message = new LenientText.Unreadable("x.json", mistake).getMessage();
        assertEquals("x.json, line 2: " + mistake.getOriginalMessage(), message);
    }

    /** A shell splits words at plain blanks only, and Java tells only plain dashes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    –w             | '–w': U+2013 (en dash)
                    -–bin          | '-–bin': U+2013
                    —bin           | '—bin': U+2014
                    −1             | '−1': U+2212
                    a.java”        | 'a.java”': U+201D
                    --rate\u00a05  | '--rate\u00a05': U+00A0
                    ec\u200bho     | 'ec\u200bho': U+200B
                    \uFFFDbin      | '\uFFFDbin': U+FFFD stands for
                    `5\r`          | '5' ends with a carriage return
                    ` `            | One argument is only a space
                    """)
    void aWordThatAShellMisunderstandsIsExplained(String word, String reason) {
        String said = PastedLines.findMisreadArgument(List.of("test", word)).orElseThrow();
        assertTrue(said.startsWith(reason), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-w", "--bin=a b", "Größe", "a – b", "-"})
    void anOrdinaryWordNeedsNoExplanation(String word) {
        assertEquals(Optional.empty(), PastedLines.findMisreadArgument(List.of("test", word)));
    }
}
