package bench.search.shrink;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.Deadline;
import bench.search.RecordedRun;

/**
 * Finds a small scenario that fails like a given run, within a budget. {@link Shrinker} proposes the candidates,
 * {@link Fairness} completes each to a test that a correct node passes, and {@link Symptoms} says whether it still
 * shows the same bug.
 */
public final class CounterexampleSearch {

    /** However slow the nodes are, this many candidates are tried. */
    private static final int FIRST_GUESSES = 3;

    /** Nodes that send much cost more than was estimated. They may take this many times as long. */
    private static final int MAX_OVERRUN = 2;

    private final RecordedRun large;
    /** The large run as a scenario. */
    private final TestOptions whole;
    /** False if somebody wrote a scenario that asks more than a run does. That is shrunk as it was written. */
    private final boolean staysFair;
    /** The steps that candidates are chosen from. */
    private final TestOptions steps;
    private final Symptoms symptoms;
    private final Player player;
    private final Listener listener;
    /** Whether each candidate fails as the large run does. */
    private final Map<TestOptions, Boolean> tried = new LinkedHashMap<>();
    private final Budget budget;

    private interface Budget {

        /** Whether these runs together are more than the budget allows. */
        boolean isExceededBy(Stream<TestOptions> runs);

        default void note(RunResult ended) {
        }
    }

    /** Is told about each candidate before it runs. */
    public interface Listener {
        void trying(long operations, int run);
    }

    /** A search that ends at a moment in real time. */
    public static CounterexampleSearch until(RecordedRun large, Player player, Listener listener, Deadline end) {
        return new CounterexampleSearch(large, player, listener, _ -> end.isOver());
    }

    /** A search that ends after an estimated processor time, and so finds the same on every machine. */
    public static CounterexampleSearch withWork(RecordedRun large, Player player, Listener listener, CostModel costs) {
        return new CounterexampleSearch(large, player, listener, new Budget() {
            private double spentMillis;

            @Override
            public boolean isExceededBy(Stream<TestOptions> runs) {
                return runs.mapToDouble(costs::millis).sum() > costs.shrinkMillis()
                        || spentMillis > MAX_OVERRUN * costs.shrinkMillis();
            }

            @Override
            public void note(RunResult ended) {
                spentMillis += costs.millis(ended);
            }
        });
    }

    private CounterexampleSearch(RecordedRun large, Player player, Listener listener, Budget budget) {
        this.large = large;
        this.whole = large.scenario();
        this.staysFair = !large.test().hasPlan() || Fairness.isFair(whole, whole.settings().nodes());
        this.steps = staysFair ? Fairness.shrinkablePart(whole) : whole;
        this.symptoms = Symptoms.of(large);
        this.player = player;
        this.listener = listener;
        this.budget = budget;
    }

    /**
     * Whether the run is seen to fail again within the budget. A slice of it shows that sooner, unless the run broke:
     * with fewer nodes, a program may end for another reason.
     */
    public boolean failsAgain() {
        return large.result().cause().ending() == Status.INVALID && slices().anyMatch(this::fails)
                || !budget.isExceededBy(Stream.concat(tried.keySet().stream(), Stream.of(large.test())))
                && showsSameBug(large.test());
    }

    /**
     * Shrinks the first slice that fails. Empty if no scenario fails: a scenario does not repeat a run that broke
     * before its first operation.
     */
    public Optional<ShrinkResult> quickly() {
        TestOptions small = new Shrinker(this::fails, this::isOver)
                .shrink(slices().filter(this::fails).findFirst().orElse(steps));
        return ifSeenToFail(small).map(this::result);
    }

    /** Shrinks the whole run. */
    public ShrinkResult thoroughly() {
        TestOptions small = new Shrinker(this::fails, () -> budget.isExceededBy(tried.keySet().stream())).shrink(steps);
        return result(ifSeenToFail(small).orElse(whole));
    }

    private Optional<TestOptions> ifSeenToFail(TestOptions candidate) {
        return Optional.of(completed(candidate)).filter(scenario -> tried.getOrDefault(scenario, false));
    }

    private TestOptions completed(TestOptions candidate) {
        return staysFair ? Fairness.complete(candidate, whole.settings().nodes()) : candidate;
    }

    private ShrinkResult result(TestOptions small) {
        return new ShrinkResult(whole, small, tried.size());
    }

    /** The slices that were tried, and as many more as the budget allows. */
    private Stream<TestOptions> slices() {
        return WitnessSlices.of(steps, large.result().history(), witnesses(large.result()))
                .takeWhile(slice -> tried.containsKey(completed(slice)) || !isOver());
    }

    /** The operations that prove the failure. If a node has broken the run, that is the last one. */
    private static List<Op> witnesses(RunResult run) {
        return run.failure().isPresent() ? run.history().invocations().reduce((_, later) -> later).stream()
                .toList()
                : run.cause().shownBy(run.verdicts()).values().stream().flatMap(each -> each.violations().stream())
                        .findFirst().map(Violation::operations).orElse(List.of());
    }

    /** Whether the budget is used up. */
    public boolean isOver() {
        return tried.size() >= FIRST_GUESSES && budget.isExceededBy(tried.keySet().stream());
    }

    private boolean fails(TestOptions candidate) {
        return (!staysFair || Fairness.hasTimeToRecover(candidate.plan())) && showsSameBug(completed(candidate));
    }

    private boolean showsSameBug(TestOptions test) {
        return tried.computeIfAbsent(test, _ -> {
            listener.trying(!test.hasPlan() ? large.result().operations() : test.plan().calls().size(),
                    tried.size() + 1);
            RecordedRun run = RecordedRun.of(test, player);
            RunResult result = run.result();
            budget.note(result);
            return large.result().failsLike(result) && symptoms.areKeptBy(Symptoms.of(run));
        });
    }
}
