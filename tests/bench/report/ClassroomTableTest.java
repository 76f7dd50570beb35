import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.report.ClassroomTable;
import bench.report.ClassroomTable.Metrics;
import bench.report.ClassroomTable.Person;
import bench.run.result.Figures;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each form of the table shows the costs of passes, and keeps the names and stories of participants as text. */
class ClassroomTableTest {

    private static final Map<String, Metrics> METRICS =
            Map.of(
                    "3d",
                    new Metrics(new Figures(23.456, 82.0, 99.0, 1.0), 53795.25),
                    "3e",
                    new Metrics(new Figures(0.75, 950.0, 1790.0, 1.0), 961),
                    "5c",
                    new Metrics(new Figures(1.25, null, null, 1.0), 80.5));

    private static Person person(String name, String story) {
        return new Person(
                name,
                Map.of("1", Status.INVALID),
                Map.of(),
                "1",
                story,
                Optional.empty(),
                Set.of(),
                List.of(),
                List.of());
    }

    /** Somebody whose runs have metrics, however they have ended. */
    private static Person measured(String name, Map<String, Status> endings) {
        return new Person(name, endings, METRICS, "", "", Optional.empty(), Set.of(), List.of(), List.of());
    }

    private static ClassroomTable designs() {
        return table(
                measured("ada", Map.of("3d", Status.VALID, "3e", Status.VALID, "5c", Status.VALID)),
                measured("=b|b", Map.of("3d", Status.VALID, "3e", Status.INVALID)),
                measured("cyd", Map.of("3d", Status.UNKNOWN, "3e", Status.BROKEN, "5c", Status.INVALID)));
    }

    private static ClassroomTable table(Person... people) {
        return new ClassroomTable(List.of("1", "2"), List.of(people));
    }

    @Test
    void thoseWhoNeedHelpComeFirst() {
        Person far =
                new Person(
                        "ada",
                        Map.of("1", Status.VALID, "2", Status.VALID),
                        Map.of(),
                        "",
                        "",
                        Optional.empty(),
                        Set.of(),
                        List.of(),
                        List.of());
        List<String> rows = table(far, person("eve", "lost"), person("bob", "lost")).markdown().lines().toList();
        assertEquals(
                List.of(
                        "| bob | 0 of 2 |  | 1 | lost |",
                        "| eve | 0 of 2 |  | 1 | lost |",
                        "| ada | 2 of 2 | 1 2 |  |  |"),
                rows.subList(2, rows.size()));
    }

    @Test
    void everyFormSaysWhichLevelsAreNotStarted() {
        List<String> second = List.of("2");
        Person passing =
                new Person(
                        "ada",
                        Map.of("1", Status.VALID),
                        Map.of(),
                        "",
                        "",
                        Optional.empty(),
                        Set.of(),
                        second,
                        List.of());
        Person failing =
                new Person(
                        "bob",
                        Map.of("1", Status.INVALID),
                        Map.of(),
                        "1",
                        "Lost.",
                        Optional.empty(),
                        Set.of(),
                        second,
                        List.of());
        ClassroomTable table = table(passing, failing);

        assertEquals(
                """
                name  passed  fails  why
                bob   0 of 2  1      Lost.
                  Level 2 not started.
                ada   1 of 2         Level 2 not started.\
                """,
                table.forTerminal(dim -> dim, good -> "GREEN " + good));
        assertTrue(table.markdown().contains("| bob | 0 of 2 |  | 1 | Lost. Level 2 not started. |"), table::markdown);
        assertTrue(table.csv().contains("\nada,1,valid,not started,,"), table::csv);
        assertEquals("not started", JsonMapper.shared().readTree(table.json()).at("/1/levels/2").asString());
    }

