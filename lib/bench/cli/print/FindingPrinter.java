package bench.cli.print;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.TraceTable;

/** Prints errors and warnings: the first with its trace, and a line for each further one. */
public record FindingPrinter(TerminalStream out) {

    /** For what follows: the next step or the keys of a watch session, and the prompt. */
    static final int RESERVED_ROWS = 5;
    private static final int MAX_TITLES = 3;
    /** A wider table is hard to follow from a step to its source line. */
    private static final int MAX_COLUMNS = 120;
    /** Further in than the lines of a note, which begin below its first word. */
    private static final int NOTE_INDENT = 8;

    public void print(Explanations findings) {
        print(findings, false);
    }

    /** @param fitsWindow whether even a small run may lose steps for that, because a key shows them */
    void print(Explanations findings, boolean fitsWindow) {
        List<Explanation> problems = findings.problems();
        if (problems.isEmpty()) {
            return;
        }
        Explanation first = problems.getFirst();
        List<String> titles = titles(problems.subList(1, problems.size()));
        int room = out.rows() - RESERVED_ROWS - titles.size() - printTitle(first);
        boolean isWhole = first.trace().extent() == Trace.Extent.WHOLE && first.finding().severity() == Severity.ERROR;
        if (isWhole && fitsWindow && !titles.isEmpty()) {
            room--; // the blank line above them
        }
        int traceRows = isWhole && !fitsWindow ? 0 : Math.min(table(first).within(room).size(), room / 2);
        for (String line : details(first)) {
            if (height(line) >= room - traceRows) {
                break;
            }
            out.println(fitted(line));
            room -= height(line);
        }
        if (isWhole) {
            printTrace(fitsWindow ? table(first).forWindow(room - 1) : table(first).forScreen(room));
        } else {
            printTrace(table(first).within(first.finding().severity() == Severity.ERROR ? room - 1 : traceRows));
        }
        if (isWhole && !titles.isEmpty()) {
            out.println();
        }
        titles.forEach(out::println);
    }

    /** Prints the first finding with all of its steps, however many rows that takes. */
    public void printAllSteps(Explanations findings) {
        findings.problems().stream().findFirst().ifPresent(first -> {
            printTitle(first);
            details(first).forEach(line -> out.println(fitted(line)));
            printTrace(table(first).all());
        });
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
                    + "\nThe rest of the run cannot make up for that. To run it to its end, add --engine live.");
        } else {
            out.println((finding.severity() == Severity.NOTE ? "Note        " : "\n") + explanation.title());
        }
    }

    public void printAlone(List<Finding> findings) {
        findings.forEach(finding -> printAlone(FindingText.of(finding)));
    }

    /** Returns how many rows it takes. */
    private int printTitle(Explanation explanation) {
        boolean isError = explanation.finding().severity() == Severity.ERROR;
        String title = (isError ? "✗ " : "  Warning: ") + Printable.lines(explanation.title());
        out.println("\n" + (isError ? out.bad(fitted(title)) : out.doubtful(fitted(title))));
        return height(title);
    }

    /** The most important lines first. Beside a trace, the rule that a violation breaks is left to the report. */
    private static List<String> details(Explanation explanation) {
        List<String> lines = new ArrayList<>(explanation.lines());
        if (explanation.trace().steps().isEmpty() || !(explanation.finding().detail() instanceof ViolationDetail)) {
            lines.addAll(explanation.hint());
        }
        for (SourceExcerpt excerpt : explanation.sourceBesideTrace()) {
            if (!excerpt.text().equals(explanation.title())) {
                lines.add(excerpt.text());
            }
            if (explanation.trace().steps().isEmpty()) { // otherwise the listing below the trace marks the line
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

    private void printTrace(List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
        }
        lines.forEach(line -> out.println(line.startsWith("✗") ? out.bad(line) : line));
    }

    private List<String> titles(List<Explanation> rest) {
        List<String> lines = new ArrayList<>(rest.stream().limit(MAX_TITLES)
                .map(each -> "  Also: " + Printable.text(each.title()))
                .map(line -> out.isTerminal() ? Printable.fitted(line, out.columns()) : line).toList());
        if (rest.size() > MAX_TITLES) {
            lines.set(MAX_TITLES - 1, "  The report has %d more findings.".formatted(rest.size() - MAX_TITLES + 1));
        }
        return lines;
    }

    private String fitted(String line) {
        return out.fitted(line, 4);
    }

    private int height(String line) {
        return out.height(fitted(line));
    }
}
