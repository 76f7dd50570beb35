import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.net.ReplyLinker;
import bench.report.explain.Run;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request to seq-kv is marked if, and only if, the newest state cannot have given its result. */
class StaleRequestTest {

    private static final String OLD_STATE = "changes nothing, so seq-kv may apply it to an old state; ";

    /** A last write of 1 after 1 and 2 may have met the old state, so that the key is then either 1 or 2. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    seq-kv | 1 2     | 1 | 1 | 0  | the newest is 2
                    seq-kv | 1 2     | 2 | 3 | 22 | the newest is 2
                    seq-kv | 1 2     | 2 | 3 | 20 | the newest is 2
                    seq-kv | 1 2     | 7 | 8 | 20 | the newest is 2
                    seq-kv | 1 2     | 2 | 2 | 0  |
                    seq-kv | 1 2     | 2 | 3 | 0  |
                    seq-kv | 1 2     | 1 | 3 | 22 |
                    seq-kv | ''      | 0 | 0 | 0  |
                    seq-kv | ''      | 0 | 1 | 20 |
                    seq-kv | 1 2 1   | 1 | 1 | 0  |
                    seq-kv | 1 2 1   | 2 | 2 | 0  |
                    seq-kv | 1 2 1   | 1 | 3 | 22 |
                    seq-kv | 1 2 1   | 2 | 3 | 22 |
                    seq-kv | 1 2 1   | 1 | 3 | 20 | the newest differs
                    seq-kv | 0 1 2 1 | 0 | 0 | 0  | the newest differs
                    lin-kv | 1 2     | 1 | 1 | 0  |
                    lww-kv | 1 2     | 2 | 3 | 22 |
                    """)
    void aCompareAndSet(String service, String writes, int from, int to, int error, String newest) {
        String request = "\"type\":\"cas\",\"from\":%d,\"to\":%d".formatted(from, to);
        String reply = error == 0 ? "\"type\":\"cas_ok\"" : "\"type\":\"error\",\"code\":" + error;
        assertEquals(newest == null ? "" : OLD_STATE + newest, remarkAfter(writes, service, request, reply));
    }

    @ParameterizedTest
    @CsvSource({
        "1 2, 1, stale: the newest is 2",
        "1 2, 2, ''",
        "1 2 1, 2, ''",
        "0 1 2 1, 0, stale: the newest differs"
    })
    void aRead(String writes, int value, String remark) {
        String reply = "\"type\":\"read_ok\",\"value\":" + value;
        assertEquals(remark, remarkAfter(writes, "seq-kv", "\"type\":\"read\"", reply));
    }

    /** Returns the remark on a request that follows writes of these values to the same key. */
    private static String remarkAfter(String writes, String service, String request, String reply) {
        Consumer<Journal> events =
                journal -> {
                    Journal linked = new ReplyLinker(journal);
                    long id = 0;
                    for (String value : new Scanner(writes).tokens().toList()) {
                        call(linked, id, service, "\"type\":\"write\",\"value\":" + value, "\"type\":\"write_ok\"");
                        id += 2;
                    }
                    call(linked, id, service, request, reply);
                };
        Run run = new Run(new History(List.of()), events);
        Timeline timeline = new Timeline(run, Set.of(), OptionalLong.empty());
        return MessageEntry.messagesIn(timeline.entries)
                .filter(MessageEntry::isToService)
                .toList()
                .getLast()
                .storeOutcome()
                .remark();
    }

    private static void call(Journal journal, long id, String service, String request, String reply) {
        journal.record(
                id, new Event.Send(id, "n0", service, "{%s,\"key\":\"k\",\"msg_id\":%d}".formatted(request, id)));
        journal.record(id, new Event.Recv(id, "n0", service));
        journal.record(id, new Event.Send(id + 1, service, "n0", "{%s,\"in_reply_to\":%d}".formatted(reply, id)));
        journal.record(id, new Event.Recv(id + 1, service, "n0"));
    }
}
