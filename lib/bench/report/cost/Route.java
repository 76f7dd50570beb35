package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * The way that one value of a set workload, such as broadcast, took to the last node that got it.
 *
 * @param value      the value as JSON
 * @param origin     the node to which a client gave the value
 * @param addedNanos when the origin got it
 * @param target     the last node to get the value, or the first of {@code missingAt} if there are any
 * @param tookNanos  how long the value took to the target, or 0 if it is missing there. The checker's stable latency is
 *                   shorter, because that ends with the last read that missed the value
 * @param hops       the messages from the origin to the target; empty if the journal does not show all of them
 * @param missingAt  the nodes that lack the value at the end
 * @param lost       if the target lacks the value: the ids of the first and the last message with it that were lost on
 *                   their way there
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

    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * One message on a route.
     *
     * @param message        the message's id
     * @param waitedNanos    how long the sender had had the value before it sent the message
     * @param travelledNanos how long the message was in flight
     * @param sentAt         the source lines that may have sent it; empty if none is known
     * @param endedBy        what the value has waited for longest; empty if there was no wait, or that is not known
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
     * What has made a node send a value that it had been holding.
     *
     * @param text  a description, such as {@code a timer} or {@code node.sleep}
     * @param setAt the line that set the timer or made the call, if it is known
     */
    public record Waker(String text, Optional<SourceLine> setAt) {
        public static final String TIMER = "a timer";
    }

    /** Rounds a time to whole milliseconds, as it is shown. */
    public static long millis(long nanos) {
        return Math.round(nanos / NANOS_PER_MILLI);
    }

    /** Sums one of the hops' times. Only the sum is rounded, so that it agrees with the run's metric. */
    public long totalMillis(ToLongFunction<Hop> nanosOfHop) {
        return millis(hops.stream().mapToLong(nanosOfHop).sum());
    }

    Route withHops(List<Hop> newHops) {
        return new Route(value, origin, addedNanos, target, tookNanos, newHops, missingAt, lost);
    }
}
