package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis.Race;

/**
 * Prints the parts of a counterexample, which is a failing run that has usually been shrunk: how much smaller it has
 * become, its scenario (the run as editable text), caveats, and the command that replays it.
 */
public final class CounterexamplePrinter {

    private final Context context;
    private final TerminalStream out;

    public CounterexamplePrinter(Context context) {
        this.context = context;
        this.out = context.out();
    }

    /** Prints what shrinking has achieved. */
    public void printShrinkSummary(ShrinkResult result) {
        String sizes = ShrinkSummary.of(result);
        out.println();
        new Summary(context).figure("Shrunk", List.of(sizes));
    }

    /** Prints a scenario and the notes of its replay. Warns if the replay did not fail for the expected reason. */
    public void printScenario(Scenario scenario, Reason expected, RunReport replay) {
        out.println();
        scenario.write().lines().forEach(line -> out.println("    " + line));

        Reason actual = replay.run().reason();
        if (!expected.isSharedBy(actual)) {
            printNotReproducible(expected, actual);
        }

        out.println();
        replay.findings().otherNotes().forEach(note -> new Summary(context).note(note.title()));
    }

    /**
     * Warns that a replay has ended differently from the original run. The node must then depend on something that the
     * seed does not decide.
     *
     * @param originalVerdict is printed with its {@code toString}, as is the verdict of the replay
     */
    public void printNotReproducible(Object originalVerdict, Object replayVerdict) {
        out.printf(
                "%nThis run is not reproducible: it was %s, and is %s now. The node depends on something "
                        + "that changes, such as a file. --check-determinism shows where two runs diverge.%n",
                originalVerdict, replayVerdict);
    }

    /** Prints the metrics of a short randomized run beside the limits of the official run. */
    public void printLimitComparison(RunResult run, TestOptions.Limits limits) {
        new Summary(context).figure("Limits", LimitComparison.lines(run, limits));
    }

    /**
     * Prints that the run fails only when some of the node's tasks stall. There is no advice about locks: stalls also
     * reorder messages, so they do not prove a race.
     */
    public void printRace(Race race) {
        String note =
                """
                Timing      This run fails when %s stall, as they may on a real machine, and passes when none
                            does. The bug may be a race between them, or any mistake that needs this order of events.\
                """;
        out.println(note.formatted(race.tasks()));
        if (!race.lines().isEmpty()) {
            out.println("            Stalls at " + Printable.text(Nouns.list(race.lines())) + " trigger the failure.");
        }
    }

    /** Prints the path of a saved scenario, and the command that replays it. */
    public void printScenarioFile(Path scenario, String bin) {
        out.println("Scenario    " + context.shown(scenario));
        out.println(replayLine(scenario, bin));
    }

    /** Returns the line with the command that replays a saved scenario. */
    public String replayLine(Path scenario, String bin) {
        String shown = context.shown(scenario).toString();
        return "Replay      maelstrom test --scenario " + ShellWords.join(List.of(shown, "--bin", bin));
    }

    /** Prints whether a run has ended with the verdict that its scenario expects. */
    public void printExpectation(String expected, Reason actual) {
        if (Reason.parse(expected).isMetBy(actual)) {
            out.println("Expected    " + expected + ", as the scenario says");
        } else if (actual.isValid()) {
            out.println("\nThe scenario expects a failure (" + expected + "), which no longer occurs.");
        } else {
            out.println("\n! The scenario expects this run to be " + expected + ", but it is " + actual + ".");
        }
    }
}
