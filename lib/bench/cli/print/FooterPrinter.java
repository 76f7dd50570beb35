package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.cli.print.FindingPrinter.Printed;
import bench.report.RunReport;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.TraceFile;

/**
 * Prints the lines below the trace of a run: the file with the whole trace, if the printed trace was abridged, and the
 * command that repeats the run.
 *
 * @param traceFile where to store the whole trace. It is a supplier because a run without a trace may have no folder
 */
public record FooterPrinter(Context context, Supplier<TraceFile> traceFile) {

    /** Returns a printer that stores the whole trace in the folder of this run. */
    public static FooterPrinter of(RunReport report, Context context) {
        return new FooterPrinter(context, () -> TraceFile.in(report.folder()));
    }

    /** Prints the footer with a command that has not been printed yet. */
    public void printWithCommand(Printed above, String command) {
        List<String> lines = new ArrayList<>();
        storeTraceIfAbridged(above).ifPresent(lines::add);
        lines.add(command);
        printLines(lines);
    }

    /**
     * Prints the footer for a caller that has already printed the command, if there is one, above the trace. The footer
     * repeats the command only if it has scrolled away, or if the footer names a trace file.
     */
    public void printAfter(Printed above, Optional<String> command) {
        Optional<String> traceLine = storeTraceIfAbridged(above);
        List<String> lines = new ArrayList<>();
        traceLine.ifPresent(lines::add);
        if (traceLine.isPresent() || above.fillsScreen()) {
            command.ifPresent(lines::add);
        }
        printLines(lines);
    }

    /** If the printed trace was abridged, stores the whole trace, and returns the line that names its file. */
    public Optional<String> storeTraceIfAbridged(Printed above) {
        Optional<ExplanationLayout> layout = above.layout();
        if (layout.isEmpty() || !layout.get().isAbridged()) {
            return Optional.empty();
        }
        String whereStored = traceFile.get().writeAndDescribe(layout.get().explanation(), context);
        return Optional.of("Trace       " + whereStored);
    }

    private void printLines(List<String> lines) {
        if (!lines.isEmpty()) {
            context.out().println();
        }
        lines.forEach(context.out()::println);
    }
}
