import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code maelstrom junit} in a user's folder. PackageTest runs the manual's example with a correct node. */
class JUnitCommandTest {

    @TempDir Path folder;

    @Tag("slow")
    @Tag("real")
    @Test
    void theManualsExampleFailsWithABuggyNodeAndNamesReports() throws IOException {
        String[] command =
                JUnitExample.writeTo(folder, node -> node.replace("new ReadOk(values)", "new ReadOk(Set.of())"));
        Shell.Result result = MaelstromCommand.alone(Shell.in(folder), command);
        assertEquals(1, result.status(), result::toString);
        String page = JUnitExample.page();
        String shown = page.substring(page.indexOf("    ✗"), page.indexOf('…')).stripIndent();
        assertTrue(result.out().contains(shown) && result.out().contains("not pass level 3b"), result::toString);
        List<Path> reports =
                Pattern.compile("Report: (.+)")
                        .matcher(result.out())
                        .results()
                        .map(found -> folder.resolve(found.group(1)))
                        .filter(Files::exists)
                        .sorted()
                        .toList();
        assertEquals(2, reports.size(), result::toString);
        assertTrue(Files.readString(reports.getLast()).contains("aValueCrossesAHealedPartition() failed: expected"));
    }

    @Tag("slow")
    @Tag("real")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
kv.write("sum", kv.readOr("sum", 0L) + add.delta())                          | expected: <3> but was: <2>
node.withLock(1, () -> kv.write("sum", kv.readOr("sum", 0L) + add.delta()))  | 1 passed, 0 failed
""")
    void theManualsLostUpdateNeedsALock(String addition, String expected) throws IOException {
        JUnitExample.writeTo(folder, UnaryOperator.identity());
        String records = "record Add(long delta) {} record AddOk() {} record Read() {} record ReadOk(long value) {}";
        Files.writeString(
                folder.resolve("my_counter.java"),
                """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES lib/Maelstrom.java
                %s
                void main() {
                    Maelstrom.serve(node -> {
                        var kv = node.seqKv();
                        node.on(Add.class, add -> { %s; return new AddOk(); });
                        node.on(Read.class, _ -> new ReadOk(kv.readOr("sum", 0L)));
                    });
                }
                """
                        .formatted(records, addition));
        String[] parts = JUnitExample.page().split("```(java)?\n");
        Files.writeString(
                folder.resolve("CounterTest.java"),
                "%s class CounterTest { %s @Test void adds() { %s } }"
                        .formatted(parts[1].split("class BroadcastTest")[0], records, parts[3]));
        Shell.Result result = MaelstromCommand.alone(Shell.in(folder), "junit", "CounterTest.java");
        assertTrue(result.out().contains(expected), result::toString);
    }

    @Tag("slow")
    @Test
    void aFailureThatManyTestsFollowIsRepeatedAtTheEnd() throws IOException {
        Files.writeString(
                folder.resolve("MyTest.java"),
                """
                import org.junit.jupiter.api.*;
                @TestMethodOrder(MethodOrderer.MethodName.class)
                class MyTest {
                    @Test void first() { Assertions.fail("it is lost"); }
                    @RepeatedTest(50) void second() { }
                }
                """);
        String out = MaelstromCommand.run(folder, "junit", "MyTest.java").out();
        assertEquals(
                List.of("✗ first()", "    it is lost", "    at MyTest.java:4", "50 passed, 1 failed"),
                out.lines().toList().reversed().subList(0, 4).reversed());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    MyTest.java | class MyTest {}        | MyTest.java: there is no method with @Test
                    MyTest.java | class MyTest { int x } | MyTest.java:1: error
                    Other.java  | class Other {}         | MyTest.java: there is no such .java file
                    """)
    void aFileWithoutRunnableTestsIsRefused(String file, String text, String reason) throws IOException {
        Files.writeString(folder.resolve(file), text);
        Shell.Result result = MaelstromCommand.run(folder, "junit", "MyTest.java");
        assertEquals(254, result.status(), result::toString);
        assertTrue(result.err().contains(reason), result::toString);
    }
}
