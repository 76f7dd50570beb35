package bench.report.explain.broadcast;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Verdict;
import bench.history.Op;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.Run;
import bench.report.explain.trace.Carriers;
import bench.report.explain.trace.Delivery;
import tools.jackson.databind.JsonNode;

/** Explains an exceeded latency limit by the route of the slowest value to the last node whose read missed it. */
public final class SlowValueExplainer {

    /** Two hops, through a hub, are as few as a design with few messages can have. */
    private static final int FEW_HOPS = 2;

    private final Run run;
    private final Object value;
    private final Op staleRead;
    private final Carriers carriers;

    private SlowValueExplainer(Run run, EdnMap slowest) {
        this.run = run;
        this.value = slowest.get("element");
        this.staleRead = slowest.get("last-absent", Op.class).orElseThrow();
        this.carriers = new Carriers(run, value, run.valueFields().ofNodes()::contains);
    }

    /** Adds the route to the explanation of a limit, if the journal shows all of it. */
    public static Explanation explain(Explanation limit, Verdict workload, Run run) {
        return workload.fields().get("worst-stale") instanceof List<?> stale && !stale.isEmpty()
                ? new SlowValueExplainer(run, EdnMap.of(stale.getFirst())).explain(limit) : limit;
    }

    private Explanation explain(Explanation limit) {
        Op addition = run.history.invocations()
                .filter(op -> Carriers.ADDITIONS.contains(op.f()) && value.equals(op.value()))
                .findFirst().orElseThrow();
        List<Delivery> route = route(run.nodeOf(addition), run.nodeOf(staleRead));
        if (route.isEmpty()) {
            return limit;
        }
        long total = route.getLast().received() - addition.time();
        long inNetwork = route.stream().mapToLong(hop -> hop.received() - hop.sentNanos()).sum();
        long inNodes = Math.max(0, total - inNetwork);
        boolean isSuggested = route.size() > 1 && route.stream().allMatch(this::followsTopology);
        List<String> lines = List.of(
                "The slowest value, %s, took %s%s: %s → %s.".formatted(Json.write(value),
                        Nouns.count(route.size(), "hop"), isSuggested ? " along the suggested topology" : "",
                        route.getFirst().src(),
                        route.stream().map(Delivery::dest).collect(Collectors.joining(" → "))),
                "It arrived at %s, after %d ms in the network and %d ms in nodes.".formatted(
                        Times.seconds(route.getLast().received()), millis(inNetwork), millis(inNodes)));
        Explanation story = limit.and(lines).withValue(Json.write(value))
                .withMessages(route.stream().map(Delivery::id).toList());
        if (inNetwork > inNodes && route.size() > FEW_HOPS) {
            return story.withHint(Hint.named(isSuggested ? "suggested-topology" : "long-route"));
        }
        return inNodes > inNetwork && !wasEverLost() ? story.withHint(Hint.named("held-back")) : story;
    }

    /** The messages that first brought the value to each node on its way; empty if one is missing. */
    private List<Delivery> route(String origin, String target) {
        List<Delivery> route = new ArrayList<>();
        for (String node = target; !Objects.equals(node, origin); node = route.getFirst().src()) {
            Optional<Delivery> hop = carriers.firstArrival(node)
                    .filter(first -> route.isEmpty() || first.id() < route.getFirst().id());
            if (hop.isEmpty()) {
                return List.of();
            }
            route.addFirst(hop.get());
        }
        return route;
    }

    private boolean followsTopology(Delivery hop) {
        return run.topology().path(hop.src()).valueStream().map(JsonNode::asString).anyMatch(hop.dest()::equals);
    }

    private boolean wasEverLost() {
        return run.nodes().stream().flatMap(node -> carriers.to(node).stream()).anyMatch(each -> each.loss() != null);
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
