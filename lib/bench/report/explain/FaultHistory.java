package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.FaultType.Property;
import bench.history.KillPoint;
import bench.history.Partition;
import bench.history.Skew;
import bench.history.format.Keyword;

/** The faults of a run with their times: partitions, outages of nodes, and everything else that the nemesis did. */
public final class FaultHistory {

    private final List<Event.Fault> beginnings = new ArrayList<>();
    /** By the name of the fault; kills and pauses by that and the node, as in {@code kill n0}. */
    private final Map<String, Period> open = new LinkedHashMap<>();
    private final List<Period> ended = new ArrayList<>();

    /** @param endNanos {@code Long.MAX_VALUE} as long as it lasts */
    private record Period(Event.Fault fault, long beginNanos, long endNanos) {

        boolean isOutage() {
            return fault.type().has(Property.STOPS_NODE);
        }

        /** Partitions are listed first, then outages, and steps of a clock last. */
        int group() {
            FaultTarget target = fault.target();
            return target instanceof Partition ? 0 : isOutage() ? 1 : target instanceof ClockStep ? 3 : 2;
        }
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
            for (String node : event.target().nodes()) {
                FaultTarget own = event.target() instanceof KillPoint point ? point : FaultTarget.of(node);
                open.put(event.name() + " " + node,
                        new Period(new Event.Fault(event.type(), true, own), nanos, Long.MAX_VALUE));
            }
        } else {
            open.put(event.name(), new Period(event, nanos, Long.MAX_VALUE));
        }
    }

    /** Notes the end of an outage. Only kills by the nemesis are one: the bench kills all nodes at the end. */
    void note(long nanos, Event.NodeChange change) {
        open.keySet().stream().filter(key -> open.get(key).fault.isEndedBy(change)).toList()
                .forEach(key -> end(key, nanos));
    }

    private void end(String key, long nanos) {
        if (open.remove(key) instanceof Period period) {
            ended.add(new Period(period.fault, period.beginNanos, nanos));
        }
    }

    /** The faults for the report: in words, and the nodes that each hits, such as the smaller sides of a partition. */
    public List<Map<Keyword, Object>> shown(List<String> nodes) {
        return beginnings.stream().map(fault -> shown(fault, nodes)).toList();
    }

    private static Map<Keyword, Object> shown(Event.Fault fault, List<String> nodes) {
        Map<Keyword, Object> shown = Keyword.map("words", describe(fault, nodes), "nodes", nodesHitBy(fault, nodes));
        if (fault.target() instanceof Partition partition) {
            List<List<String>> sides = partition.sides(nodes);
            shown.put(Keyword.of("sides"), sides);
            shown.put(Keyword.of("cutLinks"), sides.isEmpty() ? cutLinks(partition, nodes) : List.of());
        }
        return shown;
    }

    /** Returns the sender and the receiver of each link whose messages a partition drops. */
    private static List<List<String>> cutLinks(Partition partition, List<String> nodes) {
        List<List<String>> links = new ArrayList<>();
        for (String src : nodes) {
            nodes.stream().filter(dest -> partition.drops(src, dest)).forEach(dest -> links.add(List.of(src, dest)));
        }
        return links;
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
        List.copyOf(open.keySet()).forEach(key -> end(key, open.get(key).isOutage() ? Long.MAX_VALUE : nanos));
        ended.sort(Comparator.comparingInt(Period::group).thenComparingLong(it -> it.isOutage() ? it.beginNanos : 0));
    }

    /** All faults, one line each, without partitions that separated nothing. */
    List<String> lines(List<String> nodes) {
        return ended.stream().filter(period -> !(period.fault.target() instanceof Partition cut && cut.isEmpty()))
                .map(period -> subjectOf(period, nodes) + (period.endNanos == Long.MAX_VALUE
                        ? "from " + Times.seconds(period.beginNanos) + " on"
                        : Times.span(period.beginNanos, period.endNanos))).toList();
    }

    private static String subjectOf(Period period, List<String> nodes) {
        FaultType type = period.fault.type();
        String name = !period.isOutage() ? period.fault.name() : type.has(Property.LOSES_MEMORY) ? "killed" : "paused";
        String target = switch (period.fault.target()) {
            case Partition cut -> cut.describe(nodes);
            case Skew skew -> skew.describe();
            case ClockStep step -> words(step);
            case KillPoint _, FaultTarget.Nodes _ -> period.fault.target().write();
        };
        return name + ": " + (target.isEmpty() ? "" : target + ", ");
    }
}
