package bench.net.nemesis;

import module java.base;
import bench.history.Event;
import bench.net.EventLoop;

/**
 * Holds back messages between servers: single ones, which others overtake, and for a while all of one link. Two nodes
 * that cannot hear each other then compete for the third, also at a level without partitions.
 */
final class LateMessages {

    /** Each type of message draws one of these as the share of its messages that are late. */
    private static final List<Double> SHARES = List.of(0.0, 0.03, 0.1, 0.3);

    /** Each run draws one of these. With the higher ones, some link is held most of the time. */
    private static final List<Integer> HOLDS_PER_INTERVAL = List.of(1, 4, 8);

    private final EventLoop loop;
    private final Fates fates;
    private final RandomGenerator random;
    private final FaultTiming timing;
    private final FaultTriggers triggers;
    private final Map<String, Double> shares = new HashMap<>();

    /** The sender and receiver of one direction of a link, or of both. */
    private List<List<String>> held = List.of();

    private long releaseNanos;

    LateMessages(EventLoop loop, Fates fates, RandomGenerator random, FaultTiming timing) {
        this.loop = loop;
        this.fates = fates;
        this.random = random;
        this.timing = timing;
        this.triggers =
                new FaultTriggers(loop, random, timing.intervalNanos() / FaultTiming.oneOf(HOLDS_PER_INTERVAL, random));
    }

    /** Decides on a message that has been sent, and has no fate yet. */
    void decide(Event.Send send, FaultTriggers.Kind kind) {
        List<String> link = List.of(send.src(), send.dest());
        if (triggers.choose(kind) && loop.now() >= releaseNanos) {
            held = random.nextInt(4) == 0 ? List.of(link) : List.of(link, link.reversed());
            releaseNanos = Math.min(loop.now() + timing.drawUsual(random), timing.endNanos());
        }
        if (loop.now() < releaseNanos && held.contains(link)) {
            fates.holdNext(send.src(), send.dest(), ++releaseNanos); // they keep their order
        } else if (random.nextDouble()
                < shares.computeIfAbsent(kind.action(), _ -> FaultTiming.oneOf(SHARES, random))) {
            long untilNanos =
                    loop.now() + (random.nextBoolean() ? timing.drawUsual(random) : timing.drawAnyScale(random));
            if (untilNanos <= timing.endNanos()) {
                fates.holdNext(send.src(), send.dest(), untilNanos);
            }
        }
    }
}
