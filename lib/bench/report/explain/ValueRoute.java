package bench.report.explain;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.Op;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.report.explain.Carriers.Delivery;

/** Adds to a finding about a value of a set the messages that carried this value. */
final class ValueRoute {

    private ValueRoute() {
    }

    /** The first and the last attempt to bring a lost value to the node that lacks it, or the one that succeeded. */
    static Explanation ofLost(Explanation proof, Violation lost, Run run) {
        Object value = lost.values().getFirst();
        Op read = lost.operations().getLast();
        long added = addition(value, run).time();
        List<Delivery> attempts = new Carriers(run, value).to(run.nodeOf(read)).stream()
                .filter(each -> each.sentNanos() >= added && each.sentNanos() < read.time())
                .toList();
        Stream<Delivery> shown = Stream.concat(attempts.stream().limit(1),
                Stream.concat(attempts.stream().filter(Delivery::arrived), attempts.reversed().stream()).limit(1));
        return proof.withValue(Json.write(value)).withMessages(shown
                .filter(each -> !each.arrived() || each.received() < read.time()).map(Delivery::id).distinct()
                .toList());
    }

    /** The route of the slowest value to the last node whose read missed it, if the journal shows all of it. */
    static Explanation ofSlowest(Explanation limit, Verdict workload, Run run) {
        if (!(workload.fields().get("worst-stale") instanceof List<?> stale) || stale.isEmpty()) {
            return limit;
        }
        EdnMap slowest = EdnMap.of(stale.getFirst());
        Object value = slowest.get("element");
        Op addition = addition(value, run);
        List<Delivery> route = route(new Carriers(run, value), run.nodeOf(addition),
                run.nodeOf(slowest.get("last-absent", Op.class).orElseThrow()));
        if (route.isEmpty()) {
            return limit;
        }
        long inNetwork = route.stream().mapToLong(hop -> hop.received() - hop.sentNanos()).sum();
        long total = Math.max(inNetwork, route.getLast().received() - addition.time());
        return limit.and(List.of("The slowest value, %s, took %s and %d ms, of which %d ms were between nodes."
                        .formatted(Json.write(value), Nouns.count(route.size(), "hop"),
                                TimeUnit.NANOSECONDS.toMillis(total), TimeUnit.NANOSECONDS.toMillis(inNetwork))))
                .withValue(Json.write(value)).withOperations(List.of(addition))
                .withMessages(route.stream().map(Delivery::id).toList());
    }

    private static Op addition(Object value, Run run) {
        return run.history.invocations().filter(op -> Carriers.ADDITIONS.contains(op.f()) && value.equals(op.value()))
                .findFirst().orElseThrow();
    }

    /** The messages that first brought the value to each node on its way; empty if one is missing. */
    private static List<Delivery> route(Carriers carriers, String origin, String target) {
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
}
