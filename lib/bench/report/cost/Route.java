package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * How a value of a set came to the last node that got it.
 *
 * @param value      as JSON
 * @param addedNanos when a client gave it to the origin
 * @param target     the last node to get it, or else the first that lacks it
 * @param tookNanos  until the target had it. The stable latency is shorter: it ends with the last read that missed it
 * @param hops       from the origin to the target; none if the messages do not show all of them
 * @param missingAt  the nodes that lack it at the end
 * @param lost       the first and the last message with it that were lost on their way to a target that lacks it
 */
public record Route(
        String value,
        String origin,
        long addedNanos,
        String target,
        long tookNanos,
        List<Hop> hops,
        List<String> missingAt,
        List<Long> lost) {

    /**
     * @param waitedNanos how long the sender had had the value
     * @param endedBy     what ended that wait, if there was one, and if that is known
     */
    public record Hop(
            long message,
            String type,
            String src,
            String dest,
            long sentNanos,
            long waitedNanos,
            long travelledNanos,
            List<SourceLine> sentAt,
            Optional<Waker> endedBy) {

        Hop with(List<SourceLine> lines, Optional<Waker> waker) {
            return new Hop(message, type, src, dest, sentNanos, waitedNanos, travelledNanos, lines, waker);
        }
    }

    /**
     * What has ended a wait.
     *
     * @param text  such as {@code a timer} or {@code node.sleep}
     * @param setAt the line that set the timer, or made the call
     */
    public record Waker(String text, Optional<SourceLine> setAt) {
        public static final String TIMER = "a timer";
    }

    public static long millis(long nanos) {
        return Math.round(nanos / 1e6);
    }

    /** The sum of a time of the hops, each rounded as it is shown. */
    public long totalMillis(ToLongFunction<Hop> nanos) {
        return hops.stream().mapToLong(nanos).map(Route::millis).sum();
    }

    Route withHops(UnaryOperator<Hop> change) {
        return new Route(
                value, origin, addedNanos, target, tookNanos, hops.stream().map(change).toList(), missingAt, lost);
    }
}
