package bench.search;

import module java.base;
import bench.base.term.ShownPath;
import bench.base.term.StatusLine;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines.SimEngine;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.program.ShellWords;
import bench.report.StoredRun;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.Reason;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.exhaustive.Exhaustive;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.shrink.CounterexampleSearch;
import bench.search.why.NoReturn;
import bench.search.why.RaceDiagnosis;

/** Investigates a run: which of its steps matter, when it went wrong, and which lost message would make it fail. */
public final class Investigation {

    private static final String SHRUNK = "shrunk.scenario";
    private static final String FAILING = "failing.scenario";
    /** Where to look if a run is only too slow, or sends too much: no single step is to blame for that. */
    public static final String LIMITS = "The report shows which messages were sent, and which way the slowest values "
            + "took:  maelstrom report";

    /** What no seed decides, no replay can show. */
    static final String NOT_REPEATED = "This run does not repeat itself: it was %s, and is %s now. The node "
            + "follows something that changes, such as a file. --check-determinism shows where two runs part.%n";

    private static final NoReturn.Effort FOR_SCRIPTS = new NoReturn.Effort(20, 100, 100, false);
    /** Processes take time to start. */
    private static final NoReturn.Effort FOR_PROGRAMS = new NoReturn.Effort(1, 50, 10, true);

    private final SimEngine engine;
    private final Request request;
    private final Player player;
    private final List<String> args;
    private final String bin;
    private final Duration budget;
    private final PrintStream out = System.out;
    private final StatusLine line = new StatusLine(out);

    /** What {@link #exhaust} plays at most: runs with this many messages lost or late, for this long. */
    public record Bounds(int messages, Duration time) {
    }

    /** @param budget how long to shrink at most */
    public Investigation(SimEngine engine, Request request, List<String> args, String bin, Duration budget) {
        this.engine = engine;
        this.request = request;
        this.player = engine.player(request);
        this.args = args;
        this.bin = bin;
        this.budget = budget;
    }

    /** Says whether the run ended as its scenario expects. The exit status is still that of the verdict. */
    public void compare(String expected) {
        Reason actual = player.play(request.options(), Journal.NOBODY).reason();
        if (Reason.parse(expected).isMetBy(actual)) {
            out.println("Expected    " + expected + ", as the scenario says");
        } else if (actual.isValid()) {
            out.println("\nThe scenario shows a failure (" + expected + "), and this script no longer has it.");
        } else {
            out.println("\n!!! The scenario expects this run to be " + expected + ", but it is " + actual + ".");
        }
    }

    /** Shrinks the run, and stores the smaller scenario in its folder. */
    public void shrink(Path folder) throws IOException {
        RecordedRun run = record();
        if (run.reason().isValid()) {
            out.printf("%n" + NOT_REPEATED, "invalid", run.reason());
            return;
        }
        TestOptions small = smallest(run);
        Scenario scenario = tell(small, run.reason());
        RaceDiagnosis.tell(engine, request.withOptions(small));
        keep(scenario, folder, SHRUNK);
    }

    /** Prints the scenario of a failing run, and stores it in its folder. */
    public void show(Path folder) throws IOException {
        keep(tell(request.options(), player.play(request.options(), Journal.NOBODY).reason()), folder, FAILING);
    }

    /** Plays the runs of the scenario in which messages are lost or late, and returns the exit status. */
    public int exhaust(Bounds bounds) throws IOException, InterruptedException {
        int cores = Runtime.getRuntime().availableProcessors();
        Simulator.allowAtOnce(cores);
        List<Player> players = Stream.generate(() -> engine.player(request)).limit(cores).toList();
        long startNanos = System.nanoTime();
        Exhaustive search = new Exhaustive(players, request.options(),
                Deadline.in(bounds.time())::isOver,
                level -> line.show(() -> "%d lost or late: %s".formatted(level.messages(),
                        Nouns.count(level.runs(), "run"))));
        ExhaustiveResult result = search.explore(bounds.messages());
        if (result.isEmpty()) {
            result = search.withLaterEnd().explore(bounds.messages());
            line.clear();
            out.println("Note        the final operations come 10 s later than in the scenario, so that messages "
                    + "before them can be lost or late");
        }
        line.clear();
        result.print(out, (System.nanoTime() - startNanos) / 1e9);
        if (result.counterexample().isPresent()) {
            show(result.counterexample().get());
        }
        out.println("\n" + result.lastWord());
        return result.ending().status();
    }

