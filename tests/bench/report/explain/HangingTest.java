import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Verdict;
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
    void aNodeThatKeepsALockIsWarnedOf() {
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
        assertEquals("requests without an answer", run.outcome().warning());
        Explanation story =
                new Explainer(run.outcome().history(), journal -> replay(events, journal))
                        .tell(run.outcome().advice())
                        .getFirst();
        assertTrue(story.text().toString().contains("which got no answer in time"), story.toString());
        assertTrue(story.lines().getLast().startsWith("n0 last replied to a client at "), story.toString());

        Map<String, Verdict> all = new LinkedHashMap<>(run.verdicts());
        all.putAll(run.outcome().advice());
        List<Explanation> ranked = new Explainer(run.outcome().history(), journal -> replay(events, journal)).tell(all);
        assertTrue(
                ranked.getFirst().finding().kind() == Finding.Kind.HANG
                        && ranked.stream().anyMatch(each -> each.title().endsWith(" is lost.")),
                ranked.toString());
    }

    private static void replay(List<Timed> events, Journal journal) {
        events.forEach(each -> journal.record(each.nanos, each.event));
    }
}
