import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.Explanation;
import org.junit.jupiter.api.Test;

/** A node that stops to answer may be valid for Maelstrom. Then a warning says so, with a hint that fits. */
class HangingTest {

    private static final int ANSWERED = 10;

    private record Timed(long nanos, Event event) {}

    /** It answers both kinds of requests, and then none, as if a handler had kept a lock. */
    @Test
    void aNodeThatKeepsALockFails() {
        List<Timed> events = new ArrayList<>();
        AtomicInteger asked = new AtomicInteger();
        Scripts.Run run =
                FakeNode.run(
                        "-w broadcast --node-count 1 --time-limit 20 --rate 10",
                        (nanos, event) -> events.add(new Timed(nanos, event)),
                        () ->
                                (node, message) -> {
                                    if (asked.incrementAndGet() <= ANSWERED) {
                                        node.reply(
                                                message,
                                                FakeNode.type(message).equals("read")
                                                        ? "{'type': 'read_ok', 'messages': []}"
                                                        : "{'type': 'broadcast_ok'}");
                                    }
                                });
        assertTrue(run.outcome().reason().anomalies().contains("no-answers"));
        boolean hasRecoveryPhase = false; // as on upstream Maelstrom
        Violation outage =
                new LivenessChecker(run.outcome().history(), _ -> "n0", _ -> false, Coordination.NONE, hasRecoveryPhase)
                        .violation(/* isStressed= */ false)
                        .orElseThrow();
        Explanation story =
                new Explainer(run.outcome().history(), journal -> replay(events, journal))
                        .tell(Map.of("liveness", Verdict.of(Map.of(), List.of(outage))))
                        .getFirst();
        assertTrue(story.text().toString().contains("which got no answer in time"), story.toString());
        assertTrue(story.lines().getLast().startsWith("n0 last replied to a client at "), story.toString());

        List<Explanation> ranked =
                new Explainer(run.outcome().history(), journal -> replay(events, journal)).tell(run.verdicts());
        assertTrue(
                ranked.getFirst().finding().kind() == Finding.Kind.HANG
                        && ranked.stream().anyMatch(each -> each.title().endsWith(" is lost.")),
                ranked.toString());
    }

    private static void replay(List<Timed> events, Journal journal) {
        events.forEach(each -> journal.record(each.nanos, each.event));
    }
}
