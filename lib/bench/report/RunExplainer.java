package bench.report;

import module java.base;

import bench.base.Lazy;
import bench.base.os.BackgroundTask;
import bench.check.KeyAccess;
import bench.check.Status;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.program.BinAdvice;
import bench.report.cost.Profile;
import bench.report.cost.Sample;
import bench.report.explain.Evidence;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.ViolationDetail;
import bench.report.explain.ViolationFindings;
import bench.report.explain.Wording;
import bench.report.explain.advice.Facts;
import bench.report.explain.advice.TimedOutRequests;
import bench.report.explain.log.Abort;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.log.LastWords;
import bench.report.explain.log.RunawayExplainer;
import bench.report.explain.source.CostSampler;
import bench.report.explain.source.SourceFiles;
import bench.report.explain.source.SourceLocator;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Tracer;
import bench.run.TestOptions;
import bench.run.log.HelperLine;
import bench.run.result.Advice;
import bench.run.result.RaftCheck;
import bench.run.result.RunResult;
import bench.run.storage.Store;

/**
 * Takes the runs of one test from their verdicts to their reports. {@link #explain(RunResult, Occasion)} has all steps,
 * in their order: facts come first, and the sentences are made once, at the end.
 *
 * @param test  the program, and the options of the whole test. Its quiet run and its shrunk runs lack some faults
 * @param level the level that the test is for; empty for a plain test
 */
public record RunExplainer(SimEngine sim, Request test, Optional<String> level) {

    /**
     * A passing scenario with more requests than this gets no source lines. Nobody reads it step by step, and its
     * replay would take longer than its run.
     */
    private static final int MAX_REPLAYED_REQUESTS = 50;

    /** Stands in for the journal of a run that has none: it replays no events. */
    private static final Consumer<Journal> NO_JOURNAL = _ -> {};

    /** Why a run is explained, which decides how thoroughly. */
    private sealed interface Occasion {}

    /** The user has asked for this run, and it is simulated again to find lines of the program. */
    private record Official() implements Occasion {}

    /** The user has asked for this run, but it is not simulated again. */
    private record WithoutReplay() implements Occasion {}

    /** @param isRace whether the run is known to pass if no thread stalls */
    private record Shrunk(RunResult original, boolean isRace) implements Occasion {}

    /** The bench has chosen this run, and has further lines for its first explanation. */
    private record Chosen(List<String> remarks) implements Occasion {}

    /** An explanation with its trace, and a note if that trace lacks source lines. */
    public record Traced(Explanation explanation, Optional<Finding> note) {}

    /** Explains a simulated run, with source lines in its trace or in its profile. */
    public RunReport explain(RunResult run) throws IOException {
        return explainWithRemarks(run, List.of());
    }

    /** Explains a simulated run, and ends its first explanation with these lines. */
    public RunReport explainWithRemarks(RunResult run, List<String> remarks) throws IOException {
        return explain(run, new Chosen(remarks));
    }

    /** Explains a shrunk run, without the findings that only the shrinking has caused. */
    public RunReport explainShrunk(RunResult original, RunResult shrunk, boolean isRace) throws IOException {
        return explain(shrunk, new Shrunk(original, isRace));
    }

    /** Explains a simulated run that the user has asked for. A short scenario gets a trace even if it passes. */
    public RunReport explainOfficial(RunResult run) throws IOException {
        return explain(run, new Official());
    }

    /** Explains a run that the user has asked for, or its quiet run, without looking for source lines. */
    public RunReport explainWithoutReplay(RunResult run) throws IOException {
        return explain(run, new WithoutReplay());
    }

