package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.choose.Selection;

/**
 * Decides how much of a finding's explanation is printed, and lays it out as text. An explanation has a title, details,
 * the steps of its trace, and a listing of the source lines that these steps have executed.
 *
 * <p>The factory methods differ in which steps they select, and in whether they drop a listing that is too long.
 */
public final class ExplanationLayout {

    /** About three screens. In a longer text, a reader no longer finds the cause. */
    private static final int MAX_LINES = 100;

    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final Explanation explanation;
    private final TableBuilder table;
    private final boolean hasListing;

    /** @param maxListingLines a longer listing is left out as a whole */
    private ExplanationLayout(Explanation explanation, Set<Step> selected, Set<Step> skipped, int maxListingLines) {
        this.explanation = explanation;
        this.table = new TableBuilder(explanation.trace(), explanation.sourceBesideTrace(), selected, skipped);
        this.hasListing =
                !selected.isEmpty() && table.listing(TableBuilder.REFERENCE_COLUMNS).size() <= maxListingLines;
    }

    /** Lays out all steps of a small run if they fit, and otherwise the steps that are nearest to the proof. */
    public static ExplanationLayout ofFailure(Explanation failure) {
        if (failure.trace().extent() == Trace.Extent.WHOLE) {
            ExplanationLayout whole = unabridged(failure);
            if (whole.lineCount() <= MAX_LINES) {
                return whole;
            }
        }
        return new ExplanationLayout(failure, Selection.nearestSteps(failure.trace()), Set.of(), MAX_LINES);
    }

    /** Lays out a failure like {@link #ofFailure}, but without the routine steps of init and topology. */
    public static ExplanationLayout ofFailureInBrief(Explanation failure) {
        ExplanationLayout usual = ofFailure(failure);
        Set<Step> routine =
                failure.trace().steps().stream()
                        .filter(step -> step.rank() == Selection.ROUTINE)
                        .collect(Collectors.toSet());
        Set<Step> remaining = new HashSet<>(usual.table.selected());
        remaining.removeAll(routine);
        return remaining.isEmpty() ? usual : new ExplanationLayout(failure, remaining, routine, MAX_LINES);
    }

    /** Lays out a scenario that passes. No proof narrows its steps down, so it gets as many as a whole trace. */
    public static ExplanationLayout ofPass(Explanation pass) {
        Set<Step> steps = pass.trace().stepsByRank().stream().limit(Trace.MAX_WHOLE_STEPS).collect(Collectors.toSet());
        return new ExplanationLayout(pass, steps, Set.of(), MAX_LINES);
    }

    /** Lays out all steps, and their listing unless that is too long. */
    public static ExplanationLayout withAllSteps(Explanation failure) {
        return new ExplanationLayout(failure, Set.copyOf(failure.trace().steps()), Set.of(), MAX_LINES);
    }

    /** Lays out all steps, and their listing however long it is. */
    public static ExplanationLayout unabridged(Explanation explanation) {
        return new ExplanationLayout(explanation, Set.copyOf(explanation.trace().steps()), Set.of(), UNLIMITED);
    }

    public Explanation explanation() {
        return explanation;
    }

    /** Whether this layout leaves out a step of the stored trace, or the listing. */
    public boolean isAbridged() {
        boolean isComplete = table.hasAllSteps() && hasListing;
        return hasTrace() && !isComplete;
    }

    private boolean hasTrace() {
        return !explanation.trace().steps().isEmpty();
    }

    private int lineCount() {
        int titleAndEmptyLine = 2;
        return titleAndEmptyLine + detailLines().size() + table(TableBuilder.REFERENCE_COLUMNS).rows().size();
    }

    /** Returns the lines below the title: the sentences, the source lines they point to, and the node's log. */
    public List<String> detailLines() {
        List<String> lines = new ArrayList<>(explanation.lines());

        // The hint states the rule that was broken. If a trace shows the operations, only the HTML report has the hint.
        boolean tracesOperations = hasTrace() && !explanation.finding().operations().isEmpty();
        if (!tracesOperations) {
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

    /** Returns only the source code among the {@link #detailLines}. */
    public List<String> excerptLines() {
        return indented(explanation.sourceBesideTrace().stream().flatMap(excerpt -> codeOf(excerpt).stream()).toList());
    }

    /** Returns the code around a line that the finding points to. A listing marks the line instead. */
    private List<String> codeOf(SourceExcerpt excerpt) {
        return hasListing ? List.of() : excerpt.numberedLines().stream().map("  "::concat).toList();
    }

    private static List<String> indented(List<String> lines) {
        return lines.stream().flatMap(String::lines).map(line -> "  " + Printable.text(line)).toList();
    }

    /** Lays out the steps and the listing. Without a trace, the table is empty. */
    public TraceTable table(int columns) {
        return table.render(columns, hasListing);
    }
}
