package bench.cli.print.series;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.cli.print.Page;
import bench.report.RunReport;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.exhaustive.ExhaustiveResult.Level;

/**
 * Prints the progress and the result of {@code --exhaustive}, which tries every way to lose or delay the messages of a
 * scenario. That search goes through {@link Level}s: level <i>n</i> has all runs with <i>n</i> lost or late messages.
 */
public final class ExhaustivePrinter {

    private static final double NANOS_PER_SECOND = 1e9;

    private final Context context;
    private final TerminalStream out;
    private final StatusLine statusLine;
    private final long startNanos = System.nanoTime();

    public ExhaustivePrinter(Context context) {
        this.context = context;
        this.out = context.out();
        this.statusLine = new StatusLine(out);
    }

    public void showProgress(Level level) {
        statusLine.show(() -> "%d lost or late: %s".formatted(level.messages(), Nouns.count(level.runs(), "run")));
    }

    /** Prints which runs were tried, and how long that took. */
    public void print(ExhaustiveResult result) {
        double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        statusLine.clear();

        Page.Builder page = Page.builder();
        if (result.hasLaterEnd()) {
            page.note(
                    "the final operations come 10 s later than in the scenario, so that messages "
                            + "before them can be lost or late");
        }
        page.fact("Exhaustive", describeCoverage(result));

        String choices = result.messages() + " of " + Nouns.count(result.sent(), "message");
        page.fact("Choices", choices + " between nodes and services, in the run where all arrive on time");
        page.add(SeriesPrinter.speed(result.runs(), seconds)).print(out);
    }

    /** Prints the verdict, or why the scenario has left nothing to try. */
    public void printClosingLine(ExhaustiveResult result) {
        if (result.isEmpty()) {
            out.println(
                    "\n? Nothing was tried: nodes send messages only during the final operations, when none may be "
                            + "lost or late.\nTo try these, delete \":final?\" in the scenario.");
        } else {
            out.println("\n" + RunReport.closingLine(result.status()));
        }
    }

    /** Returns a line on all complete levels, and a line on the last level if it has failed or is incomplete. */
    private static List<String> describeCoverage(ExhaustiveResult result) {
        List<String> lines = new ArrayList<>();

        List<Level> complete =
                result.levels().stream().filter(level -> level.isComplete() && level.runs() > 0).toList();
        if (result.isEverything() && !complete.isEmpty()) {
            lines.add("every possible run with lost or late messages: " + describeVerdicts(complete));
        } else if (!complete.isEmpty()) {
            lines.add(labelOfLevelsUpTo(complete.getLast()) + describeVerdicts(complete));
        }

        Level last = result.levels().getLast();
        if (result.counterexample().isPresent()) {
            String subject = last.messages() == 0 ? "" : "one is "; // level 0 has only one run
            lines.add(labelOfLevel(last) + subject + result.counterexample().get().reason());
        } else if (!last.isComplete()) {
            lines.add(labelOfLevel(last) + "stopped after " + describeVerdicts(List.of(last)));
        }
        return lines;
    }

    private static String labelOfLevelsUpTo(Level level) {
        if (level.messages() == 0) {
            return labelOfLevel(level);
        }
        return "every run with at most " + Nouns.count(level.messages(), "message") + " lost or late: ";
    }

    private static String labelOfLevel(Level level) {
        if (level.messages() == 0) {
            return "the run without lost or late messages: ";
        }
        return "runs with " + Nouns.count(level.messages(), "message") + " lost or late: ";
    }

    /** Returns a text such as {@code 7,381 runs, all valid}, for levels in which no run has failed. */
    private static String describeVerdicts(List<Level> levels) {
        long runs = levels.stream().mapToLong(Level::runs).sum();
        long undecided = levels.stream().mapToLong(Level::undecided).sum();
        String total = Nouns.count(runs, "run");
        if (undecided > 0) {
            return total + ", %,d valid, %,d without a verdict".formatted(runs - undecided, undecided);
        }
        return total + (runs == 1 ? ", valid" : ", all valid");
    }
}
