import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A measuring tool fails on a step back from its baseline, and only then. */
class BaselineTest {

    private static final String RECORDED =
            """
            easy
            hard
                2 passes the search
            """;

    private Path file;
    private Baseline baseline;

    @BeforeEach
    void writeBaseline(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("baseline.txt"), RECORDED);
        baseline = new Baseline(file, false);
    }

    @Test
    void knownMissesOfSomeSubjectsPass() throws IOException {
        baseline.add("hard", Collections.nCopies(2, "passes the search"));
        assertReport(0);
    }

    @Test
    void aMoreFrequentMissFailsAndIsNotRecorded() throws IOException {
        baseline.add("hard", Collections.nCopies(3, "passes the search"));
        assertReport(1, "Regression: hard: passes the search (now 3, recorded 2)");
        assertEquals(RECORDED, Files.readString(file));
    }

    @Test
    void progressPasses() throws IOException {
        baseline.add("hard", List.of("passes the search"));
        assertReport(0, "Fewer misses than recorded: hard");
    }

    @Test
    void progressDoesNotMakeUpForANewMiss() throws IOException {
        baseline.add("easy", List.of("passes the search"));
        baseline.add("hard", List.of("has no trace"));
        assertReport(
                1,
                "Fewer misses than recorded: hard",
                "Regression: easy: passes the search (now 1, recorded 0)",
                "Regression: hard: has no trace (now 1, recorded 0)");
    }

    @Test
    void aNewSubjectIsNamedAndPasses() throws IOException {
        baseline.add("new", List.of());
        assertReport(0, "Not in the baseline, so not compared: new");
    }

    @Test
    void theMissesOfANewSubjectAreUnknown() throws IOException {
        baseline.add("new", List.of("passes the search"));
        assertReport(2, "Not in the baseline, so not compared: new");
    }

    @Test
    void aTimeoutIsNoStepBackWhicheverRunHasIt() throws IOException {
        baseline.add("easy", List.of(), List.of("survives"));
        new Baseline(file, true).add("easy", List.of(), List.of("survives"));
        baseline.add("easy", List.of("survives"));
        assertReport(0);
    }

    @Test
    void rewritingKeepsTheOtherSubjects() throws IOException {
        baseline = new Baseline(file, true);
        baseline.add("easy", List.of("b", "a", "b"));
        baseline.add("fresh", List.of());
        assertReport(0);
        assertEquals(
                """
                easy
                    1 a
                    2 b
                fresh
                hard
                    2 passes the search
                """,
                Files.readString(file));
    }

    @Test
    void aReasonStaysAsLongAsItsMiss() throws IOException {
        Files.writeString(
                file,
                """
                hard
                    1 a
                        Why a.
                    1 b
                        Why b.
                """);
        baseline.add("hard", List.of("a", "b"));
        assertReport(0);
        new Baseline(file, true).add("hard", List.of("b", "b", "c"));
        assertEquals(
                """
                hard
                    2 b
                        Why b.
                    1 c
                """,
                Files.readString(file));
    }

    @Test
    void eachSurvivingMutantHasAReason() throws IOException {
        String recorded = Files.readString(Shell.home().resolve("tests/baselines/mutants.txt"));
        Pattern missWithoutReason = Pattern.compile("(?m)^ {4}\\d.*$(?!\n {8})");
        assertEquals(List.of(), missWithoutReason.matcher(recorded).results().map(MatchResult::group).toList());
    }

    @Test
    void onlyRewritingWorksWithoutTheFile() throws IOException {
        Files.delete(file);
        assertThrows(NoSuchFileException.class, () -> baseline.add("easy", List.of()));
        new Baseline(file, true).add("easy", List.of());
        assertEquals("easy\n", Files.readString(file));
    }

    private void assertReport(int status, String... linesAboveTheTotals) {
        List<String> lines = new ArrayList<>();
        assertEquals(status, baseline.report(lines::add));
        assertEquals(List.of(linesAboveTheTotals), lines.subList(0, lines.size() - 1));
    }
}
