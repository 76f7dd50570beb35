package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.LastScreen;
import bench.report.explain.trace.print.TraceFile;

/** Puts a trace into the message of a failed assertion. */
final class TraceMessage {

    private TraceMessage() {}

    /**
     * @param headline says in its first line what is wrong
     * @param head     the text above the steps
     * @param folder   that of the stored run, which gets what the message leaves out
     */
    static String of(String headline, String head, Explanation traced, Path folder, Context context) {
        ExplanationLayout layout = ExplanationLayout.ofFailure(traced);
        List<String> above = Stream.concat(head.lines(), layout.excerpts().stream()).toList();
        LastScreen screen =
                new LastScreen(headline.lines().limit(1).toList(), above, layout.table(TraceFile.COLUMNS), List.of());
        String rows = String.join("\n", screen.rows());
        return layout.isAbridged() ? rows + "\nTrace: " + TraceFile.in(folder).keep(traced, context) : rows;
    }
}
