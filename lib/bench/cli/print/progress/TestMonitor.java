package bench.cli.print.progress;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Anomaly;
import bench.check.Status;
import bench.cli.print.Block;
import bench.cli.print.Block.Extent;
import bench.cli.print.Block.Tone;
import bench.cli.print.CounterexampleSection;
import bench.cli.print.FailureCommand;
import bench.cli.print.JournalPrinter;
import bench.cli.print.Page;
import bench.cli.print.ResultPage;
import bench.cli.print.RunSection;
import bench.engine.Engine;
import bench.engine.EngineKind;
import bench.engine.RunFlag;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.report.RunExplainer;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.SeedText;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;

/**
 * Follows a running test, and turns its events into {@link TestUpdate}s: the status line, and the few notices that
 * cannot wait for the {@link ResultPage}. It also prints the logs and messages that a {@code --log} option asks for.
 */
public final class TestMonitor implements TestListener, AutoCloseable {

    /** The most operations in a scenario that is printed after a signal. More would push the failure off a screen. */
    private static final int MAX_SCENARIO_OPERATIONS = 10;

    /** The columns by which the continuation lines of a headline are indented. */
    private static final int HEADLINE_INDENT = 4;

    // The beginnings of the status line. They spare the user a long wait for what the runs have shown.
    private static final String NOTHING_KNOWN = "";
    private static final String OFFICIAL_RUN_PASSES = "the official test passes; ";
    private static final String LIMIT_EXCEEDED = "a limit is exceeded; ";
    private static final String RUN_HAS_FAILED = "a run has failed; ";

    /** The engine of randomized runs, and of shrinking. */
    private static final String SIMULATOR = EngineKind.SIM.toString();

    private final Context context;
    private final Consumer<TestUpdate> updates;

    /** A fallback is shown only once, although planning, a run and a restart may all report it. */
    private final Set<Finding> shownFallbacks = new HashSet<>();

    /** Is shown once the node is built, and is empty afterwards. */
    private Page preface = Page.EMPTY;

    private final long beginNanos = System.nanoTime();

    private Optional<ShutdownHook> signalHandler = Optional.empty();
    private boolean isInterrupted;

    /** Null until the node is built. */
    private TestPlan plan;

    private Journal logPrinter = Journal.NOBODY;
    private String verdictSoFar = NOTHING_KNOWN;
    private Optional<TestUpdate> lastStatus = Optional.empty();

    /** The name of the run in progress, such as {@code official run}; empty for a replay, and between runs. */
    private Optional<String> runName = Optional.empty();

    /** The run that has ended last. A restart is about this run. */
    private Optional<TestEvent.RunEnded> lastRun = Optional.empty();

    /** The latest failure; empty if no run has failed since the test began or restarted. */
    private Optional<Failure> failure = Optional.empty();

    /**
     * A failing run.
     *
     * @param engine   the name of the engine that has made the run
     * @param options  repeat the run. They have a seed only if the run was simulated
     * @param smallest the smallest failing run that shrinking has found so far
     */
    private record Failure(
            RunResult run, String engine, TestOptions options, Optional<TestEvent.FoundSmaller> smallest) {

        Failure shrunkTo(TestEvent.FoundSmaller smaller) {
            return new Failure(run, engine, options, Optional.of(smaller));
        }

        RunResult smallestRun() {
            return smallest.map(TestEvent.FoundSmaller::run).orElse(run);
        }
    }

    /** @param updates may be called on any thread, but not on two at once */
    public TestMonitor(Context context, Consumer<TestUpdate> updates) {
        this.context = context;
        this.updates = updates;
    }

    /**
     * Returns a monitor that prints on the console. Until it is closed, a signal such as Ctrl-C makes it print what the
     * test has found.
     *
     * @param preface  text that is printed once the node is built
     * @param onSignal gets the failure that is printed after a signal, or empty if no run has failed
     */
    public static TestMonitor onConsole(Context context, String preface, Consumer<Optional<TestResult>> onSignal) {
        TestMonitor monitor = new TestMonitor(context, new UpdatePrinter(context));
        Page.Builder lines = Page.builder();
        preface.lines().forEach(lines::line);
        monitor.preface = lines.build();
        monitor.signalHandler = Optional.of(ShutdownHook.onSignal(() -> monitor.interrupt(onSignal)));
        return monitor;
    }

