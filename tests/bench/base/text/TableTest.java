import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import org.junit.jupiter.api.Test;

class TableTest {

    private static final List<Column> COLUMNS = List.of(Column.text("name"), Column.number("median\nms"));

    @Test
    void columnsAreAlignedAlsoAroundWideLetters() {
        Table table = new Table(COLUMNS, List.of(List.of("太郎", "7"), List.of("ada lovelace", "1200")));
        assertEquals(
                List.of("              median", "name              ms", "太郎               7", "ada lovelace    1200"),
                table.lines());
    }

    @Test
    void aRowThatArrivesLaterIsAlignedWithTheHeadings() {
        Table table = new Table(List.of(Column.text("name").withMinWidth(6), Column.number("max")), List.of());
        assertEquals(List.of("name    max"), table.headingLines());
        assertEquals("ada       7", table.line(List.of("ada", "7")));
    }

    @Test
    void factsShareALineOnlyIfAllFit() {
        List<Column> columns = List.of(Column.text("type"), Column.text("unused"), Column.text("facts"));
        List<String> row = List.of("gossip", "", "12 % were lost\n4 per broadcast");
        Table table = new Table(columns, List.of(row)).withoutEmptyColumns();
        assertEquals(List.of("  type    facts", "  gossip  12 % were lost; 4 per broadcast"), table.fitted(41));
        assertEquals(
                List.of("  type    facts", "  gossip  12 % were lost", "          4 per broadcast"), table.fitted(40));
    }

    @Test
    void aCellStaysText() {
        List<Column> columns = List.of(Column.text("why"), Column.code("command"));
        Table table = new Table(columns, List.of());
        assertEquals("a\\u001b[2J  b\\u000ac", table.line(List.of("a\033[2J", "b\nc")));
        assertEquals(
                "| &lt;img> ![a]\\(b) \\| | `a \\| b <c>` |",
                table.markdownLine(List.of("<img> ![a](b) |", "a | b <c>")));
        assertEquals("|  | `&lt;img> |", table.markdownLine(List.of("", "`<img>")));
    }
}
