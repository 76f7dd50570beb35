package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.text.Printable;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessFallback;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.net.Message;
import bench.net.ReplyLinker;
import bench.node.NodeFailure;
import bench.program.BinParser;
import bench.report.RunExplainer;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationFindings;
import bench.report.explain.source.SourceFiles;
import bench.report.explain.source.SourceLocator;
import bench.run.simulation.SteppedRun;
import bench.run.storage.LogLimit;
import bench.run.storage.NodeLogs;
import bench.run.storage.Store;
import bench.verify.TestSpec;

/**
 * The simulation behind one {@link Cluster}, with a record of all its events. The events stay in memory. Only if the
 * JUnit test fails are they written to {@code store/}, together with a trace and an HTML report.
 *
 * <p>This class also reports <i>node errors</i>: what a node did wrong apart from its answers, such as a failed
 * {@code assert} or a malformed message.
 */
final class ClusterRun {

    private static final String PROCESSES_ADVICE =
            "To run the nodes as separate processes, add asProcesses() before the cluster's start().";

    private final Context context;
    private final TestSpec spec;
    private final Optional<Function<Run, SourceLocator>> newLocator;
    private final Queue<TimedEvent> events = new ConcurrentLinkedQueue<>();
    private final SteppedRun steps;

    /** The code and the time of each node error that {@link #checkNodes} has already reported. */
    private final Set<List<Object>> reportedErrors = new HashSet<>();

    private record TimedEvent(long nanos, Event event) {}

    /**
     * Sets up the simulation, but does not start the nodes.
     *
     * @param player supplies the nodes
     * @param newLocator makes the object that finds the source lines for a trace; empty if traces go without them
     */
    ClusterRun(
            Context context,
            TestSpec spec,
            Player player,
            Optional<Function<Run, SourceLocator>> newLocator,
            List<Invariant> invariants) {
        this.context = context;
        this.spec = spec;
        this.newLocator = newLocator;

        Journal inMemory = (nanos, event) -> events.add(new TimedEvent(nanos, event));
        Journal journal = new LogLimit(new ReplyLinker(inMemory), context.limits().logMegabytes());
        this.steps =
                new SteppedRun(
                        spec.options(),
                        player.nodes(),
                        journal,
                        context.stuckTimeout(),
                        Invariant.conditions(invariants),
                        failure -> adviceOn(failure, player));
    }

    /**
     * Names the setting for processes, if a command would repeat this run with processes. A cluster cannot do that by
     * itself, because only its test knows the steps of the run.
     */
    private static Optional<String> adviceOn(NodeFailure failure, Player player) {
        boolean needsProcesses = player.fallback().isPresent() && ProcessFallback.mayAvoid(failure);
        return needsProcesses ? Optional.of(PROCESSES_ADVICE) : Optional.empty();
    }

    SteppedRun steps() {
        return steps;
    }

    List<String> nodes() {
        return spec.options().settings().nodes();
    }

    /** Returns what nodes and services have sent to each other so far. */
    List<SentMessage> serverMessages() {
        List<SentMessage> sent = new ArrayList<>();
        for (TimedEvent timed : events) {
            if (timed.event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
                sent.add(SentMessage.of(timed.nanos, send));
            }
        }
        return sent;
    }

    /** Passes all events so far to a journal, in their order. No node runs again. */
    private void replay(Journal journal) {
        events.forEach(timed -> journal.record(timed.nanos, timed.event));
    }

    /**
     * Throws if an {@code assert} in a node has failed. Other node errors are printed as warnings, because a test may
     * provoke them on purpose. Each error is reported only once, however often this method is called.
     */
    void checkNodes() {
        for (Explanation error : nodeErrors(readRun()).problems()) {
            Finding finding = error.finding();
            boolean isNew = reportedErrors.add(List.of(finding.code(), finding.nanos()));
            if (!isNew) {
                continue;
            }
            if (finding.is(Code.FAILED_ASSERTION)) {
                throw new AssertionError(textOf(error));
            }
            context.out().println("Warning: " + textOf(error));
        }
    }

    private Run readRun() {
        return new Run(steps.result().history(), this::replay);
    }

    private Explanations nodeErrors(Run run) {
        Supplier<SourceFiles> sources = new Lazy<>(() -> SourceFiles.of(BinParser.parse(spec.bin(), context), context));
        return RunExplainer.explainIncidents(steps.result(), run, sources);
    }

    /**
     * Stores the run of a failed test. Returns the text to show with the failure: the node errors, a trace, and the
     * path of the HTML report.
     *
     * @param failure the name of the test, and the message with which it failed
     */
    String report(String failure) throws IOException {
        Run run = readRun();
        Explanations nodeErrors = nodeErrors(run);
        Optional<SourceLocator> locator = newLocator.map(make -> make.apply(run));
        RunExplainer.Traced explained = RunExplainer.explainAlone(cause(failure, run), run, List.of(), locator);
        Explanation traced = explained.explanation();
        Explanations otherFindings = nodeErrors.mergedWith(Explanations.of(explained.note().stream().toList()));

        Path folder = store(run, new Explanations(List.of(traced)).mergedWith(otherFindings));

        String findingsText = textNotIn(failure, otherFindings);
        String reportLine = "Report: " + context.shown(folder.resolve(Store.REPORT));
        if (traced.trace().steps().isEmpty()) {
            return findingsText + reportLine;
        }
        String heading = steps.brokenInvariant().isPresent() ? "Up to that step:" : "Up to the last request:";
        return TraceMessage.of(failure, findingsText + heading, traced, folder, context) + "\n" + reportLine;
    }

    /** Returns what the trace leads up to: the step that broke an invariant, or else the test's last request. */
    private Finding cause(String failure, Run run) {
        if (steps.brokenInvariant().isPresent()) {
            Violation violation = steps.brokenInvariant().get();
            Verdict verdict = Verdict.of(Map.of(), List.of(violation));
            return new ViolationFindings(run, Map.of(violation.anomaly(), verdict)).create().getFirst();
        }

        List<Op> requests = run.history.invocations().toList();
        List<Integer> lastRequest = requests.isEmpty() ? List.of() : List.of(requests.getLast().index());
        return Finding.of(Code.FAILED_TEST).with("reason", failure).withEvidence(lastRequest, List.of());
    }

    /** Writes the run's journal, logs, history, results and HTML report to a new folder, and returns that folder. */
    private Path store(Run run, Explanations findings) throws IOException {
        Store store = Store.create(context.absoluteFolder(), StoredRun.JUNIT_FOLDER);
        try (Recording recording = store.recording();
                NodeLogs logs = new NodeLogs(store)) {
            run.index.replay(Journal.all(List.of(recording, logs)));
        }

        EdnMap results = EdnMap.NONE.with("valid?", false);
        store.writeHistory(run.history);
        store.writeResults(results, RunReport.closingLine(Status.INVALID));

        StoredRun stored = new StoredRun(store.folder());
        stored.report(context.installation(), results, findings, store.recording(), run);
        return store.folder();
    }

    /** Returns the text of the findings that the failure's message does not already contain, each with a newline. */
    private static String textNotIn(String failure, Explanations findings) {
        return findings.ranked().stream()
                .map(ClusterRun::textOf)
                .filter(text -> !failure.contains(text))
                .map(text -> text + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the sentences of an explanation, followed by its source excerpts. */
    private static String textOf(Explanation explanation) {
        List<String> lines = new ArrayList<>(explanation.text());
        for (SourceExcerpt excerpt : explanation.source()) {
            lines.add(excerpt.text());
        }
        return Printable.lines(String.join("\n", lines));
    }
}
