package bench.check.raft.checklist;

import module java.base;
import bench.history.Event.Send;

/**
 * The end of a Raft leader's term: some node has asked for votes in a later term. In a run without faults, frequent
 * deposals point to a bug in the timers.
 *
 * @param term         the term of the deposed leader
 * @param heartbeat    the leader's last heartbeat that reached the candidate; if none did, the first that it sent
 * @param request      the candidate's request for votes
 * @param silenceNanos the time from that heartbeat to the request
 * @param cause        the bug that this deposal suggests, if no fault explains it
 */
record Deposal(long term, Send heartbeat, TimedMessage request, long silenceNanos, Cause cause) {

    enum Cause {
        /** The leader itself began the election. */
        LEADER_TIMES_OUT,

        /** A follower began the election, although its last heartbeat was recent. */
        TIMER_NOT_RESET,

        /** A follower began the election after a silence that was longer than any earlier gap between heartbeats. */
        RARE_HEARTBEATS
    }

    /** Returns the first deposal with the most frequent cause. A single deposal may suggest a wrong cause by chance. */
    static Deposal firstWithMostCommonCause(List<Deposal> deposals) {
        Map<Cause, Long> counts =
                deposals.stream().collect(Collectors.groupingBy(Deposal::cause, Collectors.counting()));
        return Collections.max(deposals, Comparator.comparing(deposal -> counts.get(deposal.cause)));
    }

    /** Returns a sentence that says what happened, and a question that points to the likely bug. */
    String describe() {
        return request.sender() + " began an election " + circumstances() + ". " + question();
    }

    private String circumstances() {
        long millis = TimeUnit.NANOSECONDS.toMillis(silenceNanos);
        return switch (cause) {
            case LEADER_TIMES_OUT -> "while it was the leader";
            case TIMER_NOT_RESET -> "only " + millis + " ms after a heartbeat";
            case RARE_HEARTBEATS -> "after " + millis + " ms without a heartbeat";
        };
    }

    private String question() {
        return switch (cause) {
            case LEADER_TIMES_OUT -> "Does a leader ignore its election timer?";
            case TIMER_NOT_RESET -> "Does a heartbeat reset the election timer?";
            case RARE_HEARTBEATS -> "Does the leader repeat its heartbeats well within the election timeout?";
        };
    }
}
