import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.report.explain.Traffic;
import bench.run.TestOptions;
import bench.run.result.Judge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The story of a limit that is exceeded says which messages a run took. */
@Tag("quick")
class TrafficTest {

    private static List<String> tell(Verdict limits, List<Event> events) {
        History history = new HistoryBuilder().done(0, "broadcast", 7L).history();
        return new Explainer(history, journal -> events.forEach(event -> journal.record(0, event)))
                .tell(Map.of(Judge.LIMITS, limits)).getFirst().text();
    }

    private static Verdict limits(Double msgsPerOp, Double medianMillis, double reached) {
        return Judge.limits(new TestOptions.Limits(msgsPerOp, medianMillis, null), reached, reached, null);
    }

    private static List<Event> messages(String... routes) {
        List<Event> events = new ArrayList<>();
        for (String route : routes) {
            String[] words = route.split(" ");
            events.add(new Event.Send(events.size(), words[0], words[1],
                    "{\"values\":[1,{\"type\":\"inner\"}],\"type\":\"" + words[2] + "\"}"));
        }
        return events;
    }

    @Test
    void theTypesAndTheSendersOfTheMessagesAreCounted() {
        assertEquals(List.of("There were 43.9 server messages per operation; the limit is 30.",
                "4 messages in all; by type, 3 news, 1 news_ok.", "n0 sent the most, 3; n1 sent the fewest, 1."),
                tell(limits(30.0, null, 43.90243902439025), messages("n0 n1 news", "n0 n2 news", "n0 n3 news",
                        "n1 n0 news_ok", "c1 n0 broadcast", "n0 c1 broadcast_ok")));
    }

    @Test
    void aSingleTypeOfASingleSenderIsAllThereIs() {
        assertEquals(List.of("All 2 have the type write.", "n0 sent all of them."),
                tell(limits(1.0, null, 2), messages("n0 lin-kv write", "n0 lin-kv write")).subList(1, 3));
    }

    @Test
    void aSingleMessageIsNotCalledAll() {
        assertEquals("n0 sent the only one, of the type write.",
                tell(limits(0.0, null, 1), messages("n0 lin-kv write")).get(1));
    }

    @Test
    void nodesThatSentEquallyManyAreNotToldApart() {
        assertEquals("Each node sent 1.", tell(limits(1.0, null, 2), messages("n0 n1 news", "n1 n0 news")).get(2));
    }

    @Test
    void aJournalThatCouldNotBeKeptTellsNothing() {
        assertEquals(List.of("There were 2 server messages per operation; the limit is 1."),
                tell(limits(1.0, null, 2), List.of()));
    }

    /** Only its number tells the second message from the first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7 7 7 8 | 3 of 4 have the type news, and 2 of these repeat an earlier message
            5 6 7 8 | 3 of 4 have the type news
            """)
    void messagesBeyondAnyNeedAreNamed(String values, String said) {
        String[] each = values.split(" ");
        Consumer<Journal> events = journal -> IntStream.range(0, each.length).forEach(i -> journal.record(i,
                new Event.Send(i, "n0", "n1", "{\"type\":\"%s\",\"value\":%s,\"msg_id\":%d}"
                        .formatted(i < 3 ? "news" : "bye", each[i], i))));
        assertEquals(Optional.of("far too many: " + said), Traffic.excess(400, events));
        assertEquals(Optional.empty(), Traffic.excess(30, events));
    }

    @Test
    void aLimitOfTimeIsNoMatterOfMessages() {
        assertEquals(List.of("The median stable latency is 467 ms; the limit is 400 ms."),
                tell(limits(null, 400.0, 467), messages("n0 n1 news")));
    }

    @Test
    void aRunMustStayBelowALimit() {
        assertEquals(List.of("The median stable latency is 400 ms; the limit is 400 ms. A run must stay below it."),
                tell(limits(null, 400.0, 400), messages("n0 n1 news")));
        assertEquals(Status.VALID, limits(null, 400.0, 399.9).valid());
        assertEquals(Status.VALID, limits(0.0, null, 0).valid());
    }

    @Test
    void figuresAreToldApartHoweverCloseTheyAre() {
        assertEquals("There were 30.0004 server messages per operation; the limit is 30.",
                tell(limits(30.0, null, 30.0004), messages("n0 n1 news")).getFirst());
    }
}
