package bench.cli.print;

import module java.base;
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
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.LastScreen;
import bench.report.explain.trace.print.TraceTable;

/**
 * Prints errors and warnings: the first with its trace, and a line for each further one. The methods that return a
 * boolean say whether an error has filled the {@link LastScreen}, so that the command above it has scrolled away.
 *
 * @param isPaged whether the reader sees the beginning first, as on the screen of {@code watch}
 */
public record FindingPrinter(TerminalStream out, boolean isPaged) {

    private static final int MAX_TITLES = 3;
    /** A wider table is hard to follow from a step to its source line. */
    private static final int MAX_COLUMNS = 120;
    /** Further in than the lines of a note, which begin below its first word. */
    private static final int NOTE_INDENT = 8;

    public FindingPrinter(TerminalStream out) {
        this(out, false);
    }

    public boolean print(Explanations findings) {
        return print(findings.shownProblems(), TraceTable::bounded);
    }

    /** Prints the errors of a run with their trace, or with its profile if it has failed by its cost. */
    public boolean print(RunReport report) {
        return report.failsByCost() ? printProfile(report) : print(report.findings());
    }

    /** Prints the errors of a run with its profile. */
    public boolean printProfile(RunReport report) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        new ProfilePrinter(out.redirectedTo(text), report.profile().get()).printFailure(report.findings());
        out.writeBytes(text.toByteArray());
        boolean isLong = !isPaged && text.toString(StandardCharsets.UTF_8).lines().count() > LastScreen.ROWS;
        if (isLong) {
            printTitle(report.findings().problems().getFirst());
        }
        return isLong;
    }

    /** Prints the first finding with all of its steps, however large its run is. */
    public boolean printAllSteps(Explanations findings) {
        return print(findings.shownProblems().stream().limit(1).toList(), TraceTable::all);
    }

    private boolean print(List<Explanation> problems, Function<TraceTable, List<String>> layout) {
        if (problems.isEmpty()) {
            return false;
        }
        Explanation first = problems.getFirst();
        List<String> headline = title(first).lines().toList();
        List<String> table = layout.apply(table(first));
        List<String> head = new ArrayList<>(headline);
        details(first).forEach(line -> fitted(line).lines().forEach(head::add));
        List<String> foot = new ArrayList<>();
        titles(problems.subList(1, problems.size())).forEach(title -> title.lines().forEach(foot::add));
        if (!table.isEmpty()) {
            head.add("");
        }
        if (!table.isEmpty() && !foot.isEmpty()) {
            foot.addFirst("");
        }
        LastScreen screen = new LastScreen(headline, head, table, foot);
        boolean endsOutput = !isPaged && first.finding().severity() == Severity.ERROR;
        printRows(endsOutput ? screen.rows() : screen.rowsFromTop());
        return endsOutput && screen.isLong();
    }

    /** Prints only the trace. */
    void printSteps(Explanation explanation) {
        printRows(table(explanation).bounded());
    }

    /** Prints the findings without a trace. */
    void printSentences(Explanations findings) {
        List<Explanation> problems = findings.problems();
        Explanation first = problems.getFirst();
        printTitle(first);
        boolean isLimit = first.finding().detail() instanceof ViolationDetail; // its profile has the lines
        details(isLimit ? first.withSource(List.of()).withHint(List.of()) : first.with(Trace.NONE))
                .forEach(line -> out.println(fitted(line)));
        titles(problems.subList(1, problems.size())).forEach(out::println);
    }

    /** Prints a finding that belongs to no single run. */
    public void printAlone(Explanation explanation) {
        Finding finding = explanation.finding();
        if (finding.kind() == Kind.FALLBACK) {
            out.println(out.fitted(explanation.asNote(), NOTE_INDENT));
        } else if (finding.is(Code.FLOOD)) {
            out.println("\n" + out.bad("✗ " + explanation.title())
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

    /** Beside a trace, the rule that a violation breaks is left to the report. */
    private static List<String> details(Explanation explanation) {
        List<String> lines = new ArrayList<>(explanation.lines());
        if (explanation.trace().steps().isEmpty() || explanation.finding().operations().isEmpty()) {
            lines.addAll(explanation.hint());
        }
        for (SourceExcerpt excerpt : explanation.sourceBesideTrace()) {
            if (!excerpt.text().equals(explanation.title())) {
                lines.add(excerpt.text());
            }
            if (explanation.trace().steps().isEmpty()) { // otherwise the listing of the trace marks the line
                excerpt.listing().forEach(line -> lines.add("  " + line));
            }
        }
        explanation.log().forEach(line -> lines.add("  | " + Printable.brief(line)));
        return lines.stream().flatMap(String::lines).map(line -> "  " + Printable.text(line)).toList();
    }

    private TraceTable table(Explanation explanation) {
        return new TraceTable(explanation.trace(), explanation.sourceBesideTrace(),
                Math.min(out.columns(), MAX_COLUMNS));
    }

    private void printRows(List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
        }
        lines.forEach(line -> out.println(line.startsWith("✗") ? out.bad(line) : line));
    }

    private List<String> titles(List<Explanation> rest) {
        List<String> lines = new ArrayList<>(rest.stream().limit(MAX_TITLES)
                .map(each -> fitted("  Also: " + Printable.text(each.title()))).toList());
        if (rest.size() > MAX_TITLES) {
            lines.set(MAX_TITLES - 1, "  The report has %d more findings.".formatted(rest.size() - MAX_TITLES + 1));
        }
        return lines;
    }

    private String fitted(String line) {
        return out.fitted(line, 4);
    }
}
