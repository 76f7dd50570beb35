package bench.search.shrink;

import module java.base;
import bench.check.liveness.Coordination;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.Deadline;
import bench.search.RecordedRun;

/**
 * Finds a small scenario that fails like a given run, within a budget. {@link Shrinker} and then
 * {@link NodeRemover} propose the candidates, {@link PostRecoveryRequests} and {@link ScenarioRepair} complete each to a test that a
 * correct node passes, and {@link Symptoms} says whether it still shows the same bug.
 */
public final class CounterexampleSearch {
    /** However slow the nodes are, this many candidates are tried. */
    private static final int FIRST_GUESSES = 3;

    /** The budget allows for this many candidates whose nodes loop or hang until a watchdog stops them. */
    private static final int MAX_STOPPED_RUNS = 3;

    /** If a bug needs a size, finding that size to within a factor of two costs as much as this many whole runs. */
    private static final int THRESHOLD_RUNS = 6;

    /** The user waits for the trace, however much such a run costs. */
    private static final int MAX_BUDGETS = 4;

    /** Most candidates miss a bug that depends on elections, so its search gets this many budgets. */
    private static final int CONSENSUS_BUDGETS = 3;

    /** The share of these that may go into finding a first short run. The rest makes that one small. */
    private static final double EXCERPTS_SHARE = 0.7;

    private final RecordedRun large;

    /** The large run as a scenario. */
    private final TestOptions whole;

    /** False if somebody wrote a scenario that asks more than a run does. That is shrunk as it was written. */
    private final boolean staysFair;

    private final Optional<PostRecoveryRequests> postRecoveryRequests;

    /** Whether nodes that must agree in spite of faults have given a wrong answer. */
    private final boolean dependsOnElections;

    private final Symptoms symptoms;
    private final Player player;
    private final Listener listener;
    private final ToDoubleFunction<RunResult> budgetShare;
    private final BooleanSupplier isLate;

    /** The result of each test that has run; empty unless it fails as the large run does. */
    private final Map<TestOptions, Optional<Failure>> tried = new HashMap<>();

    /** Each candidate that was the smallest at some time, the latest last. */
    private final SequencedSet<TestOptions> smallestSoFar = new LinkedHashSet<>();

    private int fewestOperations;
    private double spentShare;

    /** Follows the progress of a search, on the thread that searches. */
    public interface Listener {
        /**
         * Is told about each candidate before it runs.
         *
         * @param fewestOperations those of the smallest run so far that fails. Most candidates do not fail
         */
        void trying(long fewestOperations, int run);

        /**
         * Is told about each new smallest candidate that fails. Its scenario can be stored, but only the result of
         * {@link CounterexampleSearch#shrink} is known to fail in that form, too.
         *
         * @param run the failing run of the candidate
         */
        default void foundSmaller(ShrinkResult soFar, RunResult run) {}
    }

    /** A search that ends at a moment in real time. */
    public static CounterexampleSearch until(RecordedRun large, Player player, Listener listener, Deadline end) {
        return new CounterexampleSearch(large, player, listener, _ -> 0, end::isOver);
    }

    /** A search that ends after an estimated processor time, and so finds the same on every machine. */
    public static CounterexampleSearch withWork(RecordedRun large, Player player, Listener listener, CostModel costs) {
        return withWork(large, player, listener, costs, () -> false);
    }

    /** A search that ends after an estimated processor time, or earlier if the user's time limit is over. */
    public static CounterexampleSearch withWork(
            RecordedRun large, Player player, Listener listener, CostModel costs, BooleanSupplier isLate) {
        double budgetMillis =
                !large.test().follows(Rule.SHRINK_SIZES)
                        ? costs.shrinkMillis()
                        : Math.clamp(
                                THRESHOLD_RUNS * costs.millis(large.result()),
                                costs.shrinkMillis(),
                                MAX_BUDGETS * costs.shrinkMillis());
        return new CounterexampleSearch(
                large,
                player,
                listener,
                run -> run.wasStopped() ? 1.0 / MAX_STOPPED_RUNS : costs.millis(run) / budgetMillis,
                isLate);
    }

