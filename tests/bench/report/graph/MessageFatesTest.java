import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Journal;
import bench.report.cost.Profiler;
import bench.report.cost.Sample;
import bench.report.cost.ValuePropagation;
import bench.report.graph.MessageGraph;
import org.junit.jupiter.api.Test;

/** Each test has one message from n0 to n1. */
class MessageFatesTest {
    private static final Event SEND = new Event.Send(0, "n0", "n1", "{\"type\":\"gossip\"}");
    private static final Event ARRIVAL = new Event.Recv(0, "n0", "n1");
    private static final Event DROP = new Event.Lost(0, "n0", "n1", Event.Loss.LOSS);
    private static final Event DEAD = new Event.Lost(0, "n0", "n1", Event.Loss.DEAD);
    private static final Event KILL = new Event.Fault(FaultType.KILL, true, FaultTarget.of("n1"));
    private static final Event RESTART = new Event.NodeChange("n1", Event.State.STARTED, null);

    private static Consumer<Journal> replay(Event... events) {
        return journal -> List.of(events).forEach(event -> journal.record(0, event));
    }

    private static List<Event> filtered(Event... events) {
        List<Event> kept = new ArrayList<>();
        replay(events).accept(new MessageGraph(replay(events)).fates.filter((_, event) -> kept.add(event)));
        return kept;
    }

    private static long lostInProfile(Event... events) {
        return new Profiler(replay(events), new MessageGraph(replay(events)), new ValuePropagation(replay(), false))
                .profile(Sample.NONE)
                .messages()
                .getFirst()
                .lost();
    }

    @Test
    void theFirstKillLosesTheMessagesThatAreRecordedBeforeIt() {
        assertEquals(1, lostInProfile(SEND, DEAD, KILL));
        assertEquals(1, lostInProfile(SEND, DEAD, KILL, RESTART));
    }

    @Test
    void theEndOfARunLosesNothing() {
        assertEquals(0, lostInProfile(SEND, DEAD));
        assertEquals(0, lostInProfile(KILL, RESTART, SEND, DEAD));
    }

    @Test
    void aDuplicatedMessageHasOneFate() {
        assertEquals(List.of(SEND, ARRIVAL), filtered(SEND, DROP, ARRIVAL));
        assertEquals(List.of(SEND, ARRIVAL), filtered(SEND, ARRIVAL, DROP));
        assertEquals(List.of(SEND, ARRIVAL), filtered(SEND, ARRIVAL, ARRIVAL));
        assertEquals(List.of(SEND, DROP), filtered(SEND, DROP, DEAD));
    }
}
