package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.os.BackgroundTask;
import bench.base.os.ShutdownHook;
import bench.base.term.TerminalStream;
import bench.engine.Engine.Request;
import bench.history.Journal;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.node.NodeDisks;
import bench.node.NodeFailure;
import bench.program.Program;
import bench.report.FinishedRun;
import bench.report.StoredRun;
import bench.report.console.Console;
import bench.report.console.Summary;
import bench.report.explain.Hint;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.report.explain.log.LastWords;
import bench.report.finding.Diagnosis;
import bench.report.finding.ExceptionExplainer;
import bench.report.finding.Finding;
import bench.report.finding.Finding.Kind;
import bench.report.finding.Findings;
import bench.report.finding.Incident;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;
import bench.run.storage.RunLogs.LogLimit;
import bench.run.storage.RunLogs.NetLog;
import bench.run.storage.RunLogs.NodeLogs;
import bench.run.storage.Store;
import bench.run.storage.Store.StoredCommand;

/** Runs a test on the embedded bench, from an empty store to the verdict. The engine decides how the nodes run. */
final class EmbeddedRun {

    private final Request request;
    private final TestOptions options;
    private final Engine engine;
    private final Optional<SourceLocator> locator;
    private final Optional<TemporaryFolder> scratch;
    private final Store store;
    private final Recording recording;
    /** Goes on printing after a signal. */
    private final Context terminal;
    private final TerminalStream out;
    private final Console console;
    private final Summary summary;

    /** Runs the nodes until the test ends. */
    interface Runner {
        TestRun.Outcome run(Function<String, Path> disks, Journal journal, Console console) throws IOException;
    }

    EmbeddedRun(Context context, Request request, SimEngine engine) throws IOException {
        this(context, request, engine, Optional.of(new SourceLocator(engine, request)));
    }

    /** @param locator finds source lines by replaying the run, if the engine can do that */
    EmbeddedRun(Context context, Request request, Engine engine, Optional<SourceLocator> locator) throws IOException {
        Context untilInterrupted = context.printingTo(Console.untilInterrupted(context.out()));
        this.request = request;
        this.options = request.options();
        this.engine = engine;
        this.locator = locator;
        this.scratch = request.has(RunFlag.UNSTORED) ? Optional.of(TemporaryFolder.create("gossip-glomers"))
                : Optional.empty();
        this.store = Store.create(scratch.map(TemporaryFolder::path).orElse(context.absoluteFolder()),
                options.workload());
        if (request.has(RunFlag.DISPOSABLE)) {
            store.markDisposable();
        }
        this.recording = new Recording(store.journal());
        this.terminal = context;
        this.out = untilInterrupted.out();
        this.console = new Console(untilInterrupted);
        this.summary = new Summary(untilInterrupted);
    }

    /** Runs the test. It can be called only once. */
    Engine.Result run(Runner runner) throws IOException {
        try (TemporaryFolder _ = scratch.orElse(null); out; recording) {
            TestRun.Outcome outcome = play(runner);
            try (ShutdownHook _ = ShutdownHook.of(recording::close)) { // Ctrl-C may come right after the verdict
                return judge(outcome);
            }
        }
    }

    private TestRun.Outcome play(Runner runner) throws IOException {
        boolean logsSent = request.has(RunFlag.LOG_NET_SEND);
        boolean logsReceived = request.has(RunFlag.LOG_NET_RECV);
        try (NodeLogs logs = new NodeLogs(store, request.has(RunFlag.LOG_STDERR) ? out : null);
                NodeDisks disks = NodeDisks.in(store.folder())) {
            List<Journal> listeners = new ArrayList<>(List.of(recording, logs));
            if (logsSent || logsReceived) {
                listeners.add(new NetLog(out, logsSent, logsReceived));
            }
            return runner.run(disks::of, new LogLimit(Journal.all(listeners), terminal.limits().logMegabytes()),
                    console);
        }
    }

