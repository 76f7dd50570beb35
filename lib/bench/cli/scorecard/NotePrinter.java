package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.course.grade.Grade;
import bench.course.grade.GradeListener;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.verify.TestResult;

/**
 * Prints the notes of {@code scorecard} to stderr, so that stdout has only the grades. Subclasses add their own output.
 *
 * <p>The notes include <i>fallbacks</i>, which say that a program runs in a weaker or slower way than the bench
 * prefers. A program usually has the same fallbacks at each level, so the same text is printed only once.
 */
class NotePrinter implements GradeListener {

    final Context context;
    private final Set<String> printedFallbacks = new HashSet<>();

    /** The thread of a shutdown hook may read them. */
    private final Queue<TestResult> results = new ConcurrentLinkedQueue<>();

    NotePrinter(Context context) {
        this.context = context;
    }

    /** Returns the results of the tests that have been graded so far. */
    List<TestResult> resultsSoFar() {
        return List.copyOf(results);
    }

    @Override
    public void noted(String note) {
        context.err().println("Note: " + Printable.lines(note));
    }

    @Override
    public void graded(Grade grade) throws IOException {
        results.add(grade.result());
        List<Explanation> fallbacks = grade.result().findings().with(Finding.Kind.FALLBACK);
        if (fallbacks.isEmpty()) {
            return;
        }

        String notes = fallbacks.stream().map(Explanation::asNote).collect(Collectors.joining("\n"));
        String text = grade.result().program() + ":\n" + notes;
        boolean isNew = printedFallbacks.add(text);
        if (isNew) {
            context.err().println(text);
        }
    }
}
