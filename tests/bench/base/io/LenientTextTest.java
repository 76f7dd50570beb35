import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.LenientText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Texts from any editor are read, or their encoding is named. */
@Tag("quick")
class LenientTextTest {

    private static final String TEXT = "Größe 5\nsecond line\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncoding(String charset) {
        assertEquals(TEXT, LenientText.decode("x", ("\uFEFF" + TEXT).getBytes(Charset.forName(charset))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void withoutAMarkTheZerosNameIt(String charset) {
        assertEquals(TEXT, LenientText.decode("x", TEXT.getBytes(Charset.forName(charset))));
    }

    @Test
    void anOlderEncodingIsNamedWithFileAndLine() {
        var unreadable =
                assertThrows(
                        LenientText.Unreadable.class,
                        () ->
                                LenientText.decode(
                                        "my.scenario", ("test\n" + TEXT).getBytes(Charset.forName("windows-1252"))));
        String message = unreadable.getMessage();
        assertTrue(message.matches("my.scenario, line 2: .*Windows-1252.*UTF-8.*"), message);
    }

    /** The dashes of options, blanks and quotation marks as web pages, mail and phones make them. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    –w echo —rate 5 –-nodes n1 | -w echo --rate 5 --nodes n1
                    --node‑count −1 – 5        | --node-count -1 -- 5
                    --bin “jbang a – b.java”   | --bin "jbang a – b.java"
                    ‘it is’ „so“ «and» so      | 'it is' "so" "and" so
                    "a – “b”\u00a0c" –d        | "a – “b”\u00a0c" -d
                    a\u00a0b\u2009c\u200b\ufeffd | a b cd
                    n0 → n1 –> n2              | n0 -> n1 -> n2
                    ———                        | ----
                    """)
    void whatATypographicCharacterStandsForIsRead(String typed, String meant) {
        assertEquals(meant, LenientText.plain(typed));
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
        assertEquals(rest, LenientText.withoutComment(line));
    }

    /** A parser's own words are for those who wrote it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            quoteCharacter = '`',
            textBlock =
                    """
                    {\\n  shell: 1}        > line 2: found shell: 1} where a name in double quotes is expected
                    {"a": 1\\n "b": 2}      > line 2: found "b": 2} where a comma or a closing bracket is expected
                    {"a" 1}                > line 1: found 1} where a colon is expected
                    {"a": [1, yes]}        > line 1: found yes]} where a value, such as a quoted string, is expected
                    {"a": "x\\n}             > line 1: the line ends where a closing " is expected
                    {"a": "x               > line 1: the text ends where a closing " is expected
                    {"a                    > line 1: the text ends where a closing " is expected
                    {"a": "C:\\\\Users"}     > line 1: found Users"} where a second backslash is expected
                    {"a": {\\n              > line 2: the text ends where a closing } is expected
                    {"a": [\\n1\\n           > line 3: the text ends where a closing ] is expected
                    {"a": 1}}              > line 1: found } where nothing more is expected
                    """)
    void aMistakeInJsonIsToldInPlainWords(String json, String reason) {
        String text = json.translateEscapes();
        var mistake = assertThrows(JacksonException.class, () -> JsonMapper.shared().readTree(text));
        assertEquals("x.json, " + reason, new LenientText.Unreadable("x.json", text, mistake).getMessage());
    }

    /** A shell splits words at plain blanks only, and Java tells only plain dashes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    –w                | '–w' begins with a typographic dash, as on web pages: type -w
                    -–bin             | '-–bin' begins with a typographic dash, as on web pages: type --bin
                    —bin              | '—bin' begins with a typographic dash, as on web pages: type --bin
                    −1                | '−1' begins with a typographic dash, as on web pages: type -1
                    --rate\u00a05    | '--rate 5' has a no-break space in it, which a shell treats as a letter: type
                    ec\u200bho       | 'echo' has a zero width space in it, which a shell treats as a letter: delete it
                    `5\r`            | '5' ends with a carriage return, because its file has Windows line endings
                    ` `               | One argument is only a space
                    `\u00a0`         | One argument is only a space
                    """)
    void aWordThatAShellMisunderstandsIsExplained(String word, String reason) {
        String said = LenientText.mistyped(List.of("test", word)).orElseThrow();
        assertTrue(said.startsWith(reason), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-w", "--bin=a b", "Größe", "a – b", "-"})
    void anOrdinaryWordNeedsNoExplanation(String word) {
        assertEquals(Optional.empty(), LenientText.mistyped(List.of("test", word)));
    }
}
