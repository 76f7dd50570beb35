import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Coverage;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.print.CodeExcerpts;
import bench.report.explain.trace.print.TraceTable;
import org.junit.jupiter.api.Test;

/** The layout of made-up traces. Line n of their program is {@code vn = f(v1)}. */
class TraceTableTest {

    private final List<Step> steps = new ArrayList<>();

    private void add(Kind kind, Role role, String text, int... lines) {
        List<Frame> executed = IntStream.of(lines).mapToObj(line -> new Frame("a.py", line)).toList();
        steps.add(new Step(new Trace.Place(steps.size(), 0, "", List.of(1L)), kind, role, Trace.Rank.of(role),
                new Trace.Wording("n0", text, "ok", ""),
                new Trace.Execution(Optional.empty(), List.of(), Map.of(), executed, Map.of()), Optional.empty()));
    }

    private TraceTable table(Coverage coverage, SourceExcerpt... ofFinding) {
        List<Trace.Code> code = IntStream.rangeClosed(1, 99)
                .mapToObj(line -> new Trace.Code("a.py", line, "  v" + line + " = f(v1)")).toList();
        return new TraceTable(new Trace(steps, 9, Trace.Extent.WHOLE, code, Map.of(), coverage), List.of(ofFinding),
                80);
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
        assertEquals("""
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
                       23 | v23 = f(v1)""", text(table(Coverage.EXECUTED, thrown).bounded()));
    }

    @Test
    void aMessageWithoutAHandlerShowsTheSetup() {
        add(Kind.SETUP, Role.CONTEXT, "init", 5);
        add(Kind.MESSAGE, Role.FAILURE, "read");
        assertTrue(text(table(Coverage.EXECUTED).bounded()).contains("v5 = "));
    }

    @Test
    void aSendHasThreeLinesOnEitherSide() {
        add(Kind.MESSAGE, Role.FAILURE, "read", 20);
        List<String> rows = table(Coverage.SENDS).bounded();
        assertEquals(List.of("     17 | v17 = f(v1)", "     23 | v23 = f(v1)"), List.of(rows.get(3), rows.getLast()));
    }

    @Test
    void aSmallRunHasEveryStepAndEveryLineAndItsTextIsWrapped() {
        add(Kind.SETUP, Role.CONTEXT, "init", 1, 2);
        IntStream.range(1, 79).forEach(line -> add(Kind.LOG, Role.CONTEXT, "logs", line));
        add(Kind.MESSAGE, Role.FAILURE, "does not exist ".repeat(40), 99);
        List<String> rows = table(Coverage.WITH_READ_LOOP).bounded();
        assertTrue(rows.stream().allMatch(row -> row.length() <= 80), text(rows));
        assertEquals(80, rows.stream().filter(row -> row.contains(" 0.000 ")).count());
        assertTrue(IntStream.range(1, 79).allMatch(line -> text(rows).contains("v" + line + " = ")), text(rows));
        assertEquals(40, Pattern.compile("not").matcher(text(rows)).results().count());
        assertFalse(text(rows).contains("the rest"));
    }

    @Test
    void aLargeTraceKeepsItsFailingStepAndSaysWhereTheRestIs() {
        add(Kind.MESSAGE, Role.FAILURE, "read");
        IntStream.range(0, 100).forEach(_ -> add(Kind.MESSAGE, Role.PROOF, "write"));
        List<String> rows = table(Coverage.EXECUTED).bounded();
        assertTrue(rows.getFirst().startsWith("✗"), text(rows));
        assertEquals("  (80 steps of a run with 9 messages; the report has the rest)", rows.getLast());
        assertEquals(101, table(Coverage.EXECUTED).all().size());
    }

    @Test
    void aLongLineKeepsItsEndAndBreaksBetweenWords() {
        Frame line = new Frame("a.py", 1);
        Trace.Code code = new Trace.Code("a.py", 1, "pending.values().stream().anyMatch(isLate)");
        assertEquals(List.of("  a.py", "  x  1 | pending.values().stream()", "       |     .anyMatch(isLate)"),
                new CodeExcerpts(List.of(code), Map.of(line, "x"), 40).rows(List.of(line), 3, ""));
    }
}
