package bench.check.raft.checklist;

import module java.base;
import bench.history.Event.Send;

/**
 * The heartbeats of one Raft leader during its term. Their timing shows why a later election began. Any
 * {@code append_entries} counts as a heartbeat, with or without entries.
 */
final class Leadership {

    final long term;
    final TimedMessage firstSent;

    /** By follower, the last heartbeat that reached it, with the time of the arrival. */
    private final Map<String, TimedMessage> lastReceived = new TreeMap<>();

    private TimedMessage lastSent;

    /** The longest time between the arrivals of two consecutive heartbeats at any follower. */
    private long longestGapNanos;

    Leadership(long term, TimedMessage firstSent) {
        this.term = term;
        this.firstSent = firstSent;
        this.lastSent = firstSent;
    }

    String leader() {
        return firstSent.sender();
    }

    long startNanos() {
        return firstSent.nanos();
    }

    TimedMessage lastSent() {
        return lastSent;
    }

    /** Returns the last heartbeat that each follower has received. */
    List<Send> lastReceived() {
        return lastReceived.values().stream().map(TimedMessage::message).toList();
    }

    void noteSent(TimedMessage heartbeat) {
        lastSent = heartbeat;
    }

    void noteReceived(TimedMessage arrival) {
        TimedMessage previous = lastReceived.put(arrival.receiver(), arrival);
        if (previous != null) {
            longestGapNanos = Math.max(longestGapNanos, arrival.nanos() - previous.nanos());
        }
    }

    /** Returns how and why this leadership ends, given the first request for votes in a later term. */
    Deposal deposalBy(TimedMessage voteRequest) {
        String candidate = voteRequest.sender();
        TimedMessage heartbeat = lastReceived.getOrDefault(candidate, firstSent);
        long silenceNanos = voteRequest.nanos() - heartbeat.nanos();
        return new Deposal(term, heartbeat.message(), voteRequest, silenceNanos, likelyCause(candidate, silenceNanos));
    }

    private Deposal.Cause likelyCause(String candidate, long silenceNanos) {
        if (candidate.equals(leader())) {
            return Deposal.Cause.LEADER_TIMES_OUT;
        }
        boolean isUsualSilence = silenceNanos <= longestGapNanos;
        return isUsualSilence ? Deposal.Cause.TIMER_NOT_RESET : Deposal.Cause.RARE_HEARTBEATS;
    }
}
