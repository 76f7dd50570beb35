package bench.report.explain;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.cost.Route;
import bench.run.result.Judge;

/** Adds to a finding about a value of a set the messages that carried this value. */
final class ValueRoute {

    private ValueRoute() {}

    /** The first and the last attempt to bring a lost value to the node that lacks it, or the one that succeeded. */
    static Explanation ofLost(Explanation proof, Violation lost, Run run) {
        Object value = lost.values().getFirst();
        Op read = lost.operations().getLast();
        return proof.withValue(Json.write(value))
                .withMessages(run.spread().attempts(value, run.nodeOf(read), read.time()));
    }

    /** The hops of a value that stands for an exceeded limit on latency. */
    static Explanation ofSlow(Explanation limit, Violation violation, Run run) {
        boolean isMedian = violation.values().contains(Judge.MEDIAN);
        if (!((isMedian ? run.spread().median() : run.spread().slowestKnown()).orElse(null) instanceof Route route)) {
            return run.nodes().size() == 1
                    ? limit
                    : limit.and(
                            List.of(
                                    "No slow value can be followed from hop to "
                                            + "hop, because the messages do not contain it as a number."));
        }
        return limit.and(
                        List.of(
                                "A %s value, %s, reached the last node in %s: it waited %d ms, and travelled %d ms."
                                        .formatted(
                                                isMedian ? "typical" : "slow",
                                                route.value(),
                                                Nouns.count(route.hops().size(), "hop"),
                                                route.totalMillis(Route.Hop::waitedNanos),
                                                route.totalMillis(Route.Hop::travelledNanos)),
                                "Its stable latency is shorter, because that ends at the last read that missed it."))
                .withValue(route.value())
                .withOperations(
                        run.history
                                .invocations()
                                .filter(op -> route.value().equals(Json.write(op.value())))
                                .limit(1)
                                .toList())
                .withMessages(route.hops().stream().map(Route.Hop::message).toList());
    }
}
