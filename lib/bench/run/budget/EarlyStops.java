package bench.run.budget;

import module java.base;

/**
 * The reasons for which the bench may end a run before its last phase, to save time. A run in real time
 * knows only the limit on bytes.
 *
 * @param atMessageLimit whether the run ends as soon as it can no longer meet its limit on messages per operation
 * @param atByteLimit whether the run ends as soon as its messages pass its limit on bytes
 * @param atLikelyFailure whether the run ends at a violation of Raft's rules, and waits only briefly for a request that
 *     is not served. This is for the candidates of shrinking, whose result a whole run confirms
 */
public record EarlyStops(WorkLimit workLimit, boolean atMessageLimit, boolean atByteLimit, boolean atLikelyFailure) {

    public static final EarlyStops NONE = new EarlyStops(WorkLimit.NONE, false, false, false);

    /** Ten seconds for an election, and ten more. Nodes that have served nothing by then are nearly always stuck. */
    private static final long BRIEF_WAIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    public EarlyStops withWorkLimit(WorkLimit limit) {
        return new EarlyStops(limit, atMessageLimit, atByteLimit, atLikelyFailure);
    }

    public EarlyStops alsoAtMessageLimit() {
        return new EarlyStops(workLimit, true, atByteLimit, atLikelyFailure);
    }

    public EarlyStops alsoAtByteLimit() {
        return new EarlyStops(workLimit, atMessageLimit, true, atLikelyFailure);
    }

    public EarlyStops alsoAtLikelyFailure() {
        return new EarlyStops(workLimit, atMessageLimit, atByteLimit, true);
    }

    /** Returns how long to repeat a request that is not served, given how long a whole run does that. */
    public long waitNanos(long usualNanos) {
        return atLikelyFailure ? Math.min(usualNanos, BRIEF_WAIT_NANOS) : usualNanos;
    }
}
