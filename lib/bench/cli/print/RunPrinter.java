package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.cli.print.progress.VerdictSoFar;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.RunFlag;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestSpec;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;

/**
 * Prints the runs of a test as their events arrive: the engine and the summary of each run, the search, shrinking, and
 * restarts. {@link TestPrinter} prints the end of the test.
 */
final class RunPrinter {

    /** The real stdout. What is printed here appears at once. */
    private final TerminalStream console;

    private final TestOutput buffer;

    /** The stream for all output that the {@link #buffer} may hold. */
    private final TerminalStream out;

    /** A context that prints to {@link #out}. */
    private final Context context;

    private final PendingErrors pendingErrors;
    private final Supplier<VerdictSoFar> verdictSoFar;
    private final String preface;

    /** When the test began. This is not the time of the last build, because a test that restarts is built again. */
    private final LocalDateTime testStartTime = LocalDateTime.now();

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

    /**
     * @param context prints to the real stdout
     * @param preface text that is printed once the node is built
     */
    RunPrinter(Context context, TestOutput buffer, Supplier<VerdictSoFar> verdictSoFar, String preface) {
        this.console = context.out();
        this.buffer = buffer;
        this.out = buffer.stream();
        this.context = context.withStdout(out);
        this.pendingErrors = new PendingErrors(this.context);
        this.verdictSoFar = verdictSoFar;
        this.preface = preface;
    }

    /** Returns the plan of the latest build, or null before the node is built. */
    TestPlan plan() {
        return plan;
    }

    /** Returns the errors of the latest run, which the caller must print at the end of the test. */
    PendingErrors pendingErrors() {
        return pendingErrors;
    }

    int passedRepetitions() {
        return passedRepetitions;
    }

    /** Whether the last thing that was printed is a shrunk run, or a search that has found a bug. */
    boolean endsWithCounterexample() {
        return isLastRunShrunk || (precedingSearch.isPresent() && precedingSearch.get().showsBug());
    }

    /**
     * Whether the test has several runs that get one common verdict, so that their output is held. That is not done for
     * {@code --shrink}, or if the user is following logs, which appear as they come.
     */
    boolean runsShareVerdict() {
        TestSpec spec = plan.spec();
        boolean hasSeveralRuns = spec.level().isPresent() || plan.hasStep(Step.Kind.SEARCH);
        return hasSeveralRuns && !spec.asksForShrink() && !plan.request().isLogged();
    }

    void on(TestEvent event) {
        switch (event) {
            case TestEvent.Recorded(long nanos, Event recorded) -> journal.record(nanos, recorded);
            case TestEvent.Explaining(RunResult run) -> announceExceededLimit(run);
            case TestEvent.Progress _ -> {} // only for the ProgressPrinter
            case TestEvent.Built built -> onBuilt(built.plan());
            case TestEvent.RunBegan(Engine engine, Request request) -> onRunBegan(engine, request);
            case TestEvent.UpstreamOutput(byte[] bytes) -> console.writeBytes(bytes);
            case TestEvent.RunEnded ended -> onRunEnded(ended.report(), ended.getsShrunk());
            case TestEvent.ModelMatched(long requests) ->
                    out.println("Quiet run: the replies to " + Nouns.count(requests, "request") + " match the model");
            case TestEvent.Warned(Explanations warnings) -> new FindingPrinter(out).printWithFullTrace(warnings);
            case TestEvent.Searched(SearchResult result) -> onSearched(result);
            case TestEvent.ShrinkingBegan(RunResult original) -> onShrinkingBegan(original);
            case TestEvent.FoundSmaller _ -> {} // only for the InterruptPrinter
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
        boolean searchFollows = plan.hasStep(Step.Kind.SEARCH) && run.limitStop().isEmpty();
        if (runsShareVerdict() && searchFollows) {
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
        if (runsShareVerdict() && plan.hasStep(Step.Kind.SEARCH)) {
            buffer.hold();
        }
    }

    private void onRunBegan(Engine engine, Request request) {
        pendingErrors.printAndClear();
        if (precedingSearch.isPresent()) {
            out.println();
        }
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

    /**
     * Prints the summary of a run, and keeps its errors for later.
     *
     * @param getsShrunk whether the run has failed, and a shrunk run will follow with the explanation
     */
    private void onRunEnded(RunReport report, boolean getsShrunk) {
        if (runsShareVerdict()) {
            buffer.hold();
        }
        new Summary(context).print(report, testStartTime, getsShrunk);
        if (report.passTrace().isPresent()) { // a short scenario that has passed shows its steps
            FindingPrinter.Printed steps = new FindingPrinter(out).printTraceOfPass(report.passTrace().get());
            FooterPrinter.of(report, context).printAfter(steps, Optional.empty());
        }
        hasVerdictBeforeShrinking = getsShrunk;
        pendingErrors.setReport(report);
    }

    private void onSearched(SearchResult result) {
        if (result.showsBug()) {
            // Print the error of an exceeded limit now, before the search's failure replaces it as the pending report.
            pendingErrors.printAndClear();
        }
        precedingSearch = Optional.of(result);
        new SearchPrinter(context, plan.spec()).print(result, verdictSoFar.get());
    }

    private void onShrinkingBegan(RunResult original) {
        if (!hasVerdictBeforeShrinking) {
            out.println("\n" + new Summary(context).verdict(original.cause()));
        }
        hasVerdictBeforeShrinking = true;
    }

    private void onShrunk(TestEvent.Shrunk shrunk) {
        AutoShrinkPrinter printer = new AutoShrinkPrinter(context, plan.spec());
        printer.print(shrunk, hasVerdictBeforeShrinking, testStartTime);
        pendingErrors.setRepeatLine(printer.repeatLine(shrunk.counterexample()));
        hasVerdictBeforeShrinking = false;
        isLastRunShrunk = true;
        pendingErrors.setReport(shrunk.counterexample().replay());
    }

    private void onRestart(TestEvent.Restart restart) {
        pendingErrors.printAndClear();
        precedingSearch = Optional.empty();
        switch (restart) {
            case REPETITION -> {
                passedRepetitions++;
                out.println("\n" + RunReport.closingLine(Status.VALID));
            }
            case INCONCLUSIVE -> out.println("\nThat run does not count, so here is another one.");
            case WITHOUT_FAULTS -> out.println("\nThe same run without faults shows the cause.");
            case REAL_TIME -> {
                passedRepetitions = 0;
                out.println("\nThis run is unsupported by the simulator. The test restarts in real time.\n");
                buffer.release();
            }
            case PROCESSES -> discardRunsSoFar("The test restarts: its in-process runs do not count.");
            case SERIAL -> {
                String why = "A run failed only in parallel with another one: do the nodes use a fixed file or port?";
                discardRunsSoFar(why + " The search restarts with one run at a time.");
            }
        }
    }

    /** Forgets the runs so far, with their held output, and prints why. */
    private void discardRunsSoFar(String why) {
        passedRepetitions = 0;
        buffer.discardAll();
        out.println("\n" + why + "\n");
    }
}