    private RunReport explain(RunResult run, Occasion occasion) throws IOException {
        boolean isReplayed = !(occasion instanceof WithoutReplay);
        boolean isOfficial = occasion instanceof Official || occasion instanceof WithoutReplay;
        Optional<RunResult> original =
                occasion instanceof Shrunk shrunk ? Optional.of(shrunk.original) : Optional.empty();
        boolean isRace = occasion instanceof Shrunk shrunk && shrunk.isRace;
        List<String> remarks = occasion instanceof Chosen chosen ? chosen.remarks : List.of();

        try (var _ = sim.context().activities().begin("explaining the run")) {
            // Diagnose: read the run, and rank what is wrong with it.
            Run recorded = readJournalAndLogs(run);
            Optional<Abort> abort = run.failure().map(failure -> readAbort(failure, run, recorded));
            List<Finding> diagnosed = new Diagnosis(run, recorded, abort).findings(original);

            // Trace the first finding, and replay the traced steps to see inside the nodes. An exceeded limit needs no
            // replay, because the profile explains it.
            boolean failsByCost = RunReport.failsByCost(run, diagnosed);
            boolean needsReplay = isReplayed && (!failsByCost || abort.isPresent());
            Evidence evidence = gatherEvidence(diagnosed, run, recorded, abort, needsReplay);

            // Refine: the replay may reveal a deadlock, and has the last facts that advice depends on.
            List<Finding> findings = new ArrayList<>(Diagnosis.withDeadlock(diagnosed, evidence));
            List<Finding> fallbacks = isReplayed && run.ending().isFailure() ? sim.fallbacks(test) : List.of();
            Facts facts = new Facts(findings, run, recorded, evidence, abort, test, level, fallbacks, isRace);
            evidence.note().ifPresent(findings::add);

            // A scenario that passes has no finding to trace, but its steps are shown all the same.
            boolean showsPass = occasion instanceof Official && evidence.trace().steps().isEmpty();
            Optional<Traced> pass = showsPass ? tracePassingScenario(run, recorded) : Optional.empty();
            pass.flatMap(Traced::note).ifPresent(findings::add);

            if (isOfficial) {
                noteOnTimeouts(run, recorded, isReplayed).ifPresent(findings::add);
            }

            // Put everything into words.
            Supplier<SourceFiles> sources = new Lazy<>(() -> SourceFiles.of(test, sim.context()));
            Wording wording = new Wording(recorded, abort, sources, run.test().build());
            Explanations explanations = wording.explainAll(findings, evidence, remarks).withAdvice(facts.advice());

            boolean showsProfile = isReplayed && (!run.ending().isFailure() || failsByCost);
            Supplier<Profile> profile =
                    showsProfile
                            ? () -> CostSampler.profile(sim, requestFor(run), recorded, run, failsByCost)
                            : () -> recorded.profiler().profile(Sample.NONE);
            Optional<String> levelOfRun = isOfficial && !run.test().isQuietRun() ? level : Optional.empty();
            return new RunReport(
                    run, recorded, explanations, levelOfRun, new Lazy<>(profile), pass.map(Traced::explanation));
        }
    }

    // ---- the steps ----

    private static Run readJournalAndLogs(RunResult run) throws IOException {
        // The checks that only give advice run on another thread while this one reads the journal.
        BackgroundTask<?> advisoryChecks = BackgroundTask.start(run::advice);

        TestOptions options = run.test();
        Consumer<Journal> journal =
                RunReport.hasJournal(run) ? run.store().orElseThrow().recording()::replay : NO_JOURNAL;
        KeyAccess.Reader accesses = options.newWorkload()::accesses;
        Run recorded = new Run(run.history(), accesses, journal, options.hasPlan(), run.limitStop().isPresent());

        // The journal of upstream Maelstrom lacks the nodes' logs, so they are read from their files.
        if (run.upstream().isPresent() && run.store().isPresent()) {
            recorded.log.readFiles(run.store().get().folder(), options.settings().nodes());
        }
        advisoryChecks.await();
        return recorded;
    }

    private Abort readAbort(NodeFailure failure, RunResult run, Run recorded) {
        if (failure.isExcessiveTraffic()) {
            return new RunawayExplainer(failure, recorded.index);
        }
        Path logFile = Store.nodeLog(run.store().orElseThrow().folder(), failure.node());
        String log = HelperLine.stripTags(LastWords.readTail(logFile));
        return new CrashExplainer(
                failure, recorded, log, BinAdvice.hintAfterCrash(test.program().file(), sim.context()));
    }

    /** Returns the trace of the first problem, with all that a replay adds to it. */
    private Evidence gatherEvidence(
            List<Finding> findings, RunResult run, Run recorded, Optional<Abort> abort, boolean isReplayed) {
        if (findings.isEmpty() || findings.getFirst().severity() == Severity.NOTE) {
            return Evidence.NONE;
        }
        Finding first = findings.getFirst();
        Function<Replay, Trace> tracer =
                deservesTrace(first) ? new Tracer(recorded, first, abort, raftNodesOf(run))::trace : _ -> Trace.NONE;
        return isReplayed
                ? locatorFor(run, recorded).locate(first, tracer)
                : Evidence.withoutReplay(tracer.apply(Replay.NONE));
    }

    /** Returns the nodes whose Raft state a trace shows. There are none without {@code --invariants raft}. */
    private static List<String> raftNodesOf(RunResult run) {
        return RaftCheck.couldReadMessages(run) ? run.test().settings().nodes() : List.of();
    }

    /**
     * Whether a finding is a violation, the cause of one, or an error. A misuse of the helper has no steps of its own,
     * and for any other warning its source line is enough.
     */
    private static boolean deservesTrace(Finding finding) {
        if (finding.detail() instanceof ViolationDetail || finding.detail() instanceof Detail.CauseOf) {
            return true;
        }
        return finding.severity() == Severity.ERROR && finding.kind() != Finding.Kind.MISUSE;
    }

