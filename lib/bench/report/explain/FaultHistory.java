package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.Partition;
import bench.history.Skew;
import bench.history.format.Keyword;
import bench.report.explain.trace.Delivery;

/** The faults of a run with their times: partitions, outages of nodes, and everything else that the nemesis did. */
public final class FaultHistory {

    public final List<PastCut> cuts = new ArrayList<>();
    private final List<Event.Fault> beginnings = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<PastClockStep> clockSteps = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    /** By the name of the fault; kills and pauses by that and the node, as in {@code kill n0}. */
    private final Map<String, Begun> begun = new LinkedHashMap<>();

    /** A fault that has begun but not ended. */
    private record Begun(long nanos, FaultTarget target) {
    }

    /** A node was killed or paused, until it worked again; {@link Long#MAX_VALUE} if it never did. */
    public record Outage(String node, boolean isKill, long fromNanos, long toNanos) {

        /** Such as {@code n0 was killed at 3.2 s and started again at 3.7 s}. */
        public String describe() {
            return "%s was %s at %s%s".formatted(node, what(), Times.seconds(fromNanos), toNanos == Long.MAX_VALUE ? ""
                    : " and %s at %s".formatted(isKill ? "started again" : "resumed", Times.seconds(toNanos)));
        }

        private String what() {
            return isKill ? "killed" : "paused";
        }

        private String line() {
            return "%s: %s, %s".formatted(what(), node, toNanos == Long.MAX_VALUE
                    ? "from " + Times.seconds(fromNanos) + " on" : Times.span(fromNanos, toNanos));
        }
    }

    /** A partition of the network, with its times. */
    public record PastCut(long fromNanos, long toNanos, Partition cut) {

        public boolean overlaps(long from, long to) {
            return fromNanos <= to && from <= toNanos;
        }

        public boolean isBetween(String a, String b) {
            return cut.drops(a, b) || cut.drops(b, a);
        }

        public String span() {
            return Times.span(fromNanos, toNanos);
        }
    }

    /** A node's wall clock was behind between these times. */
    record PastClockStep(long fromNanos, long toNanos, ClockStep step) {

        /** Such as {@code the wall clock of n1 was set back by 800 ms at 3.2 s}. */
        String describe() {
            return step.describe() + " at " + Times.seconds(fromNanos);
        }

        private String line() {
            return "%s: %s, %s".formatted(ClockStep.FAULT, words(step), Times.span(fromNanos, toNanos));
        }
    }

    private static String words(ClockStep step) {
        return "%s by %d ms".formatted(step.node(), step.backMillis());
    }

    /** Notes a fault. Kills and pauses last until the node works again, others until the nemesis ends them. */
    public void note(long nanos, Event.Fault event) {
        String fault = event.fault();
        if (!event.begins()) {
            end(fault, nanos);
            return;
        }
        beginnings.add(event);
        if (fault.equals("kill") || fault.equals("pause")) {
            event.target().nodes().forEach(node -> begun.put(fault + " " + node,
                    new Begun(nanos, FaultTarget.of(node))));
        } else {
            begun.put(fault, new Begun(nanos, event.target()));
        }
    }

    /** Notes the end of an outage. Only kills by the nemesis are one: the bench kills all nodes at the end. */
    void note(long nanos, Event.NodeChange change) {
        switch (change.state()) {
            case STARTED -> end("kill " + change.node(), nanos);
            case RESUMED -> end("pause " + change.node(), nanos);
            case KILLED, PAUSED, DEAF, CRASHED -> { }
        }
    }

    private void end(String fault, long nanos) {
        Begun since = begun.remove(fault);
        if (since == null) {
            return;
        }
        switch (since.target()) {
            case Partition cut -> cuts.add(new PastCut(since.nanos(), nanos, cut));
            case Skew skew -> others.add(fault + ": " + skew.describe() + ", " + Times.span(since.nanos(), nanos));
            case ClockStep step -> clockSteps.add(new PastClockStep(since.nanos(), nanos, step));
            case FaultTarget.Nodes(List<String> nodes) when nodes.isEmpty() ->
                    others.add(fault + ": " + Times.span(since.nanos(), nanos));
            case FaultTarget.Nodes(List<String> nodes) ->
                    outages.add(new Outage(nodes.getFirst(), fault.startsWith("kill "), since.nanos(), nanos));
        }
    }

    /** The faults for the report: in words, and the nodes that each hits, such as the smaller sides of a partition. */
    public List<Map<Keyword, Object>> shown(List<String> nodes) {
        return beginnings.stream().map(fault -> shown(fault, nodes)).toList();
    }

    private static Map<Keyword, Object> shown(Event.Fault fault, List<String> nodes) {
        if (fault.target() instanceof Partition cut) {
            List<List<String>> sides = cut.sides(nodes);
            String words = sides.isEmpty() ? Phrases.plain(cut.shape()) + " (each node hears only some others)"
                    : cut.describe(nodes);
            return Keyword.map("words", "partition: " + words, "nodes",
                    sides.stream().limit(Math.max(0, sides.size() - 1)).flatMap(List::stream).toList());
        }
        Collection<String> hit = fault.target().nodes();
        String words = switch (fault.target()) {
            case Skew skew -> " of " + skew.describe();
            case ClockStep step -> " " + words(step);
            default -> hit.stream().map(node -> " " + node).collect(Collectors.joining());
        };
        return Keyword.map("words", fault.fault() + words, "nodes", nodes.stream().filter(hit::contains).toList());
    }

    /** Ends all open faults, at the end of the run. A node that is down by then never worked again. */
    public void close(long nanos) {
        List.copyOf(begun.keySet()).forEach(fault -> end(fault, fault.contains(" ") ? Long.MAX_VALUE : nanos));
        outages.sort(Comparator.comparingLong(Outage::fromNanos));
    }

    /** The outages of a node between two moments. */
    Stream<Outage> outages(String node, long fromNanos, long toNanos) {
        return outages.stream().filter(outage -> outage.node().equals(node)
                && outage.fromNanos() <= toNanos && fromNanos <= outage.toNanos());
    }

    /** When a node was killed between two moments, the first time. */
    public Optional<Outage> kill(String node, long fromNanos, long toNanos) {
        return outages(node, fromNanos, toNanos).filter(Outage::isKill).findFirst();
    }

    /** The last time that the wall clock of one of these nodes was behind between two moments. */
    Optional<PastClockStep> clockStep(Collection<String> nodes, long fromNanos, long toNanos) {
        return clockSteps.reversed().stream().filter(past -> nodes.contains(past.step().node())
                && past.fromNanos() <= toNanos && fromNanos <= past.toNanos()).findFirst();
    }

    /** The partition that dropped a message; empty if it was lost in another way, or not at all. */
    public Optional<PastCut> partitionThatDropped(Delivery message) {
        Delivery.Loss loss = message.loss();
        return loss == null || loss.cause() != Event.Cause.CUT ? Optional.empty() : cuts.stream().filter(past ->
                past.overlaps(loss.nanos(), loss.nanos()) && past.isBetween(message.src(), message.dest())).findFirst();
    }

    boolean hasKills() {
        return outages.stream().anyMatch(Outage::isKill);
    }

    /** All faults, one line each, without partitions that separated nothing. */
    List<String> lines(List<String> nodes) {
        return Stream.of(cuts.stream().filter(past -> !past.cut().isEmpty())
                        .map(past -> "partition: " + past.cut().describe(nodes) + ", " + past.span()),
                outages.stream().map(Outage::line), others.stream(), clockSteps.stream().map(PastClockStep::line))
                .flatMap(lines -> lines).toList();
    }
}
