import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Partition;
import bench.history.format.Keyword;
import bench.report.cost.Profiler;
import bench.report.cost.Sample;
import bench.report.cost.ValuePropagation;
import bench.report.explain.FaultSummary;
import bench.report.index.LinkedMessage;
import bench.report.index.LinkedMessage.Arrived;
import bench.report.index.LinkedMessage.Lost;
import bench.report.index.Moment;
import bench.report.index.RunIndex;
import org.junit.jupiter.api.Test;

class RunIndexTest {
    private static final Event SEND = new Event.Send(0, "n0", "n1", "{\"type\":\"gossip\"}");
    private static final Event ARRIVAL = new Event.Recv(0, "n0", "n1");
    private static final Event DROP = new Event.Lost(0, "n0", "n1", Event.Loss.LOSS);
    private static final Event DEAD = new Event.Lost(0, "n0", "n1", Event.Loss.DEAD);
    private static final Event KILL = Event.Fault.beginOf(FaultType.KILL, FaultTarget.of("n1"));
    private static final Event RESTART = new Event.NodeChange("n1", Event.State.STARTED, null);

    /** Returns the index of a run in which the nth event happens at n nanoseconds. */
    private static RunIndex indexOf(Event... events) {
        return new RunIndex(
                journal -> IntStream.range(0, events.length).forEach(n -> journal.record(n, events[n])),
                Journal.NOBODY);
    }

    private static Moment at(int position) {
        return new Moment(position, position);
    }

    private static long lostInProfile(Event... events) {
        RunIndex index = indexOf(events);
        return new Profiler(index, Long.MAX_VALUE, new ValuePropagation(index, false))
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
        assertEquals(new Arrived(at(2), false), indexOf(SEND, DROP, ARRIVAL).message(0).fate());
        assertEquals(new Arrived(at(1), false), indexOf(SEND, ARRIVAL, DROP).message(0).fate());
        assertEquals(new Lost(at(1), Optional.of(Event.Loss.LOSS)), indexOf(SEND, DROP, DEAD).message(0).fate());

        LinkedMessage twice = indexOf(SEND, ARRIVAL, ARRIVAL).message(0);
        assertEquals(Optional.of(at(1)), twice.arrival());
        assertEquals(List.of(new Arrived(at(2), false)), twice.duplicates());
    }

    @Test
    void overlappingPartitionsLastUntilTheyAreHealed() {
        Event.Fault first = Event.Fault.beginOf(FaultType.PARTITION, Partition.parse("n0 | n1"));
        Event.Fault second = Event.Fault.beginOf(FaultType.PARTITION, Partition.parse("n0 | n2"));
        Event.Fault heal = Event.Fault.endOf(FaultType.PARTITION);

        List<RunIndex.Fault> expected =
                List.of(
                        new RunIndex.Fault(first, at(0), Optional.of(at(2))),
                        new RunIndex.Fault(second, at(1), Optional.of(at(2))),
                        new RunIndex.Fault(first, at(3), Optional.empty()));
        assertEquals(expected, indexOf(first, second, heal, first).faults());
    }

    @Test
    void theReportDrawsTheSumOfOverlappingPartitions() {
        Event first = Event.Fault.beginOf(FaultType.PARTITION, Partition.parse("{\"n1\" [\"n0\"]}"));
        Event second = Event.Fault.beginOf(FaultType.PARTITION, Partition.parse("{\"n0\" [\"n1\"]}"));
        Event heal = Event.Fault.endOf(FaultType.PARTITION);
        Event start = new Event.NodeChange("n0", Event.State.STARTED, null);

        List<Map<Keyword, Object>> shown = FaultSummary.shown(indexOf(start, RESTART, first, second, heal, second));

        assertEquals(List.of(List.of("n0", "n1")), shown.get(0).get(Keyword.of("cutLinks")));
        assertEquals(List.of(List.of("n0"), List.of("n1")), shown.get(1).get(Keyword.of("sides")));
        assertEquals(List.of(List.of("n1", "n0")), shown.get(2).get(Keyword.of("cutLinks")));
    }

    @Test
    void theHashOfABodyIgnoresOnlyItsIds() {
        RunIndex index =
                indexOf(
                        new Event.Send(0, "n0", "n1", "{\"type\":\"a\",\"v\":1}"),
                        new Event.Send(1, "n0", "n1", "{\"msg_id\":4,\"type\":\"a\",\"v\":1}"),
                        new Event.Send(2, "n0", "n1", "{\"type\":\"a\",\"in_reply_to\":2,\"v\":1,\"msg_id\":5}"),
                        new Event.Send(3, "n0", "n1", "{\"type\":\"a\",\"v\":2}"));

        assertEquals(index.message(0).contentHash(), index.message(1).contentHash());
        assertEquals(index.message(0).contentHash(), index.message(2).contentHash());
        assertNotEquals(index.message(0).contentHash(), index.message(3).contentHash());
    }

    @Test
    void idsNeedNotFollowTheOrderOfSending() {
        RunIndex index = indexOf(new Event.Send(7, "n1", "n0", "{\"type\":\"early\"}"), SEND);

        assertEquals("gossip", index.message(0).type());
        assertEquals("{\"type\":\"early\"}", index.body(index.message(7)).text());
    }
}
