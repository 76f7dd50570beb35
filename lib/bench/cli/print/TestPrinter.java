package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.shell.Arguments;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.print.progress.ProgressPrinter;
import bench.course.MissedLimits;
import bench.engine.EngineKind;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;

/**
 * Prints one test on the console: its events while it runs, then its verdict, and then the explanation of a failure.
 *
 * <p>A level, or a test with a search, consists of several runs. If one of them fails, the user should see only that
 * failure, and not the runs that passed before it. So the output of such a test is <i>held</i> in a buffer until the
 * verdict is known. After a pass, the held output is printed. After a failure it is discarded, and a {@link
 * FailurePrinter} prints the failure instead.
 */
public final class TestPrinter implements TestListener {

    /** The real stdout. What is printed here appears at once. */
    private final TerminalStream console;

    /** The buffer between {@link #out} and the {@link #console}. It passes output on unless it is told to hold it. */
    private final TestOutput buffer;

    /** The stream for all output that may be held. */
    private final TerminalStream out;

    /** A context that prints to {@link #out}. */
    private final Context context;

    private final boolean isWatched;
    private final ProgressPrinter progressPrinter;
    private final InterruptPrinter interruptPrinter;
    private final RunPrinter runPrinter;
    private final PendingErrors pendingErrors;

    /** Whether the held output was discarded, so that a {@link FailurePrinter} prints the end of the test. */
    private boolean showsOnlyFailure;

    private boolean isInterrupted;

    /**
     * @param preface   text that is printed once the node is built
     * @param isWatched whether a watch session will print its keys below the test
     */
    public TestPrinter(Context context, String preface, boolean isWatched) {
        this.console = context.out();
        this.buffer = new TestOutput(console);
        this.out = buffer.stream();
        this.context = context.withStdout(out);
        this.isWatched = isWatched;
        this.progressPrinter = new ProgressPrinter(context, buffer::isHolding);
        this.interruptPrinter = new InterruptPrinter(context);
        this.runPrinter = new RunPrinter(context, buffer, progressPrinter::verdictSoFar, preface);
        this.pendingErrors = runPrinter.pendingErrors();
    }

    /** Runs a test, and prints it up to its verdict. {@link #printExplanation} prints the rest. */
    public TestResult runAndPrint(TestService service, TestSpec spec) throws IOException, InterruptedException {
        TestResult result;
        try (ShutdownHook _ = ShutdownHook.onSignal(this::interrupt)) {
            result = service.run(spec, this);
        } catch (CancellationException e) {
            throw e; // in a watch session, a save has replaced this test, so its held output is out of date
        } catch (IOException | RuntimeException e) {
            progressPrinter.clear();
            buffer.release();
            throw e;
        } finally {
            progressPrinter.clear();
        }

        ShutdownHook.haltIfEnding();
        printVerdict(result);
        return result;
    }

    /** Returns the plan of the printed test, with the node as it was built for that test. */
    public TestPlan plan() {
        return runPrinter.plan();
    }

    /** Prints the verdict of a test whose events this printer has received, but not yet the explanation. */
    public void printVerdict(TestResult result) {
        showsOnlyFailure = runPrinter.runsShareVerdict() && FailurePrinter.canExplain(result);
        if (showsOnlyFailure) {
            buffer.releaseOnlyNotes();
            failurePrinter(result).printVerdict();
        } else {
            buffer.release();
            new Summary(context).unchecked(result.findings());
            boolean hasSeveralSteps = plan().steps().size() > 1;
            if (result.isValid() && hasSeveralSteps) {
                // The fallbacks are repeated, because the output of several runs has pushed them out of sight.
                result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
            }
        }

        if (result.isValid()) {
            printMissedLimits(MissedLimits.of(plan().spec().options(), result.figures()));
        }

        if (result.ending().isJudged()) {
            String gap = showsOnlyFailure ? "" : "\n";
            out.println(gap + RunReport.closingLine(result.ending()));
        }

        int testCount = plan().spec().testCount();
        if (testCount > 1) {
            int ran = runPrinter.passedRepetitions() + 1;
            int passed = result.isValid() ? ran : runPrinter.passedRepetitions();
            out.printf("Runs        %d of %d ran, %d passed%n", ran, testCount, passed);
        }
        if (result.isValid()) {
            new Summary(context).warning(result.findings());
        }
    }

