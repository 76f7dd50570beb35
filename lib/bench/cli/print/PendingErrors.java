package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.report.RunReport;

/**
 * Keeps the errors of a test's latest run until its verdict and its other lines have been printed. The errors then come
 * last, and stay on the screen.
 */
final class PendingErrors {

    private final Context context;

    /** The latest run, until its errors are printed. */
    private Optional<RunReport> report = Optional.empty();

    /** The line with the command that repeats that run, if the line has been printed. */
    private Optional<String> repeatLine = Optional.empty();

    PendingErrors(Context context) {
        this.context = context;
    }

    /** Keeps the errors of this run, in place of any that are still pending. */
    void setReport(RunReport latest) {
        report = Optional.of(latest);
    }

    /** Remembers a line that has been printed, for the footer below the errors. */
    void setRepeatLine(String line) {
        repeatLine = Optional.of(line);
    }

    /** Prints the pending errors, if any, with their trace or profile, and forgets them. */
    void printAndClear() {
        if (report.isPresent() && !report.get().findings().errors().isEmpty()) {
            FindingPrinter.Printed errors = new FindingPrinter(context.out()).print(report.get());
            FooterPrinter.of(report.get(), context).printAfter(errors, repeatLine);
        }
        report = Optional.empty();
        repeatLine = Optional.empty();
    }
}
