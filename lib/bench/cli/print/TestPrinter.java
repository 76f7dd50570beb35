package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.shell.Arguments;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.engine.jepsen.JepsenEngine;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.Step;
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

    private final String preface;
    private final boolean isWatched;
    private final ProgressPrinter progressPrinter;
    private final InterruptPrinter interruptPrinter;
    private final PendingErrors pendingErrors;

    /** When the test began. This is not the time of the last build, because a test that restarts is built again. */
    private final LocalDateTime began = LocalDateTime.now();

    /** Null until the node is built. */
    private TestPlan plan;

    /** Prints log lines and messages as they happen, if an option asks for that. */
    private Journal journal = Journal.NOBODY;

    /** How many of the repetitions that {@code --test-count} asks for have passed before the current one. */
    private int passedRepetitions;

    /** The result of the search, until the next run begins. */
    private Optional<SearchResult> precedingSearch = Optional.empty();

    /** Whether the run that is being shrunk has been printed with its verdict. */
    private boolean hasVerdictBeforeShrinking;

    /** Whether the last run that was printed is a shrunk run. */
    private boolean isLastRunShrunk;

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
        this.context = context.printingTo(out);
        this.preface = preface;
        this.isWatched = isWatched;
        this.progressPrinter = new ProgressPrinter(context, buffer::isHolding);
        this.interruptPrinter = new InterruptPrinter(context);
        this.pendingErrors = new PendingErrors(this.context);
    }

    /** Runs a test, and prints it up to its verdict. {@link #printExplanation} prints the rest. */
    public TestResult print(TestService service, TestSpec spec) throws IOException, InterruptedException {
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
        return plan;
    }

    // ---- The end of the test ----

    /** Prints the verdict of a test whose events this printer has received, but not yet the explanation. */
    public void printVerdict(TestResult result) {
        showsOnlyFailure = runsShareVerdict() && FailurePrinter.explains(result);
        if (showsOnlyFailure) {
            buffer.releaseOnlyNotes();
            failurePrinter(result).printVerdict();
        } else {
            buffer.release();
            new Summary(context).unchecked(result.findings());
            boolean hasSeveralSteps = plan.steps().size() > 1;
            if (result.isValid() && hasSeveralSteps) {
                // The fallbacks are repeated, because the output of several runs has pushed them out of sight.
                result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
            }
        }

        boolean ranOnUpstream = result.run().flatMap(RunResult::upstream).isPresent();
        printClosingLine(result.ending(), ranOnUpstream);

        int testCount = plan.spec().testCount();
        if (testCount > 1) {
            int ran = passedRepetitions + 1;
            int passed = result.isValid() ? ran : passedRepetitions;
            out.printf("Runs        %d of %d ran, %d passed%n", ran, testCount, passed);
        }
        if (result.isValid()) {
            new Summary(context).warning(result.findings());
        }
    }

    /**
     * Prints why the test has failed, if it has, and what to do next.
     *
     * @param whyCommand the {@code maelstrom why} command that explains a run of this test, without a seed
     */
    public void printExplanation(TestResult result, Arguments whyCommand) throws IOException {
        if (!showsOnlyFailure) {
            printCommandForFailure(result, whyCommand);
            pendingErrors.flush();
            printNextStep(result);
            return;
        }

        FailurePrinter failure = failurePrinter(result);
        if (isWatched) { // the session's keys come last, so the command goes above the explanation
            console.println(failure.repeatLine());
            FindingPrinter.Printed explanation = failure.printExplanation(new FindingPrinter(console));
            failure.footer().printAfter(explanation, Optional.empty());
        } else {
            FindingPrinter.Printed explanation = failure.printExplanation(new FindingPrinter(console));
            failure.footer().print(explanation, failure.repeatLine());
        }
    }

    /** Prints a command that repeats or explains a failure, unless the run was shrunk or the search found the bug. */
    private void printCommandForFailure(TestResult result, Arguments whyCommand) {
        boolean hasSearchFoundBug = precedingSearch.isPresent() && precedingSearch.get().showsBug();
        if (result.ending() != Status.INVALID || isLastRunShrunk || hasSearchFoundBug) {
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
            TestOptions repeated = isSimulated ? options : options.reset(TestOption.SEED, TestOption.SIM_VERSION);
            String repeatLine = RepeatLine.of(plan.spec(), repeated);
            pendingErrors.setRepeatLine(repeatLine);
            out.println(repeatLine);
            return;
        }

        boolean hasWrongAnswer = run.failure().isEmpty() && !Judge.exceedsOnlyLimits(result.results());
        if (isSimulated && hasWrongAnswer) {
            Arguments withSeed = whyCommand.with(List.of("--seed", SeedText.of(options)));
            out.println("Find the step that caused it:  " + ShellWords.join(withSeed.all()));
        }
    }

    /** Prints the errors of the last run with their trace or profile, if it has errors that are not printed yet. */
    public void printFailure() {
        pendingErrors.flush();
    }

    /** Prints the last line of a failed test, which suggests what to do next. A watch session has its keys instead. */
    public void printNextStep(TestResult result) {
        if (result.isValid() || isWatched) {
            return;
        }
        List<String> suggestions = NextStepAdvice.suggestions(plan.spec(), result);
        if (!suggestions.isEmpty()) {
            out.println("\nNext: " + String.join(", and ", suggestions) + ".");
        }
    }

    /** Prints Maelstrom's closing line for a verdict, unless upstream Maelstrom's own output has shown that line. */
    private void printClosingLine(Status ending, boolean ranOnUpstream) {
        boolean hasUpstreamPrintedIt = ranOnUpstream && !JepsenEngine.isQuiet(plan.spec().options());
        if (ending.isJudged() && !hasUpstreamPrintedIt) {
            out.println((showsOnlyFailure ? "" : "\n") + RunReport.closingLine(ending));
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

    // ---- Events while the test runs ----

    /** Prints an event. It is synchronized with {@link #interrupt}, which runs on the thread of a shutdown hook. */
    @Override
    public synchronized void on(TestEvent event) {
        if (isInterrupted) {
            return;
        }
        interruptPrinter.on(event);
        if (event instanceof TestEvent.Searching) {
            pendingErrors.flush(); // the errors of a run that only exceeds a limit do not wait for the search
        }
        progressPrinter.on(event);

        switch (event) {
            case TestEvent.Recorded(long nanos, Event recorded) -> journal.record(nanos, recorded);
            case TestEvent.Explaining(RunResult run) -> announceExceededLimit(run);
            case TestEvent.Progress _ -> {} // only for the progressPrinter
            case TestEvent.Built built -> onBuilt(built.plan());
            case TestEvent.RunBegan(Engine engine, Request request) -> onRunBegan(engine, request);
            case TestEvent.UpstreamOutput output -> onUpstreamOutput(output);
            case TestEvent.RunEnded ended -> onRunEnded(ended.report(), ended.getsShrunk());
            case TestEvent.ModelMatched(long requests) ->
                    out.println("Quiet run: the replies to " + Nouns.count(requests, "request") + " match the model");
            case TestEvent.Warned(Explanations warnings) -> new FindingPrinter(out).printWhole(warnings);
            case TestEvent.Searched(SearchResult result) -> onSearched(result);
            case TestEvent.ShrinkingBegan(RunResult original) -> onShrinkingBegan(original);
            case TestEvent.FoundSmaller _ -> {} // only for the interruptPrinter
            case TestEvent.Shrunk shrunk -> onShrunk(shrunk);
            case TestEvent.Noticed(Finding finding) -> buffer.printFinding(finding);
            case TestEvent.Restart restart -> onRestart(restart);
        }
    }

    /**
     * Tells the user at once that a run has exceeded a limit. The verdict waits for the search, which can take long for
     * a node that sends many messages.
     */
    private void announceExceededLimit(RunResult run) {
        if (runsShareVerdict() && plan.has(Step.Kind.SEARCH)) {
            run.describeExceededLimit()
                    .ifPresent(limit -> context.err().println(limit + " The search for wrong answers goes on."));
        }
    }

    private void onBuilt(TestPlan builtPlan) {
        boolean isFirstBuild = plan == null;
        if (isFirstBuild) {
            console.print(preface);
        }
        plan = builtPlan;

        Request request = plan.request();
        if (request.isLogged()) {
            boolean printsLogs = request.has(RunFlag.LOG_STDERR);
            boolean printsSends = request.has(RunFlag.LOG_NET_SEND);
            boolean printsReceipts = request.has(RunFlag.LOG_NET_RECV);
            journal = new JournalPrinter(out, printsLogs, printsSends, printsReceipts);
        }

        // Without a search, holding begins only when a run has ended, so that the user sees the official run begin.
        if (runsShareVerdict() && plan.has(Step.Kind.SEARCH)) {
            buffer.hold();
        }
    }

    private void onRunBegan(Engine engine, Request request) {
        pendingErrors.flush();
        precedingSearch.ifPresent(this::printEndOfSearch);
        precedingSearch = Optional.empty();
        isLastRunShrunk = false;

        if (request.options().isQuietRun()) {
            out.println("Quiet run: no faults, and one request at a time");
        }
        if (buffer.isHolding()) {
            new StatusLine(console).show(() -> "Engine: " + engine.name());
        }
        new EnginePrinter(context).print(engine, request);
    }

    /** Separates a search from the run that follows it. Warns if the search has failed without failing the test. */
    private void printEndOfSearch(SearchResult search) {
        boolean searchDecides = plan.step(Step.Kind.SEARCH).filter(Step::decides).isPresent();
        if (searchDecides) {
            out.println();
        } else if (search.showsBug() || progressPrinter.verdictSoFar() == VerdictSoFar.OVER_LIMITS) {
            String warning = "\n! Warning: the node fails in simulated runs. Upstream Maelstrom may still accept it.\n";
            out.println(out.doubtful(warning));
        }
    }

    private void onUpstreamOutput(TestEvent.UpstreamOutput output) {
        TerminalStream stream = output.isError() ? context.err() : console;
        stream.writeBytes(output.bytes());
    }

    /**
     * Prints the summary of a run, and keeps its errors for later.
     *
     * @param getsShrunk whether the run has failed, and a shrunk run will follow with the explanation
     */
    private void onRunEnded(RunReport report, boolean getsShrunk) {
        if (runsShareVerdict()) {
            buffer.hold();
        }
        new Summary(context).print(report, began, getsShrunk);
        if (report.pass().isPresent()) { // a short scenario that has passed shows its steps
            FindingPrinter.Printed steps = new FindingPrinter(out).printSteps(report.pass().get());
            FooterPrinter.of(report, context).printAfter(steps, Optional.empty());
        }
        hasVerdictBeforeShrinking = getsShrunk;
        pendingErrors.setReport(report);
    }

    private void onSearched(SearchResult result) {
        if (result.showsBug()) {
            pendingErrors
                    .flush(); // prints an exceeded limit, before the search's failure replaces it as the pending report
        }
        precedingSearch = Optional.of(result);
        new SearchPrinter(context, plan.spec()).print(result, progressPrinter.verdictSoFar());
    }

    private void onShrinkingBegan(RunResult original) {
        if (!hasVerdictBeforeShrinking) {
            out.println("\n" + new Summary(context).verdict(original.cause()));
        }
        hasVerdictBeforeShrinking = true;
    }

    private void onShrunk(TestEvent.Shrunk shrunk) {
        AutoShrinkPrinter printer = new AutoShrinkPrinter(context, plan.spec());
        printer.print(shrunk, hasVerdictBeforeShrinking, began);
        pendingErrors.setRepeatLine(printer.repeatLine(shrunk.counterexample()));
        hasVerdictBeforeShrinking = false;
        isLastRunShrunk = true;
        pendingErrors.setReport(shrunk.replay());
    }

    private void onRestart(TestEvent.Restart restart) {
        pendingErrors.flush();
        precedingSearch = Optional.empty();
        switch (restart) {
            case REPETITION -> {
                passedRepetitions++;
                boolean ranOnUpstream = plan.engine() instanceof JepsenEngine;
                printClosingLine(Status.VALID, ranOnUpstream);
            }
            case INCONCLUSIVE -> out.println("\nThat run does not count, so here is another one.");
            case WITHOUT_FAULTS -> out.println("\nThe same run without faults shows the cause.");
            case REAL_TIME -> {
                passedRepetitions = 0;
                out.println("\nThis run is unsupported by the simulator. The test restarts in real time.\n");
                buffer.release();
            }
            case PROCESSES -> startOver("The test restarts: its in-process runs do not count.");
            case SERIAL -> {
                String why = "A run failed only in parallel with another one: do the nodes use a fixed file or port?";
                startOver(why + " The search restarts with one run at a time.");
            }
        }
    }

    /** Forgets the runs so far, with their held output, and prints why. */
    private void startOver(String why) {
        passedRepetitions = 0;
        buffer.discardAll();
        out.println("\n" + why + "\n");
    }

    /**
     * Whether the test has several runs that get one common verdict, so that their output is held. That is not done for
     * {@code --shrink}, or if the user is following logs or upstream Maelstrom's output, which appear as they come.
     */
    private boolean runsShareVerdict() {
        TestSpec spec = plan.spec();
        boolean hasSeveralRuns = spec.level().isPresent() || plan.has(Step.Kind.SEARCH);
        boolean showsUpstream = plan.engine() instanceof JepsenEngine && !JepsenEngine.isQuiet(spec.options());
        boolean hasLiveOutput = plan.request().isLogged() || showsUpstream;
        return hasSeveralRuns && !spec.asksForShrink() && !hasLiveOutput;
    }

    /** Returns a printer that bypasses the held output. */
    private FailurePrinter failurePrinter(TestResult result) {
        return new FailurePrinter(context.printingTo(console), plan.spec(), result);
    }
}
