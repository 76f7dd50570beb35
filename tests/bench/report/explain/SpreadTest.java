import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.explain.Spread;
import bench.report.explain.Spread.Progress;
import bench.report.index.LinkedMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each test, a client gives the value 1 to n0, and n2 lacks it in the end. */
class SpreadTest {
    private static final Op INVOCATION = new Op(0, 0, Op.Type.INVOKE, 0, "write", 1L, null, List.of());
    private static final KeyAccess ELEMENT = KeyAccess.ofElement(1L);
    private static final KeyAccess WRITE_TO_KEY_5 = KeyAccess.write(5L, 1L);

    /** The nth event happens at n nanoseconds. */
    private final List<Event> events = new ArrayList<>();

    SpreadTest() {
        Stream.of("n0", "n1", "n2").forEach(node -> events.add(new Event.NodeChange(node, Event.State.STARTED, null)));
        events.add(new Event.Operation(INVOCATION, "n0", "c1"));
        deliver("c1", "n0", "{'type':'broadcast','message':1}");
    }

    private long send(String src, String dest, String body) {
        long id = events.size();
        events.add(new Event.Send(id, src, dest, body.replace('\'', '"')));
        return id;
    }

    private long deliver(String src, String dest, String body) {
        long id = send(src, dest, body);
        events.add(new Event.Recv(id, src, dest));
        return id;
    }

    private long lose(String src, String dest, String body) {
        long id = send(src, dest, body);
        events.add(new Event.Lost(id, src, dest, Event.Loss.CUT));
        return id;
    }

    private Spread spreadOf(KeyAccess write) {
        History history = new History(List.of(INVOCATION));
        Run run =
                new Run(
                        history,
                        journal -> IntStream.range(0, events.size()).forEach(n -> journal.record(n, events.get(n))));
        return new Spread(new MissedWrite(INVOCATION, write, new MissedWrite.Replica("n2")), run);
    }

    @Test
    void aCounterThatPassesTheValueDoesNotCarryIt() {
        deliver("n0", "n2", "{'type':'gossip','round':1,'batch':[]}");
        deliver("n0", "n2", "{'type':'gossip','round':2,'batch':[]}");

        assertEquals(Optional.of(Progress.LEFT_OUT), spreadOf(ELEMENT).progress());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "n2     | 'round':9,'batch':[1] | ARRIVED",
                "n2     | 'value':1             | ARRIVED",
                "n1     | 'batch':[1]           | SENT_ELSEWHERE",
                "n0     | 'batch':[1]           | SENT_TO_ITSELF",
                "n2     | 'from':'n1','msg_id':1| LEFT_OUT",
                "n2     | 'in_reply_to':1       | NOT_SENT",
                "seq-kv | 'value':[1]           |",
                "n2     | 'mixed':[1,9]         |",
                "n2     | 'round':1,'batch':[]  |",
                "n2     | 'value':1,'via':['n0']| ARRIVED",
                "n2     | 'text':'1,'           |"
            })
    void oneMessageOfTheOriginShowsHowFarAnElementGot(String dest, String fields, Progress expected) {
        deliver("n0", dest, "{'type':'gossip'," + fields + "}");

        assertEquals(Optional.ofNullable(expected), spreadOf(ELEMENT).progress());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'key':5,'value':1                          | ARRIVED",
                "'all':{'4':2,'5':1}                        | ARRIVED",
                "'all':{'5':{'value':1,'version':3}}        | ARRIVED",
                "'key':5,'entry':[1,3]                      | ARRIVED",
                "'txn':[['r',4,null],['w',5,1]]             | ARRIVED",
                "'round':1,'all':{}                         | LEFT_OUT",
                "'all':{'5':2}                              |",
                "'round':1,'all':{'5':2}                    |",
                "'all':{'4':5,'6':1}                        |",
                "'log':[{'key':5,'to':2},{'key':4,'to':1}]  |"
            })
    void theValueOfAKeyMustStandWithThatKey(String fields, Progress expected) {
        deliver("n0", "n2", "{'type':'gossip'," + fields + "}");

        assertEquals(Optional.ofNullable(expected), spreadOf(WRITE_TO_KEY_5).progress());
    }

    @Test
    void oneNumberIsNotBothKeyAndValue() {
        deliver("n0", "n2", "{'type':'gossip','round':1}");

        assertEquals(Optional.empty(), spreadOf(KeyAccess.write(1L, 1L)).progress());
    }

    @Test
    void aCarrierInFlightExplainsNothing() {
        lose("n0", "n2", "{'type':'news','value':1}");
        send("n0", "n2", "{'type':'news','value':1}");

        assertEquals(Optional.empty(), spreadOf(ELEMENT).progress());
    }

    @Test
    void aValueThatTheReaderHasReturnedIsForgotten() {
        deliver("n0", "n2", "{'type':'news','value':1}");
        deliver("n2", "c2", "{'type':'read_ok','messages':[1]}");

        assertEquals(Optional.of(Progress.FORGOTTEN), spreadOf(ELEMENT).progress());
    }

    @Test
    void oneTryOfEachNodeIsNoRepetition() {
        deliver("n0", "n1", "{'type':'news','value':1}");
        lose("n0", "n2", "{'type':'news','value':1}");
        lose("n1", "n2", "{'type':'news','value':1}");

        assertEquals(Optional.of(Progress.NOT_REPEATED), spreadOf(ELEMENT).progress());
    }

    @Test
    void aLostValueHasItsFirstAndItsLastAttempt() {
        List<Long> tries = Stream.generate(() -> lose("n0", "n2", "{'type':'news','value':1}")).limit(3).toList();

        Spread spread = spreadOf(ELEMENT);
        assertEquals(Optional.of(Progress.GIVEN_UP), spread.progress());
        assertEquals(
                List.of(tries.getFirst(), tries.getLast()),
                spread.deliveryAttempts().stream().map(LinkedMessage::id).toList());
    }
}
