package bench.cli;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FooterPrinter;
import bench.cli.print.InvestigationPrinter;
import bench.cli.print.Summary;
import bench.cli.print.WhyPrinter;
import bench.course.LevelCommand;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.report.RunReport;
import bench.report.explain.trace.print.TraceFile;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.run.storage.OwnedRun;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.WhyText;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/**
 * Investigates one failing run on the simulator, and prints what it finds. The run is replayed, turned into a scenario
 * (an editable text file that repeats the run), and on request shrunk to a smaller scenario that fails in the same way.
 *
 * <p>Each public method serves one command or option: {@link #shrink} serves {@code --shrink}, {@link #show} serves
 * {@code --seeds} with a scenario, {@link #store} serves {@code --exhaustive}, and {@link #explain} serves {@code why}.
 */
public final class FailingRun {

    private static final String SHRUNK_SCENARIO = "shrunk.scenario";
    private static final String FAILING_SCENARIO = "failing.scenario";

    private final Context context;
    private final TestSpec spec;
    private final InvestigationPrinter progressPrinter;
    private final Investigation investigation;
    private final CounterexamplePrinter counterexamplePrinter;
    private final FindingPrinter findingPrinter;

    /** @param plan the test whose options select the failing run */
    public FailingRun(TestService service, TestPlan plan) {
        this.context = service.engines().context();
        this.spec = plan.spec();
        this.progressPrinter = new InvestigationPrinter(context, plan);
        this.investigation = service.investigate(plan, progressPrinter);
        this.counterexamplePrinter = new CounterexamplePrinter(context);
        this.findingPrinter = new FindingPrinter(context.out());
    }

    /**
     * Shrinks a run that is already stored, prints the smaller scenario with its errors, and saves the scenario.
     *
     * @param folder the run's folder in the store
     * @return whether the smaller scenario has errors. False also if the failure does not repeat at all
     */
    public boolean shrink(Path folder) throws IOException {
        RecordedRun run = investigation.record();
        Reason cause = run.result().cause();
        if (cause.isValid()) {
            counterexamplePrinter.printNotReproducible(Status.INVALID, cause);
            return false;
        }

        boolean storesShrunkRun = false; // only its scenario is saved
        RunReport report = investigation.explain(shrinkAndPrintSizes(run, storesShrunkRun));
        Scenario scenario = printAsScenario(report, cause);
        investigation.race(report).ifPresent(counterexamplePrinter::printRace);

        Path scenarioFile = folder.resolve(SHRUNK_SCENARIO);
        saveScenario(scenario, scenarioFile);
        FindingPrinter.Printed errors = findingPrinter.print(report.findings());
        printFooter(errors, TraceFile.ofShrunkRunIn(folder), scenarioFile);
        return !report.findings().errors().isEmpty();
    }

    /**
     * Prints the scenario of a run that is already stored, and saves the scenario.
     *
     * @param folder the run's folder in the store
     */
    public void show(Path folder) throws IOException {
        RunReport report = investigation.explain(spec.options());
        Reason reason = investigation.record().result().reason();
        Scenario scenario = printAsScenario(report, reason);
        saveScenario(scenario, folder.resolve(FAILING_SCENARIO));
    }

    /**
     * Replays and stores a run that is not stored yet, and prints its scenario and its errors.
     *
     * @param reason why the run failed when it was found
     */
    public void store(Reason reason) throws IOException, InterruptedException {
        RunReport report = investigation.replay(spec.options());
        Scenario scenario = printAsScenario(report, reason);
        storeWithScenario(report, scenario, FAILING_SCENARIO);

        FindingPrinter.Printed errors = findingPrinter.print(report.findings());
        printFooter(errors, TraceFile.in(report.folder()), report.folder().resolve(FAILING_SCENARIO));
    }

