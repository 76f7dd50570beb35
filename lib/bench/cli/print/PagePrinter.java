package bench.cli.print;

import module java.base;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.base.text.Table;
import bench.cli.print.Block.Tone;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.finding.Frame;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.CodeExcerpts;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.LastScreen;
import bench.report.explain.trace.print.TraceTable;

/** Lays out a {@link Page} for a window, and prints it. Widths, colours and the padding of labels are decided here. */
public final class PagePrinter {

    /** The width of a label such as {@code Messages}, with the spaces after it. */
    private static final int LABEL_COLUMNS = 12;

    /** The most lines for the findings after the first. The report lists all findings. */
    private static final int MAX_FURTHER_LINES = 3;

    /** The maximum width of a trace. A wider row would be hard to follow from its step to its source line. */
    private static final int MAX_TRACE_COLUMNS = 120;

    /** The columns by which the continuation lines of a wrapped sentence are indented. */
    private static final int WRAP_INDENT = 4;

    private static final String EXCERPT_CAPTION = "  The steps and lines that matter most:";
    private static final String TRACE_CAPTION = "  The trace from its start:";

    /** Where the text is read. That decides which part the reader sees first, and so the order of a long failure. */
    public enum Medium {
        /** A scrolling console: the reader sees the end first. */
        CONSOLE,
        /** A pager: the reader sees the beginning first. */
        PAGER,
        /** The full screen of {@code watch}, which opens at the top, and can be scrolled. */
        SCREEN
    }

    private final TerminalStream out;
    private final Medium medium;
    private final List<String> rows = new ArrayList<>();

    /** The headline of the last problems on the page. */
    private List<String> headline = List.of();

    /** The index among the {@link #rows} at which those problems begin. */
    private int firstRowOfProblems;

    PagePrinter(TerminalStream out, Medium medium) {
        this.out = out;
        this.medium = medium;
    }

    void print(Page page) {
        page.blocks().forEach(this::add);
        rows.forEach(out::println);
    }

    private void add(Block block) {
        switch (block) {
            case Block.Gap _ -> addGap();
            case Block.Line line -> rows.add(styled(line.tone(), line.text()) + line.remark());
            case Block.Prose prose -> addWrapped(prose.tone(), prose.text(), prose.indent());
            case Block.Fact fact -> addFact(fact);
            case Block.Verbatim line -> rows.add(labelled(line.label(), line.text()));
            case Block.Tabular(Table table) -> addTable(table);
            case Block.Excerpts excerpts -> addExcerpts(excerpts);
            case Block.Problems problems -> addProblems(problems);
            case Block.HeadlineReminder _ -> repeatHeadlineIfScrolledAway();
            case Block.PassingSteps(Explanation pass) -> addAfterGap(tableOf(ExplanationLayout.ofPass(pass)).rows());
        }
    }

    private void addGap() {
        if (rows.isEmpty() || !rows.getLast().isEmpty()) {
            rows.add("");
        }
    }

    private void addAfterGap(List<String> more) {
        if (!more.isEmpty()) {
            addGap();
            rows.addAll(more);
        }
    }

    private void addWrapped(Tone tone, String text, int indent) {
        styled(tone, out.fitted(text, indent)).lines().forEach(rows::add);
    }

    private String styled(Tone tone, String text) {
        return switch (tone) {
            case PLAIN -> text;
            case GOOD -> out.good(text);
            case BAD -> out.bad(text);
            case DOUBTFUL -> out.doubtful(text);
            case DIM -> out.dim(text);
        };
    }

    /** Adds the lines of a fact. Only the first has the label in front. */
    private void addFact(Block.Fact fact) {
        String label = fact.label();
        for (String line : fact.lines()) {
            addWrapped(fact.tone(), labelled(label, line), LABEL_COLUMNS);
            label = "";
        }
    }

    private static String labelled(String label, String text) {
        return label + " ".repeat(Math.max(1, LABEL_COLUMNS - label.length())) + text;
    }

    private void addTable(Table table) {
        if (!table.rows().isEmpty()) {
            addAfterGap(table.fitted(out.columns()));
        }
    }

    private void addExcerpts(Block.Excerpts block) {
        Map<Frame, String> marks = new HashMap<>();
        block.marked().forEach(line -> marks.put(line, ">"));
        CodeExcerpts excerpts = new CodeExcerpts(block.listing(), marks, out.columns());
        addAfterGap(excerpts.render(marks.keySet(), CodeExcerpts.LINES_AROUND_A_SEND, ""));
    }

    // ---- errors and warnings ----

