import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.report.ClassroomTable;
import bench.report.ClassroomTable.Person;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Names and stories come from people and their programs. In each form of the table they stay text. */
class ClassroomTableTest {

    private static Person person(String name, String story) {
        return new Person(name, Map.of("1", Status.INVALID), "1", story, Optional.empty(), Set.of(), List.of());
    }

    private static ClassroomTable table(Person... people) {
        return new ClassroomTable(List.of("1", "2"), List.of(people));
    }

    @Test
    void thoseWhoNeedHelpComeFirst() {
        Person far = new Person("ada", Map.of("1", Status.VALID, "2", Status.VALID), "", "", Optional.empty(),
                Set.of(), List.of());
        List<String> rows = table(far, person("eve", "lost"), person("bob", "lost")).markdown().lines().toList();
        assertEquals(List.of("| bob | 0 of 2 |  | 1 | lost |", "| eve | 0 of 2 |  | 1 | lost |",
                "| ada | 2 of 2 | 1 2 |  |  |"), rows.subList(2, rows.size()));
    }

    @Test
    void aSpreadsheetComputesNothing() {
        for (String formula : List.of("=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "＝1")) {
            String row = table(person(formula, formula)).csv().lines().toList().getLast();
            assertTrue(row.startsWith("'") && row.contains(",1,'"), row);
        }
        assertTrue(table(person("=HYPERLINK(\"a\",\"b\")", "")).csv()
                .contains("\n\"'=HYPERLINK(\"\"a\"\",\"\"b\"\")\",0,invalid,,1,\n"));
    }

    @Test
    void aCellHoldsCommasQuotesAndLineEnds() {
        assertEquals("name,passed,level 1,level 2,fails,why\nbob,0,invalid,,1,\"a, \"\"b\"\"\\u000ac\"\n",
                table(person("bob", "a, \"b\"\nc")).csv());
    }

    @Test
    void scriptsReadTheSameAsJson() {
        JsonNode people = JsonMapper.shared().readTree(table(person("a \"b\"", "x\ny")).json());
        assertEquals("a \"b\"", people.at("/0/name").asString());
        assertEquals("invalid", people.at("/0/levels/1").asString());
        assertEquals("x\ny", people.at("/0/why").asString());
    }

    @Test
    void onlyTextBeyondAsciiBeginsWithAByteOrderMark() {
        assertFalse(table(person("bob", "")).csv().startsWith("\uFEFF"));
        assertTrue(table(person("Zoë", "")).csv().startsWith("\uFEFFname,"));
    }

    @Test
    void inMarkdownNamesMakeNeitherColumnsNorMarkup() {
        assertTrue(table(person("a|b", "<img>")).markdown().endsWith("| a\\|b | 0 of 2 |  | 1 | &lt;img> |"));
    }

    @Test
    void aLineFitsATerminal() {
        List<String> lines = table(person("b".repeat(200), "c".repeat(200))).forTerminal(dim -> dim, good -> good)
                .lines().toList();
        assertEquals(List.of("name", "b".repeat(23) + "…"), lines.stream().map(line -> line.split(" ")[0]).toList());
        assertEquals(100, lines.getLast().length());
    }
}
