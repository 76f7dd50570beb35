package bench.search.shrink;

import module java.base;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.shrink.CandidatePool.Trial;
import bench.workload.file.WorkloadException;

/**
 * Runs the candidates of a shrinking search, and decides whether each shows the same bug as the original run. It caches
 * the results, and charges each run that the search asks for to the search's budget.
 *
 * <p>A candidate ends as soon as its failure is likely, so only {@link #confirm} proves that a scenario fails.
 */
final class CandidateRunner {
    private final RunResult originalRun;
    private final Predicate<RecordedRun> showsSameBug;
    private final CandidatePool pool;
    private final ShrinkBudget budget;
    private final IntConsumer beforeRun;

    /** The latest result of each scenario that has run. Empty if the scenario did not show the original bug. */
    private final Map<TestOptions, Optional<Failure>> results = new HashMap<>();

    /** Whether a candidate has failed because a request was not served, although the nodes got only a short time. */
    private boolean hasGivenUpOnRequest;

    /** @param beforeRun is called before each run, with the run's number, from 1 */
    CandidateRunner(RecordedRun original, CandidatePool pool, ShrinkBudget budget, IntConsumer beforeRun) {
        this.originalRun = original.result();
        this.showsSameBug = Symptoms.sameBugAs(original);
        this.pool = pool;
        this.budget = budget;
        this.beforeRun = beforeRun;
    }

    /** Returns how many different scenarios have run. */
    int triedCount() {
        return results.size();
    }

    /** Whether the search must end, because its work or its time is used up. */
    boolean isBudgetUsedUp() {
        return budget.isUsedUp((int) results.keySet().stream().filter(TestOptions::hasPlan).count());
    }

    /**
     * Returns the lookahead for a search.
     *
     * @param toScenario returns the scenario that the search runs for a candidate, or empty if it runs none
     */
    Lookahead lookahead(Function<TestOptions, Optional<TestOptions>> toScenario) {
        return new Lookahead(
                pool.lookaheadDistance(), candidate -> toScenario.apply(candidate).ifPresent(this::announce));
    }

    private void announce(TestOptions scenario) {
        if (!results.containsKey(scenario) && !isBudgetUsedUp()) {
            pool.announce(scenario);
        }
    }

    /** Returns the failure of a scenario, or empty if it does not show the same bug. A scenario runs only once. */
    Optional<Failure> runUnlessTried(TestOptions scenario) {
        if (!results.containsKey(scenario)) {
            runCandidate(scenario, pool::run);
        }
        return results.get(scenario);
    }

    /** Runs a scenario, even if it has run before, and returns the recorder that has seen its messages. */
    MessageFaultRecorder recordMessages(TestOptions scenario) {
        return run(scenario, pool::run).messages().orElseThrow();
    }

    /** Runs a scenario to its end, while no other runs. Returns its failure, or empty unless it has the same bug. */
    Optional<Failure> confirm(TestOptions scenario) {
        runCandidate(scenario, pool::runAlone);
        return results.get(scenario);
    }

    /** Runs a test that draws its own steps. Returns the run, or empty unless it shows the same bug. */
    Optional<RecordedRun> runAndRecord(TestOptions test) {
        return Optional.of(runOwnSteps(test)).filter(showsSameBug);
    }

    /** Runs a test that draws its own steps, and returns whether it is valid. */
    boolean passes(TestOptions test) {
        return runOwnSteps(test).result().reason().isValid();
    }

    private RecordedRun runOwnSteps(TestOptions test) {
        RecordedRun run = simulateAndCharge(test, pool::run).run();
        results.put(test, Optional.empty()); // only to count the run, because it is no candidate
        return run;
    }

    /** Whether nodes that were only slow may have been taken for stuck. */
    boolean mayHaveBeenImpatient() {
        return hasGivenUpOnRequest;
    }

    /** Forgets all failures, and gives the nodes their whole time from now on. */
    void startAgainWithPatience() {
        pool.stopNoMoreAtLikelyFailures();
        results.values().removeIf(Optional::isPresent);
    }

    /** Rejects a candidate on which a user's check throws. It may be shorter than any run that the user has in mind. */
    private void runCandidate(TestOptions candidate, Function<TestOptions, Trial> simulator) {
        try {
            run(candidate, simulator);
        } catch (WorkloadException _) {
            budget.chargeEstimate(candidate);
            results.put(candidate, Optional.empty());
        }
    }

    private Trial run(TestOptions scenario, Function<TestOptions, Trial> simulator) {
        Trial trial = simulateAndCharge(scenario, simulator);
        results.put(scenario, showsSameBug.test(trial.run()) ? Optional.of(failureOf(trial)) : Optional.empty());
        return trial;
    }

    private Trial simulateAndCharge(TestOptions test, Function<TestOptions, Trial> simulator) {
        beforeRun.accept(triedCount() + 1);
        Trial trial = simulator.apply(test);
        RunResult run = trial.run().result();
        budget.charge(run);
        hasGivenUpOnRequest |= run.isStuck() || run.hasFailedProbe();
        return trial;
    }

    private Failure failureOf(Trial trial) {
        RecordedRun run = trial.run();
        MessageFaultRecorder messages = trial.messages().orElseThrow();
        Evidence evidence = Evidence.of(run.test(), run.result(), originalRun.cause(), messages::deliveryTimes);
        return new Failure(run, evidence, trial.roles().roles());
    }
}