    /** Prints a note if a run has passed fly.io's command, but would not pass any of the levels that use it. */
    private void printMissedLimits(List<MissedLimits> missed) {
        if (missed.isEmpty()) {
            return;
        }
        String levels = missed.stream().map(MissedLimits::level).collect(Collectors.joining(" or "));
        List<String> lines = new ArrayList<>();
        lines.add("This command checks no limits, and the run does not meet those of level " + levels + ".");
        for (MissedLimits atLevel : missed) {
            atLevel.sentences().forEach(sentence -> lines.add(atLevel.level() + ": " + sentence));
        }
        lines.add("To test with the limits: maelstrom challenge " + missed.getFirst().level() + " FILE");
        new Summary(context).figure("Note", lines);
    }

    /**
     * Prints why the test has failed, if it has, and what to do next.
     *
     * @param whyCommand the {@code maelstrom why} command that explains a run of this test, without a seed
     */
    public void printExplanation(TestResult result, Arguments whyCommand) throws IOException {
        if (!showsOnlyFailure) {
            printCommandForFailure(result, whyCommand);
            pendingErrors.printAndClear();
            printNextStep(result);
            return;
        }

        FailurePrinter failure = failurePrinter(result);
        if (isWatched) { // the session's keys come last, so the command goes above the explanation
            console.println(failure.commandLines());
            FindingPrinter.Printed explanation = failure.printExplanation(new FindingPrinter(console));
            failure.footerPrinter().printAfter(explanation, Optional.empty());
        } else {
            FindingPrinter.Printed explanation = failure.printExplanation(new FindingPrinter(console));
            failure.footerPrinter().printWithCommand(explanation, failure.commandLines());
        }
    }

    /** Prints a command that repeats or explains a failure, unless the run was shrunk or the search found the bug. */
    private void printCommandForFailure(TestResult result, Arguments whyCommand) throws IOException {
        if (result.ending() != Status.INVALID || runPrinter.endsWithCounterexample()) {
            return;
        }
        RunResult run = result.run().orElseThrow();
        TestOptions options = run.test();
        boolean isScenario = options.hasPlan();
        if (isScenario) {
            return;
        }

        boolean isSimulated = result.ranOn(EngineKind.SIM);
        if (options.isQuietRun()) {
            TestOptions repeated = isSimulated ? options : options.reset(TestOption.SEED);
            String repeatLine = RepeatLine.of(plan().spec(), repeated);
            pendingErrors.setRepeatLine(repeatLine);
            out.println(repeatLine);
            return;
        }

        if (run.limitStop().isPresent()) {
            out.println(failurePrinter(result).commandLines());
            return;
        }

        boolean hasWrongAnswer = run.failure().isEmpty() && !Judge.exceedsOnlyLimits(result.results());
        if (isSimulated && hasWrongAnswer) {
            Arguments withSeed = whyCommand.with(List.of("--seed", SeedText.of(options.seed())));
            out.println("Find the step that caused it:  " + ShellWords.join(withSeed.all()));
        }
    }

    /** Prints the errors of the last run with their trace or profile, if it has errors that are not printed yet. */
    public void printPendingErrors() {
        pendingErrors.printAndClear();
    }

    /** Prints the last line of a failed test, which suggests what to do next. A watch session has its keys instead. */
    public void printNextStep(TestResult result) {
        if (result.isValid() || isWatched) {
            return;
        }
        List<String> suggestions = NextStepAdvice.suggestions(plan().spec(), result);
        if (!suggestions.isEmpty()) {
            out.println("\nNext: " + String.join(", and ", suggestions) + ".");
        }
    }

    /**
     * Prints what was found before a signal ended the test. All later events are ignored: the signal kills the nodes,
     * too, and the test would blame them for that.
     */
    private synchronized void interrupt() {
        isInterrupted = true;
        progressPrinter.clear();
        buffer.release();
        interruptPrinter.print();
    }

    /** Prints an event. It is synchronized with {@link #interrupt}, which runs on the thread of a shutdown hook. */
    @Override
    public synchronized void on(TestEvent event) {
        if (isInterrupted) {
            return;
        }
        interruptPrinter.on(event);
        if (event instanceof TestEvent.Searching) {
            pendingErrors.printAndClear(); // the errors of a run that only exceeds a limit do not wait for the search
        }
        progressPrinter.on(event);
        runPrinter.on(event);
    }

    /** Returns a printer that bypasses the held output. */
    private FailurePrinter failurePrinter(TestResult result) {
        return new FailurePrinter(context.withStdout(console), plan().spec(), result);
    }
}
