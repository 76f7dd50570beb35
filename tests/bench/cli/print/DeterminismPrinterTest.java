import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.cli.print.series.DeterminismPrinter;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.search.seeds.DeterminismCheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --check-determinism} names the verdict, but its exit status says only whether the runs agree. */
class DeterminismPrinterTest {

    @TempDir private Path folder;

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1  | echo.java                   | ✓ Valid \\(both runs of seed 4v.\\)
                    3c | lib/examples/flooding.java  | ✗ Invalid: lost \\(both runs of seed 4v.\\)
                    6b | tests/broken/txn_alone.java | ✗ Invalid: .* \\(the quiet run; both runs of seed 4v. are .*\\)
                    """)
    void theEngineAndTheVerdictFollowTheComparison(String level, String script, String verdict) {
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "challenge",
                        level,
                        Shell.home().resolve(script).toString(),
                        "--seed",
                        "4",
                        "--check-determinism");
        assertEquals(0, result.status(), result::toString);
        assertLinesMatch(
                List.of("Level .*", "Deterministic: .*", "Engine: sim \\(in-process, .*", verdict),
                result.out().lines().limit(4).toList());
        assertEquals(verdict.startsWith("✗"), result.out().contains("exit status"), result::toString);
    }

    @Test
    void ofTwoDifferentVerdictsTheWorseLeads() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Context context = Contexts.of(Shell.in(folder), out, out, 1, Context.NodeLimits.DEFAULT);
        DeterminismCheck check =
                new DeterminismCheck(
                        new DeterminismCheck.Run(List.of("a"), Reason.valid()),
                        new DeterminismCheck.Run(List.of("b"), Reason.parse("invalid: lost")));
        new DeterminismPrinter(context, TestOptions.builder("broadcast").build()).printVerdict(check, Optional.empty());
        String printed = out.toString(StandardCharsets.UTF_8);
        assertTrue(
                printed.startsWith("✗ Invalid: lost (the first run is valid; the second is invalid: lost)"), printed);
    }
}
