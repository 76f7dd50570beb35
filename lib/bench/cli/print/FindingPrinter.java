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
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.LastScreen;
import bench.report.explain.trace.print.TraceTable;

/**
 * Prints the errors and warnings of a run. The first one gets its full explanation with a trace, which is a table of
 * the steps that led to it. Each further one gets a line.
 *
 * <p>A long trace is abridged. So the caller must pass the {@link Printed} result to a {@link FooterPrinter}, which
 * stores the whole trace and names its file.
 *
 * @param isBrief   whether to print only the {@link BriefFindings}, without the routine steps of init and topology
 */
public record FindingPrinter(TerminalStream out, Medium medium, boolean isBrief) {

    /** The most lines for the findings after the first. The report lists all findings. */
    private static final int MAX_FURTHER_LINES = 3;

    /** The maximum width of a trace. A wider row would be hard to follow from its step to its source line. */
    private static final int MAX_TRACE_COLUMNS = 120;

    /** The columns by which the continuation lines of a wrapped sentence are indented. */
    private static final int WRAP_INDENT = 4;

    /**
     * The indent of wrapped lines in a note. It is deeper than the note's own lines, which begin below its first word.
     */
    private static final int NOTE_WRAP_INDENT = 8;

    /** Where the text is read. That decides which part the reader sees first, and so the order of a long failure. */
    public enum Medium {
        /** A scrolling console: the reader sees the end first. */
        CONSOLE,
        /** A pager: the reader sees the beginning first. */
        PAGER,
        /** The full screen of {@code watch}, which opens at the top, and can be scrolled. */
        SCREEN
    }

    /**
     * What has been printed, for the footer below it.
     *
     * @param layout      the explanation as it was laid out; empty if no trace was printed
     * @param fillsScreen whether an error has filled the screen, so that the command above it has scrolled away
     */
    public record Printed(Optional<ExplanationLayout> layout, boolean fillsScreen) {
        static final Printed NOTHING = new Printed(Optional.empty(), false);
    }

    public FindingPrinter(TerminalStream out) {
        this(out, Medium.CONSOLE);
    }

    public FindingPrinter(TerminalStream out, Medium medium) {
        this(out, medium, /* isBrief= */ false);
    }

    /** Returns a printer for the brief result that {@code maelstrom watch} shows after a save. */
    public static FindingPrinter brief(TerminalStream out, Medium medium) {
        return new FindingPrinter(out, medium, /* isBrief= */ true);
    }

    /** Prints the errors and warnings, with an abridged trace if the whole trace is long. */
    public Printed print(Explanations findings) {
        if (isBrief) {
            Explanations brief = BriefFindings.of(findings);
            return printProblems(brief.shownProblems(), ExplanationLayout::ofFailureInBrief);
        }
        return printProblems(findings.shownProblems(), ExplanationLayout::ofFailure);
    }

    /**
     * Prints the errors of a run with their trace. A run that has failed by its cost (its messages or its latency), and
     * not by a wrong answer, gets its profile instead.
     */
    public Printed print(RunReport report) {
        return report.failsByCost() ? printProfile(report) : print(report.findings());
    }

    /**
     * Prints the errors of a run with its profile, which shows where the messages and the time went. If the profile
     * pushes the first error's title off the screen, that title is repeated below it.
     */
    public Printed printProfile(RunReport report) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        new ProfilePrinter(out.redirectedTo(buffer), report.profile().get()).printFailure(report.findings());
        out.writeBytes(buffer.toByteArray());

