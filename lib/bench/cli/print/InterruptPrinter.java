package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.report.RunReport;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestSpec;

/**
 * Follows a test, to print what it has found if a signal ends it. No node can run by then, so a failure has the
 * checker's proof and its command, but no trace.
 */
final class InterruptPrinter implements TestListener {

    /** The scenario of more operations would push the failure off a small screen. */
    private static final int MAX_OPERATIONS = 10;

    private final Context context;
    private TestSpec spec;
    private Optional<Failure> failure = Optional.empty();

    /** @param test repeats the run, and has a seed only if it was simulated */
    private record Failure(RunResult run, TestOptions test, Optional<TestEvent.FoundSmaller> smallest) {}

    InterruptPrinter(Context context) {
        this.context = context;
    }

    @Override
    public void on(TestEvent event) {
        switch (event) {
            case TestEvent.Built built -> spec = built.plan().spec();
            case TestEvent.Restart _ -> failure = Optional.empty();
            case TestEvent.RunEnded ended -> found(ended.report().run(), ended.engine().isRepeatable());
            case TestEvent.Searched searched -> searched.result().failure().ifPresent(run -> found(run.result(), true));
            case TestEvent.FoundSmaller smaller ->
                    failure = failure.map(known -> new Failure(known.run, known.test, Optional.of(smaller)));
            default -> {}
        }
    }

    void found(RunResult run, boolean isSimulated) {
        if (run.ending().isFailure() && !run.gaveUp()) {
            TestOptions test = isSimulated ? run.test() : run.test().reset(TestOption.SEED, TestOption.SIM_VERSION);
            failure = Optional.of(new Failure(run, test, Optional.empty()));
        }
    }

    void print() {
        TerminalStream out = context.out();
        if (failure.isEmpty()) {
            out.println("Interrupted. The nodes have been killed; there is no verdict.");
            return;
        }
        Failure known = failure.get();
        out.println("Interrupted. The nodes have been killed, but a run had already failed.");
        known.smallest.ifPresent(this::printSmallest);
        RunResult run = known.smallest.map(TestEvent.FoundSmaller::run).orElse(known.run);
        run.failure()
                .ifPresentOrElse(
                        broken ->
                                out.println(
                                        out.bad("\n✗ Node " + broken.node() + " " + Printable.lines(broken.reason()))),
                        () -> new FindingPrinter(out).printWhole(RunReport.violations(run)));
        if (!known.test.hasPlan()) {
            out.println("\nRepeat      " + new SearchPrinter(context, spec).command(known.test));
        }
    }

    private void printSmallest(TestEvent.FoundSmaller smallest) {
        new CounterexamplePrinter(context).shrunk(smallest.soFar());
        if (smallest.soFar().operationsAfter() <= MAX_OPERATIONS) {
            context.out().print("\n" + new Scenario("", smallest.soFar().after(), spec.args(), "").write().indent(4));
        }
    }
}
