package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.SourceLine;

/**
 * What a replay of a part of a run has recorded about its messages, beyond what the journal has. Each map is keyed by
 * message id, and lacks the messages for which nothing was recorded.
 *
 * @param sentAt     the source line that sent a message
 * @param delays     the wait whose end let a message be sent
 * @param isUseless  whether a message changed no field of its receiver, and asked it for nothing
 * @param isTimedOut whether nothing waited for a reply any more when it arrived
 * @param listing    the source lines that the maps name, with their indentation, and the lines next to them
 */
public record Sample(
        Map<Long, SourceLine> sentAt,
        Map<Long, Delay> delays,
        Map<Long, Boolean> isUseless,
        Map<Long, Boolean> isTimedOut,
        Set<SourceLine> listing) {

    /**
     * One wait in the chain of waits that has led to a message. For example, the round of a periodic timer waits for
     * its period, which began only when the previous round had waited for an rpc, and so on.
     *
     * @param waker   the timer, or the call such as a sleep
     * @param nanos   how long the wait took; 0 if that is unknown
     * @param earlier the wait at whose end this one began, if that is known
     */
    public record Delay(Route.Waker waker, long nanos, Optional<Delay> earlier) {

        /** Returns the longest wait within this time before the message, cut to that time. The later wins a tie. */
        Delay longestWithin(long windowNanos) {
            Delay longest = new Delay(waker, 0, Optional.empty());
            long remainingNanos = windowNanos;
            for (Delay wait = this; wait != null && remainingNanos > 0; wait = wait.earlier.orElse(null)) {
                long nanosWithin = Math.min(wait.nanos, remainingNanos);
                if (nanosWithin > longest.nanos) {
                    longest = new Delay(wait.waker, nanosWithin, Optional.empty());
                }
                remainingNanos -= wait.nanos;
            }
            return longest;
        }
    }

    /** The sample of a run that was not replayed. */
    public static final Sample NONE = new Sample(Map.of(), Map.of(), Map.of(), Map.of(), Set.of());
}