    /** Replays the run, and explains why it fails. If the failure depends on timing, this stores a shrunk run. */
    public TestResult explain() throws IOException, InterruptedException {
        RecordedRun run = investigation.record();
        Reason cause = run.result().cause();
        printVerdictOfReplay(run.result());

        Optional<RunReport> storedReport = Optional.empty();
        if (cause.isOnlyLimits()) {
            findingPrinter.printProfile(investigation.explain(spec.options()));
        } else if (!cause.isValid() && spec.options().isQuietRun()) {
            // A quiet run has no faults and one request at a time, so its schedule is not to blame. The run is not
            // stored, so there is no folder for a trace file, and the whole trace is printed.
            findingPrinter.printWhole(investigation.explain(spec.options()).findings());
        } else if (!cause.isValid()) {
            storedReport = Optional.of(explainDecisiveStep(run, cause));
        }
        return investigation.result(cause.ending(), storedReport);
    }

    /**
     * Shrinks the run, and prints the step after which it is bound to fail. A run that the user has given as a scenario
     * is not shrunk. Returns the report of the run that was explained, which is stored.
     */
    private RunReport explainDecisiveStep(RecordedRun run, Reason cause) throws IOException, InterruptedException {
        boolean isUsersScenario = spec.options().hasPlan();
        boolean storesShrunkRun = true;
        TestOptions small = isUsersScenario ? run.scenario() : shrinkAndPrintSizes(run, storesShrunkRun);
        RunReport report = investigation.replay(small);
        Scenario scenario = isUsersScenario ? untitledScenario(small) : printAsScenario(report, cause);

        Investigation.DecisiveStep decisive = investigation.findDecisiveStep(small, run.result());
        WhyPrinter.printAnswer(context.out(), decisive.answer(), decisive.steps());
        WhyText.write(report.folder(), decisive.answer(), decisive.steps());
        storeWithScenario(report, scenario, SHRUNK_SCENARIO);

        FindingPrinter.Printed errors = findingPrinter.printAllSteps(report.findings());
        printFooter(errors, TraceFile.in(report.folder()), report.folder().resolve(SHRUNK_SCENARIO));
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

    /**
     * Shrinks the run, prints how much smaller it has become, and returns the options of the smaller run.
     *
     * @param storesShrunkRun whether the smaller run will be stored. Its keys and values are then not renumbered,
     *                        because a seed promises the same stored history in every release
     */
    private TestOptions shrinkAndPrintSizes(RecordedRun run, boolean storesShrunkRun) {
        ShrinkResult shrunk =
                progressPrinter.followShrinking(run.result(), () -> investigation.shrink(run, storesShrunkRun));
        counterexamplePrinter.printSizes(shrunk);
        return shrunk.after();
    }

    /** Prints a replay as a scenario, and returns the scenario. Warns if the replay did not fail as expected. */
    private Scenario printAsScenario(RunReport replay, Reason expected) {
        Scenario scenario = investigation.scenario(replay);
        counterexamplePrinter.printScenario(scenario, expected, replay);
        return scenario;
    }

    /** Returns a scenario without a title and without an expected verdict. */
    private Scenario untitledScenario(TestOptions options) {
        return new Scenario("", options, spec.args(), "");
    }

    private void storeWithScenario(RunReport report, Scenario scenario, String scenarioName) throws IOException {
        Path folder = report.folder();
        saveScenario(scenario, folder.resolve(scenarioName));
        investigation.store(report);
        context.out().println("Report      " + context.shown(folder.resolve("report.html")));
    }

    /** Writes a scenario into a run's folder, and prints its path and the command that replays it. */
    private void saveScenario(Scenario scenario, Path file) throws IOException {
        Files.writeString(file, scenario.write());
        OwnedRun.writeManifest(file.getParent());
        counterexamplePrinter.printScenarioFile(file, spec.bin());
    }

    private void printFooter(FindingPrinter.Printed errors, TraceFile traceFile, Path scenarioFile) {
        String replayLine = counterexamplePrinter.replayLine(scenarioFile, spec.bin());
        new FooterPrinter(context, () -> traceFile).printAfter(errors, Optional.of(replayLine));
    }
}