    /** Returns a note if requests of a valid run have timed out, unless its faults leave a correct node no choice. */
    private Optional<Finding> noteOnTimeouts(RunResult run, Run recorded, boolean isReplayed) {
        TestOptions options = run.test();
        boolean mayLackMajority =
                !options.nemesis().isEmpty() && options.newWorkload().coordination() == Coordination.CONSENSUS;
        boolean areExpected = options.hasPlan() || options.killsNodes() || mayLackMajority;
        if (run.ending() != Status.VALID || areExpected) {
            return Optional.empty();
        }
        return TimedOutRequests.noteOn(
                recorded,
                note -> {
                    Tracer tracer = new Tracer(recorded, note, Optional.empty(), List.of());
                    return isReplayed ? locatorFor(run, recorded).locate(note, tracer::trace).turns() : List.of();
                });
    }

    /** Returns the steps of a scenario that has passed. Empty for any other run, and for a long scenario. */
    private Optional<Traced> tracePassingScenario(RunResult run, Run recorded) {
        if (!run.test().hasPlan() || run.ending() != Status.VALID) {
            return Optional.empty();
        }
        boolean isReplayed = run.operations() <= MAX_REPLAYED_REQUESTS;
        Optional<SourceLocator> locator = isReplayed ? Optional.of(locatorFor(run, recorded)) : Optional.empty();
        Traced traced = explainAlone(Finding.of(Code.SCENARIO_PASSES), recorded, raftNodesOf(run), locator);
        if (traced.explanation.trace().steps().isEmpty()) {
            return Optional.empty();
        }
        if (isReplayed) {
            return Optional.of(traced);
        }
        String reason = "this scenario passes, and has more than " + MAX_REPLAYED_REQUESTS + " requests";
        Finding noLines = Finding.of(Code.NO_SOURCE_LINES).with("reason", reason);
        return Optional.of(new Traced(traced.explanation, Optional.of(noLines)));
    }

    private SourceLocator locatorFor(RunResult run, Run recorded) {
        return new SourceLocator(sim, requestFor(run), recorded);
    }

    private Request requestFor(RunResult run) {
        return test.withOptions(run.test());
    }

    // ---- runs that are not in the store ----

    /**
     * Explains one finding that needs no diagnosis, such as the failure of a user's JUnit test, with its trace.
     *
     * @param raftNodes the nodes whose Raft state the trace shows
     * @param locator   empty if the trace goes without source lines
     */
    public static Traced explainAlone(
            Finding finding, Run recorded, List<String> raftNodes, Optional<SourceLocator> locator) {
        Tracer tracer = new Tracer(recorded, finding, Optional.empty(), raftNodes);
        Evidence evidence =
                locator.isPresent()
                        ? locator.get().locate(finding, tracer::trace)
                        : Evidence.withoutReplay(tracer.trace(Replay.NONE));
        Explanations explained = Wording.withoutSources(recorded).explainAll(List.of(finding), evidence, List.of());
        return new Traced(explained.ranked().getFirst(), evidence.note());
    }

    /** Explains only the incidents, such as logged exceptions, of a run that no checker can judge, as in JUnit. */
    public static Explanations explainIncidents(RunResult run, Run recorded, Supplier<SourceFiles> sources) {
        List<Finding> incidents = new Diagnosis(run, recorded, Optional.empty()).incidents();
        return new Wording(recorded, Optional.empty(), sources, Optional.empty())
                .explainAll(incidents, Evidence.NONE, List.of());
    }

    /** Explains a warning of a run of which nothing but its options has been kept. */
    public Explanation explainWarning(Finding warning, TestOptions run) {
        if (warning.detail() instanceof Advice(Violation advice)) {
            return Wording.explainAdvice(warning, advice, op -> run.settings().nodeOf(op.process()) + "'s client");
        }
        Run nothingRecorded = Run.ofJournal(NO_JOURNAL, /* isStopped= */ false);
        Supplier<SourceFiles> sources = () -> SourceFiles.of(test, sim.context());
        Wording wording = new Wording(nothingRecorded, Optional.empty(), sources, Optional.empty());
        return wording.explainAll(List.of(warning), Evidence.NONE, List.of()).ranked().getFirst();
    }

    /** Explains the violations of a run from its history alone. Without the journal, they have no trace. */
    public static Explanations explainViolations(RunResult run) {
        Run recorded =
                new Run(
                        run.history(),
                        run.test().newWorkload()::accesses,
                        NO_JOURNAL,
                        /* isScenario= */ false,
                        /* isStopped= */ false);
        List<Finding> violations = new ViolationFindings(recorded, run.cause().shownBy(run.verdicts())).create();
        return Wording.withoutSources(recorded).explainAll(violations, Evidence.NONE, List.of());
    }
}
