package bench.report;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.os.BackgroundTask;
import bench.check.Anomaly;
import bench.check.Stats;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.Engine.Request;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.history.format.EdnMap;
import bench.node.NodeFailure;
import bench.program.BinAdvice;
import bench.program.Program;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.report.cost.Sample;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.OldCommitNote;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.StarvationNote;
import bench.report.explain.ViolationDetail;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.log.LastWords;
import bench.report.explain.source.SourceAnnotator;
import bench.report.explain.source.SourceFiles;
import bench.run.log.HelperLine;
import bench.run.result.Judge;
import bench.run.result.RaftCheck;
import bench.run.result.RunResult;
import bench.run.storage.Store;

/**
 * What is shown of a run: its findings in sentences.
 *
 * @param explainer has read the run's journal
 * @param level     that of which this is an official run
 * @param profile   is made when it is first needed
 * @param pass      the steps of a short scenario that has passed
 */
public record RunReport(
        RunResult run,
        RunExplainer explainer,
        Explanations findings,
        Optional<String> level,
        Supplier<Profile> profile,
        Optional<Explanation> pass) {

    /** The field of {@code results.edn} that says what a valid run leaves open. */
    public static final String WARNING = "warning";

    /** Explains a run of an engine. */
    public static RunReport of(RunResult run, Request request, Context context) throws IOException {
        BackgroundTask<?> advice = BackgroundTask.start(run::advice);
        RunExplainer explainer =
                new RunExplainer(
                        new Run(
                                run.history(),
                                run.test().newWorkload()::accesses,
                                hasJournal(run) ? run.store().orElseThrow().recording()::replay : _ -> {},
                                run.test().hasPlan()),
                        RaftCheck.hasRead(run) ? run.test().settings().nodes() : List.of());
        if (run.upstream().isPresent() && run.store().isPresent()) {
            explainer.run.log.readFiles(run.store().get().folder(), run.test().settings().nodes());
        }
        advice.await();
        return render(
                run,
                explainer,
                new Diagnosis(run, explainer).findings(),
                request::program,
                new Lazy<>(() -> SourceFiles.of(request, context)),
                context);
    }

    /** Explains only what nodes did wrong beside the history, for a run that no checker can judge. */
    public static RunReport ofIncidents(
            RunResult run, RunExplainer explainer, Supplier<Program> program, Context context) {
        return render(
                run,
                explainer,
                new Diagnosis(run, explainer).incidents(),
                program,
                new Lazy<>(() -> SourceFiles.of(program.get(), context)),
                context);
    }

    /** Explains the violations of a run that is not stored. Without its journal, they have no trace. */
    public static Explanations violations(RunResult run) {
        RunExplainer explainer =
                new RunExplainer(new Run(run.history(), run.test().newWorkload()::accesses, _ -> {}, false));
        return new Explanations(
                explainer.findings(run.cause().shownBy(run.verdicts())).stream()
                        .map(finding -> explain(run, explainer, finding, false))
                        .toList());
    }

    private static Explanation explain(RunResult run, RunExplainer explainer, Finding violation, boolean getsTrace) {
        Explanation explained = explainer.explain(violation, getsTrace);
        explained = OldCommitNote.addTo(explained, explainer.run);
        explained = StarvationNote.addTo(explained, run);
        List<String> advice = Anomaly.named(violation.code()).advice(run.test().workload());
        return explained.withHint(Stream.concat(advice.stream(), explained.hint().stream()).toList());
    }

    private static RunReport render(
            RunResult run,
            RunExplainer explainer,
            List<Finding> all,
            Supplier<Program> program,
            Supplier<SourceFiles> sources,
            Context context) {
        List<Explanation> rendered = new ArrayList<>();
        for (Finding finding : all) {
            if (finding.detail() instanceof ViolationDetail) {
                rendered.add(
                        explain(
                                run,
                                explainer,
                                finding,
                                rendered.isEmpty() || all.getFirst().detail().equals(new Detail.CauseOf(finding))));
            } else if (finding.detail() instanceof NodeFailure failure) {
                Path log = Store.nodeLog(run.store().orElseThrow().folder(), finding.nodes().getFirst());
                Explanation located =
                        explainFailure(failure, explainer.run, HelperLine.withoutCodes(LastWords.end(log)), sources);
                rendered.add(
                        BinAdvice.afterCrash(program.get().file(), context)
                                .map(why -> located.withHint(List.of(why)))
                                .orElse(located));
            } else {
                List<SourceExcerpt> source =
                        finding.stack().isEmpty()
                                ? List.of()
                                : SourceAnnotator.ofLoggedStack(finding.stack(), sources.get());
                rendered.add(
                        FindingText.of(finding.withStack(source.stream().map(SourceExcerpt::frame).toList()))
                                .withSource(source));
            }
        }
        traceFirst(rendered, explainer);
        return new RunReport(
                run,
                explainer,
                new Explanations(rendered),
                Optional.empty(),
                new Lazy<>(() -> explainer.run.profiler().profile(Sample.NONE)),
                Optional.empty());
    }

    /** Points to the first frame of the user's program, however many frames of libraries lie above it. */
    private static Explanation explainFailure(NodeFailure failure, Run run, String log, Supplier<SourceFiles> sources) {
        Explanation told = CrashExplainer.tell(failure, run, LastWords.of(log));
        boolean hasExited = CrashExplainer.hasExited(failure);
        List<Frame> stack = new ArrayList<>(told.finding().stack());
        if (hasExited) {
            stack.addAll(LastWords.stack(log)); // an exception keeps only the frames that are logged next to it
        }
        if (stack.isEmpty()) {
            return told;
        }
        List<SourceExcerpt> code = SourceAnnotator.ofLoggedStack(stack, sources.get());
        Explanation located = CrashExplainer.withCode(told, code);
        return hasExited && !code.isEmpty()
                ? located.withLog(LastWords.withFrame(log, code.getFirst().frame()))
                : located;
    }

    private static void traceFirst(List<Explanation> rendered, RunExplainer explainer) {
        if (!rendered.isEmpty() && needsTrace(rendered.getFirst().finding())) {
            rendered.set(0, explainer.trace(rendered.getFirst()));
        }
    }

    /** Adds the trace to a finding that has become the leading one. */
    public RunReport withTrace() {
        List<Explanation> rendered = new ArrayList<>(findings.ranked());
        if (rendered.getFirst().finding().detail() instanceof ViolationDetail) {
            rendered.set(0, explain(run, explainer, rendered.getFirst().finding(), true));
        }
        traceFirst(rendered, explainer);
        return with(new Explanations(rendered));
    }

    /** A misuse has no steps of its own. Other warnings than violations have their line, which is enough. */
    private static boolean needsTrace(Finding leading) {
        return leading.detail() instanceof ViolationDetail
                || leading.detail() instanceof Detail.CauseOf
                || leading.severity() == Finding.Severity.ERROR && leading.kind() != Finding.Kind.MISUSE;
    }

    /** Upstream Maelstrom leaves none if a test breaks. */
    public static boolean hasJournal(RunResult run) {
        return run.upstream().isEmpty() || !run.verdicts().isEmpty();
    }

    /** Whether a stale read of a store accounts for the failure. */
    public boolean failsByStaleRead() {
        return findings.errors().stream()
                .anyMatch(error -> error.finding().detail() instanceof ViolationDetail found && found.isStaleRead());
    }

    public Path folder() {
        return run.store().orElseThrow().folder();
    }

    /** A shrunk run may try a kind of operation only once, and in vain, or leave a checker too little to judge. */
    public RunReport asPartOf(RunResult original) {
        Set<String> ofShrinking = new HashSet<>(Set.of(Stats.NEVER_SUCCEEDED, Violation.UNKNOWN));
        original.reason().anomalies().forEach(ofShrinking::remove);
        Explanations rest =
                new Explanations(
                        findings.ranked().stream()
                                .filter(each -> !ofShrinking.contains(each.finding().code()))
                                .toList());
        return with(withNodesOf(original, rest.errors().isEmpty() ? findings : rest));
    }

    /** The note that Raft needs several nodes would mislead if only the shrinking has removed them. */
    private static Explanations withNodesOf(RunResult original, Explanations findings) {
        int count = original.test().settings().nodes().size();
        return count == 1
                ? findings
                : new Explanations(
                        findings.ranked().stream()
                                .map(each ->
                                        each.finding().is(Code.RAFT_ON_ONE_NODE)
                                                ? FindingText.of(
                                                        Finding.of(Code.SHRUNK_TO_ONE_NODE).with("count", count))
                                                : each)
                                .toList());
    }

    public RunReport with(Explanations other) {
        return new RunReport(run, explainer, other, level, profile, pass);
    }

    /** Takes its findings as a replay has completed them. */
    public RunReport withReplayed(Explanations located) {
        return with(
                new Explanations(
                        located.ranked().stream()
                                .map(each -> explainer.withNamesOfTrace(each, findings.trace()))
                                .toList()));
    }

    public RunReport withProfile(Supplier<Profile> better) {
        return new RunReport(run, explainer, findings, level, new Lazy<>(better), pass);
    }

    public RunReport atLevel(Optional<String> name) {
        return new RunReport(run, explainer, findings, name, profile, pass);
    }

    /** Adds the steps of a valid scenario, unless it is long, or a warning has a trace of its own. */
    public RunReport withStepsOfPass() {
        if (!run.test().hasPlan() || run.ending() != Status.VALID || !findings.trace().steps().isEmpty()) {
            return this;
        }
        Explanation traced = explainer.trace(FindingText.of(Finding.of(Code.SCENARIO_PASSES)));
        return traced.trace().steps().isEmpty() ? this : withPass(traced);
    }

    /** Sets the steps of a valid scenario. A pass points to no line of its own. */
    public RunReport withPass(Explanation traced) {
        return new RunReport(run, explainer, findings, level, profile, Optional.of(traced.withSource(List.of())));
    }

    /** Whether the nodes have failed by what they cost, and not by an answer: then the profile explains it. */
    public boolean failsByCost() {
        return run.failure()
                .map(NodeFailure::isAboutTraffic)
                .orElseGet(() ->
                        findings.errors().stream()
                                .limit(1)
                                .anyMatch(error -> error.finding().code().equals(Judge.LIMITS)));
    }

    /** The content of {@code results.edn}; nothing if the run broke. */
    public EdnMap results() {
        if (run.failure().isPresent()) {
            return EdnMap.NONE;
        }
        EdnMap results =
                run.upstream()
                        .map(RunResult.Upstream::results)
                        .orElseGet(() -> Judge.results(run.verdicts(), run.advice()));
        return Status.of(results) == Status.VALID && !findings.warning().isEmpty()
                ? results.with(WARNING, findings.warning())
                : results;
    }

    /** Writes the verdict into the run's folder. Returns this with notes on what is missing there. */
    public RunReport storeResults() throws IOException {
        if (!hasJournal(run)) {
            return this;
        }
        Store store = run.store().orElseThrow();
        store.recording().failure().ifPresent(store::note);
        if (run.upstream().isPresent()) {
            new StoredRun(folder()).warn(results().get(WARNING, String.class).orElse(""));
        } else if (run.failure().isEmpty()) {
            store.writeResults(results(), closingLine(run.ending()));
        }
        return with(
                findings.and(
                        Explanations.of(
                                Stream.concat(
                                                store
                                                        .recording()
                                                        .failure()
                                                        .map(_ -> Finding.of(Code.INCOMPLETE_JOURNAL))
                                                        .stream(),
                                                store.trouble().map(RunReport::notStored).stream())
                                        .toList())));
    }

    /** Adds the profile, the explanations and the page. Returns a note if they are the first files to fail. */
    public Optional<Finding> storePage(Context.Installation bench) {
        try {
            if (hasJournal(run)) {
                ProfileFile.write(folder(), profile.get(), level);
                if (pass.isPresent()) {
                    ExplanationFile.writePass(folder(), pass.get());
                }
                new StoredRun(folder()).report(bench, results(), findings, run.store().get().recording(), explainer);
            }
            return Optional.empty();
        } catch (IOException e) {
            return run.store().flatMap(Store::trouble).isPresent() ? Optional.empty() : Optional.of(notStored(e));
        }
    }

    private static Finding notStored(IOException e) {
        return Finding.of(Code.NOT_STORED).with("error", e);
    }

    /** In Maelstrom's words, as far as it has any. */
    public static String closingLine(Status ending) {
        return switch (ending) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case REFUSED, BROKEN -> "A test broke.";
        };
    }
}
