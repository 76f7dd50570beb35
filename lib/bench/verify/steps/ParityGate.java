package bench.verify.steps;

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
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;

/**
 * Decides whether the verdict on in-process runs of a Java program counts, or whether the test must begin again with
 * separate processes.
 *
 * <p>In-process runs are fast, but a program may behave differently there than as a real process. So a {@link
 * ParityCheck} compares the two, while the test is already running in-process. The test asks this gate before it gives
 * any verdict, and the gate waits for the comparison. The result therefore does not depend on which of them is faster.
 *
 * <p>After a difference, the test uses simulated processes. If these also differ from a real process, it uses real
 * time, or ends with status 255 if it must stay on the simulator.
 */
public final class ParityGate implements AutoCloseable {

    private final SimEngine sim;
    private final TestPlan plan;

    /** Empty if there is nothing to compare, so that every verdict counts. */
    private final Optional<ParityCheck> check;

    /** The difference that the last comparison has found, if any. */
    private Optional<ProcessDifference> difference = Optional.empty();

    private ParityGate(SimEngine sim, TestPlan plan, Optional<ParityCheck> check) {
        this.sim = sim;
        this.plan = plan;
        this.check = check;
    }

    /** Returns the gate for a test, and starts its parity check if the test has in-process runs. */
    public static ParityGate begin(SimEngine sim, TestPlan plan) throws IOException {
        if (!needsCheck(sim, plan)) {
            return withoutCheck(sim, plan);
        }
        return new ParityGate(sim, plan, Optional.of(new ParityCheck(sim, plan.request())));
    }

    /** Returns a gate that admits every verdict. */
    public static ParityGate withoutCheck(SimEngine sim, TestPlan plan) {
        return new ParityGate(sim, plan, Optional.empty());
    }

    private static boolean needsCheck(SimEngine sim, TestPlan plan) {
        boolean usesSimulator = plan.steps().stream().anyMatch(step -> step.engine().isRepeatable());
        boolean isKnownToDiffer = plan.spec().difference().isPresent();
        if (!sim.context().checksParity() || !usesSimulator || isKnownToDiffer || isExempt(sim, plan)) {
            return false;
        }
        return plan.request().host().isInProcess();
    }

    /**
     * Whether a test gets no parity check, even if it runs in-process. A scenario has other requests than the check
     * would send, and a debugger would stop at its breakpoints in the check's runs.
     */
    private static boolean isExempt(SimEngine sim, TestPlan plan) {
        return plan.spec().options().hasPlan()
                || plan.spec().policy() == TestSpec.Policy.DEBUG
                || sim.context().isDebugged();
    }

    /**
     * Returns the result of a simulated run as the verdict should use it. The result changes in two cases.
     *
     * <p>If the program is known to work only in real time, the run counts as not simulatable.
     *
     * <p>If an in-process script on the helper hangs, that counts as the script's own fault, and not as a limit of the
     * simulator: the script has no threads that real time could help, and the parity check tries it as a process. That
     * does not hold for an overload, about which a single process says nothing.
     */
    RunResult adjustVerdict(RunResult run) {
        Optional<ProcessDifference> unsimulated = plan.request().host().differenceNeedingRealTime();
        if (unsimulated.isPresent()) {
            return run.abortedBy(unsimulated.get().asFailure());
        }
        if (run.failure().isEmpty() || isExempt(sim, plan)) {
            return run;
        }

        NodeFailure failure = run.failure().get();
        if (failure.kind() == NodeFailure.Kind.OVERLOAD) {
            return run;
        }
        boolean isHelperScript = plan.request().host().runtime() instanceof NodeRuntime.SharedJvm;
        return isHelperScript ? run.abortedBy(failure.confirmed()) : run;
    }

    /** Waits for the comparison of a single node with a process. A pass counts only if they behave the same. */
    boolean singleNodeMatchesProcess() {
        return awaitMatch(ParityCheck::compareOneNode);
    }

    /** Whether any verdict on runs with these options counts. With several nodes, their messages are compared, too. */
    public boolean admitsVerdictsOn(TestOptions options) {
        boolean isCluster = options.get(TestOption.NODE_COUNT) > 1;
        return isCluster ? awaitMatch(ParityCheck::compareCluster) : singleNodeMatchesProcess();
    }

    /** Whether the verdict on this run counts. */
    boolean admits(RunResult run) {
        if (!run.ending().isFailure()) {
            return singleNodeMatchesProcess();
        }
        if (run.simulatorGaveUp()) {
            return true; // the run has no verdict that could be wrong
        }
        boolean behavesAlike =
                run.wasStopped() ? awaitMatch(ParityCheck::compareHangingNode) : admitsVerdictsOn(run.test());
        if (behavesAlike) {
            return true;
        }
        // A race between threads counts in spite of a difference, because processes would not show it.
        return RaceDiagnosis.diagnose(sim, plan.request().withOptions(run.test())).isPresent();
    }

    /**
     * Waits for one of the check's comparisons, and returns whether the program has behaved the same both ways. If not,
     * keeps the difference for {@link #specForProcesses}.
     */
    private boolean awaitMatch(Function<ParityCheck, Optional<ProcessDifference>> comparison) {
        difference = check.flatMap(comparison);
        return difference.isEmpty();
    }

    /** Returns the spec that restarts the test on processes. Call this only after a verdict was not admitted. */
    public TestSpec specForProcesses(TestSpec spec) {
        return spec.withDifference(Optional.of(difference.orElseThrow()));
    }

    /** Returns a note if the real process did not get far enough to be compared. The next test tries it again. */
    List<Finding> incompleteCheckNotes() {
        boolean isIncomplete = check.isPresent() && check.get().isIncomplete();
        return isIncomplete ? List.of(Finding.of(Code.NO_PARITY)) : List.of();
    }

    @Override
    public void close() {
        check.ifPresent(ParityCheck::close);
    }
}