    private CounterexampleSearch(
            RecordedRun large,
            Player player,
            Listener listener,
            ToDoubleFunction<RunResult> budgetShare,
            BooleanSupplier isLate) {
        this.large = large;
        this.whole = asScenario(large);
        this.fewestOperations = new ShrinkResult(whole, whole, 0, 0).operationsBefore();
        this.staysFair = !large.test().hasPlan() || ScenarioRepair.isFair(whole, whole.settings().nodes());
        this.postRecoveryRequests = PostRecoveryRequests.forFailure(whole, large.result().cause(), staysFair);
        this.dependsOnElections =
                whole.newWorkload().coordination() == Coordination.CONSENSUS
                        && whole.availability() == null
                        && !whole.plan().faults().isEmpty()
                        && !whole.hasOwnRequests()
                        && postRecoveryRequests.isEmpty()
                        && !whole.follows(Rule.SHRINK_SIZES)
                        && large.result().failure().isEmpty()
                        && !large.result().isStuck();
        this.symptoms = Symptoms.of(large);
        this.player = player;
        this.listener = listener;
        this.budgetShare = budgetShare;
        this.isLate = isLate;
    }

    /** If a node is stuck, one failed request shows that. A correct node may fail it, too, but then recovers. */
    private static TestOptions asScenario(RecordedRun large) {
        boolean needsExcuse = large.result().isStuck() && !large.test().follows(Rule.TOLERATE_FAILED_REQUESTS);
        return needsExcuse ? large.scenario().with(TestOption.ALLOW_STARVATION, true) : large.scenario();
    }

    /**
     * Empty if no scenario is seen to fail. A scenario does not repeat a run that broke before its first operation.
     * And a run that broke must first do so again: with fewer nodes, a program may end for another reason.
     */
    public Optional<ShrinkResult> shrink() {
        MessageFaultRecorder recorder = new MessageFaultRecorder(whole);
        boolean isBroken = large.result().failure().isPresent();
        boolean needsFingerprints = !whole.plan().mishaps().isEmpty() || !whole.hasFixedLatency();
        if ((isBroken || needsFingerprints) && play(whole, recorder).isEmpty() && isBroken) {
            return Optional.empty();
        }
        TestOptions byCause =
                whole.withPlan(whole.plan().withMishaps(List.of()).withCausalMishaps(recorder.messageFaults()));
        Shrinker shrinker =
                new Shrinker(candidate -> attempt(candidate).map(Failure::evidence), this::keep, this::isOver);
        Evidence evidence = Evidence.of(whole, large.result(), large.result().cause(), recorder::deliveryTimes);
        TestOptions small =
                dependsOnElections && cutOffAfterViolation(evidence)
                        ? shrinkExcerpt(byCause, evidence, shrinker)
                        : shrinker.shrink(staysFair ? ScenarioRepair.shrinkablePart(byCause) : byCause, evidence);
        smallestSoFar.addLast(small);
        if (!Shrinker.keepsAllRequests(whole)) {
            new NodeRemover(small, this::attempt, this::keep, this::isOver).removeIdleNodes();
        }
        shrinkWithCalmRequests(smallestSoFar.getLast());
        return smallestSoFar.reversed().stream().distinct().map(this::confirmed).flatMap(Optional::stream).findFirst();
    }

    /** Gives the result of {@link #shrink} small keys and values if it then still fails, whatever budget is left. */
    public ShrinkResult withSmallNumbers(ShrinkResult shrunk) {
        for (TestOptions renamed : SmallNumbers.candidates(shrunk.after())) {
            Optional<Failure> failure = run(renamed);
            if (failure.isPresent()) {
                return result(renamed, failure.get());
            }
        }
        return shrunk;
    }

    /**
     * Keeps the run up to its violation, unless a symptom comes only later. Its mishaps keep their numbers, which
     * repeat a run exactly, whereas their causes do so only roughly.
     */
    private boolean cutOffAfterViolation(Evidence evidence) {
        Optional<TestOptions> beginning =
                WitnessSlices.of(whole, evidence)
                        .reduce((_, wider) -> wider)
                        .filter(candidate -> attempt(candidate).isPresent());
        beginning.ifPresent(this::keep);
        return beginning.isPresent();
    }

    /** Shrinks the first short run that fails, or else the run up to its violation. */
    private TestOptions shrinkExcerpt(TestOptions byCause, Evidence evidence, Shrinker shrinker) {
        List<TestOptions> slices = WitnessSlices.of(byCause, evidence).toList();
        Optional<TestOptions> excerpt =
                Stream.concat(
                                slices.stream().filter(slice -> slice.plan().calls().size() <= Shrinker.SMALL_SLICE),
                                RunWindows.of(byCause, evidence))
                        .takeWhile(_ -> !isOver() && spentShare < EXCERPTS_SHARE)
                        .filter(candidate -> attempt(candidate).isPresent())
                        .findFirst();
        excerpt.ifPresent(this::keep);
        return shrinker.shrink(
                excerpt.orElse(slices.getLast()),
                excerpt.flatMap(this::attempt).map(Failure::evidence).orElse(evidence));
    }

