package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.cli.print.FindingPrinter.Printed;
import bench.report.RunReport;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.TraceFile;

/**
 * Prints the lines below a trace: the file that has what the trace leaves out, and the command that repeats the run.
 *
 * @param file is asked for only after a trace, because a run without one may have no folder
 */
public record FooterPrinter(Context context, Supplier<TraceFile> file) {

    public static FooterPrinter of(RunReport report, Context context) {
        return new FooterPrinter(context, () -> TraceFile.in(report.folder()));
    }

    public void print(Printed above, String command) {
        printLines(Stream.concat(traceLine(above).stream(), Stream.of(command)).toList());
    }

    /** For a command that stands above the trace. It is repeated beside the file, or if it has scrolled away. */
    public void printAfter(Printed above, Optional<String> command) {
        Optional<String> traceLine = traceLine(above);
        boolean repeats = traceLine.isPresent() || above.isLong();
        printLines(Stream.concat(traceLine.stream(), command.filter(_ -> repeats).stream()).toList());
    }

    /** Stores what is left out. The line that names the file is empty if nothing is. */
    public Optional<String> traceLine(Printed above) {
        return above.layout()
                .filter(ExplanationLayout::isAbridged)
                .map(layout -> "Trace       " + file.get().keep(layout.explanation(), context));
    }

    private void printLines(List<String> lines) {
        if (!lines.isEmpty()) {
            context.out().println();
        }
        lines.forEach(context.out()::println);
    }
}
