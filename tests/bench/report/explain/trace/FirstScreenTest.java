import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.cli.print.Block.Extent;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter.Medium;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.api.Test;

/** Which steps and source lines of a made-up failure fill a window. Line n of its program is {@code f(n)}. */
class FirstScreenTest {

    private static final int UNRELATED = 100;

    private final List<Trace.Step> steps = new ArrayList<>();
    private final Map<Integer, String> otherLines = new HashMap<>();

    @Test
    void theCodeOfTheProofComesBeforeOtherCodeAndBeforeMostSteps() {
        add(Role.CAUSE, 3, "list", 50, 51);
        add(Role.PROOF, 1, "send", 10);
        IntStream.range(0, 20).forEach(_ -> add(Role.CAUSE, 1, "read", 20, 22));
        add(Role.FAILURE, 0, "poll", 24);
        add(Role.CAUSE, 2, "commit", 40);
        assertEquals(
                """
                   2  0.000  n0  send
                  21  0.000  n0  read
                  22  0.000  n0  read
                ✗ 23  0.000  n0  poll

                  a.py (steps on the left)
                       2  10 | f(10)
                  3,…,22  20 | f(20)
                  3,…,22  22 | f(22)
                      23  24 | f(24)\
                """,
                String.join("\n", excerpt(10)));
    }

    @Test
    void unrelatedStepsAreLeftOutFirstAndThenThoseAfterTheFailure() {
        add(Role.CONTEXT, 6, "far");
        add(Role.CONTEXT, UNRELATED, "unrelated");
        add(Role.FAILURE, 0, "poll");
        add(Role.CAUSE, 2, "later");
        add(Role.PROOF, 1, "late");
        assertEquals(List.of("far", "poll", "later", "late"), lastWords(excerpt(4)));
        assertEquals(List.of("far", "poll", "late"), lastWords(excerpt(3)));
    }

    @Test
    void theCodeOfACauseComesBeforeMoreStepsThatTheProofDoesNotNeed() {
        IntStream.range(0, 10).forEach(_ -> add(Role.CAUSE, 3, "gossip", 10, 12, 14));
        add(Role.FAILURE, 0, "read", 20);
        assertEquals(List.of("f(10)", "f(12)", "f(14)", "f(20)"), lastWords(excerpt(9).subList(5, 9)));
    }

    @Test
    void ofTooMuchCodeTheLinesThatRanLastBeforeTheFailureStay() {
        add(Role.PROOF, 1, "send", IntStream.rangeClosed(1, 150).toArray());
        add(Role.CAUSE, 1, "read", 170, 171);
        add(Role.FAILURE, 0, "poll", 180);
        assertEquals(List.of("f(1)", "f(170)", "f(171)", "f(180)"), lastWords(excerpt(9).subList(5, 9)));
    }

    @Test
    void aLongFailingStepLeavesRoomForItsCode() {
        add(Role.FAILURE, 0, "value ".repeat(200), 20);
        List<String> rows = excerpt(9);
        assertEquals(9, rows.size());
        assertTrue(rows.getFirst().startsWith("✗") && rows.getLast().endsWith("f(20)"), rows::toString);
    }

    @Test
    void aFieldThatTheProofUsesIsShownAlsoIfItsValueHasALineOfItsOwn() {
        otherLines.putAll(Map.of(4, "order =", 5, "byTime()", 20, "max(order)"));
        add(Kind.SETUP, Role.CONTEXT, UNRELATED, "init", 2, 5);
        add(Role.FAILURE, 0, "read", 20, 30, 40, 50, 60);
        List<String> code = excerpt(10).subList(3, 10);
        assertEquals(List.of("=", "byTime()", "max(order)", "f(30)", "f(40)", "f(50)", "f(60)"), lastWords(code));
    }

    @Test
    void aWindowHasAnExcerptAboveTheTraceOnlyIfTheTraceDoesNotFit() {
        IntStream.range(0, 40).forEach(_ -> add(Role.CAUSE, 1, "read", 20));
        add(Role.FAILURE, 0, "poll", 24);
        List<String> whole = window(Extent.UNABRIDGED, 35);
        assertEquals(whole, window(Extent.BRIEF, whole.size() + 2));

        List<String> page = window(Extent.BRIEF, 35);
        assertEquals("  The steps and lines that matter most:", page.get(1));
        assertTrue(page.get(32).endsWith("f(24)"), page::toString);
        assertEquals(List.of("", "  The trace from its start:"), page.subList(33, 35));
        assertEquals(whole.subList(2, whole.size()), page.subList(35, page.size()));

        assertEquals(whole, window(Extent.BRIEF, 3), "the headline fills this window");
    }

    private void add(Role role, int rank, String text, int... lines) {
        add(Kind.MESSAGE, role, rank, text, lines);
    }

    private void add(Kind kind, Role role, int rank, String text, int... lines) {
        List<Frame> executed = IntStream.of(lines).mapToObj(line -> new Frame("a.py", line)).toList();
        var place = new Trace.Place(steps.size(), 0, "", List.of(1L));
        var execution = new Trace.Execution(Optional.empty(), List.of(), Map.of(), executed, Map.of());
        var wording = new Trace.Wording("n0", text, "", "");
        steps.add(new Trace.Step(place, kind, role, rank, wording, execution, Optional.empty()));
    }

    private Explanation failure() {
        List<Trace.Code> code =
                IntStream.rangeClosed(1, 200)
                        .mapToObj(
                                line -> new Trace.Code("a.py", line, otherLines.getOrDefault(line, "f(" + line + ")")))
                        .toList();
        Trace trace = Explainer.trace(steps, 9, Trace.Extent.WHOLE, code, Map.of(), Trace.Coverage.EXECUTED);
        return Explainer.madeUp(Finding.of(Code.FAILED_TEST), "It fails.", List.of(), trace);
    }

    private List<String> excerpt(int height) {
        return ExplanationLayout.ofFailureInBrief(failure()).excerpt(80, height).rows();
    }

    private static List<String> lastWords(List<String> rows) {
        return rows.stream().map(row -> row.substring(row.lastIndexOf(' ') + 1)).toList();
    }

    /** Returns the whole page for a terminal with this many rows, of which two are status bars. */
    private List<String> window(Extent extent, int terminalRows) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        TerminalStream terminal = TerminalStream.of(printed, /* isTerminal= */ true, Map.of("NO_COLOR", "1"));
        Page page = Page.builder().problems(new Explanations(List.of(failure())), extent).build();
        page.print(terminal.withWindowSize(new Tty.Size(terminalRows, 100)), Medium.SCREEN);
        return printed.toString(StandardCharsets.UTF_8).lines().dropWhile(String::isEmpty).toList();
    }
}