    private Engine.Result judge(TestRun.Outcome outcome) throws IOException {
        recording.failure().ifPresent(store::note);
        BackgroundTask<Stories> explainer = BackgroundTask.start(() -> prepareOutput(outcome));
        Optional<StoredCommand> test = Optional.of(request.writeTo(store, engine));
        Stories stories;
        RunResult result;
        try (var _ = terminal.activities().begin("checking the history")) {
            result = RunResult.of(options, outcome);
            stories = explainer.await();
        }
        Optional<String> trouble = store.trouble();
        Findings findings = diagnose(result, stories).and(StoredRun.incompleteness(recording))
                .and(Stream.of(trouble.stream().toList(), outcome.notes(), StricterCheck.notes(result.reason()))
                        .flatMap(List::stream).map(Finding::note).toList());
        if (scratch.isPresent()) {
            return new Engine.Result(result.reason().ending(), Optional.empty(), Optional.empty(), Optional.of(result),
                    result.gaveUp(), findings, Optional.empty());
        }
        FinishedRun run = new FinishedRun(options.workload(), test, storeResults(result, findings), findings);
        console.endLine();
        summary.print(result, new Summary.Shown(run, stories, stories.run.log, store.folder()));
        out.close(); // from now on, an interrupted run has a verdict
        report(run, stories); // last, so that the verdict does not wait for it
        if (trouble.isEmpty()) {
            store.trouble().ifPresent(new Summary(terminal)::note);
        }
        return new Engine.Result(result.reason().ending(), Optional.of(run), Optional.of(store.folder()),
                Optional.of(result), result.gaveUp(), findings, Optional.empty());
    }

    private Findings diagnose(RunResult result, Stories stories) {
        TestRun.Outcome outcome = result.outcome();
        Diagnosis diagnosis = new Diagnosis(options, stories, Stream.of(
                new ExceptionExplainer(options, stories.run, () -> request.sourceFiles(terminal))
                        .explain(stories.run.log),
                Incident.ofDeafNodes(outcome.warnings()), Incident.ofMisconduct(outcome.misconduct()))
                .flatMap(List::stream).toList());
        if (outcome.broken() == null) {
            return withSource(diagnosis.ofChecked(result.verdicts(), outcome.advice()));
        }
        String log = LastWords.end(Store.nodeLog(store.folder(), outcome.broken().node()));
        Story story = withSource(stories.tell(outcome.broken(), LastWords.of(log)), outcome.broken());
        return diagnosis.ofBroken(outcome.broken(), Program.whyNotHere(request.file(), terminal)
                .map(why -> story.withHint(Hint.of(List.of(why)))).orElse(story));
    }

    /** Writes {@code results.edn}, which a broken run does not have, and returns its content. */
    private EdnMap storeResults(RunResult result, Findings findings) throws IOException {
        if (result.verdicts().isEmpty()) {
            return EdnMap.NONE;
        }
        EdnMap results = Judge.results(result.verdicts(), result.outcome().advice());
        if (result.reason().isValid() && !findings.warning().isEmpty()) {
            results = results.with(FinishedRun.WARNING, findings.warning());
        }
        store.writeResults(results, Summary.lastWord(result.reason().ending()));
        return results;
    }

    /** Does all that needs no verdict, while the checkers run on another thread. */
    private Stories prepareOutput(TestRun.Outcome outcome) throws IOException {
        BackgroundTask<?> remarks = BackgroundTask.start(() -> List.of(outcome.advice(), outcome.notes()));
        store.writeHistory(outcome.history());
        Stories stories = new Stories(options.workload(), outcome.history(), recording::replay);
        remarks.await();
        return stories;
    }

    /** Adds the source lines that take a replay to find. */
    private Findings withSource(Findings findings) {
        List<Finding> wanted = findings.problems().stream()
                .filter(each -> Set.of(Kind.DEAF_NODE, Kind.HANG, Kind.VIOLATION).contains(each.kind())).toList();
        if (locator.isEmpty() || wanted.isEmpty()) {
            return findings;
        }
        SourceLocator.Located located = locator.get()
                .locate(wanted.stream().map(Finding::evidence).toList(), recording::replay);
        boolean hasLine = findings.problems().getFirst().location().isPresent();
        return new Findings(findings.ranked().stream().map(each ->
                wanted.contains(each) ? each.with(located.stories().get(wanted.indexOf(each))) : each).toList())
                .and(located.note().filter(_ -> !hasLine).map(Finding::note).stream().toList());
    }

    /** Adds the line at which a node loops, or floods the network. */
    private Story withSource(Story story, NodeFailure broken) {
        return locator.map(each -> each.locateBroken(story, broken, recording::replay).stories().getFirst())
                .orElse(story);
    }

    /** Completes the journal, too. */
    private void report(FinishedRun run, Stories stories) {
        try (var _ = terminal.activities().begin("writing the report")) {
            recording.close();
            recording.failure().ifPresent(store::note);
            new StoredRun(store.folder()).report(terminal.installation(), run, recording, stories);
        } catch (IOException e) {
            store.note(e);
        }
    }
}
