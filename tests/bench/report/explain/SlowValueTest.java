import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.SetFull;
import bench.history.Event;
import bench.history.History;
import bench.report.explain.Explanation;
import bench.run.TestOptions;
import bench.run.result.Judge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An exceeded latency limit is explained by the route of the slowest value. */
@Tag("quick")
class SlowValueTest {

    private static final long MILLI = 1_000_000;

    /** The value 7 goes from n0 through n1 and n2 to n3, whose first read misses it. */
    private static List<Explanation> explain(long holdMillis, long hopMillis) {
        History history = Histories.of("0 ok broadcast 7 | 3 ok read [] | 3 ok read [7]");
        List<Specimen.Timed> events = new ArrayList<>();
        IntStream.range(0, 4).forEach(node ->
                events.add(new Specimen.Timed(0, new Event.NodeChange("n" + node, Event.State.STARTED, null))));
        history.ops().forEach(op -> events.add(new Specimen.Timed(op.time(),
                new Event.Operation(op, "n" + op.process(), "c" + op.process()))));
        for (int hop = 1; hop <= 3; hop++) {
            long arrival = hop * (holdMillis + hopMillis) * MILLI;
            events.add(new Specimen.Timed(arrival - hopMillis * MILLI,
                    new Event.Send(hop, "n" + (hop - 1), "n" + hop, "{\"type\":\"news\",\"value\":7}")));
            events.add(new Specimen.Timed(arrival, new Event.Recv(hop, "n" + (hop - 1), "n" + hop)));
        }
        events.sort(Comparator.comparingLong(Specimen.Timed::nanos));
        return new Explainer(history, journal -> events.forEach(each ->
                journal.record(each.nanos(), each.event()))).tell(Map.of(
                "workload", new SetFull("broadcast").check(history),
                Judge.LIMITS, Judge.limits(new TestOptions.Limits(null, 400.0, 600.0), null, 1000.0, 1000.0)));
    }

    @Test
    void theRouteIsGivenOnceWithItsMessages() {
        List<Explanation> limits = explain(100, 700);
        assertEquals(List.of("The slowest value, 7, took 3 hops and 2400 ms, of which 2100 ms were between nodes."),
                limits.getFirst().lines());
        assertEquals(List.of(1L, 2L, 3L), limits.getFirst().finding().messages());
        assertEquals(List.of(), limits.getLast().lines());
    }
}
