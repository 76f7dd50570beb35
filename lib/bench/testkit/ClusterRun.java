package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.net.Message;
import bench.net.ReplyLinker;
import bench.node.NodeFactory;
import bench.program.BinParser;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.SourceLocator;
import bench.run.result.RunResult;
import bench.run.simulation.SteppedRun;
import bench.run.storage.RunLogs;
import bench.run.storage.Store;
import bench.verify.TestSpec;

/** A cluster's simulation with its events. They stay in memory, and are stored only if a test fails. */
final class ClusterRun {

    private static final String STORE_FOLDER = "junit";

    private final Context context;
    private final TestSpec spec;
    private final Optional<Function<RunExplainer, SourceLocator>> locator;
    private final Queue<Entry> events = new ConcurrentLinkedQueue<>();
    private final SteppedRun steps;
    private final Set<List<Object>> reported = new HashSet<>();

    private record Entry(long nanos, Event event) {}

    ClusterRun(
            Context context,
            TestSpec spec,
            NodeFactory nodes,
            Optional<Function<RunExplainer, SourceLocator>> locator,
            List<Invariant> invariants) {
        this.context = context;
        this.spec = spec;
        this.locator = locator;
        Journal journal =
                new RunLogs.LogLimit(
                        new ReplyLinker((nanos, event) -> events.add(new Entry(nanos, event))),
                        context.limits().logMegabytes());
        this.steps =
                new SteppedRun(spec.options(), nodes, journal, context.patience(), Invariant.conditions(invariants));
    }

    SteppedRun steps() {
        return steps;
    }

    List<String> nodes() {
        return spec.options().settings().nodes();
    }

    List<SentMessage> serverMessages() {
        List<SentMessage> sent = new ArrayList<>();
        replay((nanos, event) -> {
            if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
                sent.add(SentMessage.of(nanos, send));
            }
        });
        return sent;
    }

    private void replay(Journal journal) {
        events.forEach(entry -> journal.record(entry.nanos, entry.event));
    }

    /** Stores the run as a failure. Returns a text that names the nodes' mistakes and the report. */
    String report(String failure) throws IOException {
        RunReport mistakes = mistakes();
        Explanation traced = mistakes.explainer().trace(cause(failure, mistakes));
        SourceLocator.Annotated annotated =
                locator.isEmpty()
                        ? new SourceLocator.Annotated(traced, Explanations.NONE)
                        : locator.get().apply(mistakes.explainer()).annotate(traced, this::replay);
        Explanation failed = annotated.traced();
        Explanations findings = mistakes.findings().and(annotated.notes());
        EdnMap results = EdnMap.NONE.with("valid?", false);
        Store store = Store.create(context.absoluteFolder(), STORE_FOLDER);
        try (Recording recording = store.recording();
                RunLogs.NodeLogs logs = new RunLogs.NodeLogs(store)) {
            replay(Journal.all(List.of(recording, logs)));
        }
        store.writeHistory(mistakes.run().history());
        store.writeResults(results, RunReport.closingLine(Status.INVALID));
        new StoredRun(store.folder())
                .report(
                        context.installation(),
                        results,
                        new Explanations(List.of(failed)).and(findings),
                        store.recording(),
                        mistakes.explainer());
        String head =
                findings.ranked().stream()
                        .map(ClusterRun::text)
                        .filter(text -> !failure.contains(text))
                        .map(text -> text + "\n")
                        .collect(Collectors.joining());
        String heading = steps.brokenInvariant().isPresent() ? "Up to that step:" : "Up to the last request:";
        return (failed.trace().steps().isEmpty()
                        ? head
                        : TraceMessage.of(failure, head + heading, failed, store.folder(), context) + "\n")
                + "Report: "
                + context.shown(store.folder().resolve("report.html"));
    }

    /** A broken invariant knows its step. Any other failure is taken to be about the last request. */
    private Explanation cause(String failure, RunReport mistakes) {
        RunExplainer explainer = mistakes.explainer();
        if (steps.brokenInvariant().orElse(null) instanceof Violation broken) {
            Map<String, Verdict> verdicts = Map.of(broken.anomaly(), Verdict.of(Map.of(), List.of(broken)));
            return explainer.explain(explainer.findings(verdicts).getFirst(), true);
        }
        return FindingText.of(Finding.of(Code.FAILED_TEST).with("reason", failure))
                .withOperations(mistakes.run().history().invocations().toList().reversed().stream().limit(1).toList());
    }

    /**
     * Throws if an assertion of a node has failed. Its other mistakes are warnings, because a test may provoke them on
     * purpose. Each is reported once.
     */
    void checkNodes() {
        for (Explanation mistake : mistakes().findings().problems()) {
            if (!reported.add(List.of(mistake.finding().code(), mistake.finding().nanos()))) {
                continue;
            }
            if (mistake.finding().is(Code.FAILED_ASSERTION)) {
                throw new AssertionError(text(mistake));
            }
            context.out().println("Warning: " + text(mistake));
        }
    }

    private RunReport mistakes() {
        RunResult run = steps.result();
        return RunReport.ofIncidents(
                run,
                new RunExplainer(new Run(run.history(), this::replay)),
                () -> BinParser.parse(spec.bin(), context),
                context);
    }

    private static String text(Explanation mistake) {
        return Printable.lines(
                Stream.concat(mistake.text().stream(), mistake.source().stream().map(SourceExcerpt::text))
                        .collect(Collectors.joining("\n")));
    }
}
