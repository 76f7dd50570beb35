import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.ReplyLinker;
import bench.report.explain.trace.Trace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The oracle accepts a true trace of a made-up run, and rejects each falsification of it. */
class TraceOracleTest {
    /** Event n happens at n seconds. A message has its number, its sender, its receiver, its cause, and its body. */
    private static final String JOURNAL =
            """
             0 invoke c0
             1 send 0 c0 n0 - {"type":"add","msg_id":1}
             2 recv 0
             3 send 1 n0 seq-kv 0 {"type":"write","key":1,"value":5,"msg_id":1}
             4 recv 1
             5 send 2 seq-kv n0 1 {"type":"write_ok","in_reply_to":1}
             6 recv 2
             7 send 3 n1 seq-kv - {"type":"read","key":1,"msg_id":1}
             8 recv 3
             9 send 4 seq-kv n1 3 {"type":"read_ok","value":0,"in_reply_to":1}
            10 send 5 n1 seq-kv - {"type":"write","key":1,"value":6,"msg_id":1}
            11 recv 5
            12 recv 4
            13 send 6 n0 n1 - {"type":"ping"}
            14 lose 6
            15 send 7 n0 n1 - {"type":"ping"}
            16 lose 7
            17 send 8 n0 n1 - {"type":"ping"}
            18 lose 8
            19 send 9 n0 n1 - {"type":"old"}
            20 send 10 n0 n1 - {"type":"new"}
            21 recv 10
            22 recv 9
            23 recv 9
            24 invoke c1
            25 send 11 c1 n0 - {"type":"add","msg_id":1}
            26 recv 11
            27 invoke c2
            28 send 12 c2 n0 - {"type":"add","msg_id":1}
            29 recv 12
            30 invoke c3
            31 send 13 c3 n0 - {"type":"add","msg_id":1}
            32 recv 13
            """;

    /** Position, seconds, actors, text, outcome, reply and messages. */
    private static final String TRACE =
            """
            2|2|A → n0|add|never answered||0
            4|4|n0 → seq-kv|A: write value=5||ok|1,2
            8|8|n1 → seq-kv|read msg_id=1|stale: the newest is 5||3
            11|11|n1 → seq-kv|write value=6|overwrites 5||5
            13|13|n0|A: handles the add that came at 2.000|||
            14|14|n0 → n1|ping|dropped; 3× until 18.000||6
            21|21|n0 → n1|new|||10
            22|22|n0 → n1|old|late: sent at 19.000||9
            23|23|n0 → n1|old|a duplicate||9
            26|26|… → n0|2× add, like those above|until 29.000||11,12
            32|32|A → n0|add|the last of 4 tries||13
            """;

    private static void replay(Journal journal) {
        List<Event.Send> sent = new ArrayList<>();
        for (String line : JOURNAL.split("\n")) {
            String[] words = line.strip().split(" ");
            journal.record(nanos(words[0]), event(words, sent));
        }
    }

    private static Event event(String[] words, List<Event.Send> sent) {
        if (words[1].equals("invoke")) {
            Op op = new Op(Integer.parseInt(words[0]), nanos(words[0]), Op.Type.INVOKE, 0, "add", 1, null, List.of());
            return new Event.Operation(op, "n0", words[2]);
        } else if (words[1].equals("send")) {
            Cause cause = words[5].equals("-") ? Cause.UNKNOWN : new Cause.Arrival(Long.parseLong(words[5]));
            sent.add(new Event.Send(sent.size(), words[3], words[4], words[6]).with(Attribution.of(cause)));
            return sent.getLast();
        }
        Event.Send send = sent.get(Integer.parseInt(words[2]));
        return words[1].equals("recv")
                ? new Event.Recv(send.id(), send.src(), send.dest())
                : new Event.Lost(send.id(), send.src(), send.dest(), Event.Loss.LOSS);
    }

    private static long nanos(String seconds) {
        return TimeUnit.SECONDS.toNanos(Long.parseLong(seconds));
    }

    private static Trace.Step step(String row) {
        String[] cells = row.split("\\|", -1);
        List<Long> messages = Stream.of(cells[6].split(",")).filter(id -> !id.isEmpty()).map(Long::valueOf).toList();
        Trace.Kind kind =
                messages.isEmpty()
                        ? Trace.Kind.TASK
                        : cells[2].startsWith("…") ? Trace.Kind.SERIES : Trace.Kind.MESSAGE;
        String node = messages.isEmpty() ? cells[2] : "";
        return new Trace.Step(
                new Trace.Place(Long.parseLong(cells[0]), nanos(cells[1]), node, messages),
                kind,
                Trace.Role.CAUSE,
                0,
                new Trace.Wording(cells[2], cells[3], cells[5], cells[4]),
                new Trace.Execution(Optional.empty(), List.of(), Map.of(), List.of(), Map.of()),
                Optional.empty());
    }

    private static List<String> falseSteps(String rows) {
        return new TraceOracle(journal -> replay(new ReplyLinker(journal)))
                .falseSteps(
                        Explainer.trace(
                                rows.lines().map(TraceOracleTest::step).toList(),
                                14,
                                Trace.Extent.WHOLE,
                                List.of(),
                                Map.of(0, "A", 30, "A"),
                                Trace.Coverage.SENDS));
    }

    @Test
    void aTrueTracePasses() {
        assertEquals(List.of(), falseSteps(TRACE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            textBlock =
                    """
                    order  / 13|13        / 15|15
                    order  / 21|21        / 20|20
                    time   / 21|21        / 21|20
                    time   / 13|13        / 13|11
                    time   / at 2.000     / at 1.000
                    time   / until 18.000 / until 19.000
                    time   / until 29.000 / until 30.000
                    event  / |new|        / |old|
                    client / A → n0       / B → n0
                    client / A: write     / B: write
                    client / A: handles   / B: handles
                    client / |new|        / |A: new|
                    reply  / is 5||3      / is 5|ok|3,4
                    reply  / |ok|         / |error 22|
                    count  / 3×           / 2×
                    count  / 3×           / 4×
                    count  / 3×           / 4 in all
                    count  / n1|new       / 3 nodes|new
                    count  / 2× add       / 3× add
                    label  / 4 tries      / 3 tries
                    label  / dropped      / dropped by the partition
                    label  / dropped      / lost: the receiver is down
                    label  / a duplicate  / ''
                    label  / new|         / new|a duplicate
                    label  / new|         / new|overtaken
                    label  / new|         / new|late: sent at 20.000
                    label  / at 19.000    / at 18.000
                    label  / value=5|     / value=5|never answered
                    label  / value=5      / value=5 msg_id=1
                    label  / newest is 5  / newest is 6
                    label  / overwrites 5 / overwrites 0
                    """)
    void aFalsifiedStepFails(String claim, String truth, String lie) {
        List<String> errors = falseSteps(TRACE.replace(truth, lie));
        assertTrue(errors.stream().anyMatch(error -> error.startsWith(claim + ":")), errors::toString);
    }
}
