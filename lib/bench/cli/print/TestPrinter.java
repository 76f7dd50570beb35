package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.shell.Arguments;
import bench.base.term.HeldOutput;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.engine.SimEngine;
import bench.engine.jepsen.JepsenEngine;
import bench.engine.jepsen.RealMaelstrom;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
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
    private final HeldOutput held;

    /** The stream for all output that may be held. */
    private final TerminalStream out;

    /** A context that prints to {@link #out}. */
    private final Context context;

    private final String preface;
    private final boolean isWatched;
    private final ProgressPrinter progressPrinter;
    private final InterruptPrinter interruptPrinter;

    /** When the test began. This is not the time of the last build, because a test that restarts is built again. */
    private final LocalDateTime began = LocalDateTime.now();

    /** The notes in the held output. They are printed even if a failure discards the rest of that output. */
    private final List<Finding> heldNotes = new ArrayList<>();

    /**
     * The fallbacks that have been printed. A fallback says that the nodes run in a weaker or slower way than the bench
     * prefers. It is printed only once, although planning, a run and a restart may all report it.
     */
    private final Set<Finding> printedFallbacks = new HashSet<>();

    /** Null until the node is built. */
    private TestPlan plan;

    /** Prints log lines and messages as they happen, if an option asks for that. */
    private Journal journal = Journal.NOBODY;

    /** How many of the repetitions that {@code --test-count} asks for have passed before the current one. */
    private int passedRepetitions;

    /** The result of the search, until the next run begins. */
    private Optional<SearchResult> precedingSearch = Optional.empty();

    /** The last run, until its errors are printed. They wait so that they come last, and stay on the screen. */
    private Optional<RunReport> pendingReport = Optional.empty();

    /** The line with the command that repeats the pending run, if that line has been printed. */
    private Optional<String> repeatLine = Optional.empty();

    /** Whether the run that is being shrunk has been printed with its verdict. */
    private boolean isVerdictPrinted;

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
        this.held = new HeldOutput(console);
        this.out = console.redirectedTo(held);
        this.context = context.printingTo(out);
        this.preface = preface;
        this.isWatched = isWatched;
        this.progressPrinter = new ProgressPrinter(context, held::isHolding);
        this.interruptPrinter = new InterruptPrinter(context);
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
            releaseHeldOutput();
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
            held.discard();
            new FindingPrinter(out).printAlone(heldNotes);
            failurePrinter(result).printVerdict();
        } else {
            releaseHeldOutput();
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
            printFailure();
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
            repeatLine = Optional.of(RepeatLine.of(plan.spec(), repeated));
            out.println(repeatLine.get());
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
        if (pendingReport.isPresent() && !pendingReport.get().findings().errors().isEmpty()) {
            RunReport report = pendingReport.get();
            FindingPrinter.Printed errors = new FindingPrinter(out).print(report);
            FooterPrinter.of(report, context).printAfter(errors, repeatLine);
        }
        pendingReport = Optional.empty();
        repeatLine = Optional.empty();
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
        releaseHeldOutput();
        interruptPrinter.print();
    }

    // ---- Events while the test runs ----

    @Override
    public synchronized void on(TestEvent event) {
        if (isInterrupted) {
            return;
        }
        interruptPrinter.on(event);
        if (event instanceof TestEvent.Searching) {
            printFailure(); // the errors of a run that only exceeds a limit do not wait for the search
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
            case TestEvent.Noticed(Finding finding) -> onNoticed(finding);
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
            held.hold();
        }
    }

    private void onRunBegan(Engine engine, Request request) {
        printFailure();
        precedingSearch.ifPresent(this::printEndOfSearch);
        precedingSearch = Optional.empty();
        isLastRunShrunk = false;

        if (request.options().isQuietRun()) {
            out.println("Quiet run: no faults, and one request at a time");
        }
        if (held.isHolding()) {
            new StatusLine(console).show(() -> "Engine: " + engine.name());
        }
        printEngine(engine, request);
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

    private void printEngine(Engine engine, Request request) {
        switch (engine) {
            case SimEngine sim -> {
                String place = sim.sharesJvm(request) ? "in this JVM, " : "";
                String seed = SeedText.of(request.options());
                String repeats = sim.isDeterministic(request) ? "repeats" : "may not repeat";
                out.printf("Engine: sim (%svirtual time; --seed %s %s this run)%n", place, seed, repeats);
            }
            case JepsenEngine jepsen -> {
                Optional<Path> installed = jepsen.maelstrom();
                if (installed.isPresent()) {
                    out.println("Engine: jepsen (upstream Maelstrom, " + installed.get() + ")");
                    RealMaelstrom.needs(context).ifPresent(out::println);
                }
            }
            default -> out.println("Engine: live (processes, in real time)");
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
            held.hold();
        }
        new Summary(context).print(report, began, getsShrunk);
        if (report.pass().isPresent()) { // a short scenario that has passed shows its steps
            FindingPrinter.Printed steps = new FindingPrinter(out).printSteps(report.pass().get());
            FooterPrinter.of(report, context).printAfter(steps, Optional.empty());
        }
        isVerdictPrinted = getsShrunk;
        pendingReport = Optional.of(report);
    }

    private void onSearched(SearchResult result) {
        if (result.showsBug()) {
            printFailure(); // prints an exceeded limit, before the search's failure replaces it as the pending report
        }
        precedingSearch = Optional.of(result);
        new SearchPrinter(context, plan.spec()).print(result, progressPrinter.verdictSoFar());
    }

    private void onShrinkingBegan(RunResult original) {
        if (!isVerdictPrinted) {
            out.println("\n" + new Summary(context).verdict(original.cause()));
        }
        isVerdictPrinted = true;
    }

    private void onShrunk(TestEvent.Shrunk shrunk) {
        AutoShrinkPrinter printer = new AutoShrinkPrinter(context, plan.spec());
        printer.print(shrunk, isVerdictPrinted, began);
        repeatLine = Optional.of(printer.repeatLine(shrunk.counterexample()));
        isVerdictPrinted = false;
        isLastRunShrunk = true;
        pendingReport = Optional.of(shrunk.replay());
    }

    /** Prints a finding that belongs to no single run. A fallback is never held. */
    private void onNoticed(Finding finding) {
        if (finding.kind() == Finding.Kind.FALLBACK) {
            boolean isNew = printedFallbacks.add(finding);
            if (isNew) {
                new FindingPrinter(console).printAlone(FindingText.of(finding));
            }
            return;
        }

        new FindingPrinter(out).printAlone(FindingText.of(finding));
        if (held.isHolding() && finding.severity() == Finding.Severity.NOTE) {
            heldNotes.add(finding);
        }
    }

    private void onRestart(TestEvent.Restart restart) {
        printFailure();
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
                releaseHeldOutput();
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
        held.discard();
        heldNotes.clear();
        out.println("\n" + why + "\n");
    }

    // ---- Held output ----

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

    /** Prints the held output, and stops holding. */
    private void releaseHeldOutput() {
        held.release();
        heldNotes.clear();
    }

    /** Returns a printer that bypasses the held output. */
    private FailurePrinter failurePrinter(TestResult result) {
        return new FailurePrinter(context.printingTo(console), plan.spec(), result);
    }
}
