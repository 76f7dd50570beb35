package bench.report;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.os.BackgroundTask;
import bench.check.KeyAccess;
import bench.check.Stats;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.Engine.Request;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.history.format.EdnMap;
import bench.program.Program;
import bench.report.cost.Profile;
import bench.report.cost.Sample;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.report.explain.source.SourceFiles;
import bench.run.TestOptions;
import bench.run.result.Judge;
import bench.run.result.RaftCheck;
import bench.run.result.RunResult;

/**
 * What the user is shown of a run that has just ended: its findings in sentences, and what it has cost. A report also
 * writes these into the run's folder.
 *
 * @param explainer has read the run's journal, and can make further traces from it
 * @param level     the level whose official run this is; empty for any other run
 * @param profile   where the messages and the time went; it is computed when it is first needed
 * @param passTrace the trace of a short scenario that has passed; empty for any other run
 */
public record RunReport(
        RunResult run,
        RunExplainer explainer,
        Explanations findings,
        Optional<String> level,
        Supplier<Profile> profile,
        Optional<Explanation> passTrace) {

    /** The field of {@code results.edn} that lists the warnings of a valid run. */
    public static final String WARNING = "warning";

    /** Stands in for the journal of a run that has none: it replays no events. */
    private static final Consumer<Journal> NO_JOURNAL = _ -> {};

    /** Returns the report of a run that an engine has made for this request. */
    public static RunReport of(RunResult run, Request request, Context context) throws IOException {
        // The checks that only give advice run on another thread while this one reads the journal.
        BackgroundTask<?> advice = BackgroundTask.start(run::advice);
        RunExplainer explainer = readJournalAndLogs(run);
        advice.await();

        List<Finding> findings = new Diagnosis(run, explainer).collectFindings();
        Supplier<SourceFiles> sources = new Lazy<>(() -> SourceFiles.of(request, context));
        FindingRenderer renderer = new FindingRenderer(run, explainer, request::program, sources, context);
        return create(run, explainer, renderer.render(findings));
    }

    /**
     * Returns a report of only the incidents, such as logged exceptions, for a run that no checker can judge, as in a
     * user's JUnit test.
     */
    public static RunReport ofIncidents(
            RunResult run, RunExplainer explainer, Supplier<Program> program, Context context) {
        List<Finding> incidents = new Diagnosis(run, explainer).collectIncidents();
        Supplier<SourceFiles> sources = new Lazy<>(() -> SourceFiles.of(program.get(), context));
        FindingRenderer renderer = new FindingRenderer(run, explainer, program, sources, context);
        return create(run, explainer, renderer.render(incidents));
    }

    /** Explains the violations of a run that is not stored. Without its journal, they have no trace. */
    public static Explanations explainViolations(RunResult run) {
        boolean isScenario = false;
        RunExplainer explainer =
                new RunExplainer(new Run(run.history(), run.test().newWorkload()::accesses, NO_JOURNAL, isScenario));

        boolean getsTrace = false;
        List<Explanation> explained = new ArrayList<>();
        for (Finding violation : explainer.findings(run.cause().shownBy(run.verdicts()))) {
            explained.add(FindingRenderer.explainViolation(run, explainer, violation, getsTrace));
        }
        return new Explanations(explained);
    }

    private static RunExplainer readJournalAndLogs(RunResult run) throws IOException {
        TestOptions options = run.test();
        Consumer<Journal> journal = hasJournal(run) ? run.store().orElseThrow().recording()::replay : NO_JOURNAL;
        KeyAccess.Reader accesses = options.newWorkload()::accesses;
        Run recorded =
                run.limitStop().isPresent()
                        ? Run.stoppedAtLimit(run.history(), accesses, journal)
                        : new Run(run.history(), accesses, journal, options.hasPlan());
        List<String> raftNodes = RaftCheck.couldReadMessages(run) ? options.settings().nodes() : List.of();

        // The journal of upstream Maelstrom lacks the nodes' logs, so they are read from their files.
        if (run.upstream().isPresent() && run.store().isPresent()) {
            recorded.log.readFiles(run.store().get().folder(), options.settings().nodes());
        }
        return new RunExplainer(recorded, raftNodes);
    }

    private static RunReport create(RunResult run, RunExplainer explainer, Explanations findings) {
        Supplier<Profile> profile = new Lazy<>(() -> explainer.run.profiler().profile(Sample.NONE));
        return new RunReport(run, explainer, findings, Optional.empty(), profile, Optional.empty());
    }

    /** Whether a run has left a journal. Upstream Maelstrom leaves none if a test breaks. */
    public static boolean hasJournal(RunResult run) {
        return run.upstream().isEmpty() || !run.verdicts().isEmpty();
    }

    /** Returns the last line of a test's output, in upstream Maelstrom's words as far as it has any. */
    public static String closingLine(Status ending) {
        return switch (ending) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case REFUSED, BROKEN -> "A test broke.";
        };
    }

    /** Returns the folder in which the run is stored. */
    public Path folder() {
        return run.store().orElseThrow().folder();
    }

    /** Whether a stale read of a key-value store accounts for the failure. */
    public boolean failsByStaleRead() {
        return findings.errors().stream()
                .anyMatch(error -> error.finding().detail() instanceof ViolationDetail detail && detail.isStaleRead());
    }

    /** Whether the run fails by its traffic or latency, and not by an answer. The profile then explains the failure. */
    public boolean failsByCost() {
        if (run.failure().isPresent()) {
            return run.failure().get().isExcessiveTraffic();
        }
        List<Explanation> errors = findings.errors();
        return !errors.isEmpty() && errors.getFirst().finding().code().equals(Judge.LIMITS);
    }

    /**
     * Returns this report of a shrunk run without the findings that only the shrinking has caused.
     *
     * <p>A shrunk run may have only one operation of some kind, which fails, so that this kind never succeeds. It may
     * also leave a checker too little to judge. Such findings are dropped, unless the original run has them, too, or no
     * other error would remain.
     */
    public RunReport withoutShrinkArtifacts(RunResult original) {
        Set<String> artifacts = new HashSet<>(Set.of(Stats.NEVER_SUCCEEDED, Violation.UNKNOWN));
        original.reason().anomalies().forEach(artifacts::remove);

        List<Explanation> genuine =
                findings.ranked().stream().filter(found -> !artifacts.contains(found.finding().code())).toList();
        Explanations remaining = new Explanations(genuine);
        Explanations shown = remaining.errors().isEmpty() ? findings : remaining;
        return with(correctNoteOnSingleNode(shown, original.test().settings().nodes().size()));
    }

    /** Replaces the note that Raft needs several nodes. It would mislead if only the shrinking has removed them. */
    private static Explanations correctNoteOnSingleNode(Explanations findings, int originalNodeCount) {
        if (originalNodeCount == 1) {
            return findings;
        }
        Finding shrunk = Finding.of(Code.SHRUNK_TO_ONE_NODE).with("count", originalNodeCount);
        List<Explanation> corrected = new ArrayList<>(findings.ranked());
        corrected.replaceAll(found -> found.finding().is(Code.RAFT_ON_ONE_NODE) ? FindingText.of(shrunk) : found);
        return new Explanations(corrected);
    }

    /** Adds the trace to a finding that has become the first, because those before it were dropped. */
    public RunReport withTraceOnFirstFinding() {
        List<Explanation> ranked = new ArrayList<>(findings.ranked());
        Explanation first = ranked.getFirst();
        if (first.finding().detail() instanceof ViolationDetail) {
            boolean getsTrace = true; // the text of a violation is different beside a trace
            first = FindingRenderer.explainViolation(run, explainer, first.finding(), getsTrace);
        }
        ranked.set(0, FindingRenderer.withTraceIfUseful(explainer, first));
        return with(new Explanations(ranked));
    }

    public RunReport with(Explanations newFindings) {
        return new RunReport(run, explainer, newFindings, level, profile, passTrace);
    }

    /**
     * Replaces the findings with the ones to which a replay has added source lines. The replay may have changed the
     * trace, so their sentences are reworded to call each client what the new trace calls it.
     */
    public RunReport withReplayedFindings(Explanations replayed) {
        List<Explanation> renamed =
                replayed.ranked().stream()
                        .map(found -> explainer.withClientNamesOfTrace(found, findings.firstTrace()))
                        .toList();
        return with(new Explanations(renamed));
    }

    /** Replaces the profile. The supplier is called once, when the profile is first needed. */
    public RunReport withProfile(Supplier<Profile> newProfile) {
        return new RunReport(run, explainer, findings, level, new Lazy<>(newProfile), passTrace);
    }

    /** Sets the level whose official run this is. */
    public RunReport withLevel(Optional<String> name) {
        return new RunReport(run, explainer, findings, name, profile, passTrace);
    }

    /** Adds the trace of a scenario that has passed, unless the scenario is long, or a warning has its own trace. */
    public RunReport withTraceIfScenarioPassed() {
        boolean isValidScenario = run.test().hasPlan() && run.ending() == Status.VALID;
        if (!isValidScenario || !findings.firstTrace().steps().isEmpty()) {
            return this;
        }
        Explanation traced = explainer.trace(FindingText.of(Finding.of(Code.SCENARIO_PASSES)));
        return traced.trace().steps().isEmpty() ? this : withPassTrace(traced);
    }

    /** Sets the trace of a scenario that has passed. Its excerpts are dropped, because a pass blames no source line. */
    public RunReport withPassTrace(Explanation traced) {
        return new RunReport(run, explainer, findings, level, profile, Optional.of(traced.withSource(List.of())));
    }

    /** Returns the content of {@code results.edn}, which is empty if a node has aborted the run. */
    public EdnMap results() {
        if (run.failure().isPresent()) {
            return EdnMap.NONE;
        }
        boolean isUpstream = run.upstream().isPresent();
        EdnMap results = isUpstream ? run.upstream().get().results() : Judge.results(run.verdicts(), run.advice());

        boolean isValidWithWarning = Status.of(results) == Status.VALID && !findings.warning().isEmpty();
        return isValidWithWarning ? results.with(WARNING, findings.warning()) : results;
    }

    /** Writes the verdict into the run's folder. Returns this report with notes on what could not be stored. */
    public RunReport storeResults() throws IOException {
        if (!hasJournal(run)) {
            return this;
        }
        List<Finding> notes = new RunReportWriter(this).writeResults();
        return with(findings.mergedWith(Explanations.of(notes)));
    }

    /**
     * Writes the profile, the explanations and the web page into the run's folder.
     *
     * @return a note if writing fails. If an earlier file of the run could not be written either, the result is empty,
     *     because {@link #storeResults} has made such a note already
     */
    public Optional<Finding> storeHtmlReport(Context.Installation bench) {
        if (!hasJournal(run)) {
            return Optional.empty();
        }
        return new RunReportWriter(this).writeHtmlReport(bench);
    }
}
