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
import bench.node.NodeFailure;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.trace.Trace;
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
 * Prints the events and the result of one test. A level or a search has several runs, so what they print is held back
 * until the test has its verdict. If that is a failure, a {@link FailurePrinter} prints it instead.
 */
public final class TestPrinter implements TestListener {

    private final Context context;
    private final TerminalStream out;
    private final TerminalStream console;
    private final HeldOutput held;
    private final String preface;
    private final boolean isWatched;
    private final ProgressPrinter progress;
    private final InterruptPrinter interruption;

    /** Not the time of the last build, because a test that restarts is built again. */
    private final LocalDateTime began = LocalDateTime.now();

    private TestPlan test;
    private Journal journal = Journal.NOBODY;
    private int repetitions;

    /** Present if no official run has begun since the search. */
    private Optional<SearchResult> search = Optional.empty();

    /** Whether the run that is being shrunk has been printed with its verdict. */
    private boolean isVerdictPrinted;

    /** Whether the last run that was printed is a counterexample. */
    private boolean isShrunk;

    private boolean isInterrupted;

    /** The last run, until its errors are printed. */
    private Optional<RunReport> pending = Optional.empty();

    /** The line with the command that repeats that run, if it has been printed. */
    private Optional<String> repeatLine = Optional.empty();

    /** The findings among the held output that a failure shows, too. */
    private final List<Finding> heldNotes = new ArrayList<>();

    /** Each is printed once, also if planning and then a run tell it, or the test restarts. */
    private final Set<Finding> fallbacks = new HashSet<>();

    private boolean showsOnlyFailure;

    /**
     * @param preface   is printed once the node is built
     * @param isWatched whether a watch session will print its keys below
     */
    public TestPrinter(Context context, String preface, boolean isWatched) {
        this.console = context.out();
        this.held = new HeldOutput(console);
        this.out = console.redirectedTo(held);
        this.context = context.printingTo(out);
        this.preface = preface;
        this.isWatched = isWatched;
        this.progress = new ProgressPrinter(context, held::isHolding);
        this.interruption = new InterruptPrinter(context);
    }

    /** Runs a test, and prints it up to its verdict. */
    public TestResult print(TestService service, TestSpec spec) throws IOException, InterruptedException {
        TestResult result;
        try (ShutdownHook _ = ShutdownHook.onSignal(this::interrupt)) {
            result = service.run(spec, this);
        } catch (CancellationException e) {
            throw e; // a save has replaced this test, so what it has held back is out of date
        } catch (IOException | RuntimeException e) {
            progress.clear();
            release();
            throw e;
        } finally {
            progress.clear();
        }
        ShutdownHook.haltIfEnding();
        printVerdict(result);
        return result;
    }

    /** Prints the end of a test whose events this has followed, up to the explanation of a failure. */
    public void printVerdict(TestResult result) {
        TestSpec spec = test.spec();
        showsOnlyFailure = hasOneVerdict() && FailurePrinter.explains(result);
        if (showsOnlyFailure) {
            held.discard();
            new FindingPrinter(out).printAlone(heldNotes);
            new FailurePrinter(context.printingTo(console), spec, result).printVerdict();
        } else {
            release();
            new Summary(context).unchecked(result.findings());
            if (result.isValid() && test.steps().size() > 1) { // with one run, the note is still in sight
                result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
            }
        }
        closingLine(result.ending(), result.run().flatMap(RunResult::upstream).isPresent());
        if (spec.testCount() > 1) {
            out.printf(
                    "Runs        %d of %d ran, %d passed%n",
                    repetitions + 1, spec.testCount(), result.isValid() ? repetitions + 1 : repetitions);
        }
        if (result.isValid()) {
            new Summary(context).warning(result.findings());
        }
    }

    /** Whether the runs of the test share one verdict. Logs and upstream's own output are printed as they come. */
    private boolean hasOneVerdict() {
        TestSpec spec = test.spec();
        boolean showsUpstream = test.engine() instanceof JepsenEngine && !JepsenEngine.isQuiet(spec.options());
        return (spec.level().isPresent() || test.has(Step.Kind.SEARCH))
                && !spec.asksForShrink()
                && !test.request().isLogged()
                && !showsUpstream;
    }

    private void release() {
        held.release();
        heldNotes.clear();
    }

    /** The test that was printed, with its node as it was built then. */
    public TestPlan plan() {
        return test;
    }

    /**
     * Prints why the test has failed, if it has, and what to do next.
     *
     * @param why the command that explains a run of this test, without a seed
     */
    public void printExplanation(TestResult result, Arguments why) throws IOException {
        FailurePrinter failure = new FailurePrinter(context.printingTo(console), test.spec(), result);
        if (showsOnlyFailure && isWatched) { // the session ends with its keys
            console.println(failure.repeatLine());
            failure.footer().printAfter(failure.printExplanation(new FindingPrinter(console)), Optional.empty());
        } else if (showsOnlyFailure) {
            failure.footer().print(failure.printExplanation(new FindingPrinter(console)), failure.repeatLine());
        } else {
            printCommands(result, why);
            printFailure();
            printNextStep(result);
        }
    }

