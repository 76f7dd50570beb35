package bench.cli.print.series;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Times;
import bench.cli.print.CostSection;
import bench.program.ShellWords;
import bench.report.cost.Profile;
import bench.report.explain.Explanations;
import bench.run.SimVersion;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.scenario.SeedText;
import bench.search.why.NoReturn.Chance;
import bench.verify.DecisiveStep;

/**
 * Prints the output of {@code maelstrom why}. That command continues a failing run from each moment in many random
 * ways, and counts how many of these continuations fail. This class charts that chance of failure over time, and names
 * the step at which it jumps.
 */
public final class WhyPrinter {

    /** The chart has a row for 0 %, and this many above it: one for every 20 %. */
    private static final int ROWS_ABOVE_ZERO = 5;

    /** The characters that one moment of the run takes in the chart. */
    private static final int COLUMN_WIDTH = 2;

    private static final String START_LABEL = "0 s";

    /** After a valid seed, the output suggests a search of the seeds from 1 to this one. */
    private static final int LAST_SUGGESTED_SEED = 1000;

    private static final String NO_DECISIVE_STEP = "No single step decides whether a run stays within its limits.";

    private WhyPrinter() {}

    /** Prints the verdict of the run that is to be explained. */
    public static void printVerdict(PrintStream out, TestOptions options, Reason cause) {
        if (cause.isValid()) {
            String seeds = "1.." + LAST_SUGGESTED_SEED;
            String advice = "--seeds " + seeds + " looks for one that is not.";
            out.println("Seed " + SeedText.of(options.seed()) + " is valid: there is nothing to explain. " + advice);
            return;
        }

        String subject = options.hasPlan() ? "The scenario" : "Seed " + SeedText.of(options.seed());
        out.println(subject + " is " + cause);
        if (cause.isOnlyLimits()) {
            out.println(NO_DECISIVE_STEP);
        }
    }

    /** Prints why the explanation that follows is the stored one, which the simulator with this number has made. */
    public static void printSimulatorHasChanged(PrintStream out, int storedSimVersion) {
        out.printf(
                "The simulator has changed from %d to %d since this run, and the replay no longer gets its failure.%n"
                        + "That does not prove a fix. This is the stored explanation:%n%n",
                storedSimVersion, SimVersion.CURRENT);
    }

    /** Prints the stored explanation of a run that was stopped at its limit on messages. */
    public static void printStoppedRun(TerminalStream out, Explanations findings, Profile profile) {
        out.println(NO_DECISIVE_STEP);
        new CostSection(profile).failure(findings).print(out);
    }

    /**
     * Explains that {@code why} cannot judge a run that tests only Raft's elections, and prints the command that can.
     *
     * @param challengeArguments the arguments of that command, after {@code maelstrom}
     */
    public static void printElectionsNotJudged(PrintStream out, List<String> challengeArguments) {
        out.println(
                "This run has no clients, and tests only the elections. Only challenge judges the items of their "
                        + "checklist,\nand explains the first that fails:\n\n    maelstrom "
                        + ShellWords.join(challengeArguments));
    }

    /** Prints a sentence on the decisive step, below a chart if there is such a step. */
    public static void printAnswer(PrintStream out, DecisiveStep step) {
        if (step.isFound()) {
            printChart(out, step.answer().chances());
            out.println();
        }
        step.lines().forEach(out::println);
        out.println();
    }

    /** Prints one column for each moment, however close the moments are in time, so that a quick jump is visible. */
    private static void printChart(PrintStream out, List<Chance> chances) {
        out.println("The chance of failure in random continuations from each moment of the run:\n");
        for (int row = ROWS_ABOVE_ZERO; row >= 0; row--) {
            int percent = 100 * row / ROWS_ABOVE_ZERO;
            StringBuilder line = new StringBuilder("%5d %% |".formatted(percent));
            for (Chance chance : chances) {
                line.append(nearestRow(chance) == row ? "●" : " ").append(" ".repeat(COLUMN_WIDTH - 1));
            }
            out.println(line.toString().stripTrailing());
        }

        int axisWidth = COLUMN_WIDTH * chances.size();
        String endLabel = Times.seconds(chances.getLast().nanos());
        int gap = Math.max(1, axisWidth - START_LABEL.length() - endLabel.length());
        out.println("        +" + "-".repeat(axisWidth));
        out.println("         " + START_LABEL + " ".repeat(gap) + endLabel);
    }

    private static long nearestRow(Chance chance) {
        return Math.round((double) ROWS_ABOVE_ZERO * chance.failures() / chance.futures());
    }
}
