package bench.search.shrink;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.Deadline;
import bench.search.RecordedRun;

/** Finds a small scenario that fails like a given run, within a deadline. {@link Shrinker} proposes the candidates. */
public final class CounterexampleSearch {

    /** However slow the nodes are, there is time for this many candidates. */
    private static final int FIRST_GUESSES = 3;

    private final RecordedRun large;
    /** The large run as a scenario. */
    private final TestOptions whole;
    private final Player player;
    private final Listener listener;
    /** Whether each candidate fails as the large run does. */
    private final Map<TestOptions, Boolean> tried = new HashMap<>();

    /** Is told about each candidate before it runs. */
    public interface Listener {
        void trying(long operations, int run);
    }

    public CounterexampleSearch(RecordedRun large, Player player, Listener listener) {
        this.large = large;
        this.whole = large.scenario();
        this.player = player;
        this.listener = listener;
    }

    /**
     * Whether the run is seen to fail again in time. A slice of it shows that sooner, unless the run broke: with fewer
     * nodes, a program may end for another reason.
     */
    public boolean failsAgain(Deadline end) {
        return large.result().cause().ending() == Status.INVALID && slices(end).anyMatch(this::fails)
                || end.leaves(large.took()) && fails(large.test());
    }

    /**
     * Shrinks the first slice that fails. Empty if no scenario fails: a scenario does not repeat a run that broke
     * before its first operation.
     */
    public Optional<ShrinkResult> quickly(Deadline end) {
        TestOptions small = new Shrinker(this::fails, () -> isTimeOver(end))
                .shrink(slices(end).filter(this::fails).findFirst().orElse(whole));
        return tried.getOrDefault(small, false) ? Optional.of(result(small)) : Optional.empty();
    }

    /** Shrinks the whole run. */
    public ShrinkResult thoroughly(Deadline end) {
        return result(new Shrinker(this::fails, end::isOver).shrink(whole));
    }

    private ShrinkResult result(TestOptions small) {
        return new ShrinkResult(whole, small, tried.size());
    }

    /** The slices that were tried, and as many more as there is time for. */
    private Stream<TestOptions> slices(Deadline end) {
        return WitnessSlices.of(whole, large.result().history(), witnesses(large.result()))
                .takeWhile(slice -> tried.containsKey(slice) || !isTimeOver(end));
    }

    /** The operations that prove the failure. If a node has broken the run, that is the last one. */
    private static List<Op> witnesses(RunResult run) {
        return run.outcome().broken() != null ? run.history().invocations().reduce((_, later) -> later).stream()
                .toList()
                : run.cause().shownBy(run.verdicts()).values().stream().flatMap(each -> each.violations().stream())
                        .findFirst().map(Violation::operations).orElse(List.of());
    }

    private boolean isTimeOver(Deadline end) {
        return tried.size() >= FIRST_GUESSES && end.isOver();
    }

    private boolean fails(TestOptions test) {
        return tried.computeIfAbsent(test, _ -> {
            listener.trying(test.plan() == null ? large.result().operations() : test.plan().calls().size(),
                    tried.size() + 1);
            return large.result().failsLike(player.play(test, Journal.NOBODY));
        });
    }
}
