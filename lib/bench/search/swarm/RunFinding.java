package bench.search.swarm;

import module java.base;
import bench.check.Violation;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.run.result.Advice;

/**
 * A warning or a note from a run that has not failed. The test does not show such a run, but reports this finding.
 *
 * @param shownBy the options of a run that shows the finding, including its seed
 */
public record RunFinding(Finding finding, TestOptions shownBy) {

    public boolean isNote() {
        return finding.severity() == Finding.Severity.NOTE;
    }

    /** Whether an earlier finding makes this one redundant: an equal note, or a warning about the same thing. */
    boolean repeats(RunFinding earlier) {
        if (isNote()) {
            return finding.equals(earlier.finding);
        }
        // Each type that never succeeded is kept, because a later run may refute the warning about another.
        return finding.isAboutSameAs(earlier.finding) && typeWithOnlyErrors().equals(earlier.typeWithOnlyErrors());
    }

    private Optional<String> typeWithOnlyErrors() {
        return finding.detail(Advice.class).map(Advice::violation).flatMap(Violation::typeWithOnlyErrors);
    }
}