    /** Says how to learn more about a failure that was not shrunk. */
    private void printCommands(TestResult result, Arguments why) {
        if (result.ending() != Status.INVALID || isShrunk || search.filter(SearchResult::showsBug).isPresent()) {
            return;
        }
        RunResult run = result.run().orElseThrow();
        if (run.test().isQuietRun() && !run.test().hasPlan()) {
            TestOptions repeated =
                    result.ranOn(EngineKind.SIM)
                            ? run.test()
                            : run.test().reset(TestOption.SEED, TestOption.SIM_VERSION);
            repeatLine = Optional.of("Repeat      " + new SearchPrinter(context, test.spec()).command(repeated));
            out.println(repeatLine.get());
        } else if (result.ranOn(EngineKind.SIM)
                && !run.test().hasPlan()
                && run.failure().isEmpty()
                && !Judge.exceedsOnlyLimits(result.results())) {
            out.println(
                    "Find the step that caused it:  "
                            + ShellWords.join(why.with(List.of("--seed", SeedText.of(run.test()))).all()));
        }
    }

    /** Prints the last line of a command whose test has failed. */
    public void printNextStep(TestResult result) {
        TestSpec spec = test.spec();
        List<String> commands = new ArrayList<>();
        boolean endsWithTrace = result.ending() == Status.INVALID && !result.findings().trace().steps().isEmpty();
        if (Judge.exceedsOnlyLimits(result.results())
                || result.run().flatMap(RunResult::failure).filter(NodeFailure::isAboutTraffic).isPresent()) {
            commands.add("maelstrom report has the whole profile");
        } else if (endsWithTrace && !spec.asksForShrink()) { // --shrink has printed another run since
            commands.add(
                    result.findings().trace().extent() == Trace.Extent.WHOLE
                            ? "maelstrom report draws these steps"
                            : "maelstrom " + (result.ranOn(EngineKind.SIM) ? "why" : "report") + " shows more steps");
        }
        if (!result.hasFailedToStart()) {
            spec.level().ifPresent(level -> commands.add("maelstrom hint " + level + " gives a hint"));
        }
        if (!result.isValid() && !commands.isEmpty() && !isWatched) {
            out.println("\nNext: " + String.join(", and ", commands) + ".");
        }
    }

    /** Prints the errors of the last run with their trace or its profile, if it has any. */
    public void printFailure() {
        pending.filter(report -> !report.findings().errors().isEmpty())
                .ifPresent(report -> footer(report).printAfter(new FindingPrinter(out).print(report), repeatLine));
        pending = Optional.empty();
        repeatLine = Optional.empty();
    }

    private FooterPrinter footer(RunReport report) {
        return FooterPrinter.of(report, context);
    }

    /** Nothing is printed after this: the nodes are dying, too, and the test would blame them for it. */
    private synchronized void interrupt() {
        isInterrupted = true;
        progress.clear();
        release();
        interruption.print();
    }

    @Override
    public synchronized void on(TestEvent event) {
        if (isInterrupted) {
            return;
        }
        interruption.on(event);
        if (event instanceof TestEvent.Searching) {
            printFailure(); // one that only exceeds a limit does not wait for the search
        }
        progress.on(event);
        switch (event) {
            case TestEvent.Recorded(long nanos, Event recorded) -> journal.record(nanos, recorded);
            case TestEvent.Explaining(RunResult run) -> announceLimit(run);
            case TestEvent.Progress _ -> {}
            case TestEvent.Built built -> built(built.plan());
            case TestEvent.RunBegan(Engine engine, Request request) -> runBegan(engine, request);
            case TestEvent.UpstreamOutput(byte[] bytes, boolean isError) ->
                    (isError ? context.err() : console).writeBytes(bytes);
            case TestEvent.RunEnded(_, RunReport report, boolean getsShrunk) -> {
                if (hasOneVerdict()) {
                    held.hold();
                }
                new Summary(context).print(report, began, getsShrunk);
                report.pass()
                        .map(new FindingPrinter(out)::printSteps)
                        .ifPresent(steps -> footer(report).printAfter(steps, Optional.empty()));
                isVerdictPrinted = getsShrunk;
                pending = Optional.of(report);
            }
            case TestEvent.ModelMatched(long requests) ->
                    out.println("Quiet run: the replies to " + Nouns.count(requests, "request") + " match the model");
            case TestEvent.Warned(Explanations warnings) -> new FindingPrinter(out).printWhole(warnings);
            case TestEvent.Searched(SearchResult result) -> {
                if (result.showsBug()) {
                    printFailure(); // an exceeded limit, which this failure is about to replace
                }
                search = Optional.of(result);
                new SearchPrinter(context, test.spec()).print(result, progress.verdictSoFar());
            }
            case TestEvent.ShrinkingBegan(RunResult original) -> {
                if (!isVerdictPrinted) {
                    out.println("\n" + new Summary(context).verdict(original.cause()));
                }
                isVerdictPrinted = true;
            }
            case TestEvent.FoundSmaller _ -> {}
            case TestEvent.Shrunk shrunk -> {
                SearchPrinter printer = new SearchPrinter(context, test.spec());
                printer.print(shrunk, isVerdictPrinted, began);
                repeatLine = Optional.of(printer.repeatLine(shrunk.counterexample()));
                isVerdictPrinted = false;
                isShrunk = true;
                pending = Optional.of(shrunk.replay());
            }
            case TestEvent.Noticed(Finding finding) when finding.kind() == Finding.Kind.FALLBACK -> {
                if (fallbacks.add(finding)) {
                    new FindingPrinter(console).printAlone(FindingText.of(finding));
                }
            }
            case TestEvent.Noticed(Finding finding) -> {
                new FindingPrinter(out).printAlone(FindingText.of(finding));
                if (held.isHolding() && finding.severity() == Finding.Severity.NOTE) {
                    heldNotes.add(finding);
                }
            }
            case TestEvent.Restart restart -> restart(restart);
        }
    }

