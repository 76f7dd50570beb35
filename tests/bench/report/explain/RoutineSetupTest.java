import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.api.Test;

/** Which steps of init and topology the brief layout of a {@link WrittenRun} has. */
class RoutineSetupTest {

    private final WrittenRun run = new WrittenRun();
    private int requestCount;

    @Test
    void routineStepsAreLeftOutAndTheOthersKeepTheirNumbers() {
        request("init", "\"type\":\"init_ok\"");
        request("topology", "\"type\":\"topology_ok\"");
        ExplanationLayout layout = layOutFailure();
        assertEquals(List.of(1, 4), printedSteps(layout));
        assertFalse(layout.isAbridged());
    }

    @Test
    void aStepThatFailedOrGotAnUnusualReplyStays() {
        request("init", "\"type\":\"error\",\"code\":13");
        request("topology", "\"type\":\"topology_ok\",\"peers\":2");
        run.add("@0.3 c9 > n0 {\"type\":\"topology\",\"msg_id\":3}");
        assertEquals(List.of(1, 2, 3, 4, 5), printedSteps(layOutFailure()));
    }

    @Test
    void theSetupAfterARestartStays() {
        request("init", "\"type\":\"init_ok\"");
        run.add("@0.15 n0 STARTED");
        request("topology", "\"type\":\"topology_ok\"");
        assertEquals(List.of(1, 3, 4, 5), printedSteps(layOutFailure()));
    }

    @Test
    void onlyTheUsualTypeOfAReplyIsShortened() {
        request("init", "\"type\":\"init_ok\"");
        request("topology", "\"type\":\"set_topology_ok\"");
        List<Trace.Step> setup = layOutFailure().explanation().trace().steps().subList(1, 3);
        assertEquals(List.of("ok", "set_topology_ok"), setup.stream().map(step -> step.wording().reply()).toList());
    }

    /** Adds a request of the bench and its reply. The first is sent at 0.1 s, the second at 0.2 s. */
    private void request(String type, String reply) {
        int id = ++requestCount;
        run.add("@0.%d c9 > n0 {\"type\":\"%s\",\"msg_id\":%d}".formatted(id, type, id));
        run.add("@0.%d n0 > c9 {%s,\"in_reply_to\":%d}".formatted(id, reply, id));
    }

    /** Lays out the failure of an operation, whose start is the first step, and whose end is the last. */
    private ExplanationLayout layOutFailure() {
        run.add("1 fail(11) write x=1");
        History history = run.history();
        Violation failed =
                new Violation(
                        "failed-requests", List.of(), List.of(history.ops().getLast()), _ -> List.of("It fails."));
        Map<String, Verdict> verdicts = Map.of("workload", Verdict.of(Map.of(), List.of(failed)));
        return ExplanationLayout.ofFailureInBrief(new Explainer(history, run::replay).leading(verdicts));
    }

    private static List<Integer> printedSteps(ExplanationLayout layout) {
        return layout.table(100).blocks().stream()
                .flatMap(block -> block.step().stream())
                .map(step -> layout.explanation().trace().steps().indexOf(step) + 1)
                .toList();
    }
}
