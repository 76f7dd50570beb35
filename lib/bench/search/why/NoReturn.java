package bench.search.why;

import module java.base;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Steps;
import bench.search.pool.SimulationPool;

/**
 * Finds the moment of no return of a failing scenario. It repeats the run up to some moment. From there the run goes on
 * with other fates: faults end, no new ones begin, and messages take other times. The share of such runs that still
 * fail is the chance of failure at that moment. Around the largest jump of the chance it tries more moments, until a
 * single one is left.
 */
public final class NoReturn {

    /** How often the run still fails if its fates change after this moment: {@code failures} of {@code futures}. */
    public record Chance(long nanos, int failures, int futures) {
    }

    /** The chances over time, and the last moment before and the first after the largest jump, if there is one. */
    public record Answer(List<Chance> chances, Chance before, Chance after) {

        /** Whether the run fails regardless of the fates of its messages. */
        public boolean isCertainFromTheStart() {
            return chances.getFirst().failures() == chances.getFirst().futures();
        }
    }

    /**
     * How much to try.
     *
     * @param moments how many moments to try at first, spread over the run
     * @param futures in how many ways the run goes on from the moments of the answer
     * @param glances the same for all other moments, a divisor of {@code futures}
     */
    public record Effort(int moments, int futures, int glances) {

        public static final Effort IN_JVM = new Effort(20, 100, 100);
        /** Processes take time to start. */
        public static final Effort FOR_PROCESSES = new Effort(1, 50, 10);
    }

    private static final long BEFORE_ALL = -1;

    private final TestOptions scenario;
    private final List<Long> times;
    private final SimulationPool pool;
    private final Predicate<RunResult> fails;
    private final Effort effort;
    private final SortedMap<Long, Chance> chances = new TreeMap<>();

    /** @param fails whether a run fails for the same reason as this one */
    public NoReturn(TestOptions scenario, Steps steps, SimulationPool pool, Predicate<RunResult> fails, Effort effort) {
        this.scenario = scenario;
        this.times = new ArrayList<>(steps.times());
        this.times.addFirst(BEFORE_ALL);
        this.pool = pool;
        this.fails = fails;
        this.effort = effort;
    }

    public Answer find() throws InterruptedException {
        int moments = effort.moments;
        int low = 0;
        int high = 0;
        int jump = 0;
        for (int i = 1; i <= moments; i++) {
            int from = (i - 1) * (times.size() - 1) / moments;
            int to = i * (times.size() - 1) / moments;
            int rise = rise(from, to);
            if (rise > jump) {
                jump = rise;
                low = from;
                high = to;
            }
        }
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (rise(middle, high) >= rise(low, middle)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        Chance before = chance(low, effort.futures);
        Chance after = chance(high, effort.futures);
        return new Answer(List.copyOf(chances.values()), before, after);
    }

    private int rise(int from, int to) throws InterruptedException {
        return failures(to) - failures(from);
    }

    /** How many of all futures fail, as far as a glance tells. */
    private int failures(int moment) throws InterruptedException {
        Chance chance = chance(moment, effort.glances);
        return chance.failures * (effort.futures / chance.futures);
    }

    private Chance chance(int moment, int futures) throws InterruptedException {
        long nanos = times.get(moment);
        Chance known = chances.getOrDefault(nanos, new Chance(nanos, 0, 0));
        if (known.futures < futures) {
            List<TestOptions> more = LongStream.rangeClosed(known.futures + 1, futures)
                    .mapToObj(seed -> scenario.withPlan(scenario.plan().withFork(nanos + 1, seed))).toList();
            int failures = Collections.frequency(
                    pool.map(more, (player, future) -> fails.test(player.play(future, Journal.NOBODY))), true);
            chances.put(nanos, new Chance(nanos, known.failures + failures, futures));
        }
        return chances.get(nanos);
    }
}