        long rows = buffer.toString(StandardCharsets.UTF_8).lines().count();
        boolean hasTitleScrolledAway = medium == Medium.CONSOLE && rows > LastScreen.ROWS;
        if (hasTitleScrolledAway) {
            printTitle(report.findings().problems().getFirst());
        }
        return new Printed(Optional.empty(), hasTitleScrolledAway);
    }

    /** Prints only the first finding, with all steps of its trace, however many there are. */
    public Printed printFirstWithAllSteps(Explanations findings) {
        List<Explanation> onlyFirst = findings.shownProblems().stream().limit(1).toList();
        return printProblems(onlyFirst, ExplanationLayout::withAllSteps);
    }

    /** Prints the errors and warnings with the whole trace and all its source lines, so that no footer is needed. */
    public void printWithFullTrace(Explanations findings) {
        printProblems(findings.shownProblems(), ExplanationLayout::unabridged);
    }

    /**
     * Prints the first problem with its trace, and a line for each further one, in the order that suits the medium.
     *
     * @param layOut chooses the steps and source lines that are shown for the first problem
     */
    private Printed printProblems(List<Explanation> problems, Function<Explanation, ExplanationLayout> layOut) {
        if (problems.isEmpty()) {
            return Printed.NOTHING;
        }
        Explanation first = problems.getFirst();
        ExplanationLayout layout = layOut.apply(first);
        LastScreen screen = buildRows(problems, layout);

        // An error on a console is the end of the output, so its cause must be in the last rows.
        boolean endsOutput = medium == Medium.CONSOLE && first.finding().severity() == Severity.ERROR;
        if (medium == Medium.SCREEN) {
            printRows(screen.rowsForScrollableWindow(out.rows() - Screen.STATUS_BAR_ROWS));
        } else if (endsOutput) {
            printRows(screen.rowsForConsole());
        } else {
            printRows(screen.rowsInNaturalOrder());
        }
        return new Printed(Optional.of(layout), endsOutput && screen.exceedsScreen());
    }

    /** Returns the rows of three blocks: the first problem's sentences, its trace, and the further problems. */
    private LastScreen buildRows(List<Explanation> problems, ExplanationLayout layout) {
        List<String> headline = title(problems.getFirst()).lines().toList();
        TraceTable trace = tableOf(layout);

        List<String> aboveTrace = new ArrayList<>(headline);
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

    /** Prints only the trace of a scenario that has passed. */
    Printed printTraceOfPass(Explanation pass) {
        ExplanationLayout layout = ExplanationLayout.ofPass(pass);
        printRows(tableOf(layout).rows());
        boolean isLong = false; // only an error counts as long
        return new Printed(Optional.of(layout), isLong);
    }

    /** Prints the errors and warnings without a trace, as the introduction to a profile. */
    void printWithoutTrace(Explanations findings) {
        List<Explanation> problems = findings.problems();
        Explanation first = problems.getFirst();
        printTitle(first);

        // For an exceeded limit, the profile that follows shows the source lines.
        boolean isExceededLimit = first.finding().detail() instanceof ViolationDetail;
        List<String> hint = isExceededLimit ? List.of() : first.hint();
        List<SourceExcerpt> source = isExceededLimit ? List.of() : first.source();
        Explanation brief =
                new Explanation(
                        first.finding(), first.label(), first.text(), hint, "", first.log(), source, Trace.NONE, "");
        for (String detail : ExplanationLayout.unabridged(brief).detailLines()) {
            out.println(wrap(detail));
        }
        describeFurtherProblems(problems.subList(1, problems.size())).forEach(out::println);
    }

    /** Prints a finding that belongs to no single run, and therefore has no trace. */
    public void printAlone(Explanation explanation) {
        Finding finding = explanation.finding();
        if (finding.kind() == Kind.FALLBACK) {
            out.println(out.fitted(explanation.asNote(), NOTE_WRAP_INDENT));
        } else if (finding.is(Code.FLOOD)) {
            String advice = "The run can no longer meet the limit. To run it to its end, add --engine live.";
            out.println("\n" + out.bad("✗ " + explanation.title()) + "\n" + advice);
        } else if (finding.severity() == Severity.NOTE) {
            out.println("Note        " + explanation.title());
        } else {
            out.println("\n" + explanation.title());
        }
    }

    public void printAlone(List<Finding> findings) {
        findings.forEach(finding -> printAlone(FindingText.of(finding)));
    }

    private void printTitle(Explanation explanation) {
        out.println("\n" + title(explanation));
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
            // A caveat limits what the verdict means. It is not another symptom, so "Also" would mislead.
            String prefix = problem.finding().kind() == Kind.CAVEAT ? "  Warning: " : "  Also: ";
            lines.add(wrap(prefix + Printable.text(problem.title())));
        }
        if (!fitAll) {
            lines.add("  The report has %d more findings.".formatted(further.size() - listed));
        }
        return lines;
    }

    private TraceTable tableOf(ExplanationLayout layout) {
        return layout.table(Math.min(out.columns(), MAX_TRACE_COLUMNS)).highlighted(out::bad);
    }

    /** Prints rows after an empty line. */
    private void printRows(List<String> rows) {
        if (!rows.isEmpty()) {
            out.println();
        }
        rows.forEach(out::println);
    }

    private String wrap(String line) {
        return out.fitted(line, WRAP_INDENT);
    }
}
