import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.cli.print.BriefFindings;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.trace.Trace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which findings {@code watch} shows without the key for details. */
class BriefFindingsTest {

    @ParameterizedTest
    @CsvSource({
        "BEYOND_FLY_IO, false",
        "STRICTER_THAN_UPSTREAM, false",
        "REMEMBERED_RUN_FAILS, false",
        "SIZES_NOT_REACHED, false",
        "MEMORY_MODEL, false",
        "NO_SEARCH, true",
        "STOPPED_AT_LIMIT, true",
        "REMEMBERED_SCENARIO_FAILS, true",
        "LATE_REPLY, true",
        "REAL_TIME, true"
    })
    void onlyBackgroundNotesAreLeftOut(Code code, boolean isShown) {
        Explanation explanation =
                new Explanation(
                        Finding.of(code),
                        "label",
                        List.of("title"),
                        List.of(),
                        "",
                        List.of(),
                        List.of(),
                        Trace.NONE,
                        "",
                        0);
        Explanations brief = BriefFindings.of(new Explanations(List.of(explanation)));
        assertEquals(isShown, brief.ranked().contains(explanation));
    }
}
