import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a scorecard says is in tests/expected/scorecard.txt. */
class ScorecardTest {

    private static final int COLUMNS = 100;

    /** The program for level 1 answers only once the one for level 3a has been started, so they must overlap. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void programsAreTestedAtTheSameTimeAndShownInOrder(@TempDir Path folder) throws IOException {
        Python.assumeInstalled();
        Path started = folder.resolve("started");
        Files.writeString(folder.resolve("node.txt"), Python.ECHO);
        Shell.program(folder.resolve("echo.sh"), "until [ -e %s ]; do sleep 0.1; done; exec python3 %s/node.txt"
                .formatted(started, folder));
        Shell.program(folder.resolve("broadcast_3a.sh"), "touch %s; exec python3 %s/node.txt"
                .formatted(started, folder));
        String out = MaelstromCommand.run(Shell.in(folder).with("MAELSTROM_OTHER_RUNS", 1), 2,
                Context.NodeLimits.DEFAULT, "scorecard", ".", "--engine", "sim").out();
        assertTrue(out.matches("(?s).*\\n\\| 1 [^\\n]* valid \\|\\n\\| 3a .*✓1 ·2 ✗3a .*"), out);
    }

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
