import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import module java.base;
import bench.history.Attribution;
import bench.history.Body;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Op;
import bench.history.Recording;
import bench.history.format.Keyword;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recording that has outgrown its memory replays the same events from its file. */
class SpilledRecordingTest {

    private static final String LONGER_THAN_A_BUFFER = "{\"values\":[" + "1,".repeat(100_000) + "1]}";
    private static final Attribution BY_MESSAGE = new Attribution(new Cause.Arrival(0), Cause.TIMER);

    /** Neither its time nor its keyword is in the file. */
    private static final Op READ = new Op(0, 77, Op.Type.INVOKE, 0, "txn", List.of(Keyword.of("r")), null, List.of());

    private static final List<Event> EVENTS =
            List.of(
                    new Event.NodeChange("n0", Event.State.STARTED, null),
                    new Event.Send(0, "n0", "n1", LONGER_THAN_A_BUFFER),
                    new Event.Log("n0", "two\nlines with \"quotes\" and ü"),
                    new Event.Send(1, "n0", "n2", LONGER_THAN_A_BUFFER),
                    new Event.Recv(0, "n0", "n1"),
                    new Event.Send(
                            2,
                            "n1",
                            "n0",
                            Body.of("{\"a\":\"ü€😀}\",\"body\":{}}"),
                            "c1",
                            BY_MESSAGE,
                            OptionalLong.of(0)),
                    new Event.Lost(1, "n0", "n2", Event.Loss.CUT),
                    new Event.Send(3, "n1", "n0", "{}"),
                    new Event.Late(3, "n1", "n0", 99),
                    new Event.Operation(READ, "n0", "c1"));

    @TempDir private Path folder;

    @Test
    void eachLimitGivesTheSameEvents() {
        for (int maxEvents = 1; maxEvents <= EVENTS.size(); maxEvents++) {
            assertEquals(EVENTS, replay(closedRecording(EVENTS, maxEvents)), "with a limit of " + maxEvents);
        }
    }

    @Test
    void eventsMayFollowAReplay() {
        try (Recording recording = new Recording(file(), 2, Long.MAX_VALUE)) {
            for (int i = 0; i < EVENTS.size(); i++) {
                recording.record(i, EVENTS.get(i));
                assertEquals(EVENTS.subList(0, i + 1), replay(recording));
            }
        }
    }

    @Test
    void aRepeatedBodyIsShared() {
        List<Event> replayed = replay(closedRecording(EVENTS, 4));
        assertSame(((Event.Send) replayed.get(1)).body(), ((Event.Send) replayed.get(3)).body());
    }

    /** UTF-8 cannot store a lone surrogate. */
    @Test
    void aLoneSurrogateBecomesAQuestionMark() {
        Event.Send send = new Event.Send(0, "n0", "n1", "{\"a\":\"\ud800\"}");
        assertEquals(List.of(send.withBody(Body.of("{\"a\":\"?\"}"))), replay(closedRecording(List.of(send), 1)));
    }

    private Path file() {
        return folder.resolve("journal.jsonl");
    }

    /** Records each event with its index as its time. */
    private Recording closedRecording(List<Event> events, int maxEvents) {
        try (Recording recording = new Recording(file(), maxEvents, Long.MAX_VALUE)) {
            for (int i = 0; i < events.size(); i++) {
                recording.record(i, events.get(i));
            }
            return recording;
        }
    }

    private static List<Event> replay(Recording recording) {
        List<Event> replayed = new ArrayList<>();
        recording.replay((nanos, event) -> {
            assertEquals(replayed.size(), nanos);
            replayed.add(event);
        });
        return replayed;
    }
}