    /** Adds the first problem with its trace, and a line for each further one, in the order that suits the medium. */
    private void addProblems(Block.Problems problems) {
        Explanation first = problems.ranked().getFirst();
        headline = title(first).lines().toList();
        firstRowOfProblems = rows.size();
        ExplanationLayout layout = problems.layOutFirst();
        LastScreen screen = buildRows(problems, layout);

        // An error on a console is the end of the output, so its cause must be in the last rows.
        boolean endsOutput = medium == Medium.CONSOLE && first.finding().severity() == Severity.ERROR;
        if (medium == Medium.SCREEN && problems.extent() != Block.Extent.UNABRIDGED) {
            addForWindow(screen, layout);
        } else if (endsOutput) {
            addAfterGap(screen.rowsForConsole());
        } else {
            addAfterGap(screen.rowsInNaturalOrder());
        }
    }

    /** Adds a failure for a window that opens at the top. If its trace does not fit, an excerpt fills the window. */
    private void addForWindow(LastScreen failure, ExplanationLayout layout) {
        addAfterGap(failure.head());
        int rowsAbove = (int) rows.stream().dropWhile(String::isEmpty).count(); // a screen skips empty rows at its top
        int room = out.rows() - Screen.STATUS_BAR_ROWS - rowsAbove;

        TraceTable excerpt = layout.excerpt(traceColumns(), room);
        if (!excerpt.isEmpty()) {
            rows.set(rows.size() - 1, out.dim(EXCERPT_CAPTION)); // in place of the empty row below the head
            rows.addAll(excerpt.highlighted(out::bad).rows());
            addAfterGap(List.of(out.dim(TRACE_CAPTION)));
        }
        rows.addAll(failure.table().rows());
        rows.addAll(failure.foot());
    }

    private void repeatHeadlineIfScrolledAway() {
        if (medium == Medium.CONSOLE && rows.size() - firstRowOfProblems > LastScreen.ROWS) {
            addAfterGap(headline);
        }
    }

    /** Returns the rows of three blocks: the first problem's sentences, its trace, and the further problems. */
    private LastScreen buildRows(Block.Problems block, ExplanationLayout layout) {
        List<Explanation> problems = block.ranked();
        TraceTable trace = tableOf(layout);

        List<String> aboveTrace = new ArrayList<>(headline);
        block.remarks().forEach(remark -> aboveTrace.addAll(wrap("  " + remark).lines().toList()));
        for (String detail : layout.detailLines()) {
            aboveTrace.addAll(wrap(detail).lines().toList());
        }
        List<String> belowTrace = new ArrayList<>();
        for (String further : describeFurtherProblems(problems.subList(1, problems.size()))) {
            belowTrace.addAll(further.lines().toList());
        }

        if (!trace.isEmpty()) { // empty rows set it apart
            aboveTrace.add("");
            if (!belowTrace.isEmpty()) {
                belowTrace.addFirst("");
            }
        }
        return new LastScreen(headline, aboveTrace, trace, belowTrace);
    }

    /** Returns the title of an error or a warning, with its mark and its colour. */
    private String title(Explanation explanation) {
        String title = Printable.lines(explanation.title());
        if (explanation.finding().severity() == Severity.ERROR) {
            return out.bad(wrap("✗ " + title));
        }
        return out.doubtful(wrap("  Warning: " + title));
    }

    /** Returns a line for each problem after the first. If there are too many, the last line counts the rest. */
    private List<String> describeFurtherProblems(List<Explanation> further) {
        boolean fitAll = further.size() <= MAX_FURTHER_LINES;
        int listed = fitAll ? further.size() : MAX_FURTHER_LINES - 1;

        List<String> lines = new ArrayList<>();
        for (Explanation problem : further.subList(0, listed)) {
            // "Also" would mislead for a caveat, which limits what the verdict means, and for a finding of another run.
            boolean isSymptom = problem.finding().kind() != Kind.CAVEAT && problem.repeat().isEmpty();
            String prefix = isSymptom ? "  Also: " : "  Warning: ";
            lines.add(wrap(prefix + Printable.text(problem.title())));
        }
        if (!fitAll) {
            lines.add("  The report has %d more findings.".formatted(further.size() - listed));
        }
        return lines;
    }

    private TraceTable tableOf(ExplanationLayout layout) {
        return layout.table(traceColumns()).highlighted(out::bad);
    }

    private int traceColumns() {
        return Math.min(out.columns(), MAX_TRACE_COLUMNS);
    }

    private String wrap(String line) {
        return out.fitted(line, WRAP_INDENT);
    }
}