    /** Handles an event. It is synchronized with {@link #interrupt}, which runs on the thread of a shutdown hook. */
    @Override
    public synchronized void on(TestEvent event) {
        if (isInterrupted) {
            return; // the signal kills the nodes, too, and the test would blame them for that
        }
        switch (event) {
            case TestEvent.Built(TestPlan built) -> onBuilt(built);
            case TestEvent.Noticed(Finding finding) -> onFinding(finding);
            case TestEvent.Recorded(long nanos, Event recorded) -> logPrinter.record(nanos, recorded);
            case TestEvent.UpstreamOutput(byte[] bytes) -> context.out().writeBytes(bytes);
            case TestEvent.ModelMatched(RunResult quietRun) -> announce(RunSection.matchedModel(quietRun));
            case TestEvent.RunBegan(Engine engine, Engine.Request request) -> onRunBegan(engine, request);
            case TestEvent.Running(String phase) -> showPhaseOfRun(phase);
            case TestEvent.Explaining(RunResult run) -> onVerdict(run);
            case TestEvent.Profiling _ -> showStatus("profiling the run");
            case TestEvent.RunEnded ended -> onRunEnded(ended);
            case TestEvent.Restart restart -> onRestart(restart);
            case TestEvent.Searching(long runs) -> showStatus("searching (" + Nouns.count(runs, "run") + ")");
            case TestEvent.FoundFailure(RunResult run) -> rememberIfFailed(run, SIMULATOR, run.test());
            case TestEvent.ShrinkingBegan(RunResult original) -> onShrinkingBegan(original);
            case TestEvent.Shrinking shrinking -> showShrinking(shrinking);
            case TestEvent.FoundSmaller smaller -> failure = failure.map(known -> known.shrunkTo(smaller));
            case TestEvent.Idle _ -> {
                runName = Optional.empty();
                showStatus("");
            }
        }
    }

    private void onBuilt(TestPlan built) {
        plan = built;
        notice(preface);
        preface = Page.EMPTY;

        Engine.Request request = plan.request();
        boolean printsLogs = request.has(RunFlag.LOG_STDERR);
        boolean printsSends = request.has(RunFlag.LOG_NET_SEND);
        boolean printsReceipts = request.has(RunFlag.LOG_NET_RECV);
        logPrinter = new JournalPrinter(context.out(), printsLogs, printsSends, printsReceipts);
    }

    private void onFinding(Finding finding) {
        boolean isRepeated = finding.kind() == Finding.Kind.FALLBACK && !shownFallbacks.add(finding);
        if (!isRepeated) {
            notice(Page.builder().notices(List.of(finding)).build());
        }
    }

    private void onRunBegan(Engine engine, Engine.Request request) {
        announce(RunSection.heading(context, engine, request));
        runName = Optional.of(request.options().isQuietRun() ? "quiet run" : "official run");
        showPhaseOfRun("starting");
    }

    /** Names an exceeded limit at once. The search that follows can take long for a node that sends many messages. */
    private void onVerdict(RunResult run) {
        Optional<String> limit = run.describeExceededLimit();
        if (limit.isPresent()) {
            boolean searchFollows = plan.hasStep(Step.Kind.SEARCH) && run.limitStop().isEmpty();
            Optional<String> line =
                    searchFollows
                            ? Optional.of(limit.get() + " The search for wrong answers goes on.")
                            : Optional.empty();
            updates.accept(
                    new TestUpdate.EarlyFailure(line, Page.builder().line(Tone.BAD, "✗ " + limit.get()).build()));
        }
        updateVerdictSoFar(run);
        showStatus("");
    }

    private void onRunEnded(TestEvent.RunEnded ended) {
        RunReport report = ended.report();
        RunResult run = report.run();
        lastRun = Optional.of(ended);
        TestOptions repeating = ended.engine().isRepeatable() ? run.test() : run.test().reset(TestOption.SEED);
        rememberIfFailed(run, ended.engine().name(), repeating);

        if (run.cause().isOnlyLimits()) {
            Page profile = new RunSection(context, report).errors(report.findings(), Extent.USUAL);
            updates.accept(new TestUpdate.EarlyFailure(Optional.empty(), profile));
        }
        if (run.ending() == Status.REFUSED) {
            notice(
                    Page.builder()
                            .line("The installed Maelstrom refuses this test; --engine sim has all faults.")
                            .build());
        }
    }

    /** Shows the failure at once, because shrinking can take long. {@code --shrink} and {@code why} have shown it. */
    private void onShrinkingBegan(RunResult original) {
        rememberIfFailed(original, SIMULATOR, original.test());
        if (!plan.spec().asksForShrink()) {
            updates.accept(new TestUpdate.FailureFound(describeBeforeShrinking(original)));
        } else if (plan.request().isLogged()) {
            Block verdict = RunSection.verdict(original.cause(), List.of("the lines below are from a smaller run"));
            notice(Page.builder().gap().add(verdict).build());
        }
    }

