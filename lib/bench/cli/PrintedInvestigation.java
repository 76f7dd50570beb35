package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FooterPrinter;
import bench.cli.print.InterruptPrinter;
import bench.cli.print.Summary;
import bench.cli.print.progress.ProgressPrinter;
import bench.cli.print.series.WhyPrinter;
import bench.course.LevelCommand;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanations;
import bench.run.SimVersion;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.verify.Counterexample;
import bench.verify.SavedScenario;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/**
 * Runs an {@link Investigation} of one simulated run, and prints it on the console. This serves {@code --shrink},
 * {@code --seeds}, {@code --exhaustive} and {@code why}. If a signal such as Ctrl-C interrupts it, it prints the
 * smallest failing run that was found by then.
 */
public final class PrintedInvestigation {

    private final Context context;
    private final TestSpec spec;
    private final Investigation investigation;
    private final ProgressPrinter progressPrinter;
    private final InterruptPrinter interruptPrinter;
    private final CounterexamplePrinter counterexamplePrinter;
    private final FindingPrinter findingPrinter;

    /** Guarded by this object's lock, because the signal arrives on another thread than the events. */
    private boolean isInterrupted;

    private interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    /** @param plan the test whose options select the run */
    public PrintedInvestigation(TestService service, TestPlan plan) {
        this.context = service.engines().context();
        this.spec = plan.spec();
        this.progressPrinter = new ProgressPrinter(context);
        this.interruptPrinter = new InterruptPrinter(context);
        this.counterexamplePrinter = new CounterexamplePrinter(context);
        this.findingPrinter = new FindingPrinter(context.out());
        this.investigation = service.investigate(plan, this::onEvent);
        interruptPrinter.on(new TestEvent.Built(plan)); // the node was built before this printer existed
    }

    /**
     * Saves a failing run as a scenario, which is shrunk if the user has asked for that. Prints the scenario and its
     * errors, and returns whether it has any.
     *
     * @param folder the run's folder in the store; empty if the run is not stored yet
     */
    public boolean saveScenario(Optional<Path> folder) throws IOException, InterruptedException {
        RecordedRun run = investigation.recordRun();
        if (run.result().cause().isValid()) {
            counterexamplePrinter.printNotReproducible(Status.INVALID, run.result().cause());
            return false;
        }
        Work<SavedScenario> saving =
                () ->
                        folder.isPresent()
                                ? investigation.addScenario(run, folder.get())
                                : investigation.storeWithScenario(run);
        SavedScenario saved = interruptibly(run, saving);

        Explanations findings = saved.counterexample().replay().findings();
        printScenario(saved);
        printFiles(saved);
        printFooter(saved, findingPrinter.print(findings));
        return !findings.errors().isEmpty();
    }

    /**
     * Replays the run, and prints why it fails.
     *
     * @param stored the run that the options come from, if any. If another simulator has made that run, the replay may
     *               be a different run. Unless the replay fails in the same way, this prints the stored explanation
     */
    public TestResult explainWhy(Optional<StoredRun> stored) throws IOException, InterruptedException {
        RecordedRun run = investigation.recordRun();
        int simVersion = SimVersion.ofStored(spec.options());
        if (stored.isPresent() && simVersion != SimVersion.CURRENT && !stored.get().failsLike(run.result())) {
            WhyPrinter.printSimulatorHasChanged(context.out(), simVersion);
            findingPrinter.printWithFullTrace(stored.get().findings());
            return investigation.finalResult(stored.get().ending().orElseThrow(), Optional.empty());
        }

        Reason cause = run.result().cause();
        printVerdict(run.result());
        Optional<RunReport> storedReport = Optional.empty();
        if (cause.isOnlyLimits()) {
            findingPrinter.printProfile(investigation.explainWithoutStoring(run).replay());
        } else if (!cause.isValid() && spec.options().isQuietRun()) {
            // A quiet run has no faults and one request at a time, so its schedule is not to blame. The run is not
            // stored, so there is no folder for a trace file, and the whole trace is printed.
            findingPrinter.printWithFullTrace(investigation.explainWithoutStoring(run).replay().findings());
        } else if (!cause.isValid()) {
            Investigation.Why why = interruptibly(run, () -> investigation.explainWhy(run));
            printWhy(why, /* isStored= */ stored.isPresent());
            storedReport = Optional.of(why.saved().counterexample().replay());
        }
        return investigation.finalResult(cause.ending(), storedReport);
    }

    /**
     * Prints the verdict of the replay, unless that verdict would mislead.
     *
     * <p>A run that tests only Raft's elections has no client requests, so the checkers accept it even if the elections
     * went wrong. Only a level judges the elections, from several such runs, so the user is sent to that level.
     */
    private void printVerdict(RunResult replay) throws IOException {
        boolean testsOnlyElections = spec.options().checksRaft() && replay.operations() == 0;
        if (testsOnlyElections && replay.cause().isValid()) {
            Progress progress = new ProgressFiles(context.folder(), new Summary(context)::note).read();
            Optional<LevelCommand> level = LevelCommand.forElections(context, spec.options().workload(), progress);
            if (level.isPresent()) {
                WhyPrinter.printElectionsNotJudged(context.out(), level.get().arguments(spec, List.of()));
                return;
            }
        }
        WhyPrinter.printVerdict(context.out(), spec.options(), replay.cause());
    }

    /**
     * Prints the decisive step, and a trace with all steps, so that it has that one. Without a decisive step, the trace
     * is abridged as usual, and is left out if the test that stored the run has shown it already.
     */
    private void printWhy(Investigation.Why why, boolean isStored) {
        SavedScenario saved = why.saved();
        boolean isNewScenario = !spec.options().hasPlan();
        if (isNewScenario) {
            printScenario(saved);
        }
        WhyPrinter.printAnswer(context.out(), why.step());
        printFiles(saved);

        Explanations findings = saved.counterexample().replay().findings();
        if (why.step().isFound()) {
            printFooter(saved, findingPrinter.printFirstWithAllSteps(findings));
        } else if (isNewScenario || !isStored) {
            printFooter(saved, findingPrinter.print(findings));
        }
    }

    private void printScenario(SavedScenario saved) {
        Counterexample counterexample = saved.counterexample();
        counterexample.shrunk().ifPresent(counterexamplePrinter::printShrinkSummary);
        counterexamplePrinter.printScenario(
                saved.scenario(), counterexample.original().cause(), counterexample.replay());
        counterexample.race().ifPresent(counterexamplePrinter::printRace);
    }

    private void printFiles(SavedScenario saved) {
        counterexamplePrinter.printScenarioFile(saved.file(), spec.bin());
        saved.report().ifPresent(report -> context.out().println("Report      " + context.shown(report)));
    }

    private void printFooter(SavedScenario saved, FindingPrinter.Printed errors) {
        String replayLine = counterexamplePrinter.replayLine(saved.file(), spec.bin());
        new FooterPrinter(context, saved::traceFile).printAfter(errors, Optional.of(replayLine));
    }

    /** Does the work. If a signal arrives meanwhile, this prints the smallest failure so far, and never returns. */
    private <T> T interruptibly(RecordedRun failed, Work<T> work) throws IOException, InterruptedException {
        interruptPrinter.onSimulatedRun(failed.result());
        try (ShutdownHook _ = ShutdownHook.onSignal(this::interrupt)) {
            T result = work.run();
            ShutdownHook.haltIfEnding();
            return result;
        }
    }

    private synchronized void onEvent(TestEvent event) {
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
