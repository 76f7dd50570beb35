package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Nouns;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;

/**
 * Lays selected steps of a trace out: the steps, an empty row, and the lines that they have executed.
 *
 * @param ofFinding the lines that the finding itself points to, which the listing marks with {@code >}
 */
record TraceTable(Trace trace, List<SourceExcerpt> ofFinding, StepSelection selection) {

    /** Lines are counted at the width of a pipe, so a failure has the same steps in every terminal. */
    static final int COUNTED_COLUMNS = 100;

    boolean hasAllSteps() {
        return selection.steps().containsAll(trace.steps());
    }

    List<String> listing(int columns) {
        return new CodeListing(trace, selection.steps(), ofFinding, columns).rows();
    }

    /** The nodes' states stay with a failing step, wherever the listing goes. A pass ends with them. */
    List<String> rows(int columns, boolean withListing) {
        if (selection.steps().isEmpty()) {
            return List.of();
        }
        boolean fails = selection.steps().stream().anyMatch(step -> step.role() == Role.FAILURE);
        List<String> states = RaftRows.of(trace, columns);
        List<String> rows = stepRows(columns);
        rows.addAll(fails ? states : List.of());
        addPart(rows, withListing ? listing(columns) : List.of());
        addPart(rows, fails ? List.of() : states);
        return rows;
    }

    private static void addPart(List<String> rows, List<String> part) {
        if (!part.isEmpty()) {
            rows.add("");
            rows.addAll(part);
        }
    }

    private List<String> stepRows(int columns) {
        StepRows withFiles = new StepRows(trace, columns, true);
        StepRows withoutFiles = hasOneFile() ? new StepRows(trace, columns, false) : withFiles;
        List<String> rows = new ArrayList<>();
        Set<Step> fillers = stepsInPlaceOfGaps();
        int gap = 0;
        for (Step step : trace.steps()) {
            if (!selection.steps().contains(step) && !fillers.contains(step)) {
                gap++;
                continue;
            }
            rows.addAll(gapRow(withFiles, gap));
            gap = 0;
            // A step goes without the name of the only file if that saves a row. The failing step always has it.
            List<String> full = withFiles.of(step);
            List<String> brief = withoutFiles.of(step);
            rows.addAll(step.role() != Role.FAILURE && brief.size() < full.size() ? brief : full);
        }
        rows.addAll(gapRow(withFiles, gap));
        if (hasAllSteps() ? trace.extent() == Extent.SELECTION : !selection.marksGaps()) {
            String note =
                    "  (%s of a run with %s; the report has the rest)"
                            .formatted(
                                    Nouns.count(selection.steps().size(), "step"),
                                    Nouns.count(trace.messageCount(), "message"));
            rows.addAll(RowBreaker.rows(note, columns, columns));
        }
        return rows;
    }

    /**
     * Returns the unselected steps that are printed anyway, because "1 step left out" would take as much room. They add
     * no lines to the listing.
     */
    private Set<Step> stepsInPlaceOfGaps() {
        if (!selection.marksGaps()) {
            return Set.of();
        }
        StepRows layout = new StepRows(trace, COUNTED_COLUMNS, !hasOneFile());
        Set<Step> fillers = new HashSet<>();
        for (int i = 0; i < trace.steps().size(); i++) {
            Step step = trace.steps().get(i);
            boolean isWholeGap = isUnselected(i) && !isUnselected(i - 1) && !isUnselected(i + 1);
            if (isWholeGap && layout.of(step).size() == 1) {
                fillers.add(step);
            }
        }
        return fillers;
    }

    private boolean isUnselected(int index) {
        return index >= 0 && index < trace.steps().size() && !selection.steps().contains(trace.steps().get(index));
    }

    private List<String> gapRow(StepRows layout, int steps) {
        return selection.marksGaps() && steps > 0 ? List.of(layout.ofGap(steps)) : List.of();
    }

    private boolean hasOneFile() {
        Stream<Frame> lines =
                Stream.concat(
                        trace.steps().stream().flatMap(Step::allLines), ofFinding.stream().map(SourceExcerpt::frame));
        return lines.map(Frame::file).distinct().count() == 1;
    }
}
