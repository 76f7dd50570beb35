import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.SourceExcerpt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that never ends fails a level and shows its line, and wasteful but correct nodes pass. */
class RunBudgetTest {

    @TempDir private Path folder;

    private Shell.Result run(String command, String extension, String mode) {
        return run(command, "1", extension, mode);
    }

    private Shell.Result run(String command, String seed, String extension, String mode) {
        Path node = Shell.home().resolve("tests/benchmarks/nodes/traffic." + extension);
        return MaelstromCommand.run(
                folder,
                Stream.concat(
                                Stream.of(command.split(" ")),
                                Stream.of("--seed", seed, "--bin", node.toString(), "--", mode))
                        .toArray(String[]::new));
    }

    private Explanation story() throws IOException {
        return ExplanationFile.read(folder.resolve("store/latest")).errors().getFirst();
    }

    private void assertFails(Shell.Result result, String hint, String comment) throws IOException {
        assertEquals(1, result.status(), result::toString);
        assertFalse(result.out().contains("real time"), result::out);
        assertTrue(story().text().getLast().startsWith("Next: " + hint), story().toString());
        SourceExcerpt source = story().source().getFirst();
        assertTrue(source.code().get(source.line() - source.firstLine()).endsWith(comment), result::out);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3b | storm    | A message goes round     | forwards
                    3d | storm    | Forward only new values  | forwards
                    3b | leak     | Start a repeating timer  | ticks
                    3b | resend   | Start a repeating timer  | repeats
                    3c | pingpong | Give each message a      | returns
                    3b | append   | A message needs each     | ticks
                    4  | leak     | Start a repeating timer  | ticks
                    """)
    void aScriptFailsItsLevel(String level, String mode, String hint, String comment) throws IOException {
        assertFails(run("challenge " + level, "java", mode), hint, comment);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    self     | n0 forwarded the same request to itself | A node receives what it | delegates
                    selfping | sent a message to itself                | A node receives what it | returns
                    everyone | the same                                | A message goes round    | floods
                    """)
    void messagesToItselfAreBlamedOnlyIfTheyKeepTheStormGoing(String mode, String fact, String hint, String comment)
            throws IOException {
        assertFails(run("challenge 3b", "java", mode), hint, comment);
        assertTrue(story().lines().stream().anyMatch(line -> line.contains(fact)), story().toString());
    }

    @Tag("slow")
    @Tag("go")
    @Tag("real")
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    python3 | py | 3b | storm | A message goes round    | forwards
                    go      | go | 3b | storm | A message goes round    | forwards
                    go      | go | 4  | leak  | Start a repeating timer | ticks
                    """)
    void aProcessFailsItsLevel(String tool, String extension, String level, String mode, String hint, String comment)
            throws IOException {
        if (tool.equals("python3")) {
            Python.assumeSimulated();
        } else {
            Shell.assumeThereIs(tool);
        }
        // With some other seeds, the replay of the leak in Go gives no source line.
        assertFails(run("challenge " + level, "3", extension, mode), hint, comment);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
chatty | --node-count 5 --time-limit 5 --rate 10
flood  | --node-count 25 --time-limit 2 --rate 30 --latency 100
retry  | --node-count 5 --time-limit 10 --rate 100 --nemesis partition --nemesis-interval 20 --stress
""")
    void aWastefulNodePasses(String mode, String options) {
        Shell.Result result = run("test --engine sim -w broadcast " + options, "java", mode);
        assertEquals(0, result.status(), result::toString);
    }

    @Tag("slow")
    @Test
    void aSeedStopsAtTheSameEvent() throws IOException {
        run("challenge 3b", "java", "storm");
        Explanation first = story();
        run("challenge 3b", "java", "storm");
        assertEquals(first, story());
    }
}