    @Test
    void aSpreadsheetComputesNothing() {
        for (String formula : List.of("=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "＝1")) {
            String row = table(person(formula, formula)).csv().lines().toList().getLast();
            assertTrue(row.startsWith("'") && row.contains(",1,'"), row);
        }
        assertTrue(
                table(person("=HYPERLINK(\"a\",\"b\")", ""))
                        .csv()
                        .contains("\n\"'=HYPERLINK(\"\"a\"\",\"\"b\"\")\",0,invalid,,1,,,,,,,,,,,\n"));
    }

    @Test
    void aCellHoldsCommasQuotesAndLineEnds() {
        assertEquals(
                List.of("bob,0,invalid,,1,\"a, \"\"b\"\"\\u000ac\",,,,,,,,,,"),
                table(person("bob", "a, \"b\"\nc")).csv().lines().skip(1).toList());
    }

    @Test
    void theCostsOfPassesAreTheLastColumnsOfASpreadsheet() {
        assertEquals(
                """
                name,passed,level 1,level 2,fails,why,\
                3d msgs-per-op,3d median-ms,3d max-ms,3e msgs-per-op,3e median-ms,3e max-ms,5c msgs-per-op,\
                3d bytes-per-op,3e bytes-per-op,5c bytes-per-op
                cyd,0,,,,,,,,,,,,,,
                '=b|b,1,,,,,23.456,82.0,99.0,,,,,53795.25,,
                ada,3,,,,,23.456,82.0,99.0,0.75,950.0,1790.0,1.25,53795.25,961.0,80.5
                """,
                designs().csv());
    }

    @Test
    void theCostsOfPassesFollowInASecondTable() {
        assertEquals(
                """
                Cost of passed levels: server messages and bytes per operation, and stable latency
                        3d     3d      3d   3d    3e     3e      3e    3e    5c     5c
                       msg  bytes  median  max   msg  bytes  median   max   msg  bytes
                name   /op    /op      ms   ms   /op    /op      ms    ms   /op    /op
                =b|b  23.5  53795      82   99     -      -       -     -     -      -
                ada   23.5  53795      82   99  0.75    961     950  1790  1.25   80.5\
                """,
                designs().forTerminal(dim -> dim, good -> good).split("\n\n")[1]);
        assertEquals(
                """
                | name | 3d msg/op | 3d bytes/op | 3d median ms | 3d max ms \
                | 3e msg/op | 3e bytes/op | 3e median ms | 3e max ms | 5c msg/op | 5c bytes/op |
                | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |
                | =b\\|b | 23.5 | 53795 | 82 | 99 | - | - | - | - | - | - |
                | ada | 23.5 | 53795 | 82 | 99 | 0.75 | 961 | 950 | 1790 | 1.25 | 80.5 |\
                """,
                designs().markdown().split("\n\n")[2]);
    }

    @Test
    void inJsonOnlyAPassHasCosts() {
        JsonNode bob = JsonMapper.shared().readTree(designs().json()).get(1);
        assertEquals(
                List.of("name", "passed", "levels", "fails", "why", "store", "costs"),
                List.copyOf(bob.propertyNames()));
        assertEquals(
                JsonMapper.shared()
                        .readTree(
                                """
                                {"3d": {"msgs-per-op": 23.456, "median-ms": 82.0, "max-ms": 99.0,
                                        "bytes-per-op": 53795.25},
                                 "3e": {"msgs-per-op": null, "median-ms": null, "max-ms": null, "bytes-per-op": null},
                                 "5c": {"msgs-per-op": null, "bytes-per-op": null}}\
                                """),
                bob.get("costs"));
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
        List<String> lines =
                table(person("b".repeat(200), "c".repeat(200))).forTerminal(dim -> dim, good -> good).lines().toList();
        assertEquals(List.of("name", "b".repeat(23) + "…"), lines.stream().map(line -> line.split(" ")[0]).toList());
        assertEquals(100, lines.getLast().length());
        String costs =
                table(measured("b".repeat(200), Map.of("3e", Status.VALID))).forTerminal(dim -> dim, good -> good);
        assertTrue(costs.contains("1790") && costs.lines().allMatch(line -> line.length() <= 100), costs);
    }
}
