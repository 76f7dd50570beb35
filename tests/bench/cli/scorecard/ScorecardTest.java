import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a scorecard says is in tests/expected/scorecard.txt. */
class ScorecardTest {

    private static final int COLUMNS = 100;

    private static List<JsonNode> rows(Path folder) {
        Shell.Result result = MaelstromCommand.runImpatiently(Shell.in(folder).with("MAELSTROM_OTHER_RUNS", "1"),
                "scorecard", ".", "--engine", "sim", "--json");
        return JsonMapper.shared().readTree(result.out()).valueStream().toList();
    }

    private static void copySolution(String script, Path copy) throws IOException {
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, Files.readString(Shell.home().resolve(script)).replace("lib/Maelstrom.java",
                Shell.home().resolve("lib/Maelstrom.java").toString()));
    }

    @Tag("slow")
    @Test
    void oneTestPassesTwoLevelsWithTheSameCommand(@TempDir Path folder) throws IOException {
        copySolution("kafka.java", folder.resolve("kafka_bc.java"));
        List<JsonNode> rows = rows(folder);
        assertEquals(List.of("5b", "5c"), rows.stream().map(row -> row.path("test").asString()).toList());
        assertEquals(rows.getFirst().path("store"), rows.getLast().path("store"));
        assertEquals(Set.of("5b", "5c"), Set.copyOf(JsonMapper.shared().readTree(folder.resolve("store/progress.json"))
                .path("passed").propertyNames()));
    }

    @Tag("slow")
    @Test
    void aLevelWithARememberedFailureGetsItsOwnTest(@TempDir Path folder) throws IOException {
        copySolution("echo.java", folder.resolve("kafka_bc.java"));
        Path memory = Files.createDirectories(folder.resolve(".maelstrom-failures/kafka_bc.java"));
        Files.writeString(memory.resolve("5c.command"), "test -w kafka --node-count 2 --time-limit 1 --seed 1\n");
        assertEquals(2, rows(folder).stream().map(row -> row.path("store")).distinct().count());
    }

    @Tag("real")
    @Test
    void aCloneWithItsProgramsInOneFolderIsNoClass(@TempDir Path folder) throws IOException {
        copySolution("echo.java", folder.resolve("mine/echo.java"));
        Shell.program(folder.resolve("maelstrom/demo/ruby/echo.rb"), "exit 1"); // an unpacked upstream Maelstrom
        Shell.program(folder.resolve("maelstrom/echo.sh"), "exit 1");
        Files.createDirectory(folder.resolve(".git"));
        assertEquals("mine/echo.java", rows(folder).getFirst().path("program").asString());
    }

    /** Without the option, the node would count as stuck after 10 s, which is reported differently. */
    @Tag("slow")
    @Tag("real")
    @Test
    void patienceLimitsEachTestOfAStudent(@TempDir Path folder) throws IOException {
        Path script = folder.resolve("ada/echo.java");
        copySolution("echo.java", script);
        Files.writeString(script, Files.readString(script).replace("new EchoOk(request.echo())", "{ for (;;) { } }"));
        Files.createDirectory(folder.resolve("bob"));
        Shell.Result result = MaelstromCommand.runWithProcesses(Shell.in(folder), "scorecard", "ada", "bob",
                "--engine", "sim", "--patience", "1");
        assertEquals(255, result.status(), result::toString);
        assertTrue(result.out().contains("within 1 s"), result::toString);
    }

    @Test
    void patienceMustBePositive(@TempDir Path folder) {
        Shell.Result result = MaelstromCommand.run(folder, "scorecard", ".", "--patience", "0");
        assertEquals(254, result.status());
        assertTrue(result.err().contains("--patience 0"), result::err);
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void onATerminalItFits(@TempDir Path folder) throws IOException {
        String echo = Files.readString(Shell.home().resolve("echo.java")).replace("lib/Maelstrom.java",
                Shell.home().resolve("lib/Maelstrom.java").toString());
        Files.writeString(folder.resolve("my_echo.java"), echo);
        Files.writeString(folder.resolve("silent_echo.java"), echo.replace("new EchoOk(request.echo())", "null"));
        MaelstromCommand.install(folder.resolve("maelstrom"));
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("clear; ./maelstrom scorecard . --engine sim");
            String screen = terminal.await("1 of 14 levels");
            assertTrue(screen.lines().anyMatch(line -> line.matches("✓ 1 +echo +my_echo.java .* sim")), screen);
            assertTrue(screen.lines().anyMatch(line -> line.matches("✗ 1 +echo +silent_echo.java .* sim")), screen);
            assertTrue(screen.contains("      invalid: "), screen);
            assertTrue(screen.contains("      Repeat: maelstrom challenge 1 silent_echo.java --engine sim"), screen);
            assertTrue(screen.lines().allMatch(line -> line.length() <= COLUMNS), screen);
        }
    }
}
