package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.report.RunReport;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.exhaustive.ExhaustiveResult.Level;

/** Prints the progress and the result of {@code --exhaustive}. */
public final class ExhaustivePrinter {

    private final Context context;
    private final TerminalStream out;
    private final StatusLine line;
    private final long startNanos = System.nanoTime();

    public ExhaustivePrinter(Context context) {
        this.context = context;
        this.out = context.out();
        this.line = new StatusLine(out);
    }

    public void progress(Level level) {
        line.show(() -> "%d lost or late: %s".formatted(level.messages(), Nouns.count(level.runs(), "run")));
    }

    /** Says which runs were tried, and how long that took. */
    public void print(ExhaustiveResult result) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        line.clear();
        if (result.hasLaterEnd()) {
            out.println(
                    "Note        the final operations come 10 s later than in the scenario, so that messages "
                            + "before them can be lost or late");
        }
        new Summary(context).figure("Exhaustive", lines(result));
        out.println(
                "Choices     "
                        + result.messages()
                        + " of "
                        + Nouns.count(result.sent(), "message")
                        + " between nodes and services, in the run where all arrive on time");
        out.printf(
                Locale.ROOT,
                "Speed       %s in %.1f s, %.0f per second%n",
                Nouns.count(result.runs(), "run"),
                seconds,
                result.runs() / seconds);
    }

    public void lastWord(ExhaustiveResult result) {
        out.println(
                "\n"
                        + (!result.isEmpty()
                                ? RunReport.closingLine(result.ending())
                                : "? Nothing was tried: nodes send messages only during the final operations, when none may be lost or "
                                        + "late.\nTo try these, delete \":final?\" in the scenario."));
    }

    /** What is known of all runs up to some number of messages, and of those with one message more. */
    private static List<String> lines(ExhaustiveResult result) {
        List<String> lines = new ArrayList<>();
        List<Level> complete =
                result.levels().stream().filter(Level::isComplete).filter(level -> level.runs() > 0).toList();
        if (!complete.isEmpty()) {
            lines.add(
                    (result.isEverything()
                                    ? "every possible run with lost or late messages: "
                                    : upTo(complete.getLast().messages()))
                            + count(complete));
        }
        Level last = result.levels().getLast();
        result.counterexample()
                .ifPresent(found ->
                        lines.add(with(last.messages()) + (last.messages() == 0 ? "" : "one is ") + found.reason()));
        if (!last.isComplete() && result.counterexample().isEmpty()) {
            lines.add(with(last.messages()) + "stopped after " + count(List.of(last)));
        }
        return lines;
    }

    private static String upTo(int messages) {
        return messages == 0
                ? with(0)
                : "every run with at most %s lost or late: ".formatted(Nouns.count(messages, "message"));
    }

    private static String with(int messages) {
        return messages == 0
                ? "the run without lost or late messages: "
                : "runs with " + Nouns.count(messages, "message") + " lost or late: ";
    }

    /** Such as {@code 7,381 runs, all valid}. */
    private static String count(List<Level> levels) {
        long runs = levels.stream().mapToLong(Level::runs).sum();
        long undecided = levels.stream().mapToLong(Level::undecided).sum();
        String verdict =
                undecided == 0
                        ? runs == 1 ? "valid" : "all valid"
                        : "%,d valid, %,d without a verdict".formatted(runs - undecided, undecided);
        return Nouns.count(runs, "run") + ", " + verdict;
    }
}
