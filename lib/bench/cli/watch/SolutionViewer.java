package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.base.text.Table.Column;
import bench.course.Progress;
import bench.course.Solution;
import bench.program.BuildException;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Shows this project's solution of a level in {@code maelstrom watch}, and compares its metrics with the learner's. All
 * methods run on the thread of the {@link WatchLoop}.
 */
final class SolutionViewer {

    /** The forms in which a solution can be shown. Not every level has all of them. */
    enum Form {
        SIMPLEST,
        FULL,
        /** The changes since the solution of the earlier level that it builds on. */
        DIFF
    }

    /** The width of the two columns with the learner's metrics and ours. */
    private static final int METRIC_WIDTH = 7;

    /**
     * Matches the comment lines that say how to build and test a script: the shebang, JBang directives such as
     * {@code //DEPS}, {@code // test:} lines, and sample commands. They would fill the first page of a solution.
     */
    private static final Pattern BUILD_AND_TEST_LINE =
            Pattern.compile("(?m)^//(?:/usr|[A-Z]| test(?: \\d\\w?)?:| maelstrom (?:test|challenge)).*\\R");

    private final WatchLoop loop;
    private final CourseState state;
    private final CourseView view;
    private final WatchRunner runner;
    private final Context context;
    private final TerminalStream out;

    /** The solution that is on the screen and is still being measured, for a comparison with the learner's metrics. */
    private Optional<Solution> awaitingMetrics = Optional.empty();

    SolutionViewer(WatchLoop loop, CourseState state, CourseView view, WatchRunner runner) {
        this.loop = loop;
        this.view = view;
        this.context = view.context();
        this.out = context.out();
        this.state = state;
        this.runner = runner;
    }

    /** Shows a solution. Its files are read at once, because a task would have to wait for a running test. */
    void show(Solution solution, Form form) {
        try {
            if (form == Form.SIMPLEST) {
                showSolution(solution);
            } else if (form == Form.FULL && solution.fullSolution().isPresent()) {
                showSolution(solution.fullSolution().get());
            } else if (form == Form.DIFF && solution.buildsOn().isPresent()) {
                showDiff(solution, solution.buildsOn().get());
            } else {
                out.println("That key shows nothing at this level. Press s for our solution.");
            }
        } catch (IOException | BuildException e) {
            out.println(out.bad("Our solution cannot be read: " + e.getMessage()));
        }
    }

    /** Drops a comparison that is still being measured, so that it does not appear below something else. */
    void dropPendingComparison() {
        awaitingMetrics = Optional.empty();
    }

    private void showSolution(Solution solution) throws IOException {
        String heading = "Our solution for level " + solution.level() + ", " + solution.script() + ":";
        String code = BUILD_AND_TEST_LINE.matcher(solution.readSource(context)).replaceAll("").strip();
        view.show(page -> page.println(heading + "\n" + page.reflowed(code)));

        if (solution.buildsOn().isPresent()) {
            String ending = solution.fullSolution().isPresent() ? ", or f for the full solution." : ".";
            out.println("Press d for what has changed since level " + solution.buildsOn().get() + ending);
        }

        Optional<Progress.Pass> pass = state.passOfLevel();
        if (pass.isPresent()) {
            compareMetrics(pass.get(), solution);
        } else {
            view.prompt();
        }
    }

    /** Runs our solution in the background, and prints its metrics unless the comparison was dropped meanwhile. */
    private void compareMetrics(Progress.Pass pass, Solution solution) {
        awaitingMetrics = Optional.of(solution);
        Consumer<TestResult> printIfStillAwaited =
                ours -> {
                    if (awaitingMetrics.equals(Optional.of(solution))) {
                        awaitingMetrics = Optional.empty();
                        printComparison(pass, ours);
                    }
                };
        measure(solution, printIfStillAwaited);
    }

    /** Hands over the result of a solution as a task of the loop. The solution runs only if it has no result yet. */
    void measure(Solution solution, Consumer<TestResult> onResult) {
        loop.submit(
                () -> {
                    TestResult known = state.referenceResults.get(solution);
                    return known != null ? known : runner.measureSolution(solution);
                },
                ours -> {
                    state.referenceResults.put(solution, ours);
                    onResult.accept(ours);
                });
    }

    /** Prints a table with the metrics of the learner's pass beside those of our solution. */
    private void printComparison(Progress.Pass yours, TestResult ours) {
        if (!ours.isValid()) {
            out.println(
                    out.bad("Our solution did not pass here: " + Printable.text(ours.explanationLines().getFirst())));
            return;
        }

        List<Column> columns =
                List.of(
                        Column.text("Official run of level " + ours.test()),
                        Column.number("yours").withMinWidth(METRIC_WIDTH),
                        Column.number("ours").withMinWidth(METRIC_WIDTH));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("engine", yours.engine(), ours.engine()));
        addRow(rows, "server messages per operation", yours.msgsPerOp(), ours.figures().msgsPerOp());
        addRow(rows, "median latency (ms)", yours.medianMillis(), ours.figures().medianMillis());
        addRow(rows, "largest latency (ms)", yours.maxMillis(), ours.figures().maxMillis());
        new Table(columns, rows).lines().forEach(out::println);
    }

    /** Adds one row, unless a value is null because the workload does not have that metric. */
    private static void addRow(List<List<String>> rows, String metric, Double yours, Double ours) {
        if (yours != null && ours != null) {
            rows.add(List.of(metric, Figures.digits(yours), Figures.digits(ours)));
        }
    }

    private void showDiff(Solution solution, String earlierLevel) throws IOException {
        List<String> diff = solution.diffFrom(Solution.of(earlierLevel), context);
        String noChange = "The solution of level " + earlierLevel + " passes this level, too.";
        view.show(page -> page.println(diff.isEmpty() ? noChange : String.join("\n", diff)));
        view.prompt();
    }
}
