package bench.scenario;

import module java.base;
import bench.history.Event;
import bench.history.FaultType.Property;
import bench.history.History;
import bench.history.Journal;
import bench.net.Message;
import bench.net.nemesis.Fates.Mishap;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.Settings;
import bench.workload.generator.Invocation;

/** Overhears a run, and makes the plan that repeats it. */
public final class ScheduleRecorder implements Journal {

    private final List<Plan.FaultChange> faults = new ArrayList<>();
    private final List<Mishap> mishaps = new ArrayList<>();
    private final Map<String, Long> counts = new HashMap<>();
    private final Map<Long, Mishap.Loss> underWay = new HashMap<>();
    private final Set<Long> arrived = new HashSet<>();

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Fault fault when !fault.type().has(Property.HITS_SINGLE_MESSAGES) ->
                    faults.add(new Plan.FaultChange(nanos, fault.type(), fault.begins(), fault.target()));
            case Event.Send(long id, String src, String dest, _, _, _, _) when Message.isBetweenServers(src, dest) ->
                    underWay.put(id, new Mishap.Loss(src, dest, counts.merge(src + " " + dest, 1L, Long::sum)));
            case Event.Lost(long id, _, _, Event.Loss why) when why == Event.Loss.LOSS -> mishaps.add(underWay.get(id));
            case Event.Late(long id, String src, String dest, long untilNanos) ->
                    mishaps.add(new Mishap.Delay(src, dest, underWay.get(id).number(), untilNanos));
            case Event.Recv(long id, String src, String dest) when underWay.containsKey(id) && !arrived.add(id) ->
                    mishaps.add(new Mishap.Duplication(src, dest, underWay.get(id).number()));
            default -> {}
        }
    }

    /** The messages that were lost, duplicated or late. */
    public List<Mishap> mishaps() {
        return mishaps;
    }

    /** @param history of the run, which has ended */
    public Plan plan(TestOptions options, History history) {
        Settings settings = options.settings();
        List<Plan.Call> calls =
                history.invocations()
                        .map(op ->
                                new Plan.Call(
                                        op.time(),
                                        settings.nodeOf(op.process()),
                                        op.process() % settings.concurrency() / settings.nodes().size(),
                                        new Invocation(op.f(), op.value(), op.flags())))
                        .toList();
        return new Plan(calls, faults, mishaps, null);
    }
}
