import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import module java.base;
import bench.run.storage.OwnedRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each command ends with the cause of a failure, although the node has executed more lines than a screen has. */
@Tag("slow")
class LongFailureTest {

    private static final int SCREEN_ROWS = 40;
    private static final int TOO_MANY_LINES = 100;
    private static final String FORGETFUL =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(int message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(List<Integer> messages) {}
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(List.of()));
                    node.on(Broadcast.class, request -> {
                        int sum = 0;
            %s
                        return new BroadcastOk();
                    });
                });
            }
            """;

    @TempDir private static Path folder;

    static Stream<Arguments> commands() {
        String test = " -w broadcast --node-count 1 --time-limit 3 --bin node.java ";
        return Stream.of(
                arguments("Repeat", "challenge 3a node.java --seed 1"),
                arguments("Repeat", "test" + test + "--engine sim --search-seed 1"),
                arguments("Replay", "test" + test + "--seed 1 --shrink"),
                arguments("Replay", "why" + test + "--seed 1"),
                arguments("Repeat", "test" + test + "--seeds 1..2 --shrink"));
    }

    private static Path writeNode(int lines) throws IOException {
        return Files.writeString(
                folder.resolve("node.java"),
                FORGETFUL.formatted(
                        Shell.home().resolve("lib/Maelstrom.java"),
                        "            sum += request.message();\n".repeat(lines)));
    }

    private static Shell.Result run(int lines, String command) throws IOException {
        writeNode(lines);
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(1, result.status(), result::toString);
        return result;
    }

    private static long codeLinesIn(String text) {
        return text.lines().filter(row -> row.contains("sum += ")).count();
    }

    /** Asserts that the last line with this label names a file with all of the code, which the bench may delete. */
    private static void assertOnlyTheFileHasTheCode(String label, String text) throws IOException {
        assertEquals(0, codeLinesIn(text), text);
        Path file =
                folder.resolve(
                        Pattern.compile(label + " +(\\S+) \\(\\d+ steps, with the code\\)")
                                .matcher(text)
                                .results()
                                .reduce((_, last) -> last)
                                .orElseThrow(() -> new AssertionError(text))
                                .group(1));
        assertEquals(TOO_MANY_LINES, codeLinesIn(Files.readString(file)));
        assertTrue(OwnedRun.ifOwned(file.getParent()).isPresent());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void aListingThatIsTooLongGoesIntoAFile(String ignoredLabel, String command) throws IOException {
        String out = run(TOO_MANY_LINES, command).out();
        assertOnlyTheFileHasTheCode("Trace", out);
        assertTrue(Pattern.compile("with the code\\)\n(Hint|Repeat|Replay) ").matcher(out).find(), out);
    }

    @Test
    void theJUnitFileNamesThatFile() throws IOException {
        run(TOO_MANY_LINES, "challenge 3a node.java --junit out.xml");
        assertTrue(Files.readString(folder.resolve("out.xml")).contains("trace.txt</failure>"));
    }

    @Tag("real")
    @Test
    void aFailedAssertionNamesThatFile() throws IOException {
        writeNode(TOO_MANY_LINES);
        Files.writeString(
                folder.resolve("NodeTest.java"),
                """
                class NodeTest {
                    @org.junit.jupiter.api.Test
                    void passes() { bench.testkit.Levels.assertPasses("3a", "node.java"); }
                }
                """);
        assertOnlyTheFileHasTheCode("Trace:", MaelstromCommand.alone(Shell.in(folder), "junit", "NodeTest.java").out());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theLastScreenHasHeadlineFailingStepAndCommand(String label, String command) throws IOException {
        Shell.Result result = run(SCREEN_ROWS, command);
        List<String> rows = result.out().lines().toList();
        assertEquals(SCREEN_ROWS, codeLinesIn(result.out()), result::out);

        List<String> screen = rows.subList(rows.size() - SCREEN_ROWS, rows.size());
        for (String wanted : List.of("✗ [^\\d ].*", " +\\d.* broadcast message=.*", "✗ +\\d.* read.*", label + ".*")) {
            assertTrue(screen.stream().anyMatch(row -> row.matches(wanted)), () -> wanted + "\n" + result.out());
        }
    }
}
