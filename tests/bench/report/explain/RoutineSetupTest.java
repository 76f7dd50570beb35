import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.report.explain.Explanation;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.api.Test;

/** Which rows of init and topology the brief layout of a made-up failure has. Step N executes line 10 N. */
class RoutineSetupTest {

    private final List<Step> steps = new ArrayList<>();
    private final List<Trace.Code> code = new ArrayList<>();

    @Test
    void routineStepsAreLeftOutAndTheOthersKeepTheirNumbers() {
        add(Kind.SETUP, Role.CONTEXT, "init", "ok");
        add(Kind.SETUP, Role.CAUSE, "topology", "ok");
        add(Kind.MESSAGE, Role.FAILURE, "read", "ok");
        assertEquals(List.of("✗ 3  0.000  n0  read ⇒ ok"), stepRows());
        assertFalse(layout().isAbridged());
    }

    @Test
    void aStepThatFailedIsProofOrChangedAFieldStays() {
        add(Kind.SETUP, Role.CONTEXT, "init", "error 13");
        add(Kind.SETUP, Role.CONTEXT, "topology", "");
        add(Kind.SETUP, Role.PROOF, "topology", "ok");
        add(Kind.SETUP, Role.CONTEXT, "topology", "ok", "n0.peers: +n1");
        add(Kind.MESSAGE, Role.FAILURE, "read", "ok");
        assertEquals(steps.size(), stepRows().size());
    }

    @Test
    void theSetupAfterARestartStays() {
        add(Kind.SETUP, Role.CONTEXT, "init", "ok");
        add(Kind.FAULT, Role.CAUSE, "restarts", "");
        add(Kind.SETUP, Role.CONTEXT, "topology", "ok");
        add(Kind.MESSAGE, Role.FAILURE, "read", "ok");
        assertEquals(List.of("  2  0.000  n0  restarts", "  3  0.000  n0  topology ⇒ ok"), stepRows().subList(0, 2));
    }

    @Test
    void theListingKeepsALineOfTheSetupThatAssignsAUsedVariable() {
        add(Kind.SETUP, Role.CONTEXT, "topology", "ok");
        add(Kind.MESSAGE, Role.FAILURE, "read", "ok");
        List<String> table = layout().table(100).rows();
        assertTrue(table.stream().anyMatch(row -> row.endsWith("10 | peers = topology(peers);")), table::toString);
    }

    private void add(Kind kind, Role role, String text, String reply, String... changes) {
        Frame line = new Frame("node.java", 10 * (steps.size() + 1));
        code.add(new Trace.Code(line.file(), line.line(), "peers = " + text + "(peers);"));

        Trace.Place place = new Trace.Place(steps.size(), 0, "", List.of());
        Trace.Wording wording = new Trace.Wording("n0", text, reply, "");
        Trace.Execution execution =
                new Trace.Execution(Optional.empty(), List.of(changes), Map.of(), List.of(line), Map.of());
        steps.add(new Step(place, kind, role, Trace.Rank.of(role), wording, execution, Optional.empty()));
    }

    private ExplanationLayout layout() {
        Trace trace = new Trace(steps, steps.size(), Trace.Extent.WHOLE, code, Map.of(), Trace.Coverage.SENDS);
        Explanation failure = Explainer.madeUp(Finding.of(Code.FAILED_TEST), "title", List.of(), trace);
        return ExplanationLayout.ofFailureInBrief(failure);
    }

    private List<String> stepRows() {
        return layout().table(100).rows().stream().takeWhile(row -> !row.isBlank()).toList();
    }
}
