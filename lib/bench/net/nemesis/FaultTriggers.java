package bench.net.nemesis;

import module java.base;
import bench.net.EventLoop;

/**
 * Chooses the moments at which faults begin. How often a kind of moment is chosen depends on its weight, and not on how
 * often it comes, so a vote counts as much as a heartbeat. Each run draws its own weights, and favours a few kinds, as
 * in swarm testing (Groce et al., ISSTA 2012). It can then hit the same step of a protocol several times in a row.
 */
final class FaultTriggers {

    /** A weight is a uniform number to this power. The heaviest fifth of all kinds then get two of three faults. */
    private static final int SKEW = 4;

    private final EventLoop loop;
    private final RandomGenerator random;
    private final long startNanos;
    private final long meanWaitNanos;
    private final Map<Kind, Tally> tallies = new HashMap<>();
    private double totalWeight;

    /**
     * @param trigger    the type of the message that began a node's step, or empty for a timer
     * @param action     the type of a message that it sends, a place inside the step, or empty for the arrival itself
     * @param isFavoured whether it has the highest weight in every run
     */
    record Kind(String trigger, String action, boolean isFavoured) {}

    private static final class Tally {
        private double weight;
        private long count;
    }

    /** @param meanWaitNanos between two chosen moments */
    FaultTriggers(EventLoop loop, RandomGenerator random, long meanWaitNanos) {
        this.loop = loop;
        this.random = random;
        this.startNanos = loop.now();
        this.meanWaitNanos = meanWaitNanos;
    }

    /** Counts a moment, and returns whether it is chosen. */
    boolean choose(Kind kind) {
        Tally tally = tallies.computeIfAbsent(kind, _ -> new Tally());
        if (++tally.count == 1) {
            tally.weight = kind.isFavoured ? 1 : StrictMath.pow(random.nextDouble(), SKEW);
            totalWeight += tally.weight;
        }
        double periodNanos = (double) (loop.now() - startNanos) / tally.count;
        return random.nextDouble() < tally.weight / totalWeight * periodNanos / meanWaitNanos;
    }
}
