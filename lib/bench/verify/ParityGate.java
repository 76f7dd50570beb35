package bench.verify;

import module java.base;
import bench.engine.ProcessDifference;
import bench.engine.SimEngine;
import bench.engine.parity.ParityCheck;
import bench.engine.sim.NodeRuntime;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.why.RaceDiagnosis;

/**
 * Decides whether a verdict from the bench's JVM counts, or the test must begin again on processes. A test always
 * begins in this JVM, and asks before it gives a verdict. So it does not matter when the {@link ParityCheck} ends.
 *
 * @param check empty if every verdict counts
 */
record ParityGate(SimEngine sim, TestPlan plan, Optional<ParityCheck> check) implements AutoCloseable {

    /** Ends the steps of a test, whose runs so far say nothing about the program. */
    static final class DifferenceException extends RuntimeException {

        final transient ProcessDifference difference;

        DifferenceException(ProcessDifference difference) {
            super(difference.symptom());
            this.difference = difference;
        }
    }

    static ParityGate begin(SimEngine sim, TestPlan plan) throws IOException {
        ParityGate open = open(sim, plan);
        boolean isNeeded = plan.steps().stream().anyMatch(step -> step.engine().isRepeatable()) && !open.isExempt()
                && plan.spec().difference().isEmpty() && sim.sharesJvm(plan.request());
        return isNeeded ? new ParityGate(sim, plan, Optional.of(new ParityCheck(sim, plan.request()))) : open;
    }

    static ParityGate open(SimEngine sim, TestPlan plan) {
        return new ParityGate(sim, plan, Optional.empty());
    }

    /** A scenario has requests of its own, and a debugger would stop in the trials. */
    private boolean isExempt() {
        return plan.spec().options().hasPlan() || plan.spec().policy() == TestSpec.Policy.DEBUG
                || sim.context().isDebugged();
    }

    /**
     * A simulated run as it counts. If a script on the helper hangs, the fault is its own: it has no threads that real
     * time could help, and its process is checked. One process says nothing about load.
     */
    RunResult confirm(RunResult run) {
        boolean isScript = !isExempt() && sim.runtime(plan.request()) instanceof NodeRuntime.SharedJvm;
        Optional<NodeFailure> own = run.failure()
                .filter(failure -> isScript && failure.kind() != NodeFailure.Kind.OVERLOAD).map(NodeFailure::confirmed);
        return sim.unsimulatedDifference(plan.request()).map(ProcessDifference::asFailure).or(() -> own)
                .map(run::brokenBy).orElse(run);
    }

    /** What speaks against a pass. */
    Optional<ProcessDifference> againstPass() {
        return check.flatMap(ParityCheck::ofOneNode);
    }

    /** What speaks against any verdict on runs with these options. */
    Optional<ProcessDifference> againstAny(TestOptions runs) {
        return runs.get(TestOption.NODE_COUNT) > 1 ? check.flatMap(ParityCheck::ofCluster) : againstPass();
    }

    /** What speaks against the verdict on a run. A race stands in any case, since processes would not show it. */
    private Optional<ProcessDifference> against(RunResult run) {
        if (!run.ending().isFailure()) {
            return againstPass();
        } else if (run.gaveUp()) {
            return Optional.empty(); // it has no verdict
        }
        return (run.wasStopped() ? check.flatMap(ParityCheck::ofHangingNode) : againstAny(run.test()))
                .filter(_ -> RaceDiagnosis.of(sim, plan.request().withOptions(run.test())).isEmpty());
    }

    /** Returns if the verdict on this run counts, or without one, that the test has passed. */
    void admit(Optional<RunResult> run) {
        run.map(this::against).orElseGet(this::againstPass).ifPresent(difference -> {
            throw new DifferenceException(difference);
        });
    }

    /** A note if the process did not get far enough. The next test tries it again. */
    List<Finding> gaps() {
        return check.filter(ParityCheck::isIncomplete).map(_ -> Finding.of(Code.NO_PARITY)).stream().toList();
    }

    @Override
    public void close() {
        check.ifPresent(ParityCheck::close);
    }
}
