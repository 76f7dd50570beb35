import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.Context;
import bench.engine.EngineKind;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.run.TestOptions;
import bench.verify.TestEvent;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the passes that the report of a run makes over its journal, because each adds seconds to a very large run.
 *
 * <p>The passes are these:
 *
 * <ul>
 *   <li>One reads the index.
 *   <li>One follows the values of a set. The gossip of broadcast.java needs two: a field only looks like a value.
 *   <li>One reads the text for the trace of a failure, and one finds the messages that carried a lost value.
 *   <li>Two find source lines. A run that gets shrunk, as for a lost value, has one for the shrinker instead.
 *   <li>Two more choose what the web page shows of a large run. These runs are too small for that.
 * </ul>
 */
@Tag("slow")
class JournalPassesTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
broadcast.java                        | -w broadcast                       |        | 5
broadcast.java                        | -w broadcast --max-msgs-per-op 0.1 | limits | 6
broadcast.java                        | -w broadcast --max-latency 1       | limits | 6
tests/broken/broadcast_to_itself.java | -w broadcast                       | lost   | 5
counter.java                          | -w g-counter                       |        | 4
""")
    void aReportMakesFewPasses(String program, String options, String firstError, int passes) throws Exception {
        RunReport report = officialReport(program, options + " --node-count 3 --time-limit 2 --rate 20 --latency 100");

        Optional<Finding> error = report.findings().errors().stream().findFirst().map(Explanation::finding);
        assertEquals(Optional.ofNullable(firstError), error.map(Finding::code));
        assertEquals(passes, report.run().store().orElseThrow().recording().replayCount());
    }

    /** Runs a test to its end, when all files of the run are written. */
    private RunReport officialReport(String program, String arguments) throws Exception {
        TestOptions options = Scripts.parse(List.of(arguments.split(" ")), 1);
        TestSpec spec = TestSpec.of(Shell.home().resolve(program).toString(), options).withEngine(EngineKind.SIM);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Context context = Contexts.of(Shell.in(folder), printed, printed, 1, Context.NodeLimits.DEFAULT);

        List<RunReport> reports = new ArrayList<>();
        new TestService(context)
                .run(
                        spec,
                        event -> {
                            if (event instanceof TestEvent.RunEnded ended) {
                                reports.add(ended.report());
                            }
                        });
        return reports.getFirst();
    }
}
