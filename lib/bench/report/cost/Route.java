package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * How a value of a set came to the last node that got it.
 *
 * @param value      as JSON
 * @param addedNanos when a client gave it to the origin
 * @param target     the last node to get it, or else the first that lacks it
 * @param tookNanos  until the target had it
 * @param hops       from the origin to the target; none if the messages do not show all of them
 * @param missingAt  the nodes that lack it at the end
 * @param lost       the first and the last message with it that were lost on their way to a target that lacks it
 */
public record Route(String value, String origin, long addedNanos, String target, long tookNanos, List<Hop> hops,
                    List<String> missingAt, List<Long> lost) {

    /** @param waitedNanos how long the sender had had the value */
    public record Hop(long message, String type, String src, String dest, long sentNanos, long waitedNanos,
                      long travelledNanos, List<SourceLine> sentAt) {

        private Hop with(List<SourceLine> lines) {
            return new Hop(message, type, src, dest, sentNanos, waitedNanos, travelledNanos, lines);
        }
    }

    public static long millis(long nanos) {
        return Math.round(nanos / 1e6);
    }

    /** The sum of a time of the hops, each rounded as it is shown. */
    public long totalMillis(ToLongFunction<Hop> nanos) {
        return hops.stream().mapToLong(nanos).map(Route::millis).sum();
    }

    /** @param lines gives those that have sent a message */
    Route withLines(LongFunction<List<SourceLine>> lines) {
        return new Route(value, origin, addedNanos, target, tookNanos,
                hops.stream().map(hop -> hop.with(lines.apply(hop.message))).toList(), missingAt, lost);
    }
}
