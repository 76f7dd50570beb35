import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What lib/records/counter.java promises beyond the challenge: negative deltas, and a store whose replies get lost. */
@Tag("slow")
class CounterRecordTest extends CounterPromise {

    private static final String TWO_NODES = "-w pn-counter --nodes n0,n1 --latency ";

    CounterRecordTest() {
        super("lib/records/counter");
    }

    /** A read of n0 at each of these times waits for so many round trips to seq-kv, of 200 ms. */
    @ParameterizedTest
    @CsvSource({"2 31, '[4, 2]'", "2 6 10 14 18 22 26, '[4, 0, 0, 0, 0, 0, 0]'"})
    void onlyReadsOnANodeAtRestWait(String seconds, String roundTrips) {
        History history = play("counter", TWO_NODES + 100, seconds.replaceAll("(\\d+) ?", "$1 s n0 read nil;"));
        assertEquals(
                roundTrips,
                history.ops().stream()
                        .filter(Op::isOk)
                        .map(read -> (read.time() - history.invocationOf(read).time()) / 200_000_000)
                        .toList()
                        .toString());
    }

    /** When n0 sends something to seq-kv, in seconds, if it is read at 2 s and n1 at 31 s. Its timer comes at 4.5 s. */
    @ParameterizedTest
    @CsvSource({"0, '[2, 2, 2, 2]'", "500, '[2, 3, 4, 5]'"})
    void aNodeRefreshesOnceForItsOnlyRead(int latency, String sent) {
        List<Long> sentAt = new ArrayList<>();
        play(
                "counter",
                TWO_NODES + latency,
                "2 s n0 read nil; 31 s n1 read nil",
                (nanos, event) -> {
                    if (event instanceof Event.Send send && send.src().equals("n0") && send.dest().equals("seq-kv")) {
                        sentAt.add(nanos / 1_000_000_000);
                    }
                });
        sentAt.removeIf(second -> second > 31); // the bench repeats a failed read after the scenario
        assertEquals(sent, sentAt.toString());
    }

    /**
     * The first refresh gets four replies; the fifth is that to the store of 3. The third request of n0 is to store 3,
     * and arrives when n0 has stored 0, with another version. A node that comes back goes on from what it stored.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    5 s n0 add 3; 9 s n0 add -3; lose seq-kv -> n0 #5              | 0
                    2 s n0 add 3; 6 s n0 add -3; delay n0 -> seq-kv #3 until 13 s  | 0
                    2 s n0 add 3; 8 s kill n0;   9 s restart n0;   10 s n0 add 4   | 7
                    """)
    void theSumIsRightWhateverBecomesOfAStore(String steps, long sum) {
        assertEquals(sum, play("counter", TWO_NODES + 0, steps + "; 31 s n1 read nil").ops().getLast().value());
    }

    @Test
    void ifTheStoreIsSilentAReadFailsWhileTheClientWaits() {
        String silence =
                IntStream.rangeClosed(1, 20)
                        .mapToObj("; lose seq-kv -> n0 #%d"::formatted)
                        .collect(Collectors.joining());
        Op read = play("counter", TWO_NODES + 0, "2 s n0 read nil" + silence).ops().getLast();
        assertTrue(
                read.error() instanceof OpError.Reply(int code, String text) && code == 11 && text.contains("seq-kv"),
                () -> "error " + read.error());
    }
}
