import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace.Coverage;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.print.CodeExcerpts;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layout of made-up traces. Line n of their program is {@code vn = f(v1)}. */
class TraceTableTest {

    private final List<Step> steps = new ArrayList<>();

    /** Adds a step whose distance to the proof follows from its role. */
    private void add(Kind kind, Role role, String text, int... lines) {
        addRanked(kind, role, role.ordinal(), text, lines);
    }

    private void addRanked(Kind kind, Role role, int rank, String text, int... lines) {
        List<Frame> executed = IntStream.of(lines).mapToObj(line -> new Frame("a.py", line)).toList();
        steps.add(
                new Step(
                        new Trace.Place(steps.size(), 0, "", List.of(1L)),
                        kind,
                        role,
                        rank,
                        new Trace.Wording("n0", text, "ok", ""),
                        new Trace.Execution(Optional.empty(), List.of(), Map.of(), executed, Map.of()),
                        Optional.empty()));
    }

    private Explanation explanation(Coverage coverage, SourceExcerpt... ofFinding) {
        List<Trace.Code> code =
                IntStream.rangeClosed(1, 200)
                        .mapToObj(line -> new Trace.Code("a.py", line, "  v" + line + " = f(v1)"))
                        .toList();
        Trace trace = Explainer.trace(steps, 9, Trace.Extent.WHOLE, code, Map.of(), coverage);
        return Explainer.madeUp(Finding.of(Code.FAILED_TEST), "It fails.", List.of(ofFinding), trace);
    }

    private List<String> failure(Coverage coverage, SourceExcerpt... ofFinding) {
        return ExplanationLayout.ofFailure(explanation(coverage, ofFinding)).table(80).rows();
    }

    private static String text(List<String> rows) {
        return String.join("\n", rows);
    }

    @Test
    void theListingHasStepsGapsTheFindingsLineAndOnlyTheSetupThatIsUsed() {
        add(Kind.SETUP, Role.CONTEXT, "init", 1, 5);
        add(Kind.MESSAGE, Role.PROOF, "write", 20, 22);
        add(Kind.MESSAGE, Role.FAILURE, "read", 20);
        SourceExcerpt thrown = new SourceExcerpt("", "a.py", 22, 22, List.of("v22 = f(v1)"), List.of(), List.of());
        assertEquals(
                """
                  1  0.000  n0  init ⇒ ok
                  2  0.000  n0  write ⇒ ok
                ✗ 3  0.000  n0  read ⇒ ok

                  a.py (steps on the left)
                    1   1 | v1 = f(v1)
                          ⋮
                       19 | v19 = f(v1)
                  2,3  20 | v20 = f(v1)
                       21 | v21 = f(v1)
                  > 2  22 | v22 = f(v1)
                       23 | v23 = f(v1)\
                """,
                text(failure(Coverage.EXECUTED, thrown)));
    }

    @Test
    void aBriefListingKeepsALineOfTheRoutineSetupThatAssignsAUsedVariable() {
        addRanked(Kind.SETUP, Role.CONTEXT, Selection.ROUTINE, "topology", 1);
        add(Kind.MESSAGE, Role.FAILURE, "read", 20);
        String rows = text(ExplanationLayout.ofFailureInBrief(explanation(Coverage.SENDS)).table(80).rows());
        assertFalse(rows.contains("topology"), rows);
        assertTrue(rows.contains(" 1 | v1 = f(v1)"), rows);
    }

    @Test
    void aMessageWithoutAHandlerShowsTheSetup() {
        add(Kind.SETUP, Role.CONTEXT, "init", 5);
        add(Kind.MESSAGE, Role.FAILURE, "read");
        assertTrue(text(failure(Coverage.EXECUTED)).contains("v5 = "));
    }

    @Test
    void aSendHasThreeLinesOnEitherSide() {
        add(Kind.MESSAGE, Role.FAILURE, "read", 20);
        List<String> rows = failure(Coverage.SENDS);
        assertEquals(List.of("     17 | v17 = f(v1)", "     23 | v23 = f(v1)"), List.of(rows.get(3), rows.getLast()));
    }

    @Test
    void aWholeTraceHasEveryStepAndEveryLineAndItsTextIsWrapped() {
        add(Kind.SETUP, Role.CONTEXT, "init", 1, 2);
        IntStream.range(1, 79).forEach(line -> add(Kind.LOG, Role.CONTEXT, "logs", line));
        add(Kind.MESSAGE, Role.FAILURE, "does not exist ".repeat(40), 99);
        List<String> rows = ExplanationLayout.unabridged(explanation(Coverage.WITH_READ_LOOP)).table(80).rows();
        assertTrue(rows.stream().allMatch(row -> row.length() <= 80), text(rows));
        assertEquals(80, rows.stream().filter(row -> row.contains(" 0.000 ")).count());
        assertTrue(IntStream.range(1, 79).allMatch(line -> text(rows).contains("v" + line + " = ")), text(rows));
        assertEquals(40, Pattern.compile("not").matcher(text(rows)).results().count());
        assertFalse(text(rows).contains("the rest"));
    }

    @Test
    void aLargeTraceKeepsItsFailingStepAndMarksWhatIsLeftOut() {
        add(Kind.MESSAGE, Role.FAILURE, "read");
        IntStream.range(0, 100).forEach(_ -> add(Kind.MESSAGE, Role.PROOF, "write"));
        List<String> rows = failure(Coverage.EXECUTED);
        assertTrue(rows.getFirst().startsWith("✗"), text(rows));
        assertEquals("    ⋮  21 steps left out", rows.get(1));
        assertEquals(81, rows.size());
        assertEquals(101, ExplanationLayout.withAllSteps(explanation(Coverage.EXECUTED)).table(80).rows().size());
    }

