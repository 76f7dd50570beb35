package bench.cli;

import module java.base;
import bench.base.Context;
import bench.cli.print.FindingPrinter;
import bench.cli.print.Summary;
import bench.cli.print.series.WhyPrinter;
import bench.course.LevelCommand;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.trace.print.TraceFile;
import bench.run.SimVersion;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.WhyText;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/** Replays one run on the simulator, and prints why it fails. This is the answer of {@code maelstrom why}. */
public final class WhyInvestigation {

    private final Context context;
    private final TestSpec spec;
    private final ScenarioSteps scenarioSteps;
    private final Investigation investigation;
    private final FindingPrinter findingPrinter;

    /** @param plan the test whose options select the run */
    public WhyInvestigation(TestService service, TestPlan plan) {
        this.context = service.engines().context();
        this.spec = plan.spec();
        this.scenarioSteps = new ScenarioSteps(service, plan);
        this.investigation = scenarioSteps.investigation();
        this.findingPrinter = new FindingPrinter(context.out());
    }

    /** Replays the run, and explains why it fails. If the failure depends on timing, this stores a shrunk run. */
    public TestResult explain() throws IOException, InterruptedException {
        return explainReplay(investigation.recordRun());
    }

    /**
     * Replays and explains the stored run that the options come from. If another simulator has made that run, the
     * replay may be a different run. Unless the replay fails in the same way, this prints the stored explanation.
     */
    public TestResult explainStored(StoredRun stored) throws IOException, InterruptedException {
        RecordedRun replay = investigation.recordRun();
        int simVersion = SimVersion.ofStored(spec.options());
        if (simVersion == SimVersion.CURRENT || stored.failsLike(replay.result())) {
            return explainReplay(replay);
        }
        WhyPrinter.printSimulatorHasChanged(context.out(), simVersion);
        findingPrinter.printWithFullTrace(stored.findings());
        return investigation.finalResult(stored.ending().orElseThrow(), Optional.empty());
    }

    private TestResult explainReplay(RecordedRun run) throws IOException, InterruptedException {
        Reason cause = run.result().cause();
        printVerdictOfReplay(run.result());

        Optional<RunReport> storedReport = printExplanation(run, cause);
        return investigation.finalResult(cause.ending(), storedReport);
    }

    /** Prints the explanation that suits the kind of failure. Returns the run that was stored for it, if any. */
    private Optional<RunReport> printExplanation(RecordedRun run, Reason cause)
            throws IOException, InterruptedException {
        if (cause.isOnlyLimits()) {
            findingPrinter.printProfile(investigation.explain(spec.options()));
            return Optional.empty();
        }
        if (cause.isValid()) {
            return Optional.empty();
        }
        if (spec.options().isQuietRun()) {
            // A quiet run has no faults and one request at a time, so its schedule is not to blame. The run is not
            // stored, so there is no folder for a trace file, and the whole trace is printed.
            findingPrinter.printWithFullTrace(investigation.explain(spec.options()).findings());
            return Optional.empty();
        }
        return Optional.of(explainDecisiveStep(run, cause));
    }

    /**
     * Shrinks the run, and prints the step after which it is bound to fail. A run that the user has given as a scenario
     * is not shrunk. Returns the report of the run that was explained, which is stored.
     */
    private RunReport explainDecisiveStep(RecordedRun run, Reason cause) throws IOException, InterruptedException {
        boolean isUsersScenario = spec.options().hasPlan();
        TestOptions small = isUsersScenario ? run.scenario() : scenarioSteps.shrinkAndPrintSizes(run);
        RunReport report = investigation.replay(small);
        Scenario scenario = isUsersScenario ? untitledScenario(small) : scenarioSteps.printAsScenario(report, cause);

        Investigation.DecisiveStep decisive = investigation.findDecisiveStep(small, run.result());
        WhyPrinter.printAnswer(context.out(), decisive.answer(), decisive.steps());
        WhyText.write(report.folder(), decisive.answer(), decisive.steps());
        scenarioSteps.storeWithScenario(report, scenario, ScenarioSteps.SHRUNK_SCENARIO);

        FindingPrinter.Printed errors = findingPrinter.printFirstWithAllSteps(report.findings());
        Path scenarioFile = report.folder().resolve(ScenarioSteps.SHRUNK_SCENARIO);
        scenarioSteps.printFooter(errors, TraceFile.in(report.folder()), scenarioFile);
        return report;
    }

    /**
     * Prints the verdict of the replay, unless that verdict would mislead.
     *
     * <p>A run that tests only Raft's elections has no client requests, so the checkers accept it even if the elections
     * went wrong. Only a level judges the elections, from several such runs, so the user is sent to that level.
     */
    private void printVerdictOfReplay(RunResult replay) throws IOException {
        boolean testsOnlyElections = spec.options().checksRaft() && replay.operations() == 0;
        if (testsOnlyElections && replay.cause().isValid()) {
            Progress progress = new ProgressFiles(context.folder(), new Summary(context)::note).read();
            Optional<LevelCommand> level = LevelCommand.forElections(context, spec.options().workload(), progress);
            if (level.isPresent()) {
                WhyPrinter.printElectionsNotJudged(context.out(), level.get().arguments(spec, List.of()));
                return;
            }
        }
        WhyPrinter.printVerdict(context.out(), spec.options(), replay.cause());
    }

    /** Returns a scenario without a title and without an expected verdict. */
    private Scenario untitledScenario(TestOptions options) {
        return new Scenario("", options, spec.args(), "");
    }
}
