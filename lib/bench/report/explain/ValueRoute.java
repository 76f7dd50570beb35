package bench.report.explain;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.cost.Route;
import bench.run.result.Judge;

/**
 * Adds to the explanation of a lost or slow value, as in broadcast, the messages that carried this value. The trace
 * then shows the way that the value took through the network.
 */
final class ValueRoute {

    private static final String NO_ROUTE =
            "No slow value can be followed from hop to hop, because the messages do not contain it as a number.";

    private static final String STABLE_LATENCY =
            "Its stable latency is shorter, because that ends at the last read that missed it.";

    private ValueRoute() {}

    /**
     * Adds the attempts to bring a lost value to the node whose read lacks it: the first one, and the one that
     * succeeded or else the last.
     */
    static Explanation addToLostValue(Explanation explained, Violation lost, Run run) {
        Object value = lost.values().getFirst();
        Op read = lost.operations().getLast();
        List<Long> attempts = run.spread().deliveryAttemptIds(value, run.nodeOf(read), read.time());
        return explained.withValue(Json.write(value)).withMessages(attempts);
    }

    /** Adds the hops of one value: a typical one if the median latency exceeds its limit, and otherwise a slow one. */
    static Explanation addToLatencyLimit(Explanation explained, Violation limit, Run run) {
        boolean isMedian = limit.values().contains(Judge.MEDIAN);
        Optional<Route> example = isMedian ? run.spread().medianRoute() : run.spread().slowestCompleteRoute();
        if (example.isEmpty()) {
            boolean isSingleNode = run.nodes().size() == 1;
            return isSingleNode ? explained : explained.withMoreLines(List.of(NO_ROUTE));
        }

        Route route = example.get();
        List<Op> addition =
                run.history.invocations().filter(op -> route.value().equals(Json.write(op.value()))).limit(1).toList();
        return explained
                .withMoreLines(List.of(describe(route, isMedian ? "typical" : "slow"), STABLE_LATENCY))
                .withValue(route.value())
                .withOperations(addition)
                .withMessages(route.hops().stream().map(Route.Hop::message).toList());
    }

    private static String describe(Route route, String adjective) {
        String hops = Nouns.count(route.hops().size(), "hop");
        long waitedMillis = route.totalMillis(Route.Hop::waitedNanos);
        long travelledMillis = route.totalMillis(Route.Hop::travelledNanos);
        return "A %s value, %s, reached the last node in %s: it waited %d ms, and travelled %d ms."
                .formatted(adjective, route.value(), hops, waitedMillis, travelledMillis);
    }
}
