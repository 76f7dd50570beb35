package bench.net.nemesis;

import module java.base;
import bench.net.EventLoop;

/**
 * Chooses at which of the many moments of a run a fault begins. A moment is something that a node does, such as
 * receiving a vote, or sending a heartbeat.
 *
 * <p>Moments are grouped into {@linkplain Kind kinds}, and each kind gets a random weight. A kind's share of the faults
 * depends on its weight, and not on how often it occurs, so a rare vote counts as much as a frequent heartbeat. Each
 * run draws its own weights, and favours a few kinds, as in swarm testing (Groce et al., ISSTA 2012). It can then hit
 * the same step of a protocol several times in a row.
 */
final class FaultTriggers {

    /** A weight is a uniform number to this power. The heaviest fifth of all kinds then get two of three faults. */
    private static final int WEIGHT_EXPONENT = 4;

    private static final double MAX_WEIGHT = 1;

    private final EventLoop loop;
    private final RandomGenerator random;
    private final long startNanos;
    private final long meanWaitNanos;
    private final Map<Kind, Tally> tallies = new HashMap<>();

    /** The sum of the weights of all kinds that have occurred so far. */
    private double totalWeight;

    /**
     * A group of similar moments, such as "sends a vote after receiving request_vote".
     *
     * @param cause      the type of the message that the node is handling, or {@link #TIMER}
     * @param action     the type of a message that the node sends, a place in its code where it can be killed, or the
     *                   empty string for the arrival of the message itself
     * @param isFavoured whether the kind has the highest weight in every run
     */
    record Kind(String cause, String action, boolean isFavoured) {

        /** The cause of what a node does while it handles no message. */
        static final String TIMER = "";

        static Kind ofArrival(String messageType) {
            return new Kind(messageType, "", false);
        }

        static Kind ofSend(String cause, String messageType) {
            return new Kind(cause, messageType, false);
        }
    }

    /** The weight of one kind, and how often it has occurred. */
    private static final class Tally {
        private final double weight;
        private long occurrences;

        Tally(double weight) {
            this.weight = weight;
        }
    }

    /** @param meanWaitNanos the intended mean time between two chosen moments */
    FaultTriggers(EventLoop loop, RandomGenerator random, long meanWaitNanos) {
        this.loop = loop;
        this.random = random;
        this.startNanos = loop.now();
        this.meanWaitNanos = meanWaitNanos;
    }

    /** Counts a moment of this kind, and draws whether a fault begins at it. */
    boolean countAndChoose(Kind kind) {
        Tally tally = tallyOf(kind);
        tally.occurrences++;

        // The kind should get its share of one fault per mean wait. It occurs once per period, so each occurrence
        // stands for that much time: a kind that is twice as frequent is chosen with half the probability.
        double shareOfFaults = tally.weight / totalWeight;
        double periodNanos = (double) (loop.now() - startNanos) / tally.occurrences;
        double probability = shareOfFaults * periodNanos / meanWaitNanos;
        return random.nextDouble() < probability;
    }

    /** Returns the tally of a kind. The first call for a kind draws its weight. */
    private Tally tallyOf(Kind kind) {
        Tally tally = tallies.get(kind);
        if (tally == null) {
            double weight = kind.isFavoured ? MAX_WEIGHT : StrictMath.pow(random.nextDouble(), WEIGHT_EXPONENT);
            tally = new Tally(weight);
            tallies.put(kind, tally);
            totalWeight += weight;
        }
        return tally;
    }
}
