import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.finding.Code;
import bench.finding.Finding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With one core, a search has no head start. With more, a test must still say the same. */
@Tag("slow")
class EarlySearchTest {

    @TempDir Path folder;

    private String output(int cores, String node, String options) throws IOException {
        Path own = Files.createDirectory(folder.resolve("cores-" + cores));
        List<String> words = new ArrayList<>(List.of("test", "--bin", Shell.home().resolve(node).toString()));
        words.addAll(List.of(("-w broadcast --require safety --search-seed 1 " + options).split(" ")));
        Shell.Result result =
                MaelstromCommand.run(
                        Shell.in(own).with("MAELSTROM_OTHER_RUNS", ""),
                        cores,
                        Context.NodeLimits.DEFAULT,
                        words.toArray(String[]::new));
        assertTrue(Files.exists(own.resolve("store/latest/report.html")), result.out());
        return result.out().replaceAll("\\d{8}T[\\d.]+|" + Shell.Result.PROGRESS_LINE, "");
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    broadcast.java,             --other-runs 8,                     Everything looks good!
                    broadcast.java,             --other-runs 8 --max-msgs-per-op 1, limit is 1
                    lib/examples/flooding.java, --other-runs 8 --nemesis partition, Invalid: lost
                    """)
    void theOutputIsTheSame(String node, String options, String verdict) throws IOException {
        String serial = output(1, node, "--node-count 3 --time-limit 20 " + options);
        assertTrue(serial.contains(verdict), serial);
        assertEquals(serial, output(3, node, "--node-count 3 --time-limit 20 " + options));
    }

    @Test
    void theOutputIsTheSameForANodeWithThreads() throws IOException {
        String node = "tests/benchmarks/nodes/hub_with_threads.java";
        String options = "--node-count 3 --time-limit 10 --other-runs 8";
        String serial = output(1, node, options);
        assertTrue(serial.contains("Everything looks good!"), serial);
        assertEquals(serial, output(3, node, options));
    }

    /** A further thread may begin a run that the budget then leaves out. */
    @ParameterizedTest
    @CsvSource({"1000, Everything looks good!", "0.1, Invalid: limits"})
    void largeMessagesCutTheSameRuns(String limit, String verdict) throws IOException {
        String bulky =
                Files.writeString(
                                folder.resolve("bulky.java"),
                                Files.readString(Shell.home().resolve("tests/benchmarks/nodes/whole_set.java"))
                                        .replace("../../..", Shell.home().toString())
                                        .replace("record State(", "record State(String padding, ")
                                        .replace("new State(", "new State(\"x\".repeat(200_000), "))
                        .toString();
        String options = "--node-count 2 --time-limit 2 --max-msgs-per-op " + limit;
        String serial = output(1, bulky, options);
        assertTrue(serial.contains(verdict), serial);
        String leftOut = CodeText.of(Finding.of(Code.LARGE_MESSAGES).with("runs", "randomized runs"));
        assertTrue(serial.matches("(?s).*Unchecked .*\\d+ " + Pattern.quote(leftOut) + ".*"), serial);
        assertEquals(serial, output(3, bulky, options));
    }
}
