package bench.cli.print.series;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.cli.print.InterruptPrinter;
import bench.cli.print.progress.ProgressPrinter;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.plan.TestPlan;

/**
 * Shows the progress of {@code why} and {@code --shrink}. If a signal such as Ctrl-C interrupts shrinking, it prints
 * the smallest failing run that was found by then.
 */
public final class InvestigationPrinter implements TestListener {

    private final ProgressPrinter progressPrinter;
    private final InterruptPrinter interruptPrinter;

    /** Guarded by this object's lock, because the signal arrives on another thread than the events. */
    private boolean isInterrupted;

    public InvestigationPrinter(Context context, TestPlan plan) {
        this.progressPrinter = new ProgressPrinter(context);
        this.interruptPrinter = new InterruptPrinter(context);
        interruptPrinter.on(new TestEvent.Built(plan)); // the node was built before this printer existed
    }

    /**
     * Calls {@code shrinking}, and returns its result. If a signal arrives meanwhile, this prints the smallest failure
     * so far, and never returns.
     *
     * @param original the simulated run that is being shrunk
     */
    public ShrinkResult runInterruptibleShrink(RunResult original, Supplier<ShrinkResult> shrinking) {
        interruptPrinter.onSimulatedRun(original);
        try (ShutdownHook _ = ShutdownHook.onSignal(this::interrupt)) {
            ShrinkResult result = shrinking.get();
            ShutdownHook.haltIfEnding();
            return result;
        }
    }

    @Override
    public synchronized void on(TestEvent event) {
        if (!isInterrupted) {
            interruptPrinter.on(event);
            progressPrinter.on(event);
        }
    }

    private synchronized void interrupt() {
        isInterrupted = true;
        progressPrinter.clear();
        interruptPrinter.print();
    }
}
