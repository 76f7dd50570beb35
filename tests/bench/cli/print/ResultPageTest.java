import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.shell.Arguments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** However a test of several runs fails, it prints one verdict, one report and one command. */
class ResultPageTest {

    @TempDir private Path folder;

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    the quiet run    | tests/broken/txn_alone.java           | challenge 6b
                    the official run | lib/examples/flooding.java            | challenge 3c
                    randomized run 1 | tests/broken/txn_alone.java           | challenge 6b --time-limit 21
                    randomized run   | tests/broken/broadcast_throttled.java | challenge 3b --rate 2 --time-limit 5
                    no wrong answer  | lib/examples/flooding.java            | challenge 3b --max-msgs-per-op 1
                    """)
    void theOneCommandRepeatsTheOneVerdict(String origin, String script, String command) {
        String out =
                fail(
                        "maelstrom %s --engine sim --search-seed 1 --other-runs 20 --bin '%s'"
                                .formatted(command, Shell.home().resolve(script)));
        String verdict = only("✗ Invalid: ", out);
        assertTrue(verdict.contains(origin), out);
        assertFalse(out.contains("✓"), out);
        assertTrue(Files.exists(folder.resolve(only("Report ", out))), out);
        assertEquals(1, out.lines().filter(line -> line.contains("store" + File.separator)).count(), out);
        only("Analysis invalid!", out);

        String again = fail(only("Repeat ", out));
        assertTrue(only("✗ Invalid: ", again).contains(verdict.split("[ ,]")[0]), again);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"--once", "--search-seed 1 --log-net-send"})
    void aShrunkFailureHasTheSameFormWithoutASearchAndWithLogs(String options) {
        Path node = Shell.home().resolve("tests/broken/echo_in_upper_case.java");
        String test = "maelstrom test -w echo --rate 200 --time-limit 2 --engine sim %s --bin '%s'";
        String out = fail(test.formatted(options, node));

        String verdict = "✗ Invalid: .*; shrunk from \\d+ operations to \\d\\)";
        assertTrue(out.lines().anyMatch(line -> line.matches(verdict)), out);
        assertTrue(Files.exists(folder.resolve(only("Report ", out))), out);
        assertFalse(out.contains("maelstrom hint"), out); // a plain test has no level
        fail(only("Repeat ", out));
    }

    @Test
    void aFailedLevelSaysHowToGetAHint() {
        Path node = Shell.home().resolve("lib/examples/flooding.java");
        String out = fail("maelstrom challenge 3c --engine sim --seed 1 --bin '%s'".formatted(node));
        assertEquals("maelstrom hint 3c", only("Hint ", out));
    }

    private String fail(String command) {
        Shell.Result result = MaelstromCommand.run(folder, Arguments.pasted(command).toArray(String[]::new));
        assertEquals(1, result.status(), result::toString);
        return result.out().replaceFirst("Repeat .*\nShrinking this run", ""); // the result has that command again
    }

    /** The rest of the one line that begins with this label. */
    private static String only(String label, String out) {
        List<String> lines = out.lines().filter(line -> line.startsWith(label)).toList();
        assertEquals(1, lines.size(), out);
        return lines.getFirst().substring(label.length()).strip();
    }
}
