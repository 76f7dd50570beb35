package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.course.Progress;
import bench.course.Solution;
import bench.program.BuildException;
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

    private final WatchLoop loop;
    private final CourseState state;
    private final CourseView view;
    private final WatchRunner runner;
    private final Context context;
    private final SolutionPrinter solutionPrinter;

    /** The solution that is on the screen and is still being measured, for a comparison with the learner's metrics. */
    private Optional<Solution> awaitingMetrics = Optional.empty();

    SolutionViewer(WatchLoop loop, CourseState state, CourseView view, WatchRunner runner) {
        this.loop = loop;
        this.view = view;
        this.context = view.context();
        this.solutionPrinter = new SolutionPrinter(context.out());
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
                new CoursePrinter(context.out()).printNoSuchSolutionView();
            }
        } catch (IOException | BuildException e) {
            context.out().println(context.out().bad("Our solution cannot be read: " + e.getMessage()));
        }
    }

    /** Drops a comparison that is still being measured, so that it does not appear below something else. */
    void dropPendingComparison() {
        awaitingMetrics = Optional.empty();
    }

    private void showSolution(Solution solution) throws IOException {
        String source = solution.readSource(context);
        view.show(out -> new SolutionPrinter(out).printSource(solution, source));
        solutionPrinter.offerOtherViews(solution);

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
                        solutionPrinter.printComparison(pass, ours);
                    }
                };
        loop.submit(() -> runner.measureSolution(solution), printIfStillAwaited);
    }

    private void showDiff(Solution solution, String earlierLevel) throws IOException {
        List<String> diff = solution.diffFrom(Solution.of(earlierLevel), context);
        view.show(out -> new SolutionPrinter(out).printDiff(earlierLevel, diff));
        view.prompt();
    }
}
