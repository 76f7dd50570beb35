package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.course.grade.Grade;
import bench.course.grade.GradeListener;

/** Prints the notes of a grader to stderr. A program has the same fallbacks at each level, so they appear once. */
class NotePrinter implements GradeListener {

    final Context context;
    private final Set<String> printed = new HashSet<>();

    NotePrinter(Context context) {
        this.context = context;
    }

    @Override
    public void noted(String note) {
        context.err().println("Note: " + Printable.lines(note));
    }

    @Override
    public void graded(Grade grade) throws IOException {
        String text = grade.result().program() + ":\n" + String.join("\n", grade.result().notes());
        if (!grade.result().notes().isEmpty() && printed.add(text)) {
            context.err().println(text);
        }
    }
}
