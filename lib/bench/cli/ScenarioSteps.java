package bench.cli;

import module java.base;
import bench.base.Context;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FooterPrinter;
import bench.cli.print.series.InvestigationPrinter;
import bench.report.RunReport;
import bench.report.explain.trace.print.TraceFile;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.storage.OwnedRun;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/**
 * The steps that turn a failing run into a scenario, which is an editable text file that repeats the run. Each step
 * prints its result.
 */
final class ScenarioSteps {

    // The names of a scenario's file in a run's folder.
    static final String SHRUNK_SCENARIO = "shrunk.scenario";
    static final String FAILING_SCENARIO = "failing.scenario";

    private final Context context;
    private final TestSpec spec;
    private final InvestigationPrinter progressPrinter;
    private final Investigation investigation;
    private final CounterexamplePrinter counterexamplePrinter;

    /** @param plan the test whose options select the failing run */
    ScenarioSteps(TestService service, TestPlan plan) {
        this.context = service.engines().context();
        this.spec = plan.spec();
        this.progressPrinter = new InvestigationPrinter(context, plan);
        this.investigation = service.investigate(plan, progressPrinter);
        this.counterexamplePrinter = new CounterexamplePrinter(context);
    }

    /** Returns the investigation that these steps use. It prints its progress. */
    Investigation investigation() {
        return investigation;
    }

    /** Shrinks the run, prints how much smaller it has become, and returns the options of the smaller run. */
    TestOptions shrinkAndPrintSizes(RecordedRun run) {
        ShrinkResult shrunk = progressPrinter.runInterruptibleShrink(run.result(), () -> investigation.shrink(run));
        counterexamplePrinter.printShrinkSummary(shrunk);
        return shrunk.after();
    }

    /** Prints a replay as a scenario, and returns the scenario. Warns if the replay did not fail as expected. */
    Scenario printAsScenario(RunReport replay, Reason expected) {
        Scenario scenario = investigation.toScenario(replay);
        counterexamplePrinter.printScenario(scenario, expected, replay);
        return scenario;
    }

    /** Stores a run with its scenario under this file name, and prints the paths of the scenario and the report. */
    void storeWithScenario(RunReport report, Scenario scenario, String scenarioName) throws IOException {
        Path folder = report.folder();
        saveScenario(scenario, folder.resolve(scenarioName));
        investigation.store(report);
        context.out().println("Report      " + context.shown(folder.resolve("report.html")));
    }

    /** Writes a scenario into a run's folder, and prints its path and the command that replays it. */
    void saveScenario(Scenario scenario, Path file) throws IOException {
        Files.writeString(file, scenario.write());
        OwnedRun.writeManifest(file.getParent());
        counterexamplePrinter.printScenarioFile(file, spec.bin());
    }

    void printFooter(FindingPrinter.Printed errors, TraceFile traceFile, Path scenarioFile) {
        String replayLine = counterexamplePrinter.replayLine(scenarioFile, spec.bin());
        new FooterPrinter(context, () -> traceFile).printAfter(errors, Optional.of(replayLine));
    }
}
