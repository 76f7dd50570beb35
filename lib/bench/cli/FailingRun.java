package bench.cli;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.FindingPrinter;
import bench.report.RunReport;
import bench.report.explain.trace.print.TraceFile;
import bench.run.result.Reason;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/**
 * Investigates one failing run on the simulator, and prints what it finds. The run is replayed, turned into a scenario
 * (an editable text file that repeats the run), and on request shrunk to a smaller scenario that fails in the same way.
 *
 * <p>Each public method serves one option: {@link #shrinkAndPrint} serves {@code --shrink}, {@link
 * #printAndSaveScenario} serves {@code --seeds} with a scenario, and {@link #replayAndStore} serves {@code
 * --exhaustive}.
 */
public final class FailingRun {

    private final TestSpec spec;
    private final ScenarioSteps scenarioSteps;
    private final Investigation investigation;
    private final CounterexamplePrinter counterexamplePrinter;
    private final FindingPrinter findingPrinter;

    /** @param plan the test whose options select the failing run */
    public FailingRun(TestService service, TestPlan plan) {
        Context context = service.engines().context();
        this.spec = plan.spec();
        this.scenarioSteps = new ScenarioSteps(service, plan);
        this.investigation = scenarioSteps.investigation();
        this.counterexamplePrinter = new CounterexamplePrinter(context);
        this.findingPrinter = new FindingPrinter(context.out());
    }

    /**
     * Shrinks a run that is already stored, prints the smaller scenario with its errors, and saves the scenario.
     *
     * @param folder the run's folder in the store
     * @return whether the smaller scenario has errors. False also if the failure does not repeat at all
     */
    public boolean shrinkAndPrint(Path folder) throws IOException {
        RecordedRun run = investigation.recordRun();
        Reason cause = run.result().cause();
        if (cause.isValid()) {
            counterexamplePrinter.printNotReproducible(Status.INVALID, cause);
            return false;
        }

        RunReport report = investigation.explain(scenarioSteps.shrinkAndPrintSizes(run));
        Scenario scenario = scenarioSteps.printAsScenario(report, cause);
        investigation.findRace(report).ifPresent(counterexamplePrinter::printRace);

        Path scenarioFile = folder.resolve(ScenarioSteps.SHRUNK_SCENARIO);
        scenarioSteps.saveScenario(scenario, scenarioFile);
        FindingPrinter.Printed errors = findingPrinter.print(report.findings());
        scenarioSteps.printFooter(errors, TraceFile.ofShrunkRunIn(folder), scenarioFile);
        return !report.findings().errors().isEmpty();
    }

    /**
     * Prints the scenario of a run that is already stored, and saves the scenario.
     *
     * @param folder the run's folder in the store
     */
    public void printAndSaveScenario(Path folder) throws IOException {
        RunReport report = investigation.explain(spec.options());
        Reason reason = investigation.recordRun().result().reason();
        Scenario scenario = scenarioSteps.printAsScenario(report, reason);
        scenarioSteps.saveScenario(scenario, folder.resolve(ScenarioSteps.FAILING_SCENARIO));
    }

    /**
     * Replays and stores a run that is not stored yet, and prints its scenario and its errors.
     *
     * @param reason why the run failed when it was found
     */
    public void replayAndStore(Reason reason) throws IOException, InterruptedException {
        RunReport report = investigation.replay(spec.options());
        Scenario scenario = scenarioSteps.printAsScenario(report, reason);
        scenarioSteps.storeWithScenario(report, scenario, ScenarioSteps.FAILING_SCENARIO);

        FindingPrinter.Printed errors = findingPrinter.print(report.findings());
        Path scenarioFile = report.folder().resolve(ScenarioSteps.FAILING_SCENARIO);
        scenarioSteps.printFooter(errors, TraceFile.in(report.folder()), scenarioFile);
    }
}
