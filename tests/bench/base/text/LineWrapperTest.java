import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.text.LineWrapper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workshop's projector shows few columns, and swallows faint letters. */
class LineWrapperTest {

    @Test
    void aLineIsBrokenBetweenWordsAndItsRestIsIndented() {
        assertEquals(
                "  n0 has\n    seen 7.\n  n1 has\n    not.",
                LineWrapper.wrap("  n0 has seen 7.\n  n1 has not.", 4, 11));
        assertEquals("short", LineWrapper.wrap("short", 4, 11));
        assertEquals(
                "Report\n  store/echo/20260101/report.html\n  is there",
                LineWrapper.wrap("Report store/echo/20260101/report.html is there", 2, 11),
                "a path stays whole");
        assertEquals("    averylongword", LineWrapper.wrap("    averylongword", 4, 11));
    }

    @Test
    void paddingMovesAWordToTheNextRowAndKeepsACommandAsItIs() {
        assertEquals("test --bin  node.py\n\nok ", LineWrapper.pad("test --bin node.py\n\nok ", 12));
        assertEquals("--bin       'sh n.sh'", LineWrapper.pad("--bin 'sh n.sh'", 12));
        assertEquals("a longerthananyrow", LineWrapper.pad("a longerthananyrow", 12));
        assertEquals("it \033[1mjust\033[0m fits", LineWrapper.pad("it \033[1mjust\033[0m fits", 12));
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void theExplanationFitsTheTerminalAndIsNotFaint(@TempDir Path folder) throws IOException {
        MaelstromCommand.install(folder.resolve("maelstrom"));
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type(
                    "stty cols 60; ./maelstrom challenge 3c "
                            + Shell.home().resolve("tests/broken/broadcast_sent_once.java")
                            + " --engine sim --seed 1");
            terminal.await("Analysis invalid!");
            terminal.awaitShell();
            String screen = terminal.await("Repeat  ");
            int start = screen.lastIndexOf("✗ The value");
            String story = screen.substring(start, screen.indexOf("Repeat  ", start));
            assertEquals(0, story.lines().filter(line -> line.length() > 60).count(), story);
            assertTrue(story.contains("by B (n1's client) at\n    11.00 s, misses it."), story);
            assertEquals(-1, terminal.colours().indexOf("\033[2m"), "faint");
        }
    }
}
