import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.history.Event;
import bench.history.History;
import bench.run.TestOptions;
import bench.run.result.Judge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the finding about an exceeded limit says. */
@Tag("quick")
class LimitsTest {

    private static List<String> tell(Verdict limits, String... routes) {
        History history = new HistoryBuilder().done(0, "broadcast", 7L).history();
        List<Event> events = new ArrayList<>();
        for (String route : routes) {
            String[] words = route.split(" ");
            events.add(
                    new Event.Send(
                            events.size(),
                            words[0],
                            words[1],
                            "{\"values\":[1,{\"type\":\"inner\"}],\"type\":\"" + words[2] + "\"}"));
        }
        if (!events.isEmpty()) {
            events.add(new Event.Operation(history.ops().getLast(), "n0", "c1"));
        }
        return new Explainer(history, journal -> events.forEach(event -> journal.record(0, event)))
                .tell(Map.of(Judge.LIMITS, limits))
                .getFirst()
                .text();
    }

    private static Verdict limits(Double msgsPerOp, Double medianMillis, double reached) {
        return Judge.limits(new TestOptions.Limits(msgsPerOp, medianMillis, null), reached, reached, null);
    }

    @Test
    void theMostFrequentTypeBetweenServersIsNamed() {
        assertEquals(
                List.of(
                        "There were 43.9 server messages per operation; the limit is 30.",
                        "75 % of them have the type news."),
                tell(
                        limits(30.0, null, 43.90243902439025),
                        "n0 n1 news",
                        "n0 n2 news",
                        "n0 n3 news",
                        "n1 n0 news_ok",
                        "c1 n0 broadcast",
                        "n0 c1 broadcast_ok"));
    }

    @Test
    void aJournalThatCouldNotBeKeptTellsNothing() {
        assertEquals(
                List.of("There were 2 server messages per operation; the limit is 1."), tell(limits(1.0, null, 2)));
    }

    @Test
    void aRunMustStayBelowALimit() {
        assertEquals(
                List.of("The median stable latency is 400 ms; the limit is 400 ms. A run must stay below it."),
                tell(limits(null, 400.0, 400)));
        assertEquals(Status.VALID, limits(null, 400.0, 399.9).valid());
        assertEquals(Status.VALID, limits(0.0, null, 0).valid());
    }

    @Test
    void figuresAreToldApartHoweverCloseTheyAre() {
        assertEquals(
                "There were 30.0004 server messages per operation; the limit is 30.",
                tell(limits(30.0, null, 30.0004), "n0 n1 news").getFirst());
    }
}
