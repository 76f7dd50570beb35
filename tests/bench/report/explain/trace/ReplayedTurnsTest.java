import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Turn;
import bench.finding.Finding;
import bench.history.Cause;
import bench.history.Op;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.Run;
import bench.report.explain.ViolationFindings;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Tracer;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;
import org.junit.jupiter.api.Test;

/** The steps that made-up turns of a replay add to the trace of a {@link WrittenRun}. All turns are those of n0. */
class ReplayedTurnsTest {

    private static final long MILLISECOND = 1_000_000; // in nanoseconds

    private final WrittenRun written = new WrittenRun();
    private final List<Turn> turns = new ArrayList<>();

    @Test
    void aWaitAfterTheMessageThatBrokeAnInvariantIsNoStep() {
        written.add("0 ok broadcast 7");
        written.add("@3 n0 > n1 {\"type\":\"lead\"}");
        written.add("@5 n1 > n0 {\"type\":\"beat\"}");
        Wait sleep = new Wait("Thread.sleep", new Wait.BlockingSleep(MILLISECOND), List.of());
        addTurn(2_000, Cause.TIMER, List.of(), Optional.of(sleep));
        addTurn(4_000, Cause.TIMER, List.of(), Optional.of(sleep));

        Timeline upToFirstMessage = new Timeline(run(), Set.of(), OptionalLong.of(0));
        List<Entry.Replayed> waits = new TurnEntries(upToFirstMessage, replay()).activeEntries;
        assertEquals(List.of(2_000 * MILLISECOND), waits.stream().map(Entry::nanos).toList());
    }

    /** An event loop goes on for each message, and changes only a counter. Its first turn sets the example. */
    @Test
    void anEventLoopIsNoTimerAndKeepsTheTurnInWhichItHandlesARequest() {
        written.add("0 ok broadcast 7 | 1 ok read []");
        addCountingTurn(1_050, Cause.UNKNOWN);
        written.add("@1.06 c9 > n0 {\"type\":\"add\",\"msg_id\":1}");
        addCountingTurn(1_060, new Cause.Arrival(0));
        for (int i = 10; i < 40; i++) {
            written.add("@1.%d n0 > n1 {\"type\":\"beat\",\"seq\":%<d}".formatted(i));
            addCountingTurn(1_000 + 10 * i + 5, Cause.UNKNOWN);
        }

        List<String> texts = stepTexts();
        assertEquals("handles the add that came at 1.060", texts.get(texts.indexOf("add") + 1), texts::toString);
        assertTrue(texts.stream().anyMatch(text -> text.contains("× a task that goes on")), texts::toString);
        assertFalse(texts.toString().contains("timer"), texts::toString);
    }

    private void addCountingTurn(long millis, Cause cause) {
        FieldPath counter = new FieldPath("n0", List.of(new FieldPath.Part("lastId", /* isKey= */ false)));
        Turn.Effect count = new Turn.Effect(counter, "n0.lastId: " + millis, Optional.empty(), Optional.empty());
        addTurn(millis, cause, List.of(count), Optional.empty());
    }

    private void addTurn(long millis, Cause cause, List<Turn.Effect> effects, Optional<Wait> waitsFor) {
        Task task = new Task(turns.size() + 1, 0, cause, List.of());
        turns.add(
                new Turn(
                        "n0",
                        millis * MILLISECOND,
                        new Turn.Trigger(cause, task, /* isDelivery= */ false, Optional.empty()),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        effects,
                        Turn.Change.SOME,
                        Optional.empty(),
                        Map.of(),
                        waitsFor));
    }

    private Run run() {
        return new Explainer(written.history(), written::replay).run();
    }

    private Replay replay() {
        return new Replay() {
            @Override
            public List<Turn> turns() {
                return turns;
            }
        };
    }

    /** Returns the texts of the steps for a violation that names the last operation. */
    private List<String> stepTexts() {
        Run run = run();
        List<Op> last = List.of(run.history.ops().getLast());
        Violation violation = new Violation("failed-requests", List.of(), last, _ -> List.of("It fails."));
        Map<String, Verdict> verdicts = Map.of("workload", Verdict.of(Map.of(), List.of(violation)));
        Finding finding = new ViolationFindings(run, verdicts).create().getFirst();
        Trace trace = new Tracer(run, finding, Optional.empty(), List.of()).trace(replay());
        return trace.steps().stream().map(step -> step.wording().text()).toList();
    }
}
