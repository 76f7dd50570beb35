package bench.cli.print;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanations;

/**
 * Chooses the findings for a brief result, which {@code maelstrom watch} shows after a save. It leaves out the notes
 * that do not help with the next edit. The key for details shows all findings.
 */
public final class BriefFindings {

    /** The notes that compare the test with upstream Maelstrom's, or with an earlier test. */
    private static final Set<Code> BACKGROUND_NOTES =
            EnumSet.of(
                    Code.BEYOND_FLY_IO,
                    Code.UPSTREAM_OVERRULED,
                    Code.STRICTER_THAN_UPSTREAM,
                    Code.REMEMBERED_RUN_FAILS,
                    Code.REMEMBERED_FAILURE_FIXED);

    /**
     * The findings of the kind {@code UNCHECKED} which say that a run or a check of the test could not take place. The
     * others say how far a search got within its budget, or what no test of this kind checks.
     */
    private static final Set<Code> PARTS_THAT_COULD_NOT_RUN =
            EnumSet.of(
                    Code.NO_SEARCH,
                    Code.STOPPED_AT_LIMIT,
                    Code.RUNS_GIVEN_UP,
                    Code.NO_QUIET_RUN,
                    Code.COMMITS_UNAUDITED,
                    Code.RAFT_RULES_SUSPENDED,
                    Code.RAFT_FIELD_MISSING,
                    Code.NO_PARITY);

    private BriefFindings() {}

    public static Explanations of(Explanations findings) {
        return new Explanations(findings.ranked().stream().filter(each -> isShown(each.finding())).toList());
    }

    private static boolean isShown(Finding finding) {
        if (finding.severity() != Finding.Severity.NOTE) {
            return true;
        }
        if (finding.kind() == Finding.Kind.UNCHECKED) {
            return PARTS_THAT_COULD_NOT_RUN.stream().anyMatch(finding::is);
        }
        return BACKGROUND_NOTES.stream().noneMatch(finding::is);
    }
}
