package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.FaultType.Property;
import bench.history.KillPoint;
import bench.history.Partition;
import bench.history.Skew;
import bench.history.format.Keyword;
import bench.report.index.Moment;
import bench.report.index.RunIndex;
import bench.report.index.RunIndex.Fault;

/** Describes the faults of a run, for the summary, the trace and the web page. */
public final class FaultSummary {

    private FaultSummary() {}

    private static String words(ClockStep step) {
        return "%s by %d ms".formatted(step.node(), step.backMillis());
    }

    /** The faults for the report: in words, and the nodes that each hits, such as the smaller sides of a partition. */
    public static List<Map<Keyword, Object>> shown(RunIndex run) {
        List<String> nodes = run.nodes();
        // Partitions that overlap end together. The view of the cluster draws their sum.
        Map<Optional<Moment>, Partition> sumsByEnd = new HashMap<>();
        List<Map<Keyword, Object>> shownFaults = new ArrayList<>();
        for (Fault fault : run.faults()) {
            Event.Fault event = fault.event();
            var shown = Keyword.map("words", describe(event, nodes), "nodes", nodesHitBy(event, nodes));
            if (event.target() instanceof Partition added) {
                Partition sum = sumsByEnd.merge(fault.end(), added, Partition::plus);
                List<List<String>> sides = sum.sides(nodes);
                shown.put(Keyword.of("sides"), sides);
                shown.put(Keyword.of("cutLinks"), sides.isEmpty() ? cutLinks(sum, nodes) : List.of());
            }
            shownFaults.add(shown);
        }
        return shownFaults;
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
        return fault.name()
                + switch (fault.target()) {
                    case Partition cut -> ": " + cut.describe(nodes);
                    case Skew skew -> " of " + skew.describe();
                    case ClockStep step -> " " + words(step);
                    case KillPoint point -> " " + point.write() + ", " + describePlace(point);
                    case FaultTarget.Nodes hit ->
                            hit.nodes().stream().map(node -> " " + node).collect(Collectors.joining());
                };
    }

    private static String describePlace(KillPoint point) {
        if (point.place().equals(KillPoint.INSIDE_MOVE)) {
            return "which has deleted the old file (it lacks ATOMIC_MOVE)";
        }
        return point.place().startsWith(KillPoint.INSIDE) ? "which has emptied its file" : "inside a handler";
    }

    /** All faults, one line each, without partitions that separated nothing. */
    public static List<String> lines(RunIndex run) {
        List<String> nodes = run.nodes();
        return run.faults().stream()
                .filter(fault -> !(fault.event().target() instanceof Partition cut && cut.isEmpty()))
                .sorted(Comparator.comparingInt(FaultSummary::group))
                .map(fault -> subjectOf(fault, nodes) + periodOf(fault, run.endNanos()))
                .toList();
    }

    /** Partitions are listed first, then outages, and steps of a clock last. */
    private static int group(Fault fault) {
        FaultTarget target = fault.event().target();
        if (target instanceof Partition) {
            return 0;
        }
        if (isOutage(fault)) {
            return 1;
        }
        return target instanceof ClockStep ? 3 : 2;
    }

    private static boolean isOutage(Fault fault) {
        return fault.event().type().has(Property.STOPS_NODE);
    }

    /** A node that is down at the end never worked again. Other faults end with the run. */
    private static String periodOf(Fault fault, long runEndNanos) {
        if (fault.end().isEmpty() && isOutage(fault)) {
            return "from " + Times.seconds(fault.begin().nanos()) + " on";
        }
        return Times.span(fault.begin().nanos(), fault.end().map(Moment::nanos).orElse(runEndNanos));
    }

    private static String subjectOf(Fault fault, List<String> nodes) {
        FaultType type = fault.event().type();
        String nameOfOutage = type.has(Property.LOSES_MEMORY) ? "killed" : "paused";
        String name = isOutage(fault) ? nameOfOutage : fault.event().name();
        String target =
                switch (fault.event().target()) {
                    case Partition cut -> cut.describe(nodes);
                    case Skew skew -> skew.describe();
                    case ClockStep step -> words(step);
                    case KillPoint _, FaultTarget.Nodes _ -> fault.event().target().write();
                };
        return name + ": " + (target.isEmpty() ? "" : target + ", ");
    }
}
