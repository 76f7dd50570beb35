package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine.ProgressBar;
import bench.course.discover.Submission;
import bench.course.grade.Grade;

/** Shows a progress bar on stderr while {@code scorecard} grades the programs of a whole class of students. */
final class ClassProgressPrinter extends NotePrinter {

    /** Null until the grader has found the programs. */
    private ProgressBar bar;

    /** How many programs have been graded at all their levels. */
    private int finishedPrograms;

    /** How many tests have not passed. A program has one test for each of its levels. */
    private int failedTests;

    ClassProgressPrinter(Context context) {
        super(context);
    }

    @Override
    public void found(List<Submission> programs) {
        bar = new ProgressBar(context.err(), Math.max(1, programs.size()), "programs");
    }

    @Override
    public void graded(Grade grade) throws IOException {
        super.graded(grade);
        if (grade.isStarted() && !grade.result().isValid()) {
            failedTests++;
        }

        boolean isLastLevelOfProgram = grade.level().equals(grade.submission().levels().getLast());
        if (isLastLevelOfProgram) {
            finishedPrograms++;
            bar.update(finishedPrograms, failedTests);
        }
    }

    /** Removes the progress bar from the terminal. */
    void clear() {
        bar.clear();
    }
}
