package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.LastScreen;
import bench.report.explain.trace.print.TraceFile;

/** Formats a trace, the steps that led to a failure, for the message of a failed JUnit assertion. */
final class TraceMessage {

    private TraceMessage() {}

    /**
     * Returns the introduction, the source excerpts and the steps, ordered so that the cause is on the last screen of a
     * terminal. If the trace had to be abridged, this also writes the whole trace to a file, and names that file.
     *
     * @param summary      a text whose first line says what is wrong. That line may be repeated below a long trace
     * @param introduction the text above the steps
     * @param traced       the explanation that has the trace
     * @param folder       the folder of the stored run, which gets the file
     */
    static String of(String summary, String introduction, Explanation traced, Path folder, Context context) {
        ExplanationLayout layout = ExplanationLayout.ofFailure(traced);
        List<String> headline = summary.lines().limit(1).toList();
        List<String> above = Stream.concat(introduction.lines(), layout.excerptLines().stream()).toList();
        List<String> below = List.of();
        LastScreen screen = new LastScreen(headline, above, layout.table(TraceFile.COLUMNS), below);

        String message = String.join("\n", screen.rowsForConsole());
        if (layout.isAbridged()) {
            message += "\nTrace: " + TraceFile.in(folder).writeAndDescribe(traced, context);
        }
        return message;
    }
}
