package bench.net;

import module java.base;

/**
 * Adds a small random delay to a few of the messages that go to services such as lin-kv. If all deliveries took the
 * same time, two nodes that retry without a pause could collide for ever, which they do on no real machine.
 *
 * <p>A delay depends on the seed, the link and the time of sending, and not on how many messages came before. So it
 * stays the same when the shrinker removes other messages.
 */
final class ServiceJitter {

    /**
     * One in this many messages is delayed. A retry loop soon sends this many messages and gets a delay, whereas most
     * shrunk scenarios are too short to be affected.
     */
    private static final int DELAY_ONE_IN = 16;

    /** The longest delay, as a multiple of one delivery's cost. Another node can make a few requests in that time. */
    private static final int MAX_DELAY_IN_DELIVERIES = 10;

    private final long seed;

    /** By sender and receiver, when the latest message leaves. No later message leaves earlier, so none overtakes. */
    private final Map<List<String>, Long> lastDepartureNanos = new HashMap<>();

    ServiceJitter(long seed) {
        this.seed = seed;
    }

    /**
     * Returns the delay of a message that is sent now. It is never negative.
     *
     * @param deliveryNanos the {@link DeliveryCost} of the message
     */
    long nanos(Message message, long nowNanos, long deliveryNanos) {
        if (!Service.NAMES.contains(message.dest())) {
            return 0;
        }
        List<String> link = List.of(message.src(), message.dest());
        RandomGenerator random = randomFor(link, nowNanos);
        boolean isDelayed = random.nextInt(DELAY_ONE_IN) == 0;
        long ownDelayNanos = isDelayed ? random.nextLong(MAX_DELAY_IN_DELIVERIES * deliveryNanos) : 0;

        long departureNanos = lastDepartureNanos.merge(link, nowNanos + ownDelayNanos, Math::max);
        return departureNanos - nowNanos;
    }

    /**
     * Returns the random numbers of a link at this time. The time is rounded down to a slot, so that a process gets the
     * same numbers if it sends slightly later because it has read its clock once more.
     */
    private RandomGenerator randomFor(List<String> link, long nowNanos) {
        long timeSlot = nowNanos / DeliveryCost.NORMAL_NANOS;
        long linkInHighBits = (long) link.hashCode() << Integer.SIZE;
        return new SplittableRandom(seed + linkInHighBits + timeSlot);
    }
}
