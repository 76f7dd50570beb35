package bench.search.swarm;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * A warning or a note from a randomized run that has not failed. The test does not show such a run, but reports this
 * finding.
 *
 * @param shownBy the options of a run that shows the finding, including its seed
 */
public record RunFinding(Finding finding, TestOptions shownBy) {

    /** The codes that a search takes over from its valid runs. A warning is reported once, with its run's command. */
    private static final List<Code> REPORTED_CODES =
            List.of(
                    Code.RAFT_RULES_SUSPENDED,
                    Code.RAFT_OWN_VOTE_FORGOTTEN,
                    Code.NEEDLESS_ELECTIONS,
                    Code.NEVER_AT_REST);

    /** Returns the findings of a valid run that the search reports. */
    static List<RunFinding> allIn(RunResult validRun) {
        return validRun.findings().stream()
                .filter(finding -> REPORTED_CODES.stream().anyMatch(finding::is))
                .map(finding -> new RunFinding(finding, validRun.test()))
                .toList();
    }

    public boolean isWarning() {
        return finding.severity() == Finding.Severity.WARNING;
    }

    /** Whether an earlier finding makes this one redundant: an equal note, or any warning with the same code. */
    boolean repeats(RunFinding earlier) {
        return isWarning() ? finding.code().equals(earlier.finding.code()) : finding.equals(earlier.finding);
    }
}
