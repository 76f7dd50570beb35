package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;

/** What is printed of an explanation: its sentences, some or all of its steps, and maybe their listing. */
public final class ExplanationLayout {

    /** About three screens. In a longer text, a reader no longer finds the cause. */
    private static final int MAX_LINES = 100;

    private final Explanation explanation;
    private final TraceTable table;
    private final boolean hasListing;

    private ExplanationLayout(Explanation explanation, StepSelection steps, int maxListingLines) {
        this.explanation = explanation;
        this.table = new TraceTable(explanation.trace(), explanation.sourceBesideTrace(), steps);
        this.hasListing =
                !steps.steps().isEmpty() && table.listing(TraceTable.COUNTED_COLUMNS).size() <= maxListingLines;
    }

    public static ExplanationLayout ofFailure(Explanation failure) {
        Trace trace = failure.trace();
        ExplanationLayout usual = new ExplanationLayout(failure, StepSelection.byRank(trace), Integer.MAX_VALUE);
        return usual.lineCount() <= MAX_LINES
                ? usual
                : new ExplanationLayout(failure, StepSelection.ofProof(trace), MAX_LINES);
    }

    /** A pass has no proof by which to select its steps. */
    public static ExplanationLayout ofPass(Explanation pass) {
        return new ExplanationLayout(pass, StepSelection.byRank(pass.trace()), MAX_LINES);
    }

    public static ExplanationLayout withAllSteps(Explanation failure) {
        return new ExplanationLayout(failure, StepSelection.all(failure.trace()), MAX_LINES);
    }

    /** All steps, and their listing however long it is. */
    public static ExplanationLayout whole(Explanation explanation) {
        return new ExplanationLayout(explanation, StepSelection.all(explanation.trace()), Integer.MAX_VALUE);
    }

    public Explanation explanation() {
        return explanation;
    }

    /** Whether it leaves out a step of the stored trace, or the listing. */
    public boolean isAbridged() {
        return !explanation.trace().steps().isEmpty() && !(table.hasAllSteps() && hasListing);
    }

    /** The title, the details, an empty line, and the table. */
    private int lineCount() {
        return 1 + details().size() + 1 + table(TraceTable.COUNTED_COLUMNS).size();
    }

    /** The lines below the title. Beside a trace, the rule that a violation breaks is left to the report. */
    public List<String> details() {
        List<String> lines = new ArrayList<>(explanation.lines());
        if (explanation.trace().steps().isEmpty() || explanation.finding().operations().isEmpty()) {
            lines.addAll(explanation.hint());
        }
        for (SourceExcerpt excerpt : explanation.sourceBesideTrace()) {
            if (!excerpt.text().equals(explanation.title())) {
                lines.add(excerpt.text());
            }
            lines.addAll(codeOf(excerpt));
        }
        explanation.log().forEach(line -> lines.add("  | " + Printable.brief(line)));
        return indented(lines);
    }

    /** Only the code among the {@link #details}. */
    public List<String> excerpts() {
        return indented(explanation.sourceBesideTrace().stream().flatMap(line -> codeOf(line).stream()).toList());
    }

    /** A line that the finding points to is marked in the listing, or else has an excerpt of its own. */
    private List<String> codeOf(SourceExcerpt excerpt) {
        return hasListing ? List.of() : excerpt.listing().stream().map("  "::concat).toList();
    }

    private static List<String> indented(List<String> lines) {
        return lines.stream().flatMap(String::lines).map(line -> "  " + Printable.text(line)).toList();
    }

    /** The steps, and after an empty row their listing. There are no rows without a trace. */
    public List<String> table(int columns) {
        return table.rows(columns, hasListing);
    }
}
