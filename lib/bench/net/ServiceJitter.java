package bench.net;

import module java.base;

/**
 * Delays a few messages to services a little. If all deliveries took the same time, two nodes that retry without a
 * pause could collide for ever, which they do on no real machine.
 *
 * <p>A delay depends on the seed, the link and the time of sending, and not on how many messages came before. So it
 * stays the same when the shrinker removes other messages.
 */
final class ServiceJitter {

    /** A loop of retries soon sends this many messages, whereas most shrunk scenarios have fewer. */
    private static final int ONE_IN = 16;

    /** The longest delay, in deliveries: enough for another node to make a few requests in the meantime. */
    private static final int MAX_DELIVERIES = 10;

    private final long seed;

    /** By link, the time until which its messages wait, so that they keep their order. */
    private final Map<List<String>, Long> untilNanos = new HashMap<>();

    ServiceJitter(long seed) {
        this.seed = seed;
    }

    /** The delay of a message that is sent now. It is never negative. */
    long nanos(Message message, long nowNanos, long deliveryNanos) {
        if (!Service.NAMES.contains(message.dest())) {
            return 0;
        }
        List<String> link = List.of(message.src(), message.dest());
        long slot = nowNanos / DeliveryCost.NORMAL_NANOS; // a process that reads its clock once more keeps its slot
        RandomGenerator random = new SplittableRandom(seed + ((long) link.hashCode() << Integer.SIZE) + slot);
        long ownNanos = random.nextInt(ONE_IN) == 0 ? random.nextLong(MAX_DELIVERIES * deliveryNanos) : 0;
        return untilNanos.merge(link, nowNanos + ownNanos, Math::max) - nowNanos;
    }
}
