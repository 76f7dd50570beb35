package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.plan.TestPlan;

/** Shows the progress of {@code why} and {@code --shrink}, and the smallest failure if a signal ends shrinking. */
public final class InvestigationPrinter implements TestListener {

    private final ProgressPrinter progress;
    private final InterruptPrinter interruption;
    private boolean isInterrupted;

    public InvestigationPrinter(Context context, TestPlan test) {
        this.progress = new ProgressPrinter(context);
        this.interruption = new InterruptPrinter(context);
        interruption.on(new TestEvent.Built(test));
    }

    /** Follows the shrinking of a simulated run. Never returns after a signal. */
    public ShrinkResult follow(RunResult original, Supplier<ShrinkResult> shrinking) {
        interruption.found(original, true);
        try (ShutdownHook _ = ShutdownHook.onSignal(this::interrupt)) {
            ShrinkResult result = shrinking.get();
            ShutdownHook.haltIfEnding();
            return result;
        }
    }

    @Override
    public synchronized void on(TestEvent event) {
        if (!isInterrupted) {
            interruption.on(event);
            progress.on(event);
        }
    }

    private synchronized void interrupt() {
        isInterrupted = true;
        progress.clear();
        interruption.print();
    }
}
