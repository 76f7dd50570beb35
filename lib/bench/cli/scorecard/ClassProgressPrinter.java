package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine.ProgressBar;
import bench.course.discover.Submission;
import bench.course.grade.Grade;

/** Shows how many programs of a class have been graded. */
final class ClassProgressPrinter extends NotePrinter {

    private ProgressBar bar;
    private int finished;
    private int failures;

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
        failures += grade.result().isValid() ? 0 : 1;
        if (grade.level().equals(grade.submission().levels().getLast())) {
            bar.update(++finished, failures);
        }
    }

    void clear() {
        bar.clear();
    }
}
