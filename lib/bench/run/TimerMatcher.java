package bench.run;

import module java.base;
import bench.net.nemesis.Fingerprint;

/**
 * Matches the timers of a replay with those of the original run, which the shrinker has recorded.
 *
 * <p>Timers shift between the runs. For example, the original run has lost the gossip that a timer of n0 sent to n1 at
 * 2.30 s. With an operation removed, that timer fires at 2.34 s. This class says that 2.34 s stands for 2.30 s, so that
 * the same gossip is lost again.
 */
final class TimerMatcher {

    /** A timer that fires at most this much later than a timer of the original run counts as the same timer. */
    private static final long MAX_TIMER_SHIFT_NANOS = 500_000_000;

    /**
     * Under stress, a message may arrive this much later than its latency says. Without that delay, a timer that the
     * message starts fires this much earlier than in the original run.
     */
    static final long MAX_LATENESS_NANOS = 20_000_000;

    /** When timers sent messages with a fault in the original run. A time is removed once this run has reached it. */
    private final Map<Channel, NavigableSet<Long>> awaitedTimers = new HashMap<>();

    /** For each timer of this run, the time of the original run's timer that it stands for; empty if there is none. */
    private final Map<TimerFiring, Optional<Long>> matchedTimers = new HashMap<>();

    /** The messages of one type from one sender to one receiver. */
    private record Channel(String src, String dest, String type) {

        static Channel of(Fingerprint message) {
            return new Channel(message.src(), message.dest(), message.type());
        }
    }

    /** A moment at which a timer has sent messages on a channel. */
    private record TimerFiring(Channel channel, long nanos) {}

    /** Waits for the timer that has sent this message in the original run, if a timer has sent it. */
    void awaitTimerOf(Fingerprint original) {
        if (original.cause() instanceof Fingerprint.Timer(long nanos)) {
            awaitedTimers.computeIfAbsent(Channel.of(original), _ -> new TreeSet<>()).add(nanos);
        }
    }

    /**
     * Returns the fingerprint that a message had in the original run. It differs only if a timer has caused the
     * message, because timers shift between runs. Empty if that timer matches no awaited timer. Each awaited
     * timer is matched only once.
     */
    Optional<Fingerprint> matchWithOriginal(Fingerprint message) {
        if (!(message.cause() instanceof Fingerprint.Timer(long nanos))) {
            return Optional.of(message);
        }
        TimerFiring firing = new TimerFiring(Channel.of(message), nanos);
        Optional<Long> originalNanos = matchedTimers.computeIfAbsent(firing, this::takeNearestAwaitedTimer);
        return originalNanos.map(original -> message.with(new Fingerprint.Timer(original)));
    }

    /** Returns the time of the awaited timer that matches best, and stops waiting for that timer and earlier ones. */
    private Optional<Long> takeNearestAwaitedTimer(TimerFiring firing) {
        NavigableSet<Long> awaited = awaitedTimers.getOrDefault(firing.channel(), new TreeSet<>());
        long nanos = firing.nanos();
        Set<Long> candidates = awaited.subSet(nanos - MAX_TIMER_SHIFT_NANOS, nanos + MAX_LATENESS_NANOS);
        Optional<Long> nearest = candidates.stream().min(Comparator.comparingLong(time -> Math.abs(time - nanos)));
        nearest.ifPresent(taken -> awaited.headSet(taken, /* inclusive= */ true).clear());
        return nearest;
    }
}
