package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.base.os.ShutdownHook;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import bench.check.Status;
import bench.check.Verdict;
import bench.engine.Engine.Request;
import bench.history.History;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.node.NodeDisks;
import bench.node.NodeFailure;
import bench.report.FinishedRun;
import bench.report.StoredRun;
import bench.report.console.Console;
import bench.report.console.Summary;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.report.explain.log.LastWords;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.run.storage.RunLogs.LogLimit;
import bench.run.storage.RunLogs.NetLog;
import bench.run.storage.RunLogs.NodeLogs;
import bench.run.storage.Store.StoredCommand;
import bench.run.storage.Store;

/** Runs a test on the embedded bench, from an empty store to the verdict. The engine decides how the nodes run. */
final class EmbeddedRun {

    private final Request request;
    private final TestOptions options;
    private final Engine engine;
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

    EmbeddedRun(Context context, Request request, Engine engine) {
        Context untilInterrupted = context.printingTo(Console.untilInterrupted(context.out()));
        this.request = request;
        this.options = request.options();
        this.engine = engine;
        this.store = Store.create(context.absoluteFolder(), options.workload());
        this.recording = new Recording(store.journal());
        this.terminal = context;
        this.out = untilInterrupted.out();
        this.console = new Console(untilInterrupted);
        this.summary = new Summary(untilInterrupted);
    }

    /** Runs the test. It can be called only once. */
    Engine.Result run(Runner runner) throws IOException {
        try (out; recording) {
            TestRun.Outcome outcome = play(runner);
            try (ShutdownHook _ = ShutdownHook.of(recording::close)) { // Ctrl-C may come right after the verdict
                return judge(outcome);
            }
        }
    }

    private TestRun.Outcome play(Runner runner) throws IOException {
        Request.Prints prints = request.prints();
        try (NodeLogs logs = new NodeLogs(store, prints.stderr() ? out : null);
                NodeDisks disks = NodeDisks.in(store.folder())) {
            List<Journal> listeners = new ArrayList<>(List.of(recording, logs));
            if (prints.netSend() || prints.netRecv()) {
                listeners.add(new NetLog(out, prints.netSend(), prints.netRecv()));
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
        try (WaitNotice _ = WaitNotice.of(terminal.err(), "checking the history")) {
            result = RunResult.of(options, outcome);
            stories = explainer.await();
        }
        if (outcome.broken() != null) {
            String log = LastWords.end(Store.nodeLog(store.folder(), outcome.broken().node()));
            Story story = withSource(stories.tell(outcome.broken(), LastWords.of(log)), outcome.broken());
            FinishedRun run = new FinishedRun(options.workload(), test, EdnMap.NONE, List.of(story));
            report(run, stories);
            console.broken(outcome, story, log, stories.faults(), store.folder(), request.file());
            store.trouble().ifPresent(summary::note);
            return new Engine.Result(Status.BROKEN, Optional.of(run), Optional.of(store.folder()), Optional.of(result),
                    outcome.broken().isSimulators(), "", Optional.empty());
        }
        Map<String, Verdict> verdicts = result.verdicts();
        EdnMap results = Judge.results(verdicts, outcome.advice());
        String warning = Judge.overall(verdicts) == Status.VALID ? outcome.warning() : "";
        if (!warning.isEmpty()) {
            results = results.with(FinishedRun.WARNING, warning);
        }
        store.writeResults(results, Summary.lastWord(Judge.overall(verdicts)));
        console.endLine();
        Optional<String> trouble = store.trouble();
        trouble.ifPresent(summary::note);
        Stories.incompleteness(recording).map(Story::title).ifPresent(summary::note);
        List<Story> violations = stories.tell(verdicts);
        List<Story> all = withSource(violations, stories.tell(outcome.advice()), outcome.history());
        FinishedRun run = new FinishedRun(options.workload(), test, results, all.subList(0, violations.size()));
        summary.print(result, new Summary.Findings(run, stories, all.subList(violations.size(), all.size()),
                stories.mistakes(), store.folder()), request.prints().goesOn());
        out.close(); // from now on, an interrupted run has a verdict
        report(run, stories); // last, so that the verdict does not wait for it
        if (trouble.isEmpty()) {
            store.trouble().ifPresent(new Summary(terminal)::note);
        }
        return new Engine.Result(run.ending(), Optional.of(run), Optional.of(store.folder()), Optional.of(result),
                false, warning, Optional.empty());
    }

    /** Does all that needs no verdict, while the checkers run on another thread. */
    private Stories prepareOutput(TestRun.Outcome outcome) throws IOException {
        BackgroundTask<?> remarks = BackgroundTask.start(() -> List.of(outcome.advice(), outcome.notes()));
        store.writeHistory(outcome.history());
        Stories stories = new Stories(options.workload(), outcome.history(), recording::replay);
        remarks.await();
        return stories;
    }

    /** Adds source lines to explanations and advice. A valid run is replayed only if it left requests unanswered. */
    private List<Story> withSource(List<Story> violations, List<Story> advice, History history) {
        List<Story> all = Stream.concat(violations.stream(), advice.stream()).toList();
        boolean hasUnanswered = advice.stream().flatMap(story -> story.operations().stream())
                .anyMatch(index -> history.ops().get(index).error() instanceof OpError.Timeout);
        if (!(engine instanceof Engines.SimEngine sim) || violations.isEmpty() && !hasUnanswered) {
            return all;
        }
        SourceLocator.Located located = new SourceLocator(sim, request).locate(all, recording::replay);
        located.note().ifPresent(summary::note);
        return located.stories();
    }

    /** Adds the line at which a node loops, or floods the network. */
    private Story withSource(Story story, NodeFailure broken) {
        return engine instanceof Engines.SimEngine sim
                ? new SourceLocator(sim, request).locateBroken(story, broken, recording::replay).stories().getFirst()
                : story;
    }

    /** Completes the journal, too. */
    private void report(FinishedRun run, Stories stories) {
        try (WaitNotice _ = WaitNotice.of(terminal.err(), "writing the report")) {
            recording.close();
            recording.failure().ifPresent(store::note);
            new StoredRun(store.folder()).report(terminal.installation(), run, recording, stories);
        } catch (IOException e) {
            store.note(e);
        }
    }
}
