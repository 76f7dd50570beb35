package bench.cli.print;

import module java.base;

import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.node.NodeFailure;
import bench.report.RunExplainer;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestSpec;

/**
 * Follows the events of a test, so that it can print what the test has found if a signal such as Ctrl-C ends it.
 *
 * <p>No node can run after the signal, so there can be no replay. A failure is therefore printed with the checker's
 * proof and the command that repeats it, but without a trace.
 */
public final class InterruptPrinter implements TestListener {

    /** The most operations in a scenario that is printed. A longer one would push the failure off a small screen. */
    private static final int MAX_SCENARIO_OPERATIONS = 10;

    private static final int SCENARIO_INDENT = 4;

    private final Context context;

    /** Null until the node is built. */
    private TestSpec spec;

    /** The latest failure; empty if no run has failed since the test began or restarted. */
    private Optional<Failure> failure = Optional.empty();

    /**
     * A failing run.
     *
     * @param options  repeat the run. They have a seed only if the run was simulated
     * @param smallest the smallest failing run that shrinking has found so far
     */
    private record Failure(RunResult run, TestOptions options, Optional<TestEvent.FoundSmaller> smallest) {

        Failure withSmallest(TestEvent.FoundSmaller smaller) {
            return new Failure(run, options, Optional.of(smaller));
        }
    }

    public InterruptPrinter(Context context) {
        this.context = context;
    }

    @Override
    public void on(TestEvent event) {
        switch (event) {
            case TestEvent.Built built -> spec = built.plan().spec();
            case TestEvent.Restart _ -> failure = Optional.empty();
            case TestEvent.RunEnded ended -> onRun(ended.report().run(), ended.engine().isRepeatable());
            case TestEvent.Searched searched ->
                    searched.result().failure().ifPresent(run -> onSimulatedRun(run.result()));
            case TestEvent.FoundSmaller smaller -> failure = failure.map(known -> known.withSmallest(smaller));
            default -> {}
        }
    }

    /** Remembers a run of the simulator, if it has failed. */
    public void onSimulatedRun(RunResult run) {
        boolean isSimulated = true;
        onRun(run, isSimulated);
    }

    private void onRun(RunResult run, boolean isSimulated) {
        if (run.ending().isFailure() && !run.simulatorGaveUp()) {
            TestOptions options = isSimulated ? run.test() : run.test().reset(TestOption.SEED);
            failure = Optional.of(new Failure(run, options, Optional.empty()));
        }
    }

    /** Prints that the test was interrupted, and the failure that it had found by then, if any. */
    public void print() {
        TerminalStream out = context.out();
        if (failure.isEmpty()) {
            out.println("Interrupted. The nodes have been killed; there is no verdict.");
            return;
        }
        Failure known = failure.get();
        out.println("Interrupted. The nodes have been killed, but a run had already failed.");

        known.smallest.ifPresent(this::printSmallest);
        printErrors(known.smallest.map(TestEvent.FoundSmaller::run).orElse(known.run));

        boolean isScenario = known.options.hasPlan();
        if (!isScenario) {
            out.println("\n" + RepeatLine.of(spec, known.options));
        }
    }

    private void printSmallest(TestEvent.FoundSmaller smallest) {
        new CounterexamplePrinter(context).printShrinkSummary(smallest.soFar());
        if (smallest.soFar().operationsAfter() <= MAX_SCENARIO_OPERATIONS) {
            Scenario untitled = new Scenario("", smallest.soFar().after(), spec.args(), "");
            context.out().print("\n" + untitled.write().indent(SCENARIO_INDENT));
        }
    }

    /** Prints how a node has broken the run, or else the violations that the checkers have found. */
    private void printErrors(RunResult run) {
        TerminalStream out = context.out();
        if (run.failure().isPresent()) {
            NodeFailure nodeFailure = run.failure().get();
            out.println(out.bad("\n✗ Node " + nodeFailure.node() + " " + Printable.lines(nodeFailure.reason())));
        } else {
            new FindingPrinter(out).printWithFullTrace(RunExplainer.explainViolations(run));
        }
    }
}