    /** The verdict waits for the search, which can take long for a node that sends much. */
    private void announceLimit(RunResult run) {
        if (hasOneVerdict() && test.has(Step.Kind.SEARCH)) {
            run.describeExceededLimit()
                    .ifPresent(limit -> context.err().println(limit + " The search for wrong answers goes on."));
        }
    }

    private void built(TestPlan built) {
        console.print(test == null ? preface : "");
        test = built;
        Request request = built.request();
        if (request.isLogged()) {
            journal =
                    new JournalPrinter(
                            out,
                            request.has(RunFlag.LOG_STDERR),
                            request.has(RunFlag.LOG_NET_SEND),
                            request.has(RunFlag.LOG_NET_RECV));
        }
        if (hasOneVerdict() && built.has(Step.Kind.SEARCH)) { // without a search, the official run is announced
            held.hold();
        }
    }

    private void runBegan(Engine engine, Request request) {
        printFailure();
        if (search.isPresent() && test.step(Step.Kind.SEARCH).filter(Step::decides).isPresent()) {
            out.println();
        } else if (search.filter(result -> result.showsBug() || progress.verdictSoFar() == VerdictSoFar.OVER_LIMITS)
                .isPresent()) {
            out.println(
                    out.doubtful(
                            "\n! Warning: the node fails in simulated runs. Upstream Maelstrom may still accept it.\n"));
        }
        search = Optional.empty();
        isShrunk = false;
        if (request.options().isQuietRun()) {
            out.println("Quiet run: no faults, and one request at a time");
        }
        if (held.isHolding()) {
            new StatusLine(console).show(() -> "Engine: " + engine.name());
        }
        switch (engine) {
            case SimEngine sim ->
                    out.printf(
                            "Engine: sim (%svirtual time; --seed %s %s this run)%n",
                            sim.sharesJvm(request) ? "in this JVM, " : "",
                            SeedText.of(request.options()),
                            sim.isDeterministic(request) ? "repeats" : "may not repeat");
            case JepsenEngine jepsen ->
                    jepsen.maelstrom()
                            .ifPresent(installed -> {
                                out.println("Engine: jepsen (upstream Maelstrom, " + installed + ")");
                                RealMaelstrom.needs(context).ifPresent(out::println);
                            });
            default -> out.println("Engine: live (processes, in real time)");
        }
    }

    private void restart(TestEvent.Restart restart) {
        printFailure();
        search = Optional.empty();
        switch (restart) {
            case REPETITION -> {
                repetitions++;
                closingLine(Status.VALID, test.engine() instanceof JepsenEngine);
            }
            case INCONCLUSIVE -> out.println("\nThat run does not count, so here is another one.");
            case WITHOUT_FAULTS -> out.println("\nThe same run without faults shows the cause.");
            case REAL_TIME -> {
                repetitions = 0;
                out.println("\nThis run is unsupported by the simulator. The test restarts in real time.\n");
                release();
            }
            case PROCESSES -> startOver("The test restarts: its in-process runs do not count.");
            case SERIAL ->
                    startOver(
                            "A run failed only in parallel with another one: do the nodes use a fixed file or "
                                    + "port? The search restarts with one run at a time.");
        }
    }

    private void startOver(String why) {
        repetitions = 0;
        held.discard();
        heldNotes.clear();
        out.println("\n" + why + "\n");
    }

    /** Upstream Maelstrom's own output has that line. */
    private void closingLine(Status ending, boolean isUpstream) {
        if (ending.isJudged() && (!isUpstream || JepsenEngine.isQuiet(test.spec().options()))) {
            out.println((showsOnlyFailure ? "" : "\n") + RunReport.closingLine(ending));
        }
    }
}
