import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.JournalFile;
import bench.net.CauseInferrer;
import bench.net.ReplyLinker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the messages of a journal get their requests and causes. */
class ReplyLinkerTest {
    private static final String REQUEST = "{\"msg_id\":1}";
    private static final String REPLY = "{\"in_reply_to\":1}";

    private final List<Event> events = new ArrayList<>();
    private final Journal journal = (_, event) -> events.add(event);

    private Event.Send last() {
        return (Event.Send) events.getLast();
    }

    @Test
    void ofTwoRequestsWithOneIdAReplyAnswersTheOneThatItsSenderHandles() {
        Journal linker = new ReplyLinker(journal);
        linker.record(0, new Event.Send(0, "n0", "n1", REQUEST));
        linker.record(0, new Event.Send(1, "n0", "n1", REQUEST));
        linker.record(9, new Event.Send(2, "n1", "n0", REPLY).with(new Attribution(Cause.TIMER, new Cause.Arrival(0))));
        assertEquals(OptionalLong.of(0), last().request());
        linker.record(9, new Event.Send(3, "n2", "n0", REPLY));
        assertEquals(OptionalLong.empty(), last().request());
    }

    @Test
    void anyNodeMayAnswerARequestThatWasForwardedInTheClientsName() {
        Journal linker = new ReplyLinker(journal);
        linker.record(0, new Event.Send(0, "c1", "n0", REQUEST));
        linker.record(1, new Event.Send(1, "c1", "n1", REQUEST));
        linker.record(2, new Event.Send(2, "n1", "c1", REPLY));
        assertEquals(OptionalLong.of(0), last().request());
    }

    @Test
    void aCauseIsInferredOnlyWhereNoneWasRecorded() {
        Journal inferrer = new CauseInferrer(journal);
        inferrer.record(0, new Event.Send(0, "n0", "n1", REQUEST));
        inferrer.record(5, new Event.Recv(0, "n0", "n1"));
        inferrer.record(5, new Event.Send(1, "n1", "n0", REPLY));
        assertEquals(Attribution.of(new Cause.Arrival(0)), last().attribution());
        assertEquals(OptionalLong.of(0), last().request());
        inferrer.record(5, new Event.Send(2, "n1", "n0", REQUEST).with(Attribution.UNKNOWN));
        assertEquals(Attribution.UNKNOWN, last().attribution());
        inferrer.record(6, new Event.Send(3, "n1", "n0", REQUEST));
        assertEquals(Attribution.UNKNOWN, last().attribution());
    }

    @Test
    void theFileKeepsCauseTaskAndRequest(@TempDir Path folder) throws IOException {
        Attribution by = new Attribution(Cause.TIMER, new Cause.Arrival(3));
        List<Event> written =
                List.of(
                        new Event.Send(7, "n1", "n0", REPLY).with(by).answering(3),
                        new Event.Log("n1", "hello", Attribution.of(Cause.START)),
                        new Event.Send(8, "n1", "n0", REQUEST));
        try (var writer = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal")))) {
            written.forEach(event -> writer.record(0, event));
        }
        JournalFile.read(folder.resolve("journal"), journal);
        assertEquals(written, events);
    }
}
