package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.course.grade.Grade;
import bench.course.grade.GradeListener;
import bench.finding.Finding;
import bench.report.explain.Explanation;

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
        List<String> notes =
                grade.result().findings().with(Finding.Kind.FALLBACK).stream().map(Explanation::asNote).toList();
        String text = grade.result().program() + ":\n" + String.join("\n", notes);
        if (!notes.isEmpty() && printed.add(text)) {
            context.err().println(text);
        }
    }
}