    private Page describeBeforeShrinking(RunResult failed) {
        Page.Builder page = Page.builder().gap();
        page.add(new Block.Prose(Tone.BAD, "✗ " + headlineOf(failed), HEADLINE_INDENT));
        try {
            page.add(new FailureCommand(context, plan.spec()).lineFor(failed));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page.line("Shrinking this run for its trace …").build();
    }

    /** Returns the first sentence about a failure, from the run's history alone. */
    private static String headlineOf(RunResult failed) {
        if (failed.failure().isPresent()) {
            NodeFailure broken = failed.failure().get();
            return Printable.text("Node " + broken.node() + " " + broken.firstClause() + ".");
        }
        List<Explanation> errors = RunExplainer.explainViolations(failed).errors();
        return errors.isEmpty() ? describeFailure(failed) : Printable.text(errors.getFirst().title());
    }

    /** Tells the user about a run that the result will not show, and why another one follows. */
    private void onRestart(TestEvent.Restart restart) {
        Page.Builder page = Page.builder();
        switch (restart) {
            case REPETITION -> page.fact("Passed", describeLastRun());
            case INCONCLUSIVE -> {
                page.fact("Not counted", describeLastRun());
                lastRun.orElseThrow()
                        .report()
                        .findings()
                        .with(Finding.Kind.UNTESTED)
                        .forEach(why -> page.note(why.title()));
            }
            case REAL_TIME -> {
                RunReport report = lastRun.orElseThrow().report();
                page.add(new RunSection(context, report).errors(report.findings(), Extent.USUAL));
                page.gap().line("This run is unsupported by the simulator. The test restarts in real time.").gap();
            }
            case PROCESSES -> page.gap().line("The test restarts: its in-process runs do not count.").gap();
            case SERIAL -> {
                String why = "A run failed only in parallel with another one: do the nodes use a fixed file or port?";
                page.gap().line(why + " The search restarts with one run at a time.").gap();
            }
        }
        notice(page.build());
        verdictSoFar = NOTHING_KNOWN;
        failure = Optional.empty();
    }

    /** Returns the folder of the last run, with its seed if it was simulated, and with its warnings. */
    private String describeLastRun() {
        RunReport report = lastRun.orElseThrow().report();
        String seed =
                lastRun.get().engine().isRepeatable()
                        ? " (--seed " + SeedText.of(report.run().test().seed()) + ")"
                        : "";
        String warning = report.findings().warning();
        String remark = warning.isEmpty() ? "" : ", with a warning: " + Printable.text(warning);
        return context.shown(report.folder()) + seed + remark;
    }

    /** Shows the heading of a run, unless the result will have it. */
    private void announce(Page heading) {
        if (ResultPage.announcesRuns(plan)) {
            notice(heading);
        }
    }

    private void notice(Page page) {
        updates.accept(new TestUpdate.Notice(page));
        lastStatus = Optional.empty(); // a console removes its status line to print the notice
    }

    // ---- the status line ----

    /** Takes in the verdict on a run. A pass never undoes an earlier failure. */
    private void updateVerdictSoFar(RunResult run) {
        boolean isOfficialPass = run.ending() == Status.VALID && !run.test().isQuietRun();
        if (hasFailed(run)) {
            verdictSoFar = run.cause().isOnlyLimits() ? LIMIT_EXCEEDED : RUN_HAS_FAILED;
        } else if (isOfficialPass && verdictSoFar.equals(NOTHING_KNOWN)) {
            verdictSoFar = OFFICIAL_RUN_PASSES;
        }
    }

    /** Whether a run shows a bug. If the simulator gave up, nothing is known. */
    private static boolean hasFailed(RunResult run) {
        return run.ending().isFailure() && !run.simulatorGaveUp();
    }

    private void showPhaseOfRun(String phase) {
        if (!plan.request().isLogged()) { // the logs would overwrite the status line
            showStatus(runName.isPresent() ? runName.get() + "; " + phase : phase);
        }
    }

    private void showShrinking(TestEvent.Shrinking event) {
        String operations = Nouns.count(event.operations(), "operation");
        String failed = describeFailure(event.original()) + "; ";
        send(new TestUpdate.StatusText(failed, "shrinking (%s left, run %d)".formatted(operations, event.runs())));
    }

    private void showStatus(String activity) {
        send(new TestUpdate.StatusText(verdictSoFar, activity));
    }

    private void send(TestUpdate.StatusText status) {
        if (!lastStatus.equals(Optional.of(status))) {
            lastStatus = Optional.of(status);
            updates.accept(status);
        }
    }

    /** Returns what is wrong with a run, in a few words such as {@code a value lost} or {@code n1 has crashed}. */
    private static String describeFailure(RunResult failed) {
        Optional<NodeFailure> nodeFailure = failed.failure();
        String description = nodeFailure.isPresent() ? describeNode(nodeFailure.get()) : describeCause(failed);
        return Printable.text(description);
    }

    /** Returns the run's first anomaly in words, or its verdict if it has no anomaly. */
    private static String describeCause(RunResult failed) {
        List<String> anomalies = failed.cause().anomalies();
        return anomalies.isEmpty() ? failed.cause().toString() : Anomaly.named(anomalies.getFirst()).plainDescription();
    }

    private static String describeNode(NodeFailure failure) {
        String whatHappened =
                switch (failure.kind()) {
                    case CRASH -> " has crashed";
                    case LOOP, STUCK -> " hangs";
                    case STORM, TIMER_LEAK, MESSAGE_GROWTH, OVERLOAD -> " exceeds the work budget";
                    case PROTOCOL, NOT_SIMULATABLE -> " has aborted the test";
                };
        return failure.node() + whatHappened;
    }

    // ---- signals ----

    private void rememberIfFailed(RunResult run, String engine, TestOptions options) {
        if (hasFailed(run)) {
            failure = Optional.of(new Failure(run, engine, options, Optional.empty()));
            updateVerdictSoFar(run);
        }
    }

    /**
     * Shows what was found before a signal ended the test. No node can run after the signal, so there can be no replay.
     * A failure therefore has the checker's proof and the command that repeats it, but no trace.
     */
    private synchronized void interrupt(Consumer<Optional<TestResult>> onSignal) {
        isInterrupted = true;
        onSignal.accept(failure.map(this::resultOf));

        Page.Builder page = Page.builder();
        if (failure.isEmpty()) {
            notice(page.line("Interrupted. The nodes have been killed; there is no verdict.").build());
            return;
        }
        Failure known = failure.get();
        page.line("Interrupted. The nodes have been killed, but a run had already failed.");

        RunResult smallest = known.smallestRun();
        if (known.smallest.isPresent()) {
            ShrinkResult soFar = known.smallest.get().soFar();
            page.add(CounterexampleSection.sizes(soFar));
            if (soFar.operationsAfter() <= MAX_SCENARIO_OPERATIONS) {
                page.add(CounterexampleSection.scenario(new Scenario("", soFar.after(), plan.spec().args(), "")));
            }
        }

        if (smallest.failure().isPresent()) {
            page.gap().line(Tone.BAD, "✗ " + describeInFull(smallest.failure().get()));
        } else {
            page.problems(RunExplainer.explainViolations(smallest), Extent.UNABRIDGED);
        }
        boolean isScenario = known.options.hasPlan();
        if (!isScenario) {
            page.gap().verbatim("Repeat", plan.spec().commandFor(known.options));
        }
        notice(page.build());
    }

    /** Returns the failure that {@link #interrupt} prints, as the result of the test. */
    private TestResult resultOf(Failure known) {
        RunResult run = known.smallestRun();
        Explanations errors =
                run.failure().isPresent() ? explain(run.failure().get()) : RunExplainer.explainViolations(run);
        Duration time = Duration.ofNanos(System.nanoTime() - beginNanos);
        return new TestResult(plan.spec().name(), plan.spec().bin(), known.engine, run.ending(), errors, time);
    }

    /** Explains why a node has aborted a run, without the log and the source lines, which need a stored run. */
    private static Explanations explain(NodeFailure broken) {
        List<String> text = describeInFull(broken).lines().toList();
        Explanation.Sentences sentences = Explanation.Sentences.of(describeNode(broken), text, List.of());
        return new Explanations(List.of(Explanation.of(broken.toFinding(), sentences)));
    }

    private static String describeInFull(NodeFailure broken) {
        return "Node " + broken.node() + " " + Printable.lines(broken.reason());
    }

    /** Removes the status line. After a signal this never returns, because the result of the test means nothing. */
    @Override
    public void close() {
        on(new TestEvent.Idle());
        signalHandler.ifPresent(ShutdownHook::close);
        ShutdownHook.haltIfEnding();
    }
}
