package bench.cli.print;

import module java.base;
import bench.base.text.Times;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.scenario.SeedText;
import bench.scenario.Steps;
import bench.search.why.NoReturn;
import bench.search.why.NoReturn.Chance;
import bench.verify.WhyText;

/** Draws the chance of failure over time, and names the step that decides it. */
public final class WhyPrinter {

    private static final int ROWS = 5;
    private static final int COLUMN = 2;

    private WhyPrinter() {}

    public static void print(PrintStream out, NoReturn.Answer answer, Steps steps) {
        if (!answer.isCertainFromTheStart()) {
            chart(out, answer.chances());
            out.println();
        }
        out.println(WhyText.sentence(answer, steps) + "\n");
    }

    /** One column for each moment, so that even a quick jump is visible. */
    private static void chart(PrintStream out, List<Chance> chances) {
        out.println("The chance of failure in random continuations from each moment of the run:\n");
        for (int row = ROWS; row >= 0; row--) {
            StringBuilder line = new StringBuilder("%5d %% |".formatted(100 * row / ROWS));
            for (Chance chance : chances) {
                boolean here = Math.round((double) ROWS * chance.failures() / chance.futures()) == row;
                line.append(here ? "●" : " ").append(" ".repeat(COLUMN - 1));
            }
            out.println(line.toString().stripTrailing());
        }
        String last = Times.seconds(chances.getLast().nanos());
        out.println("        +" + "-".repeat(COLUMN * chances.size()));
        out.println("         0 s" + " ".repeat(Math.max(1, COLUMN * chances.size() - 3 - last.length())) + last);
    }

    /** Says that a run without clients may have failed for its elections, and which command tells. */
    public static void electionsNotJudged(PrintStream out, List<String> challenge) {
        out.println(
                "This run has no clients, and tests only the elections. Only challenge judges the items of their "
                        + "checklist,\nand explains the first that fails:\n\n    maelstrom "
                        + ShellWords.join(challenge));
    }

    /** Says how the run ended that is to be explained. */
    public static void replayed(PrintStream out, TestOptions test, Reason cause) {
        if (cause.isValid()) {
            out.println(
                    "Seed "
                            + SeedText.of(test)
                            + " is valid: there is nothing to explain. "
                            + "--seeds 1.."
                            + SeedText.of(test.withSeed(1000))
                            + " looks for one that is not.");
            return;
        }
        out.println((test.hasPlan() ? "The scenario is " : "Seed " + SeedText.of(test) + " is ") + cause);
        if (cause.isOnlyLimits()) {
            out.println("No single step decides whether a run stays within its limits.");
        }
    }
}
