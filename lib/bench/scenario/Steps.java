package bench.scenario;

import module java.base;
import bench.history.Body;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.run.Plan;
import bench.run.TestOptions;

/** Keeps a whole run in memory: what happened at which moment, and the bodies of messages. */
public final class Steps implements Journal {

    private final SortedMap<Long, List<Event>> byTime = new TreeMap<>();
    private final Map<Long, Body> bodies = new HashMap<>();

    @Override
    public void record(long nanos, Event event) {
        byTime.computeIfAbsent(nanos, _ -> new ArrayList<>()).add(event);
        if (event instanceof Event.Send send) {
            bodies.put(send.id(), send.body());
        }
    }

    /** The moments at which something happened, from the first to the last. */
    public List<Long> times() {
        return List.copyOf(byTime.keySet());
    }

    public List<Event> at(long nanos) {
        return byTime.getOrDefault(nanos, List.of());
    }

    /** The body of the message with this number. */
    public Body body(long id) {
        return bodies.get(id);
    }

    public void replay(Journal journal) {
        byTime.forEach((nanos, events) -> events.forEach(event -> journal.record(nanos, event)));
    }

    /** The plan that repeats this run, whose history is this. */
    public Plan plan(TestOptions options, History history) {
        ScheduleRecorder planner = new ScheduleRecorder();
        replay(planner);
        return planner.plan(options, history);
    }
}
