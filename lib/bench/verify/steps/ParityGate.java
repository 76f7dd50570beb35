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
 * Decides whether a verdict from the bench's JVM counts, or the test must begin again on processes. A test always
 * begins in this JVM, and asks before it gives a verdict. So it does not matter when the {@link ParityCheck} ends.
 *
 * <p>Those processes are simulated, unless they too differ from the real one. The test then uses real time, or ends
 * with status 255 if it must stay on the simulator.
 */
public final class ParityGate implements AutoCloseable {

    private final SimEngine sim;
    private final TestPlan plan;

    /** Empty if every verdict counts. */
    private final Optional<ParityCheck> check;

    private Optional<ProcessDifference> difference = Optional.empty();

    private ParityGate(SimEngine sim, TestPlan plan, Optional<ParityCheck> check) {
        this.sim = sim;
        this.plan = plan;
        this.check = check;
    }

    public static ParityGate begin(SimEngine sim, TestPlan plan) throws IOException {
        boolean isNeeded =
                plan.steps().stream().anyMatch(step -> step.engine().isRepeatable())
                        && !isExempt(sim, plan)
                        && plan.spec().difference().isEmpty()
                        && sim.sharesJvm(plan.request());
        return isNeeded
                ? new ParityGate(sim, plan, Optional.of(new ParityCheck(sim, plan.request())))
                : open(sim, plan);
    }

    public static ParityGate open(SimEngine sim, TestPlan plan) {
        return new ParityGate(sim, plan, Optional.empty());
    }

    /** A scenario has requests of its own, and a debugger would stop in the trials. */
    private static boolean isExempt(SimEngine sim, TestPlan plan) {
        return plan.spec().options().hasPlan()
                || plan.spec().policy() == TestSpec.Policy.DEBUG
                || sim.context().isDebugged();
    }

    /**
     * A simulated run as it counts. If a script on the helper hangs, the fault is its own: it has no threads that real
     * time could help, and its process is checked. One process says nothing about load.
     */
    RunResult confirm(RunResult run) {
        if (sim.unsimulatedDifference(plan.request()).orElse(null) instanceof ProcessDifference unsimulated) {
            return run.brokenBy(unsimulated.asFailure());
        }
        if (run.failure().orElse(null) instanceof NodeFailure failure
                && failure.kind() != NodeFailure.Kind.OVERLOAD
                && !isExempt(sim, plan)
                && sim.runtime(plan.request()) instanceof NodeRuntime.SharedJvm) {
            return run.brokenBy(failure.confirmed());
        }
        return run;
    }

    boolean admitsPass() {
        return passes(ParityCheck::ofOneNode);
    }

    /** Whether any verdict on runs with these options counts. */
    public boolean admitsAny(TestOptions runs) {
        return runs.get(TestOption.NODE_COUNT) > 1 ? passes(ParityCheck::ofCluster) : admitsPass();
    }

    /** Whether the verdict on this run counts. A race does in any case, since processes would not show it. */
    boolean admits(RunResult run) {
        if (!run.ending().isFailure()) {
            return admitsPass();
        } else if (run.gaveUp()) {
            return true; // it has no verdict
        }
        boolean isAlike = run.wasStopped() ? passes(ParityCheck::ofHangingNode) : admitsAny(run.test());
        return isAlike || RaceDiagnosis.of(sim, plan.request().withOptions(run.test())).isPresent();
    }

    private boolean passes(Function<ParityCheck, Optional<ProcessDifference>> comparison) {
        difference = check.flatMap(comparison);
        return difference.isEmpty();
    }

    /** The test as it must begin again, after a verdict was not admitted. */
    public TestSpec onProcesses(TestSpec spec) {
        return spec.withDifference(Optional.of(difference.orElseThrow()));
    }

    /** A note if the process did not get far enough. The next test tries it again. */
    List<Finding> gaps() {
        return check.isPresent() && check.get().isIncomplete() ? List.of(Finding.of(Code.NO_PARITY)) : List.of();
    }

    @Override
    public void close() {
        check.ifPresent(ParityCheck::close);
    }
}
