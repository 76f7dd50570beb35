package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.cli.options.HuntOptions;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.ExhaustivePrinter;
import bench.cli.print.WhyText;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.SimEngine;
import bench.engine.SourceLocator;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.report.StoredRun;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.exhaustive.Exhaustive;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.why.NoReturn;
import bench.search.why.RaceDiagnosis;

/**
 * Runs the searches that look into one run, for {@code --shrink}, {@code --exhaustive} and {@code why}, and hands their
 * results to the printers.
 */
final class Investigation {

    private static final String SHRUNK = "shrunk.scenario";
    private static final String FAILING = "failing.scenario";

    private final Context context;
    private final SimEngine engine;
    private final Request request;
    private final Player player;
    private final List<String> args;
    private final String bin;
    private final Duration budget;
    private final CounterexamplePrinter printer;

    /** @param budget how long to shrink at most */
    Investigation(Context context, SimEngine engine, Request request, List<String> args, String bin, Duration budget) {
        this.context = context;
        this.engine = engine;
        this.request = request;
        this.player = engine.player(request);
        this.args = args;
        this.bin = bin;
        this.budget = budget;
        this.printer = new CounterexamplePrinter(context);
    }

    /** Says whether the run ended as its scenario expects. The exit status is still that of the verdict. */
    void compare(String expected) {
        printer.expectation(expected, player.play(request.options(), Journal.NOBODY).reason());
    }

    /** Shrinks the run, and stores the smaller scenario in its folder. */
    void shrink(Path folder) throws IOException {
        RecordedRun run = RecordedRun.of(request.options(), player);
        Reason cause = run.result().cause();
        if (cause.isValid()) {
            printer.notRepeated("invalid", cause);
            return;
        }
        TestOptions small = smallest(run);
        Scenario scenario = tell(small, cause);
        showSource(small, cause);
        if (RaceDiagnosis.isRace(engine, request.withOptions(small))) {
            printer.race();
        }
        keep(scenario, folder, SHRUNK);
    }

    /** Prints the scenario of a failing run, and stores it in its folder. */
    void show(Path folder) throws IOException {
        keep(tell(request.options(), player.play(request.options(), Journal.NOBODY).reason()), folder, FAILING);
    }

    /** Tries the runs of the scenario in which messages are lost or late. */
    Status exhaust(HuntOptions.Bounds bounds) throws IOException, InterruptedException {
        ExhaustivePrinter coverage = new ExhaustivePrinter(context);
        ExhaustiveResult result;
        try (SimulationPool pool = pool(context.processors())) {
            result = new Exhaustive(pool, request.options(), Deadline.in(bounds.time())::isOver, coverage::progress)
                    .explore(bounds.messages());
        }
        coverage.print(result);
        if (result.counterexample().isPresent()) {
            TestOptions failing = request.options().withPlan(result.counterexample().get().plan());
            Scenario scenario = tell(failing, result.counterexample().get().reason());
            Path folder = engine.silently(request.withOptions(failing)).store().orElseThrow();
            keep(scenario, folder, FAILING);
            printer.report(folder.resolve("report.html"));
        }
        coverage.lastWord(result);
        return result.ending();
    }

    /** Says when the run went wrong, and stores it as small as it can be. */
    Engine.Result explain() throws IOException, InterruptedException {
        PrintStream out = context.out();
        RecordedRun run = RecordedRun.of(request.options(), player);
        Reason cause = run.result().cause();
        if (cause.isValid()) {
            out.println("Seed " + request.options().seed() + " is valid: there is nothing to explain. "
                    + "--seeds 1..1000 looks for one that is not.");
            return new Engine.Result(Status.VALID);
        }
        boolean isScenario = request.options().plan() != null;
        out.println((isScenario ? "The scenario is " : "Seed " + request.options().seed() + " is ") + cause);
        if (cause.isOnlyLimits()) {
            out.println("No single step decides whether a run stays within its limits. "
                    + CounterexamplePrinter.LIMITS);
            return new Engine.Result(Status.INVALID);
        }
        TestOptions options = isScenario ? run.scenario() : smallest(run);
        Scenario scenario = isScenario ? new Scenario("", options, args, "") : tell(options, cause);
        Steps steps = new Steps();
        player.play(options, steps);
        NoReturn.Answer answer;
        boolean isInJvm = engine.sharesJvm(request); // then a run is so short that a second core does not pay off
        try (SimulationPool pool = pool(isInJvm ? 1 : context.processors())) {
            answer = new NoReturn(options, steps, pool, run.result()::failsLike,
                    isInJvm ? NoReturn.Effort.IN_JVM : NoReturn.Effort.FOR_PROCESSES).find();
        }
        WhyText.print(out, answer, steps);
        Engine.Result last = engine.silently(request.withOptions(options));
        last.run().ifPresent(shown -> printer.source(shown.stories()));
        Path folder = last.store().orElseThrow();
        WhyText.write(folder, answer, steps);
        keep(scenario, folder, SHRUNK);
        printer.report(new StoredRun(folder).report(context.installation()));
        return new Engine.Result(cause.ending(), last.run(), last.store(), last.findings());
    }

    private SimulationPool pool(int size) {
        return new SimulationPool(size, () -> engine.player(request));
    }

    /** The smallest scenario that fails as this one does. */
    private TestOptions smallest(RecordedRun large) {
        ShrinkResult result = CounterexampleSearch.until(large, player, printer, Deadline.in(budget)).thoroughly();
        printer.shrunk(result);
        return result.after();
    }

    /**
     * Prints and returns the scenario of a test with a plan, with the story of this reason as title and its verdict as
     * expectation. A short run shows other anomalies beside the one that was shrunk, and these explain nothing.
     */
    private Scenario tell(TestOptions options, Reason reason) {
        Steps steps = new Steps();
        RunResult run = player.play(options, steps);
        List<Story> stories = new Stories(options.workload(), run.history(), steps::replay)
                .tell(reason.shownBy(run.verdicts()));
        String title = stories.isEmpty() ? broken(run.outcome()) : String.join("\n", stories.getFirst().text());
        Scenario scenario = new Scenario(title, options, args, run.reason().toString());
        printer.scenario(scenario, reason, run.reason());
        return scenario;
    }

    /** Prints the source lines behind the failure of a scenario. */
    private void showSource(TestOptions options, Reason reason) {
        Steps steps = new Steps();
        RunResult run = player.play(options, steps);
        List<Story> stories = new Stories(options.workload(), run.history(), steps::replay)
                .tell(reason.shownBy(run.verdicts()));
        SourceLocator.Located located = new SourceLocator(engine, request.withOptions(options))
                .locate(stories, steps::replay);
        printer.source(located.stories());
        located.note().ifPresent(printer::noSource);
    }

    private static String broken(TestRun.Outcome outcome) {
        return outcome.broken() == null ? "" : outcome.broken().node() + " " + outcome.broken().reason();
    }

    private void keep(Scenario scenario, Path folder, String name) throws IOException {
        printer.stored(Files.writeString(folder.resolve(name), scenario.write()), bin);
    }
}
