package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.Pager;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.print.Block;
import bench.cli.print.Block.Tone;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter.Medium;
import bench.cli.print.progress.TestUpdate;
import bench.cli.print.progress.UpdatePrinter;
import bench.cli.watch.CourseState.Trigger;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Shows {@code maelstrom watch} as ordinary output, in which each test appends its lines to the earlier ones. It is
 * used where a full screen is not possible: for a pipe, a dumb terminal, and {@code --log-stderr}.
 */
final class AppendingView implements CourseView {

    /** The rows left free below the first page of a statement or a solution, for a test's result and the prompt. */
    private static final int RESULT_AND_PROMPT_ROWS = 10;

    /** The rows that {@link #prompt} prints. */
    private static final int PROMPT_ROWS = 2;

    /** The indentation, in columns, of the continuation lines of a wrapped failure. */
    private static final int CONTINUATION_INDENT = 2;

    private static final String DETAILS_ADVICE = " (Press r for the details.)";

    private final Context context;
    private final TerminalStream out;
    private final CourseState state;
    private final UpdatePrinter updates;
    private final Pager pager;

    AppendingView(Context context, CourseState state) {
        this.context = context;
        this.out = context.out();
        this.state = state;
        this.updates = new UpdatePrinter(context);
        this.pager = new Pager(out);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void onNotStarted() {
        updates.clearStatus();
        new SavePage(state, Medium.CONSOLE).current().print(out);
    }

    @Override
    public void onTestBegan() {
        if (state.trigger == Trigger.LEVEL_ENTERED) {
            out.println("Edit " + state.exercise.fileName() + ". Each save tests it.");
        } else {
            pager.clear();
        }
        new SavePage(state, Medium.CONSOLE).testingNotice().print(out);
    }

    @Override
    public void onUpdate(TestUpdate update) {
        boolean isShown =
                switch (update) {
                    case TestUpdate.Notice _ -> state.wantsDetails;
                    case TestUpdate.FailureFound _ -> !keepsStatementInView();
                    default -> true;
                };
        if (isShown) {
            updates.accept(update);
        }
    }

    private boolean keepsStatementInView() {
        return state.trigger == Trigger.LEVEL_ENTERED && out.isTerminal();
    }

    /** Prints the result. A level's first test gets only its headline, so that the statement stays in view. */
    @Override
    public void onTestEnded() {
        updates.clearStatus();
        boolean isFirstTest = state.trigger == Trigger.LEVEL_ENTERED;
        if (state.error.isPresent()) {
            List<String> lines = state.error.get().lines().toList();
            boolean showsOnlyFirstLine = keepsStatementInView() && lines.size() > 1;
            out.println(out.bad(showsOnlyFirstLine ? lines.getFirst() + DETAILS_ADVICE : state.error.get()));
            return;
        }

        TestResult result = state.lastResult().orElseThrow();
        Page.Builder page = Page.builder();
        if (isFirstTest && !result.isValid()) {
            String headline = Printable.text(result.explanationLines().getFirst());
            page.fallbacks(result.findings());
            page.add(new Block.Prose(Tone.PLAIN, headline + DETAILS_ADVICE, CONTINUATION_INDENT));
        } else {
            page.add(new SavePage(state, Medium.CONSOLE).current());
        }
        if (!result.isValid()) {
            Exercise exercise = state.exercise;
            page.line(Tone.BAD, "✗ %s does not pass level %s yet.".formatted(exercise.fileName(), exercise.level()));
        }
        page.print(out);
    }

    @Override
    public void onSolutionMeasured(TestResult ours) {
        String bytes = Figures.digits(ours.bytesPerOperation());
        Page.builder().fact("Ours", bytes + " bytes per operation").print(out);
    }

    @Override
    public void show(Screen.Page page) {
        out.println();
        pager.show(page, RESULT_AND_PROMPT_ROWS);
    }

    @Override
    public void showAllSteps() {
        state.warningOnOutdatedResult().ifPresent(out::println);
        pager.show(pageOut -> FinishedTest.allSteps(state.lastTest).print(pageOut, Medium.PAGER), PROMPT_ROWS);
    }

    @Override
    public boolean handleKey(char key) {
        updates.clearStatus();
        if (key != ' ') {
            return false;
        }
        pager.printNextPage();
        return true;
    }

    /** Removes the status line, which is all that a console can take back. */
    @Override
    public void clearAnswers() {
        updates.clearStatus();
    }

    @Override
    public void prompt() {
        out.printf("Level %s, watching %s.%s%n", state.exercise.level(), state.exercise.fileName(), remarkIfPassed());
        out.println("Keys: h hint, w all steps, t task, l levels, p logs, o report, r details, q quit");
    }

    /** Returns what the prompt adds once some save has passed the level, and "" before that. */
    private String remarkIfPassed() {
        if (state.passOfLevel().isEmpty()) {
            return "";
        }
        boolean failsNow = state.error.isPresent() || state.lastResult().filter(last -> !last.isValid()).isPresent();
        return failsNow ? " This save fails; an earlier one passed." : " Passed: n next level, s our solution";
    }

    @Override
    public void close() {
        updates.close();
    }
}
