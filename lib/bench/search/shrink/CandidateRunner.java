package bench.search.shrink;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;

/**
 * Runs the candidates of a shrinking search, and decides whether each shows the same bug as the original run. It caches
 * the results, and charges each run to the search's budget.
 */
final class CandidateRunner {
    private final RunResult originalRun;
    private final Predicate<RecordedRun> showsSameBug;
    private final Player player;
    private final ShrinkBudget budget;
    private final IntConsumer beforeRun;

    /** The latest result of each scenario that has run. Empty if the scenario did not show the original bug. */
    private final Map<TestOptions, Optional<Failure>> results = new HashMap<>();

    /** @param beforeRun is called before each run, with the run's number, from 1 */
    CandidateRunner(RecordedRun original, Player player, ShrinkBudget budget, IntConsumer beforeRun) {
        this.originalRun = original.result();
        this.showsSameBug = Symptoms.sameBugAs(original);
        this.player = player;
        this.budget = budget;
        this.beforeRun = beforeRun;
    }

    /** Returns how many different scenarios have run. */
    int triedCount() {
        return results.size();
    }

    /** Returns the cached result of a scenario, and runs the scenario only if there is none. */
    Optional<Failure> runUnlessTried(TestOptions scenario) {
        return results.containsKey(scenario) ? results.get(scenario) : run(scenario);
    }

    /** Runs a scenario, even if it has run before. Returns its failure, or empty if it does not show the same bug. */
    Optional<Failure> run(TestOptions scenario) {
        return run(scenario, new MessageFaultRecorder(scenario));
    }

    /** Runs a scenario like {@link #run(TestOptions)}, and lets the caller's recorder see its messages. */
    Optional<Failure> run(TestOptions scenario, MessageFaultRecorder messages) {
        beforeRun.accept(triedCount() + 1);
        RoleRecorder roles = new RoleRecorder(scenario.settings().nodes());
        RecordedRun run = RecordedRun.of(scenario, player, Journal.all(List.of(messages, roles)));
        budget.charge(run.result());

        Optional<Failure> failure = Optional.empty();
        if (showsSameBug.test(run)) {
            Evidence evidence = Evidence.of(scenario, run.result(), originalRun.cause(), messages::deliveryTimes);
            failure =
                    Optional.of(
                            new Failure(run.result(), evidence, run.schedule().recordedMessageFaults(), roles.roles()));
        }
        results.put(scenario, failure);
        return failure;
    }

    /** Runs a test that draws its own steps. Returns the run as a scenario, or empty unless it shows the same bug. */
    Optional<TestOptions> runAndRecord(TestOptions test) {
        beforeRun.accept(triedCount() + 1);
        RecordedRun run = RecordedRun.of(test, player);
        budget.charge(run.result());
        results.put(test, Optional.empty()); // only to count the run, because it is no candidate
        return showsSameBug.test(run) ? Optional.of(run.scenario()) : Optional.empty();
    }
}