    private void show(ExhaustiveResult.Counterexample found) throws IOException {
        TestOptions failing = request.options().withPlan(found.plan());
        Scenario scenario = tell(failing, found.reason());
        Path folder = engine.silently(request.withOptions(failing)).store().orElseThrow();
        keep(scenario, folder, FAILING);
        out.println("Report      " + ShownPath.of(folder.resolve("report.html")));
    }

    /** Says when the run went wrong, and stores it as small as it can be. */
    public Engine.Result explain() throws IOException {
        RecordedRun run = record();
        if (run.reason().isValid()) {
            out.println("Seed " + request.options().seed() + " is valid: there is nothing to explain. "
                    + "--seeds 1..1000 looks for one that is not.");
            return new Engine.Result(Status.VALID);
        }
        boolean isScenario = request.options().plan() != null;
        out.println((isScenario ? "The scenario is " : "Seed " + request.options().seed() + " is ") + run.reason());
        if (run.reason().isOnlyLimits()) {
            out.println("No single step decides whether a run keeps its limits. " + LIMITS);
            return new Engine.Result(Status.INVALID);
        }
        TestOptions options = isScenario ? run.scenario() : smallest(run);
        Scenario scenario = isScenario ? new Scenario("", options, args, "") : tell(options, run.reason());
        Steps steps = new Steps();
        player.play(options, steps);
        NoReturn.Answer answer = new NoReturn(options, steps,
                future -> run.failsLike(player.play(future, Journal.NOBODY)),
                engine.sharesJvm(request) ? FOR_SCRIPTS : FOR_PROGRAMS).find();
        WhyText.print(out, answer, steps);
        Engine.Result last = engine.silently(request.withOptions(options));
        Path folder = last.store().orElseThrow();
        WhyText.write(folder, answer, steps);
        keep(scenario, folder, SHRUNK);
        out.println("Report      " + ShownPath.of(new StoredRun(folder).report()));
        return new Engine.Result(run.reason().ending(), last.run(), last.store(), "");
    }

    private RecordedRun record() {
        return RecordedRun.of(request.options(), player);
    }

    /** The smallest scenario that fails as this one does. */
    private TestOptions smallest(RecordedRun large) {
        return new CounterexampleSearch(large, player).thoroughly(Deadline.in(budget));
    }

    /**
     * Prints and returns the scenario of a test with a plan, with the story of this reason as title and its verdict as
     * expectation. A short run shows other anomalies beside the one that was shrunk, and these explain nothing.
     */
    private Scenario tell(TestOptions options, Reason reason) {
        out.println();
        Steps steps = new Steps();
        Player.Judged run = player.play(options, steps);
        List<Story> stories = new Stories(options.workload(), run.outcome().history(), steps::replay)
                .tell(reason.shownBy(run.verdicts()));
        String title = stories.isEmpty() ? broken(run.outcome()) : String.join("\n", stories.getFirst().text());
        Scenario scenario = new Scenario(title, options, args, run.reason().toString());
        scenario.write().lines().forEach(line -> out.println("    " + line));
        out.println();
        if (!reason.isSharedBy(run.reason())) {
            out.printf(NOT_REPEATED + "%n", reason, run.reason());
        }
        return scenario;
    }

    private static String broken(TestRun.Outcome outcome) {
        return outcome.broken() == null ? "" : outcome.broken().node() + " " + outcome.broken().reason();
    }

    private void keep(Scenario scenario, Path folder, String name) throws IOException {
        Path file = Files.writeString(folder.resolve(name), scenario.write());
        String shown = ShownPath.of(file).toString();
        out.println("Scenario    " + shown);
        out.println("Replay      maelstrom test --scenario " + ShellWords.join(List.of(shown, "--bin", bin)));
    }
}
