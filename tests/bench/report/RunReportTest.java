import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.check.Status;
import bench.report.RunReport;
import org.junit.jupiter.api.Test;

/** Scripts search the output for upstream's closing lines, so these must never be reworded. */
class RunReportTest {

    @Test
    void theClosingLinesAreUpstreams() {
        assertEquals("Everything looks good! ヽ(‘ー`)ノ", RunReport.closingLine(Status.VALID));
        assertEquals("Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻", RunReport.closingLine(Status.INVALID));
        assertEquals(
                "Errors occurred during analysis, but no anomalies found. ಠ~ಠ", RunReport.closingLine(Status.UNKNOWN));
    }
}
