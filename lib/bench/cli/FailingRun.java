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

/** What {@code why}, {@code --shrink} and the searches over scenarios do with a failing run, and print about it. */
public final class FailingRun {

    private static final String SHRUNK = "shrunk.scenario";
    private static final String FAILING = "failing.scenario";

    private final Context context;
    private final TestSpec spec;
    private final InvestigationPrinter progress;
    private final Investigation investigation;
    private final CounterexamplePrinter printer;
    private final FindingPrinter findings;

    public FailingRun(TestService service, TestPlan test) {
        this.context = service.engines().context();
        this.spec = test.spec();
        this.progress = new InvestigationPrinter(context, test);
        this.investigation = service.investigate(test, progress);
        this.printer = new CounterexamplePrinter(context);
        this.findings = new FindingPrinter(context.out());
    }

    /** Shrinks a stored run, and adds the smaller scenario to its folder. Returns whether that has failed, too. */
    public boolean shrink(Path folder) throws IOException {
        RecordedRun run = investigation.record();
        Reason cause = run.result().cause();
        if (cause.isValid()) {
            printer.notRepeated(Status.INVALID, cause);
            return false;
        }
        RunReport report = investigation.explain(smallest(run, false));
        Scenario scenario = showScenario(report, cause);
        investigation.race(report).ifPresent(printer::race);
        keep(scenario, folder.resolve(SHRUNK));
        printFooter(findings.print(report.findings()), TraceFile.ofShrunkRunIn(folder), folder.resolve(SHRUNK));
        return !report.findings().errors().isEmpty();
    }

    /** Shows the scenario of a stored run, and adds it to its folder. */
    public void show(Path folder) throws IOException {
        keep(
                showScenario(investigation.explain(spec.options()), investigation.record().result().reason()),
                folder.resolve(FAILING));
    }

    /** Stores a run that has failed for this reason, and shows its scenario. */
    public void store(Reason reason) throws IOException, InterruptedException {
        RunReport report = investigation.replay(spec.options());
        store(report, showScenario(report, reason), FAILING);
        printFooter(findings.print(report.findings()), TraceFile.in(report.folder()), report.folder().resolve(FAILING));
    }

    /** Finds the step at which the run went wrong, and stores the run as small as it can be. */
    public TestResult explain() throws IOException, InterruptedException {
        RecordedRun run = investigation.record();
        Reason cause = run.result().cause();
        printVerdictOfReplay(run.result());
        Optional<RunReport> shown = Optional.empty();
        if (cause.isOnlyLimits()) {
            findings.printProfile(investigation.explain(spec.options()));
        } else if (!cause.isValid() && spec.options().isQuietRun()) { // no schedule is to blame
            findings.printWhole(investigation.explain(spec.options()).findings()); // no folder could keep a rest
        } else if (!cause.isValid()) {
            boolean isScenario = spec.options().hasPlan();
            TestOptions small = isScenario ? run.scenario() : smallest(run, true);
            RunReport report = investigation.replay(small);
            Scenario scenario = isScenario ? new Scenario("", small, spec.args(), "") : showScenario(report, cause);
            Investigation.DecisiveStep step = investigation.findDecisiveStep(small, run.result());
            WhyPrinter.print(context.out(), step.answer(), step.steps());
            WhyText.write(report.folder(), step.answer(), step.steps());
            store(report, scenario, SHRUNK);
            printFooter(
                    findings.printAllSteps(report.findings()),
                    TraceFile.in(report.folder()),
                    report.folder().resolve(SHRUNK));
            shown = Optional.of(report);
        }
        return investigation.result(cause.ending(), shown);
    }

    /**
     * A run of the election checklist has no requests, so the checkers accept it even if its item has failed. The
     * items are judged by a level, from several such runs.
     */
    private void printVerdictOfReplay(RunResult replay) throws IOException {
        boolean testsOnlyElections = spec.options().checksRaft() && replay.operations() == 0;
        if (testsOnlyElections && replay.cause().isValid()) {
            Progress levels = new ProgressFiles(context.folder(), new Summary(context)::note).read();
            Optional<LevelCommand> challenge = LevelCommand.forElections(context, spec.options().workload(), levels);
            if (challenge.isPresent()) {
                WhyPrinter.electionsNotJudged(context.out(), challenge.get().arguments(spec, List.of()));
                return;
            }
        }
        WhyPrinter.replayed(context.out(), spec.options(), replay.cause());
    }

    private void printFooter(FindingPrinter.Printed failure, TraceFile file, Path scenario) {
        new FooterPrinter(context, () -> file)
                .printAfter(failure, Optional.of(printer.replayLine(scenario, spec.bin())));
    }

    private TestOptions smallest(RecordedRun run, boolean isStored) {
        ShrinkResult shrunk = progress.follow(run.result(), () -> investigation.shrink(run, isStored));
        printer.shrunk(shrunk);
        return shrunk.after();
    }

    private Scenario showScenario(RunReport report, Reason expected) {
        Scenario scenario = investigation.scenario(report);
        printer.scenario(scenario, expected, report);
        return scenario;
    }

    private void store(RunReport report, Scenario scenario, String name) throws IOException {
        Path folder = report.folder();
        keep(scenario, folder.resolve(name));
        investigation.store(report);
        context.out().println("Report      " + context.shown(folder.resolve("report.html")));
    }

    private void keep(Scenario scenario, Path file) throws IOException {
        Files.writeString(file, scenario.write());
        OwnedRun.writeManifest(file.getParent());
        printer.stored(file, spec.bin());
    }
}
