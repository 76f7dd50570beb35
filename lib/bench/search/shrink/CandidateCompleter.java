package bench.search.shrink;

import module java.base;
import bench.run.TestOptions;
import bench.run.probe.ProbeConditions;
import bench.search.RecordedRun;

/**
 * Completes each candidate of a shrinking search to a fair test.
 *
 * <p>Leaving out steps can make a test unfair. For example, without the end of a partition, even a correct node lacks
 * values in its final read. So a candidate gets back what it needs before it runs: {@link PostRecoveryRequests} if the
 * failure is one of liveness, and the final phase that {@link ScenarioRepair} adds.
 */
final class CandidateCompleter {
    /** The names of all nodes of the original run. */
    private final List<String> cluster;

    /**
     * Whether {@link ScenarioRepair} completes the candidates. False if the original is a hand-written scenario that
     * even a correct node may fail. Such a scenario is shrunk as it was written.
     */
    private final boolean repairsCandidates;

    /** Empty if the failure needs no such requests. */
    private final Optional<PostRecoveryRequests> postRecoveryRequests;

    /** @param originalScenario the original run, converted to a scenario */
    CandidateCompleter(RecordedRun original, TestOptions originalScenario) {
        boolean wasScenario = original.test().hasPlan();
        this.cluster = originalScenario.settings().nodes();
        this.repairsCandidates = !wasScenario || ScenarioRepair.isFair(originalScenario, cluster);
        this.postRecoveryRequests =
                PostRecoveryRequests.forFailure(originalScenario, original.result(), repairsCandidates);
    }

    boolean addsPostRecoveryRequests() {
        return postRecoveryRequests.isPresent();
    }

    /** Returns a scenario without the final operations that {@link #complete} adds again. */
    TestOptions shrinkablePart(TestOptions scenario) {
        return repairsCandidates ? ScenarioRepair.shrinkablePart(scenario) : scenario;
    }

    /** Returns the test to run for a candidate, or empty if the candidate cannot be made fair. */
    Optional<TestOptions> complete(TestOptions candidate) {
        if (!ProbeConditions.areMet(candidate.plan(), candidate.settings().nodes())) {
            return Optional.empty();
        }
        if (!repairsCandidates) {
            return withPostRecoveryRequests(candidate);
        }
        if (!ScenarioRepair.hasTimeToRecover(candidate.plan())) {
            return Optional.empty();
        }
        return withPostRecoveryRequests(candidate).map(extended -> ScenarioRepair.complete(extended, cluster));
    }

    /** Returns the candidate with any post-recovery requests that it lacks, or empty if they cannot be added. */
    Optional<TestOptions> withPostRecoveryRequests(TestOptions candidate) {
        if (postRecoveryRequests.isEmpty()) {
            return Optional.of(candidate);
        }
        return postRecoveryRequests.get().addTo(candidate);
    }
}
