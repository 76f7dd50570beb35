package bench.cli.print;

import module java.base;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.LastScreen;

/**
 * Prints errors and warnings: the first with its trace, and a line for each further one. A trace may leave something
 * out, so a {@link FooterPrinter} must follow.
 */
public record FindingPrinter(TerminalStream out, Medium medium) {

    private static final int MAX_TITLES = 3;

    /** A wider table is hard to follow from a step to its source line. */
    private static final int MAX_COLUMNS = 120;

    /** Further in than the lines of a note, which begin below its first word. */
    private static final int NOTE_INDENT = 8;

    /** Where the text is read, which decides what the reader sees first. */
    public enum Medium {
        /** The end. */
        CONSOLE,
        /** The beginning. */
        PAGER,
        /** The failing step, on the screen of {@code watch}. */
        SCREEN
    }

    /**
     * @param layout empty if no trace was printed
     * @param isLong whether an error has filled the {@link LastScreen}, so that the command above it has scrolled away
     */
    public record Printed(Optional<ExplanationLayout> layout, boolean isLong) {
        static final Printed NOTHING = new Printed(Optional.empty(), false);
    }

    public FindingPrinter(TerminalStream out) {
        this(out, Medium.CONSOLE);
    }

    public Printed print(Explanations findings) {
        return print(findings.shownProblems(), ExplanationLayout::ofFailure);
    }

    /** Prints the errors of a run with their trace, or with its profile if it has failed by its cost. */
    public Printed print(RunReport report) {
        return report.failsByCost() ? printProfile(report) : print(report.findings());
    }

    /** Prints the errors of a run with its profile. */
    public Printed printProfile(RunReport report) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        new ProfilePrinter(out.redirectedTo(text), report.profile().get()).printFailure(report.findings());
        out.writeBytes(text.toByteArray());
        boolean isLong =
                medium == Medium.CONSOLE && text.toString(StandardCharsets.UTF_8).lines().count() > LastScreen.ROWS;
        if (isLong) {
            printTitle(report.findings().problems().getFirst());
        }
        return new Printed(Optional.empty(), isLong);
    }

    /** Prints the first finding with all of its steps, however large its run is. */
    public Printed printAllSteps(Explanations findings) {
        return print(findings.shownProblems().stream().limit(1).toList(), ExplanationLayout::withAllSteps);
    }

    /** Leaves nothing out, so it needs no file. */
    public void printWhole(Explanations findings) {
        print(findings.shownProblems(), ExplanationLayout::whole);
    }

    private Printed print(List<Explanation> problems, Function<Explanation, ExplanationLayout> layOut) {
        if (problems.isEmpty()) {
            return Printed.NOTHING;
        }
        Explanation first = problems.getFirst();
        ExplanationLayout layout = layOut.apply(first);
        List<String> headline = title(first).lines().toList();
        List<String> table = table(layout);
        List<String> head = new ArrayList<>(headline);
        layout.details().forEach(line -> fitted(line).lines().forEach(head::add));
        List<String> foot = new ArrayList<>();
        titles(problems.subList(1, problems.size())).forEach(title -> title.lines().forEach(foot::add));
        if (!table.isEmpty()) {
            head.add("");
        }
        if (!table.isEmpty() && !foot.isEmpty()) {
            foot.addFirst("");
        }
        LastScreen screen = new LastScreen(headline, head, table, foot);
        boolean endsOutput = medium == Medium.CONSOLE && first.finding().severity() == Severity.ERROR;
        if (medium == Medium.SCREEN) {
            printRows(screen.rowsInWindow(out.rows() - Screen.BARS));
        } else {
            printRows(endsOutput ? screen.rows() : screen.rowsFromTop());
        }
        return new Printed(Optional.of(layout), endsOutput && screen.isLong());
    }

    /** Prints only the steps of a scenario that has passed. */
    Printed printSteps(Explanation pass) {
        ExplanationLayout layout = ExplanationLayout.ofPass(pass);
        printRows(table(layout));
        return new Printed(Optional.of(layout), false);
    }

    /** Prints the findings without a trace. */
    void printSentences(Explanations findings) {
        List<Explanation> problems = findings.problems();
        Explanation first = problems.getFirst();
        printTitle(first);
        boolean isLimit = first.finding().detail() instanceof ViolationDetail; // its profile has the lines
        Explanation brief = isLimit ? first.withSource(List.of()).withHint(List.of()) : first;
        ExplanationLayout.whole(brief.with(Trace.NONE)).details().forEach(line -> out.println(fitted(line)));
        titles(problems.subList(1, problems.size())).forEach(out::println);
    }

    /** Prints a finding that belongs to no single run. */
    public void printAlone(Explanation explanation) {
        Finding finding = explanation.finding();
        if (finding.kind() == Kind.FALLBACK) {
            out.println(out.fitted(explanation.asNote(), NOTE_INDENT));
        } else if (finding.is(Code.FLOOD)) {
            out.println(
                    "\n"
                            + out.bad("✗ " + explanation.title())
                            + "\nThe run can no longer meet the limit. To run it to its end, add --engine live.");
        } else {
            out.println((finding.severity() == Severity.NOTE ? "Note        " : "\n") + explanation.title());
        }
    }

    public void printAlone(List<Finding> findings) {
        findings.forEach(finding -> printAlone(FindingText.of(finding)));
    }

    private void printTitle(Explanation explanation) {
        out.println("\n" + title(explanation));
    }

    private String title(Explanation explanation) {
        boolean isError = explanation.finding().severity() == Severity.ERROR;
        String title = (isError ? "✗ " : "  Warning: ") + Printable.lines(explanation.title());
        return isError ? out.bad(fitted(title)) : out.doubtful(fitted(title));
    }

    private List<String> table(ExplanationLayout layout) {
        return layout.table(Math.min(out.columns(), MAX_COLUMNS));
    }

    private void printRows(List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
        }
        lines.forEach(line -> out.println(line.startsWith("✗") ? out.bad(line) : line));
    }

    /** A caveat is about the verdict, and no further symptom. */
    private static String prefixOf(Finding further) {
        return further.kind() == Kind.CAVEAT ? "  Warning: " : "  Also: ";
    }

    private List<String> titles(List<Explanation> rest) {
        List<String> lines =
                new ArrayList<>(
                        rest.stream()
                                .limit(MAX_TITLES)
                                .map(each -> fitted(prefixOf(each.finding()) + Printable.text(each.title())))
                                .toList());
        if (rest.size() > MAX_TITLES) {
            lines.set(MAX_TITLES - 1, "  The report has %d more findings.".formatted(rest.size() - MAX_TITLES + 1));
        }
        return lines;
    }

    private String fitted(String line) {
        return out.fitted(line, 4);
    }
}
