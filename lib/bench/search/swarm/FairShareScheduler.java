package bench.search.swarm;

import module java.base;
import bench.run.TestOptions;

/**
 * Gives each of some tests the same share of the time. Some runs take a hundred times longer than others, so the tests
 * cannot simply take turns.
 */
public final class FairShareScheduler {

    private final List<Share> shares;
    private final LongSupplier clock;
    private int begun;

    /** One test, and how long its runs took so far. A run that goes on counts up to now. */
    private static final class Share {

        private final TestOptions test;
        private int running;
        private long nanos;

        private Share(TestOptions test) {
            this.test = test;
        }

        private long nanosUntil(long now) {
            return nanos + running * now;
        }

        private void begin(long now) {
            running++;
            nanos -= now;
        }

        private void end(long now) {
            running--;
            nanos += now;
        }
    }

    /** @param clock tells the time in nanoseconds */
    public FairShareScheduler(List<TestOptions> tests, LongSupplier clock) {
        shares = tests.stream().map(Share::new).toList();
        this.clock = clock;
    }

    synchronized boolean hasBegunEach() {
        return begun >= shares.size();
    }

    /** Plays the test that has had the least time, on a seed that no run has had yet. */
    public void play(Consumer<TestOptions> player) {
        Share share;
        TestOptions test;
        synchronized (this) {
            long now = clock.getAsLong();
            share = Collections.min(shares, Comparator.comparingLong(each -> each.nanosUntil(now)));
            share.begin(now);
            test = share.test.withSeed(share.test.seed() + ++begun);
        }
        try {
            player.accept(test);
        } finally {
            synchronized (this) {
                share.end(clock.getAsLong());
            }
        }
    }
}
