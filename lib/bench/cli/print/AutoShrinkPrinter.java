package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.run.result.RunResult;
import bench.verify.Counterexample;
import bench.verify.TestEvent;
import bench.verify.TestSpec;

/**
 * Prints the counterexample that a test makes by itself after a run has failed, without {@code --shrink}. A
 * counterexample is the failing run, shrunk as far as a fixed amount of work allows.
 */
record AutoShrinkPrinter(Context context, TestSpec spec) {

    /**
     * Prints how much smaller the run has become, its summary, caveats, and the command that repeats the original run.
     *
     * @param isVerdictPrinted whether the verdict of the original run has been printed, so that it is left out here
     * @param commandBegan     the summary compares the run only with a run that began before this time
     */
    void print(TestEvent.Shrunk event, boolean isVerdictPrinted, LocalDateTime commandBegan) {
        Counterexample counterexample = event.counterexample();
        counterexample.shrunk().ifPresent(new CounterexamplePrinter(context)::printShrinkSummary);

        Summary summary = new Summary(context);
        if (isVerdictPrinted) {
            summary.printCounterexample(counterexample.replay());
        } else {
            boolean getsShrunk = false; // this run is already the shrunk one
            summary.print(counterexample.replay(), commandBegan, getsShrunk);
        }
        printCaveats(event);

        context.out().println(repeatLine(counterexample));
        if (counterexample.isReproduced() && counterexample.mayBeSmaller()) {
            context.out().println("With --shrink, that command spends more time on shrinking the run.");
        }
    }

    /** Returns the line with the command that repeats the original run. */
    String repeatLine(Counterexample counterexample) {
        boolean isScenario = counterexample.smallestOptions().hasPlan();
        String label = isScenario ? "Before it was shrunk:  " : "Repeat      ";
        return label + spec.commandFor(counterexample.original().test());
    }

    /** Prints what the reader must know about a counterexample, and what its trace does not show. */
    void printCaveats(TestEvent.Shrunk event) {
        CounterexamplePrinter printer = new CounterexamplePrinter(context);
        RunResult original = event.counterexample().original();
        if (!event.counterexample().isReproduced()) {
            printer.printNotReproducible(original.cause(), "different");
        }
        if (event.counterexample().isOutOfTime()) {
            new Summary(context).note("shrinking has used up its --shrink-time, so a smaller run may fail, too");
        }

        // A short randomized run is not held to all limits of the official run.
        boolean hasOtherLimits = !original.test().limits().equals(spec.options().limits());
        if (original.cause().isOnlyLimits() && hasOtherLimits) {
            printer.printLimitComparison(original, spec.options().limits());
        }
        event.counterexample().race().ifPresent(printer::printRace);
    }
}
