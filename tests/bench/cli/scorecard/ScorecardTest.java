import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a scorecard says is in tests/expected/scorecard.txt. */
class ScorecardTest {

    private static final int COLUMNS = 100;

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
            assertTrue(screen.lines().anyMatch(line -> line.matches("✗ 1 +echo +silent_echo.java .* sim +invalid")),
                    screen);
            assertTrue(screen.contains("      Repeat: maelstrom challenge 1 silent_echo.java --engine sim"), screen);
            assertTrue(screen.lines().allMatch(line -> line.length() <= COLUMNS), screen);
        }
    }
}
