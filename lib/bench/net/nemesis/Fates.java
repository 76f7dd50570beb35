package bench.net.nemesis;

import module java.base;
import bench.net.Service;

/**
 * Draws the fate of each message between nodes, or between a node and a service: its latency, whether it is lost,
 * whether it arrives twice. A fate depends only on the seed, the link, and the number of earlier messages on that link.
 * So if one message is left out of a run, the rest of the run stays the same.
 */
public final class Fates {

    private static final long MIN_JITTER_MILLIS = 2;
    private static final long JITTER_PART = 5;

    private final Latency latency;
    private final Map<Link, Stream> streams = new HashMap<>();
    private long seed;
    private double lossProbability;
    private double duplicateProbability;
    private long jitterMillis;
    private long serviceMillis;
    private int slowness = 1;
    private Delays delays = Delays.NONE;
    private boolean isForcing = true;

    private record Link(String src, String dest) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Link link && src.equals(link.src) && dest.equals(link.dest);
        }

        /** A record's own hash uses the same factor as a string's, so links such as n1-n20 and n2-n10 collide. */
        @Override
        public int hashCode() {
            return src.hashCode() * 1_000_003 + dest.hashCode();
        }
    }

    /** The random numbers of one link, the number of its messages so far, and what happens to single ones. */
    private final class Stream {

        private final Link link;
        private SplittableRandom random;
        private long count;
        private final Map<Long, Mishap> mishaps = new HashMap<>();

        private Stream(Link link) {
            this.link = link;
            this.random = random(link);
        }
    }

    /** The fate of one message and of its duplicate. One that is held arrives past all others that wait. */
    public record Fate(boolean lost, boolean doubled, long delayMillis, long secondDelayMillis, long heldUntilNanos,
                       long lateMillis) {
    }

    public Fates(Latency latency, long seed) {
        this.latency = latency;
        this.seed = seed;
    }

    public void lose(double probability) {
        lossProbability = probability;
    }

    public void duplicate(double probability) {
        duplicateProbability = probability;
    }

    /** From now on, a message takes up to this much longer, so others may overtake it. */
    public void jitter(long maxMillis) {
        jitterMillis = maxMillis;
    }

    /** Makes requests to services take this much longer. A slow reply would also hold up the node's other messages. */
    public void delayServices(long millis) {
        serviceMillis = millis;
    }

    public void slowDown(int factor) {
        slowness = factor;
    }

    /** From now on, some messages are late, and others overtake them. */
    public void delay(Delays some) {
        delays = some;
    }

    /** Makes this happen to one message, regardless of what is drawn for it. */
    public void force(Mishap mishap) {
        stream(new Link(mishap.src(), mishap.dest())).mishaps.put(mishap.number(), mishap);
    }

    /** From now on, each message gets the fate that is drawn for it, whatever was or will be forced. */
    public void stopForcing() {
        isForcing = false;
    }

    /** Lets the next message of a link arrive at this time. */
    void holdNext(String src, String dest, long untilNanos) {
        force(new Mishap.Delay(src, dest, stream(new Link(src, dest)).count + 1, untilNanos));
    }

    /** From now on, draws other fates and forces none. Even constant delays vary a little then. */
    public void fork(long newSeed) {
        seed = newSeed;
        jitter(Math.max(jitterMillis, Math.max(MIN_JITTER_MILLIS, latency.meanMillis() / JITTER_PART)));
        streams.forEach((link, stream) -> {
            stream.random = random(link);
            stream.mishaps.clear();
        });
    }

    /** The fate of the next message on a link. It always draws every number, so no fault shifts later draws. */
    public Fate next(String src, String dest) {
        Stream stream = stream(new Link(src, dest));
        SplittableRandom random = stream.random.split();
        stream.count++;
        Mishap mishap = isForcing ? stream.mishaps.get(stream.count) : null;
        boolean lost = random.nextDouble() < lossProbability || mishap instanceof Mishap.Loss;
        boolean doubled = random.nextDouble() < duplicateProbability || mishap instanceof Mishap.Duplication;
        long heldUntilNanos = mishap instanceof Mishap.Delay delay ? delay.untilNanos() : 0;
        long extraMillis = serviceMillis > 0 && Service.NAMES.contains(dest) ? serviceMillis : 0;
        long delayMillis = delayMillis(random) + extraMillis;
        long secondDelayMillis = delayMillis(random) + extraMillis;
        return new Fate(lost, doubled, delayMillis, secondDelayMillis, heldUntilNanos,
                mishap == null && delays.canOccur() ? delays.drawMillis(random(stream.link), random) : 0);
    }

    private Stream stream(Link link) {
        return streams.computeIfAbsent(link, Stream::new);
    }

    private SplittableRandom random(Link link) {
        return new SplittableRandom(seed ^ ((long) link.src.hashCode() << 32 | link.dest.hashCode() & 0xFFFFFFFFL));
    }

    private long delayMillis(SplittableRandom random) {
        long jitter = random.nextLong(Math.max(1, jitterMillis));
        return slowness * latency.drawMillis(random) + jitter;
    }

    /**
     * Message latencies between nodes. As in Maelstrom, each is a whole number of milliseconds, and a uniform one is
     * less than twice the mean.
     */
    public record Latency(Distribution distribution, long meanMillis) {

        public static final Latency NONE = new Latency(Distribution.CONSTANT, 0);

        public enum Distribution {
            CONSTANT, UNIFORM, EXPONENTIAL
        }

        public long drawMillis(RandomGenerator random) {
            return switch (distribution) {
                case CONSTANT -> meanMillis;
                case UNIFORM -> meanMillis == 0 ? 0 : random.nextLong(2 * meanMillis);
                case EXPONENTIAL -> (long) (-Math.log(1 - random.nextDouble()) * meanMillis);
            };
        }
    }

    /**
     * How often messages are late, apart from their latency: a share of all messages, and all of some links. Each is up
     * to 20 ms late, as on a busy machine, which is enough for those of other links to overtake it. More would be
     * unfair: a node may ask again after 100 ms where a test has no latency.
     */
    public record Delays(double messages, double links) {

        public static final Delays NONE = new Delays(0, 0);

        private static final double MOST_MILLIS = 20;

        private boolean canOccur() {
            return messages > 0 || links > 0;
        }

        /** @param ofLink draws the same numbers for each message of a link */
        private long drawMillis(RandomGenerator ofLink, RandomGenerator ofMessage) {
            long link = ofLink.nextDouble() < links ? drawMillis(ofLink) : 0;
            long message = ofMessage.nextDouble() < messages ? drawMillis(ofMessage) : 0;
            return Math.max(link, message);
        }

        private static long drawMillis(RandomGenerator random) {
            return (long) Math.pow(MOST_MILLIS, random.nextDouble());
        }
    }

    /** What happens to one message in place of its drawn fate. Messages on a link are counted from 1. */
    public sealed interface Mishap {

        String src();

        String dest();

        long number();

        /** This mishap on another link. */
        default Mishap between(String src, String dest) {
            return switch (this) {
                case Loss _ -> new Loss(src, dest, number());
                case Duplication _ -> new Duplication(src, dest, number());
                case Delay delay -> new Delay(src, dest, number(), delay.untilNanos());
            };
        }

        record Loss(String src, String dest, long number) implements Mishap {
        }

        record Duplication(String src, String dest, long number) implements Mishap {
        }

        /** The message arrives at that time of the history. Others may overtake it, and a restarted node gets it. */
        record Delay(String src, String dest, long number, long untilNanos) implements Mishap {
        }
    }

    /** Random numbers that can be reseeded at some moment of a run. */
    public static final class Dice implements RandomGenerator {

        /** How far a program's random numbers go from one to the next (SplitMix64), as the inverse modulo 2^64. */
        private static final long STEPS = 0xF1DE83E19937733DL;
        private static final long MOST_NUMBERS = 1L << 40;

        private SplittableRandom random;
        private long seed;

        public Dice(long seed) {
            reseed(seed);
        }

        /** Dice for one of many owners. Its numbers depend on the seed and the name, not on other owners. */
        public static Dice of(long seed, String name) {
            return new Dice(seed ^ name.hashCode() * 0x9E3779B97F4A7C15L);
        }

        public void reseed(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed).split(); // similar seeds must not give similar numbers
        }

        /** Keeps a program from drawing the same numbers as others, somewhat earlier or later, as if ids repeated. */
        public void avoid(List<Dice> others) {
            while (others.stream().anyMatch(other -> Math.abs((seed - other.seed) * STEPS) < MOST_NUMBERS)) {
                seed = new SplittableRandom(seed).nextLong();
            }
        }

        /** What the numbers depend on from now on. A program that draws its own begins anew when this changes. */
        public long seed() {
            return seed;
        }

        @Override
        public long nextLong() {
            return random.nextLong();
        }
    }
}
