package bench.engine.replay;

import module java.base;
import bench.history.Event;
import bench.history.Journal;

/**
 * Filters a journal down to the messages of replayed nodes, and to the messages and operations that an explanation
 * refers to. Those of other nodes have no stacks, but their handlers can still be found in the source text.
 */
final class ReplayedEvents implements Journal {

    private final ReplayPlan plan;
    private final Journal journal;
    /** By client, the events of its current operation, if that is not replayed. */
    private final Map<String, List<Event>> held = new HashMap<>();

    ReplayedEvents(ReplayPlan plan, Journal journal) {
        this.plan = plan;
        this.journal = journal;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> message(nanos, event, send.id(), send.src(), send.dest());
            case Event.Recv recv -> message(nanos, event, recv.id(), recv.src(), recv.dest());
            case Event.Operation(var op, String node, String client) when op.isInvoke() && !plan.covers(node, nanos) ->
                    held.put(client, new ArrayList<>(List.of(event)));
            case Event.Operation end when held.containsKey(end.client()) -> release(nanos, end);
            case Event.Operation _, Event.NodeChange _ -> journal.record(nanos, event);
            default -> { }
        }
    }

    private void message(long nanos, Event event, long id, String src, String dest) {
        if (plan.covers(src, nanos) || plan.covers(dest, nanos) || plan.messages.containsKey(id)) {
            journal.record(nanos, event);
        } else if (held.containsKey(src)) {
            held.get(src).add(event);
        }
    }

    private void release(long nanos, Event.Operation end) {
        List<Event> events = held.remove(end.client());
        Event.Operation begin = (Event.Operation) events.getFirst();
        if (plan.operations.containsKey(begin.op().index()) || plan.operations.containsKey(end.op().index())) {
            events.forEach(each -> journal.record(nanos, each));
            journal.record(nanos, end);
        }
    }
}
