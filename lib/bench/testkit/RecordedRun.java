package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.net.Message;
import bench.node.NodeFactory;
import bench.report.FinishedRun;
import bench.report.StoredRun;
import bench.report.console.Summary;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.Stories;
import bench.report.explain.source.SourceFiles;
import bench.report.finding.ExceptionExplainer;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.report.finding.Incident;
import bench.run.SteppedRun;
import bench.run.TestRun;
import bench.run.storage.RunLogs;
import bench.run.storage.Store;
import bench.verify.TestService;
import bench.verify.TestSpec;

/** A cluster's simulation with its events. They stay in memory, and are stored only if a test fails. */
final class RecordedRun {

    private static final String STORE_FOLDER = "junit";

    private final Context context;
    private final TestSpec spec;
    private final Queue<Entry> events = new ConcurrentLinkedQueue<>();
    private final SteppedRun steps;

    private record Entry(long nanos, Event event) {
    }

    RecordedRun(Context context, TestSpec spec, NodeFactory nodes) {
        this.context = context;
        this.spec = spec;
        Journal journal = new RunLogs.LogLimit((nanos, event) -> events.add(new Entry(nanos, event)),
                context.limits().logMegabytes());
        this.steps = new SteppedRun(spec.options(), nodes, journal, context.patience());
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
                sent.add(new SentMessage(Duration.ofNanos(nanos), send.src(), send.dest(), Json.tree(send.body())));
            }
        });
        return sent;
    }

    private void replay(Journal journal) {
        events.forEach(entry -> journal.record(entry.nanos, entry.event));
    }

    /** Stores the run as a failure. Returns a text that names the nodes' mistakes and the report. */
    String report(String failure) throws IOException {
        TestRun.Outcome outcome = steps.outcome();
        Stories stories = new Stories(STORE_FOLDER, outcome.history(), this::replay);
        List<Finding> mistakes = mistakes(outcome, stories);
        Findings findings = Findings.of(Finding.error(Finding.Kind.VIOLATION, failure)).and(mistakes);
        EdnMap results = EdnMap.NONE.with("valid?", false);
        Store store = Store.create(context.absoluteFolder(), STORE_FOLDER);
        Recording recording = new Recording(store.journal());
        try (recording; RunLogs.NodeLogs logs = new RunLogs.NodeLogs(store, null)) {
            replay(Journal.all(List.of(recording, logs)));
        }
        store.writeHistory(outcome.history());
        store.writeResults(results, Summary.lastWord(Status.INVALID));
        new StoredRun(store.folder()).report(context.installation(), new FinishedRun(STORE_FOLDER, results, findings),
                recording, stories);
        List<String> lines = new ArrayList<>();
        for (Finding mistake : mistakes) {
            lines.addAll(mistake.evidence().text());
            mistake.location().map(SourceExcerpt::text).ifPresent(lines::add);
        }
        lines.add("Report: " + context.shown(store.folder().resolve("report.html")));
        return String.join("\n", lines);
    }

    private List<Finding> mistakes(TestRun.Outcome outcome, Stories stories) {
        ExceptionExplainer exceptions = new ExceptionExplainer(spec.options(), stories.run, this::sourceFiles);
        return Stream.of(exceptions.explain(stories.run.log), Incident.ofDeafNodes(outcome.warnings()),
                Incident.ofMisconduct(outcome.misconduct())).flatMap(List::stream).map(Incident::finding).toList();
    }

    private SourceFiles sourceFiles() {
        return Request.of(spec.bin(), new TestService(context).engines().builder(), spec.args(), spec.options())
                .sourceFiles(context);
    }
}
