package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType.Property;
import bench.history.KillPoint;
import bench.history.Partition;
import bench.history.Skew;
import bench.history.format.Keyword;

/** The faults of a run with their times: partitions, outages of nodes, and everything else that the nemesis did. */
public final class FaultHistory {

    private final List<PastCut> cuts = new ArrayList<>();
    private final List<Event.Fault> beginnings = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<String> clockSteps = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    /** By the name of the fault; kills and pauses by that and the node, as in {@code kill n0}. */
    private final Map<String, Begun> begun = new LinkedHashMap<>();

    /** A fault that has begun but not ended. */
    private record Begun(long nanos, Event.Fault fault) {
    }

    /** A node was killed or paused. */
    private record Outage(long fromNanos, String line) {
    }

    /** A partition of the network, with its times. */
    private record PastCut(Partition cut, String span) {
    }

    private static String words(ClockStep step) {
        return "%s by %d ms".formatted(step.node(), step.backMillis());
    }

    /** Notes a fault. Kills and pauses last until the node works again, others until the nemesis ends them. */
    public void note(long nanos, Event.Fault event) {
        if (!event.begins()) {
            end(event.name(), nanos);
            return;
        }
        beginnings.add(event);
        if (event.type().has(Property.STOPS_NODE)) {
            event.target().nodes().forEach(node -> begun.put(event.name() + " " + node, new Begun(nanos,
                    event.target() instanceof KillPoint ? event
                            : new Event.Fault(event.type(), true, FaultTarget.of(node)))));
        } else {
            begun.put(event.name(), new Begun(nanos, event));
        }
    }

    /** Notes the end of an outage. Only kills by the nemesis are one: the bench kills all nodes at the end. */
    void note(long nanos, Event.NodeChange change) {
        begun.keySet().stream().filter(key -> begun.get(key).fault().isEndedBy(change)).toList()
                .forEach(key -> end(key, nanos));
    }

    private void end(String fault, long nanos) {
        Begun since = begun.remove(fault);
        if (since == null) {
            return;
        }
        String span = nanos == Long.MAX_VALUE ? "from " + Times.seconds(since.nanos()) + " on"
                : Times.span(since.nanos(), nanos);
        switch (since.fault().target()) {
            case Partition cut -> cuts.add(new PastCut(cut, span));
            case Skew skew -> others.add(fault + ": " + skew.describe() + ", " + span);
            case ClockStep step -> clockSteps.add(fault + ": " + words(step) + ", " + span);
            case KillPoint point -> outages.add(new Outage(since.nanos(), "killed: " + point.write() + ", " + span));
            case FaultTarget.Nodes(List<String> nodes) when nodes.isEmpty() -> others.add(fault + ": " + span);
            case FaultTarget.Nodes(List<String> nodes) -> outages.add(new Outage(since.nanos(),
                    (since.fault().type().has(Property.LOSES_MEMORY) ? "killed: " : "paused: ") + nodes.getFirst()
                            + ", " + span));
        }
    }

    /** The faults for the report: in words, and the nodes that each hits, such as the smaller sides of a partition. */
    public List<Map<Keyword, Object>> shown(List<String> nodes) {
        return beginnings.stream().map(fault -> shown(fault, nodes)).toList();
    }

    private static Map<Keyword, Object> shown(Event.Fault fault, List<String> nodes) {
        return Keyword.map("words", describe(fault, nodes), "nodes", nodesHitBy(fault, nodes));
    }

    public static List<String> nodesHitBy(Event.Fault fault, List<String> nodes) {
        if (fault.target() instanceof Partition cut) {
            List<List<String>> sides = cut.sides(nodes);
            return sides.stream().limit(Math.max(0, sides.size() - 1)).flatMap(List::stream).toList();
        }
        return nodes.stream().filter(fault.target().nodes()::contains).toList();
    }

    /** A fault that begins, such as {@code partition: n2 | n0 n1} or {@code kill n0}. */
    public static String describe(Event.Fault fault, List<String> nodes) {
        return fault.name() + switch (fault.target()) {
            case Partition cut when cut.sides(nodes).isEmpty() ->
                    ": " + Phrases.plain(cut.shape()) + " (each node hears only some others)";
            case Partition cut -> ": " + cut.describe(nodes);
            case Skew skew -> " of " + skew.describe();
            case ClockStep step -> " " + words(step);
            case KillPoint point when point.place().equals(KillPoint.INSIDE_MOVE) ->
                    " " + point.write() + ", which has deleted the old file (it lacks ATOMIC_MOVE)";
            case KillPoint point -> " " + point.write() + (point.place().startsWith(KillPoint.INSIDE)
                    ? ", which has emptied its file" : ", inside a handler");
            case FaultTarget.Nodes hit -> hit.nodes().stream().map(node -> " " + node).collect(Collectors.joining());
        };
    }

    /** Ends all open faults, at the end of the run. A node that is down by then never worked again. */
    public void close(long nanos) {
        List.copyOf(begun.keySet()).forEach(fault -> end(fault, fault.contains(" ") ? Long.MAX_VALUE : nanos));
        outages.sort(Comparator.comparingLong(Outage::fromNanos));
    }

    /** All faults, one line each, without partitions that separated nothing. */
    List<String> lines(List<String> nodes) {
        return Stream.of(cuts.stream().filter(past -> !past.cut().isEmpty())
                        .map(past -> "partition: " + past.cut().describe(nodes) + ", " + past.span()),
                outages.stream().map(Outage::line), others.stream(), clockSteps.stream())
                .flatMap(lines -> lines).toList();
    }
}
