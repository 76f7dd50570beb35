import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure that no replay shows still comes with the exception of the run that had it. */
@Tag("slow")
@Tag("real")
class ValidReplayTest {

    /** Fails once in all runs together, the first time that the condition holds. */
    private static final String FAILURE =
            """
                if "node_ids" in body: nodes = len(body["node_ids"])
                elif %s and not os.path.exists("failed"):
                    open("failed", "w").close()
                    try: raise OSError("the disk is gone")
                    except OSError: traceback.print_exc()
                    body["echo"] = "wrong"
                print(\
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | --search-seed 1 | glob.glob("store/echo/*/results.edn")
                    2 | --search-seed 1 | glob.glob("store/echo/*/results.edn")
                    1 | --seeds 1..1    | nodes == 2
                    """)
    void theFirstRunsExceptionIsPrinted(int processors, String runs, String condition, @TempDir Path folder)
            throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                "import glob, os, traceback\n" + Python.ECHO.replace("    print(", FAILURE.formatted(condition)));
        String[] command =
                Stream.concat(
                                Stream.of("test", "--bin", "python3 node.py"),
                                Stream.of(("-w echo --node-count 2 --time-limit 2 " + runs).split(" ")))
                        .toArray(String[]::new);
        String out = MaelstromCommand.run(Shell.in(folder), processors, Context.NodeLimits.DEFAULT, command).out();
        String text = out.replaceAll("\\s+", " ");
        assertTrue(text.matches(".*its replay.*node.py:\\d+: OSError: the disk is gone.*"), out);
        assertFalse(text.contains("replay is valid") && text.contains("other runs beside it"), out);
    }
}