    @Test
    void aLongFailureHasItsNearestStepsWithTheirCode() {
        addRanked(Kind.MESSAGE, Role.CONTEXT, 100, "early", IntStream.rangeClosed(100, 199).toArray());
        add(Kind.MESSAGE, Role.PROOF, "write", 20);
        addRanked(Kind.MESSAGE, Role.CAUSE, 9, "vote");
        addRanked(Kind.MESSAGE, Role.CAUSE, 9, "vote");
        add(Kind.FAULT, Role.CONTEXT, "kill");
        addRanked(Kind.LOG, Role.CONTEXT, 9, "needs several rows ".repeat(10));
        IntStream.range(0, 8).forEach(_ -> add(Kind.MESSAGE, Role.CONTEXT, "append"));
        add(Kind.LOG, Role.CONTEXT, "logs");
        add(Kind.PERIODIC, Role.CONTEXT, "beats");
        add(Kind.TASK, Role.CONTEXT, "timer");
        add(Kind.MESSAGE, Role.FAILURE, "read");
        add(Kind.MESSAGE, Role.CONTEXT, "late");
        assertEquals(
                """
                   1  0.000  n0  early ⇒ ok
                   2  0.000  n0  write ⇒ ok
                   ⋮  2 steps left out
                   5  0.000  n0  kill ⇒ ok
                   ⋮  1 step left out
                   7  0.000  n0  append ⇒ ok
                   8  0.000  n0  append ⇒ ok
                   9  0.000  n0  append ⇒ ok
                  10  0.000  n0  append ⇒ ok
                  11  0.000  n0  append ⇒ ok
                  12  0.000  n0  append ⇒ ok
                  13  0.000  n0  append ⇒ ok
                  14  0.000  n0  append ⇒ ok
                  15  0.000  n0  logs ⇒ ok
                  16  0.000  n0  beats ⇒ ok
                  17  0.000  n0  timer ⇒ ok
                ✗ 18  0.000  n0  read ⇒ ok
                  19  0.000  n0  late ⇒ ok

                  a.py (steps on the left, also some left out)
                     19 | v19 = f(v1)
                  2  20 | v20 = f(v1)
                     21 | v21 = f(v1)\
                """,
                text(failure(Coverage.EXECUTED)));
    }

    /** The listing has its heading, these lines, and the one below them. */
    @ParameterizedTest
    @CsvSource({"98, false", "99, true"})
    void aListingOfMoreThanAHundredLinesIsLeftOutButTheFindingKeepsItsLine(int lines, boolean isLeftOut) {
        add(Kind.MESSAGE, Role.FAILURE, "read", IntStream.rangeClosed(1, lines).toArray());
        Explanation failure =
                explanation(
                        Coverage.EXECUTED,
                        new SourceExcerpt("It throws.", "a.py", 22, 22, List.of("v22 = f(v1)"), List.of(), List.of()));
        for (ExplanationLayout layout :
                List.of(
                        ExplanationLayout.ofFailure(failure),
                        ExplanationLayout.withAllSteps(failure),
                        ExplanationLayout.ofPass(failure))) {
            assertEquals(isLeftOut, layout.isAbridged());
            assertEquals(isLeftOut ? 1 : 102, layout.table(80).rows().size());
            assertEquals(isLeftOut, layout.detailLines().contains("    > 22 | v22 = f(v1)"));
        }
    }

    /** The failure has its title, an empty line, the steps, an empty line, and 51 lines of listing. */
    @ParameterizedTest
    @CsvSource({"46, false", "47, true"})
    void onlyAFailureOfMoreThanAHundredLinesLosesSteps(int count, boolean isAbridged) {
        IntStream.range(1, count).forEach(_ -> add(Kind.MESSAGE, Role.CONTEXT, "gossip"));
        add(Kind.MESSAGE, Role.FAILURE, "read", IntStream.rangeClosed(1, 49).toArray());
        assertEquals(isAbridged, ExplanationLayout.ofFailure(explanation(Coverage.EXECUTED)).isAbridged());
        assertFalse(ExplanationLayout.ofPass(explanation(Coverage.EXECUTED)).isAbridged());
    }

    @Test
    void aLongStepBreaksBeforeItsReply() {
        add(Kind.MESSAGE, Role.FAILURE, "write value=" + "7".repeat(49));
        List<String> rows = failure(Coverage.SENDS);
        assertEquals("⇒ ok", rows.get(1).strip(), text(rows));
    }

    @Test
    void aValueIsNotPartedFromItsCount() {
        add(Kind.MESSAGE, Role.FAILURE, "write key=" + "k".repeat(42) + " values=[7 (12×),8]");
        List<String> rows = failure(Coverage.SENDS);
        assertEquals("values=[7 (12×),8] ⇒ ok", rows.get(1).strip(), text(rows));
    }

    @Test
    void aLongLineKeepsItsEndAndBreaksBetweenWords() {
        Frame line = new Frame("a.py", 1);
        Trace.Code code = new Trace.Code("a.py", 1, "pending.values().stream().anyMatch(isLate)");
        assertEquals(
                List.of("  a.py", "  x  1 | pending.values().stream()", "       |     .anyMatch(isLate)"),
                new CodeExcerpts(List.of(code), Map.of(line, "x"), 40).render(List.of(line), 3, ""));
    }
}
