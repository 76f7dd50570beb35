import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.text.Printable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node's text can neither move the cursor nor imitate a line of the bench. */
@Tag("quick")
class PrintableTest {

    @Test
    void onlyWhatMovesTheCursorTurnsTheDirectionOrIsHalfACharacterIsShown() {
        assertEquals("\\u001b[2J\\u0007\\u000aEverything", Printable.text("\033[2J\7\nEverything"));
        assertEquals("\\u202eabc \\ud800", Printable.text("\u202eabc \ud800"));
        assertEquals("\tgrün 漢字 😀 {\"a\": 1}", Printable.text("\tgrün 漢字 😀 {\"a\": 1}"));
        assertEquals("👩\u200d🚀", Printable.text("👩\u200d🚀"), "what joins emoji stays");
        assertEquals("one\ntwo \\u001b", Printable.lines("one\ntwo \033"));
    }

    @Test
    void aSingleLongWordIsCutInside() {
        assertEquals("abc…", Printable.truncated("abcdefgh", 4));
        assertEquals("ab …", Printable.truncated("ab cdefgh", 6));
    }

    @Test
    void widthIsCountedInColumns() {
        Stream<String> texts = Stream.of("a→✓", "日本", "🚀", "e\u0301", "a\tb");
        assertEquals(List.of(3, 4, 2, 1, 3), texts.map(Printable::width).toList());
    }

    @Test
    void ofALongLineTheBeginningIsEnough() {
        assertEquals("got " + "7".repeat(236) + "…", Printable.brief("got " + "7".repeat(50_000)));
        assertEquals("got \\u0007", Printable.brief("got \7"));
    }
}
