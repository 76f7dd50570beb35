package bench.node.threads;

import module java.base;
import bench.node.NodeContext;

/**
 * Holds threads up, as an operating system may anywhere. A stall takes virtual time, so that the next request can
 * arrive meanwhile. The seed chooses places in the program, and not moments, so a race survives the shrinking.
 */
final class Stalls {
    /** A run stalls at one place in this many. Few places hit a narrow race hard, and many combine two. */
    private static final List<Integer> SPARSENESS = List.of(2, 3, 6);
    /** The longest stall of a run. Requests of a burst come about half a millisecond apart. */
    private static final List<Long> MAX_NANOS = List.of(1_000_000L, 3_000_000L, 8_000_000L);
    /** Some thread of a node is stalled for at most a tenth of the time, as in Go. */
    private static final int TIME_SHARE = 10;
    /** It may use that of 300 ms at once. So stalls delay a node by 40 ms at most, which no timeout should mind. */
    private static final long BURST_NANOS = 300_000_000;
    /** Stalls at listed lines stand in for many others, so they and their burst are this much longer. */
    private static final int LISTED_SCALE = 4;
    /** While the thread that reads stdin stalls, requests cannot overlap. So it does that in one run of this many. */
    private static final int READER_SPARSENESS = 3;
    /** Each stall of a thread that is slow everywhere. A cold JVM takes this long to load a few classes. */
    private static final long SLOW_THREAD_NANOS = 20_000_000;

    private static final ClassValue<Boolean> IS_LOCKING = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return RedirectTable.LOCKING.has(type.getName());
        }
    };

    private final ThreadedNode node;
    private final StallPlaces places;
    private final boolean isOn;
    private final long seed;
    private final int sparseness;
    private final int scale;
    private final long maxNanos;
    private final boolean stallsReader;
    private long lastEndNanos;
    /** The stalls so far have used their share of the time up to here. */
    private long paidUntilNanos;

    Stalls(ThreadedNode node, NodeContext around, StallPlaces places) {
        this.node = node;
        this.places = places;
        this.isOn = around.stalls();
        RandomGenerator random = new SplittableRandom(mix(around.random().seed()));
        this.seed = random.nextLong();
        this.sparseness = SPARSENESS.get(random.nextInt(SPARSENESS.size()));
        this.scale = places instanceof StallPlaces.Listed ? LISTED_SCALE : 1;
        this.maxNanos = scale * MAX_NANOS.get(random.nextInt(MAX_NANOS.size()));
        this.stallsReader = random.nextInt(READER_SPARSENESS) == 0;
    }

    /** A number that is not negative, and unlike those for similar arguments. */
    static long mix(long value) {
        return new SplittableRandom(value).nextLong() >>> 1;
    }

    /** Whether the running thread has no real lock, for which another one would wait outside the simulation. */
    static boolean mayPreempt(Fiber fiber) {
        return fiber.initializers == 0 && fiber.selfLocking.isEmpty() && !CallStack.has(IS_LOCKING::get);
    }

    /** The running thread is at this place. It stalls there at most once between two waits. */
    void reach(int site) {
        Fiber fiber = node.scheduler.running();
        if (isWanted(site, fiber) && node.scheduler.alive().size() > 1 && fiber.stalledAt.add(site)
                && mayPreempt(fiber) && isLineAllowed()) {
            stall(places instanceof StallPlaces.InThreads ? SLOW_THREAD_NANOS
                    : 1 + mix(seed + site + node.now()) % maxNanos);
        }
    }

    private boolean isWanted(int site, Fiber fiber) {
        if (places instanceof StallPlaces.InThreads(IntPredicate numbers)) {
            return numbers.test(fiber.number);
        }
        return isOn && isChosen(site) && paidUntilNanos <= node.now() + scale * BURST_NANOS
                && node.streams.hasSpoken() // Maelstrom sends nothing else until all nodes have answered init
                && (stallsReader || !node.streams.isReader(fiber));
    }

    /** A listed line has several places, and a race may need one thread to stall at the last and another at none. */
    private boolean isChosen(int site) {
        return places instanceof StallPlaces.Listed ? mix(seed + site - node.now()) % 2 == 0
                : mix(seed + site) % sparseness == 0;
    }

    private boolean isLineAllowed() {
        return !(places instanceof StallPlaces.Listed listed) || line().filter(listed.lines()::contains).isPresent();
    }

    private Optional<String> line() {
        return node.stack.place(new Throwable().getStackTrace());
    }

    private void stall(long nanos) {
        if (places instanceof StallPlaces.Watched(Consumer<String> listener)) {
            line().ifPresent(listener);
        }
        long beginNanos = node.now();
        long newNanos = Math.clamp(beginNanos + nanos - lastEndNanos, 0, nanos); // stalls at the same time count once
        paidUntilNanos = Math.max(paidUntilNanos, beginNanos) + TIME_SHARE * newNanos;
        lastEndNanos = Math.max(lastEndNanos, beginNanos + nanos);
        node.scheduler.await(Fiber.Reason.PREEMPTION, beginNanos + nanos);
    }
}
