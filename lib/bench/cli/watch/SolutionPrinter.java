package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.course.Progress;
import bench.course.Solution;
import bench.run.result.Figures;
import bench.verify.TestResult;

/** Prints this project's solution of a level for {@code maelstrom watch}, and compares it with the learner's. */
record SolutionPrinter(TerminalStream out) {

    /** A row of the comparison: the name of a metric, the learner's value, and ours. */
    private static final String ROW_FORMAT = "%-32s %8s %8s%n";

    /**
     * Matches the comment lines that say how to build and test a script: the shebang, JBang directives such as
     * {@code //DEPS}, {@code // test:} lines, and sample commands. They would fill the first page of a solution.
     */
    private static final Pattern BUILD_AND_TEST_LINE =
            Pattern.compile("(?m)^//(?:/usr|[A-Z]| test(?: \\d\\w?)?:| maelstrom (?:test|challenge)).*\\R");

    void printSource(Solution solution, String source) {
        out.println("Our solution for level " + solution.level() + ", " + solution.script() + ":");
        String code = BUILD_AND_TEST_LINE.matcher(source).replaceAll("").strip();
        out.println(out.reflowed(code));
    }

    /** Names the keys for the diff and for the full solution, if this solution builds on that of an earlier level. */
    void offerOtherViews(Solution solution) {
        if (solution.buildsOn().isEmpty()) {
            return;
        }
        String ending = solution.fullSolution().isPresent() ? ", or f for the full solution." : ".";
        out.println("Press d for what has changed since level " + solution.buildsOn().get() + ending);
    }

    /** Prints the lines of a diff against an earlier level's solution, or says that the two solutions are the same. */
    void printDiff(String earlierLevel, List<String> diffLines) {
        if (diffLines.isEmpty()) {
            out.println("The solution of level " + earlierLevel + " passes this level, too.");
        } else {
            out.println(String.join("\n", diffLines));
        }
    }

    /** Prints a table with the metrics of the learner's pass beside those of our solution. */
    void printComparison(Progress.Pass yours, TestResult ours) {
        if (!ours.isValid()) {
            out.println(
                    out.bad("Our solution did not pass here: " + Printable.text(ours.explanationLines().getFirst())));
            return;
        }

        out.printf(ROW_FORMAT, "Official run of level " + ours.test(), "yours", "ours");
        out.printf(ROW_FORMAT, "engine", yours.engine(), ours.engine());
        printRow("server messages per operation", yours.msgsPerOp(), ours.figures().msgsPerOp());
        printRow("median latency (ms)", yours.medianMillis(), ours.figures().medianMillis());
        printRow("largest latency (ms)", yours.maxMillis(), ours.figures().maxMillis());
    }

    /** Prints one row, unless a value is null because the workload does not have that metric. */
    private void printRow(String metric, Double yours, Double ours) {
        if (yours != null && ours != null) {
            out.printf(ROW_FORMAT, metric, Figures.digits(yours), Figures.digits(ours));
        }
    }
}
