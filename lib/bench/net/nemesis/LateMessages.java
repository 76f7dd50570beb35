package bench.net.nemesis;

import module java.base;
import bench.history.Event;
import bench.net.EventLoop;

/**
 * Delays messages between servers in a chaos run ({@code --chaos}), which checks only safety. It does so in two ways:
 *
 * <ul>
 *   <li>It delays single messages, which later ones then overtake.
 *   <li>It <em>holds</em> one link at a time: all messages between two servers wait for a while, and then arrive in
 *       order. Two nodes that cannot hear each other then compete for the third, also at a level without partitions.
 * </ul>
 */
final class LateMessages {

    /**
     * Each type of message draws one of these as the probability that a single message is delayed. So some parts of a
     * protocol are often late, while others work normally.
     */
    private static final List<Double> DELAY_PROBABILITIES = List.of(0.0, 0.03, 0.1, 0.3);

    /** Each run draws one of these. With the higher ones, some link is held most of the time. */
    private static final List<Integer> HOLDS_PER_INTERVAL = List.of(1, 4, 8);

    /** One in this many holds blocks only one direction, like an asymmetric partition. The others block both. */
    private static final int ONE_WAY_HOLD_ONE_IN = 4;

    private final EventLoop loop;
    private final Fates fates;
    private final RandomGenerator random;
    private final FaultTiming timing;

    /** Chooses the messages at which a hold begins. */
    private final FaultTriggers holdTriggers;

    private final Map<String, Double> delayProbabilityByType = new HashMap<>();

    /** The directions that the latest hold blocks. They are free again from {@link #releaseNanos} on. */
    private List<Direction> heldDirections = List.of();

    private long releaseNanos;

    /** One direction of a link. */
    private record Direction(String src, String dest) {

        Direction reversed() {
            return new Direction(dest, src);
        }
    }

    LateMessages(EventLoop loop, Fates fates, RandomGenerator random, FaultTiming timing) {
        this.loop = loop;
        this.fates = fates;
        this.random = random;
        this.timing = timing;
        long meanWaitNanos = timing.intervalNanos() / Draws.oneOf(HOLDS_PER_INTERVAL, random);
        this.holdTriggers = new FaultTriggers(loop, random, meanWaitNanos);
    }

    /**
     * Decides whether a message is delayed. Call it after the message is sent, and before the network asks
     * {@link Fates} what happens to it.
     *
     * @param moment the kind of this send, whose action is the type of the message
     */
    void maybeDelay(Event.Send send, FaultTriggers.Kind moment) {
        Direction direction = new Direction(send.src(), send.dest());
        boolean isChosen = holdTriggers.countAndChoose(moment);
        if (isChosen && !isHoldActive()) {
            beginHold(direction);
        }

        if (isHoldActive() && heldDirections.contains(direction)) {
            releaseNanos++; // each held message arrives 1 ns after the one before, so they keep their order
            fates.holdNext(send.src(), send.dest(), releaseNanos);
        } else {
            maybeDelaySingleMessage(send, moment.action());
        }
    }

    private boolean isHoldActive() {
        return loop.now() < releaseNanos;
    }

    private void beginHold(Direction direction) {
        boolean isOneWay = Draws.oneIn(ONE_WAY_HOLD_ONE_IN, random);
        heldDirections = isOneWay ? List.of(direction) : List.of(direction, direction.reversed());
        releaseNanos = Math.min(loop.now() + timing.drawUsualNanos(random), timing.endNanos());
    }

    private void maybeDelaySingleMessage(Event.Send send, String messageType) {
        double draw = random.nextDouble();
        double probability =
                delayProbabilityByType.computeIfAbsent(messageType, _ -> Draws.oneOf(DELAY_PROBABILITIES, random));
        if (draw >= probability) {
            return;
        }

        boolean hasUsualLength = random.nextBoolean();
        long delayNanos = hasUsualLength ? timing.drawUsualNanos(random) : timing.drawLogScaleNanos(random);
        long arrivalNanos = loop.now() + delayNanos;
        if (arrivalNanos <= timing.endNanos()) {
            fates.holdNext(send.src(), send.dest(), arrivalNanos);
        }
    }
}
