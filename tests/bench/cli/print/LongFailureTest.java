import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each command ends with the cause of a failure, although the node has executed more lines than a screen has. */
@Tag("slow")
class LongFailureTest {

    private static final int SCREEN_ROWS = 40;
    private static final String FORGETFUL = """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.2.4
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

    @TempDir
    private static Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Repeat | challenge 3a node.java --seed 1v5
            Repeat | test -w broadcast --node-count 1 --time-limit 3 --bin node.java --engine sim --search-seed 1
            Replay | test -w broadcast --node-count 1 --time-limit 3 --bin node.java --seed 1v5 --shrink
            Replay | why -w broadcast --node-count 1 --time-limit 3 --bin node.java --seed 1v5
            Repeat | test -w broadcast --node-count 1 --time-limit 3 --bin node.java --seeds 1..2v5 --shrink
            """)
    void theLastScreenHasHeadlineFailingStepAndCommand(String label, String command) throws IOException {
        Files.writeString(folder.resolve("node.java"), FORGETFUL.formatted(Shell.home().resolve("lib/Maelstrom.java"),
                "            sum += request.message();\n".repeat(SCREEN_ROWS)));
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        List<String> rows = result.out().lines().toList();
        assertEquals(1, result.status(), result::toString);
        assertEquals(SCREEN_ROWS, rows.stream().filter(row -> row.contains("sum += ")).count(), result::out);

        List<String> screen = rows.subList(rows.size() - SCREEN_ROWS, rows.size());
        for (String wanted : List.of("✗ [^\\d ].*", " +\\d.* broadcast message=.*", "✗ +\\d.* read.*", label + ".*")) {
            assertTrue(screen.stream().anyMatch(row -> row.matches(wanted)), () -> wanted + "\n" + result.out());
        }
    }
}
