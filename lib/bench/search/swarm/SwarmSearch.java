package bench.search.swarm;

import module java.base;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.search.Deadline;
import bench.search.SearchProgress;
import bench.search.pool.SimulationPool;

/**
 * Looks for a failure that the official run of a test has missed, in randomized runs that take about as long again.
 * As the observer of a slow official run, it begins beside that run, and cancels it when a randomized run fails.
 */
public final class SwarmSearch implements TestRun.Observer, AutoCloseable {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(4);

    /** If clients have not done a quarter of their work after this long, there is time for other runs beside them. */
    private static final Duration HEAD_START = Duration.ofMillis(400);

    /** Whatever its bug is, a node that passes half of the official runs passes five of them once in 32 tries. */
    private static final int MORE_OFFICIAL_RUNS = 4;
    /** On each core, if each takes as long as the first. They are quicker, because they store nothing. */
    private static final Duration FOR_OFFICIAL_RUNS = Duration.ofSeconds(10);

    /** One failure may be smaller than the next, and a few of them show how often the node fails. */
    private static final int ENOUGH_FAILURES = 3;
    private static final Duration FOR_MORE_FAILURES = Duration.ofMillis(200);

    private final TestOptions official;
    private final int cores;
    private final OptionalInt wanted;
    private final SwarmRunner runs;
    private final long beginNanos = System.nanoTime();
    private Deadline headStart;

    /** @param wanted how many randomized runs; empty if the time decides */
    public SwarmSearch(TestOptions official, SimulationPool pool, OptionalInt wanted) {
        this.official = official;
        this.cores = pool.size();
        this.wanted = wanted;
        this.runs = new SwarmRunner(pool, official, player -> RunsPerWorkload.of(official, player));
    }

    @Override
    public void progress(String phase, long seconds, int operations) {
        if (headStart == null) {
            headStart = operations == 0 ? null : Deadline.in(HEAD_START); // nodes may start slowly
        } else if (headStart.isOver() && 4 * seconds < official.timeLimitSeconds()) {
            runs.begin();
        }
    }

    @Override
    public boolean cancels() {
        return runs.soFar().showsBug();
    }

    @Override
    public void valid() {
        long count = Math.min(MORE_OFFICIAL_RUNS, cores * FOR_OFFICIAL_RUNS.dividedBy(elapsed()));
        runs.prefer(LongStream.rangeClosed(1, count).mapToObj(i -> official.withSeed(official.seed() + i)).toList());
        runs.begin();
    }

    /** Searches to the end. The time for it is a second more than has passed since this search was created. */
    public SwarmResult finish(SearchProgress progress) throws InterruptedException {
        TimeBudget time = new TimeBudget(Collections.min(List.of(elapsed().plus(SHORTEST), LONGEST)));
        AtomicReference<Deadline> forMore = new AtomicReference<>(Deadline.in(FOR_MORE_FAILURES));
        return runs.playUntil(soFar -> {
            progress.update(soFar.ran(), soFar.failures().size());
            if (soFar.showsBug()) {
                return soFar.failures().size() >= ENOUGH_FAILURES || forMore.get().isOver();
            }
            forMore.set(Deadline.in(FOR_MORE_FAILURES));
            boolean isUndecided = soFar.hasSuspect() || !runs.hasPlayedPreferred();
            return wanted.isPresent() ? Math.max(soFar.ran(), soFar.unjudged()) >= wanted.getAsInt()
                    : time.isOver(isUndecided ? Math.min(1, soFar.ran()) : soFar.ran()); // few runs get more time
        });
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    @Override
    public void close() {
        runs.close();
    }
}
