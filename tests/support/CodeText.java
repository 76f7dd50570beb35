import static org.junit.jupiter.api.Assertions.assertNotEquals;

import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.FindingText;

/**
 * Lets a test look for a finding in printed output by its code, whatever its wording. This is for commands that have no
 * {@code --json}, and for tests of whether a finding is printed, and how often.
 */
final class CodeText {

    private CodeText() {}

    /** The first line that every finding with this code has. */
    static String of(Code code) {
        return of(Finding.of(code));
    }

    /** The first line for which the finding has all values. */
    static String of(Finding finding) {
        String line = FindingText.of(finding).title();
        assertNotEquals(finding.code(), line, "each line of this finding needs a value");
        return line;
    }
}