    /** The calm requests that a candidate has got may fail without the requests that they were added for. */
    private void shrinkWithCalmRequests(TestOptions small) {
        TestOptions extended = withCalmRequests(small).orElse(small);
        if (extended.equals(small)) {
            return;
        }
        Shrinker shrinker =
                new Shrinker(
                        candidate ->
                                withCalmRequests(candidate)
                                        .filter(candidate::equals)
                                        .flatMap(this::attempt)
                                        .map(Failure::evidence),
                        this::keep,
                        this::isOver);
        attempt(extended).ifPresent(failure -> smallestSoFar.addLast(shrinker.shrink(extended, failure.evidence())));
    }

    private void keep(TestOptions smaller) {
        Failure failure = attempt(smaller).orElseThrow(); // it has just failed, so it does not run again
        smallestSoFar.addLast(smaller);
        ShrinkResult soFar = result(numbered(completed(smaller).orElseThrow(), failure), failure);
        fewestOperations = Math.min(fewestOperations, soFar.operationsAfter());
        listener.foundSmaller(soFar, failure.run());
    }

    /** Empty unless a candidate also fails again, in the form in which it is stored. */
    private Optional<ShrinkResult> confirmed(TestOptions candidate) {
        return attempt(candidate)
                .map(failure -> numbered(completed(candidate).orElseThrow(), failure))
                .flatMap(scenario ->
                        play(scenario, new MessageFaultRecorder(scenario)).map(failure -> result(scenario, failure)));
    }

    private ShrinkResult result(TestOptions scenario, Failure failure) {
        return new ShrinkResult(whole, scenario, Math.max(0, failure.evidence().tries().size() - 1), tried.size());
    }

    /** A candidate that has failed, as a scenario that can be stored: with the numbers that its messages had. */
    private static TestOptions numbered(TestOptions candidate, Failure failure) {
        return candidate.withPlan(candidate.plan().withCausalMishaps(List.of()).withMishaps(failure.mishaps()));
    }

    /** Whether the budget is used up. */
    public boolean isOver() {
        return isOutOfTime() || tried.size() >= FIRST_GUESSES && spentShare > 1;
    }

    /** Whether the limit in real time is over. False if there is none. */
    public boolean isOutOfTime() {
        return isLate.getAsBoolean();
    }

    private Optional<TestOptions> withCalmRequests(TestOptions candidate) {
        return postRecoveryRequests.isPresent() ? postRecoveryRequests.get().addTo(candidate) : Optional.of(candidate);
    }

    /** Empty if the candidate cannot be made a fair test. */
    private Optional<TestOptions> completed(TestOptions candidate) {
        if (staysFair && !ScenarioRepair.hasTimeToRecover(candidate.plan())) {
            return Optional.empty();
        }
        return withCalmRequests(candidate)
                .map(part -> staysFair ? ScenarioRepair.complete(part, whole.settings().nodes()) : part);
    }

    private Optional<Failure> attempt(TestOptions candidate) {
        return completed(candidate).flatMap(this::run);
    }

    private Optional<Failure> run(TestOptions test) {
        return tried.containsKey(test) ? tried.get(test) : play(test, new MessageFaultRecorder(test));
    }

    private Optional<Failure> play(TestOptions test, MessageFaultRecorder recorder) {
        listener.trying(fewestOperations, tried.size() + 1);
        RoleRecorder roles = new RoleRecorder(test.settings().nodes());
        RecordedRun run = RecordedRun.of(test, player, Journal.all(List.of(recorder, roles)));
        spentShare += budgetShare.applyAsDouble(run.result()) / (dependsOnElections ? CONSENSUS_BUDGETS : 1);
        boolean isSameBug = large.result().failsLike(run.result()) && symptoms.areKeptBy(Symptoms.of(run));
        tried.put(
                test,
                !isSameBug
                        ? Optional.empty()
                        : Optional.of(
                                new Failure(
                                        run.result(),
                                        Evidence.of(
                                                test, run.result(), large.result().cause(), recorder::deliveryTimes),
                                        run.schedule().mishaps(),
                                        roles.roles())));
        return tried.get(test);
    }
}
