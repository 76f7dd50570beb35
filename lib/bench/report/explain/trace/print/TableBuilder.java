package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Nouns;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.print.TraceTable.Block;

/**
 * Lays out the selected steps of a trace as text, followed by an empty row and a listing of the source lines that they
 * have executed.
 *
 * @param findingExcerpts the source lines that the finding itself points to, which the listing marks with {@code >}
 * @param selected        the printed steps. They keep their numbers, so the numbering can have gaps
 * @param skipped         unselected steps that no reader would miss. They make no gap, and the trace counts as whole
 */
record TableBuilder(Trace trace, List<SourceExcerpt> findingExcerpts, Set<Step> selected, Set<Step> skipped) {

    /**
     * The width at which rows are counted in order to decide what is printed. It is that of output to a pipe, and does
     * not depend on the terminal, so that a failure shows the same steps everywhere.
     */
    static final int REFERENCE_COLUMNS = 100;

    boolean hasAllSteps() {
        return trace.steps().stream().noneMatch(this::leavesGapAt);
    }

    private boolean leavesGapAt(Step step) {
        return !selected.contains(step) && !skipped.contains(step);
    }

    /** Whether each gap gets a row such as {@code 12 steps left out}. A large run has gaps between all its steps. */
    private boolean marksGaps() {
        return trace.extent() != Extent.SELECTION;
    }

    List<String> listing(int columns) {
        return new CodeListing(trace, selected, findingExcerpts, columns).render();
    }

    /**
     * Returns all rows. With {@code --invariants raft}, they include the nodes' Raft state. In a failure, that follows
     * the steps directly, so that it stays with them if the listing is moved. A pass ends with it.
     */
    TraceTable render(int columns, boolean withListing) {
        if (selected.isEmpty()) {
            return new TraceTable(List.of(), List.of());
        }
        List<String> raftState = RaftRows.render(trace, columns);
        List<Block> steps = stepRows(columns);
        List<String> appendix = new ArrayList<>(withListing ? listing(columns) : List.of());
        if (steps.stream().anyMatch(Block::isFailure)) {
            steps.add(Block.note(raftState));
        } else {
            if (!appendix.isEmpty() && !raftState.isEmpty()) {
                appendix.add("");
            }
            appendix.addAll(raftState);
        }
        return new TraceTable(steps, appendix);
    }

    private List<Block> stepRows(int columns) {
        StepRows fullLayout = StepRows.withFileNames(trace, columns);
        StepRows compactLayout = compactLayout(columns);
        Set<Step> gapFillers = stepsInPlaceOfGaps();

        List<Block> rows = new ArrayList<>();
        int stepsInGap = 0;
        for (Step step : trace.steps()) {
            if (skipped.contains(step)) {
                continue;
            }
            if (leavesGapAt(step) && !gapFillers.contains(step)) {
                stepsInGap++;
                continue;
            }
            addGapRow(rows, fullLayout, stepsInGap);
            stepsInGap = 0;

            // If the trace has one file, a step omits its name when that saves a row. The failing step never does.
            List<String> full = fullLayout.rowsOf(step);
            List<String> compact = compactLayout.rowsOf(step);
            boolean usesCompact = step.role() != Role.FAILURE && compact.size() < full.size();
            rows.add(new Block(Optional.of(step), usesCompact ? compact : full));
        }
        addGapRow(rows, fullLayout, stepsInGap);

        if (!marksGaps()) {
            rows.add(Block.note(RowBreaker.wrap(noteOnOmittedEvents(), columns)));
        }
        return rows;
    }

    /** Returns a layout that leaves out the name of the source file, if the whole trace has only one. */
    private StepRows compactLayout(int columns) {
        return hasOneFile() ? StepRows.withLineNumbersOnly(trace, columns) : StepRows.withFileNames(trace, columns);
    }

    private boolean hasOneFile() {
        Stream<Frame> linesOfSteps = trace.steps().stream().flatMap(Step::allLines);
        Stream<Frame> linesOfFinding = findingExcerpts.stream().map(SourceExcerpt::frame);
        return Stream.concat(linesOfSteps, linesOfFinding).map(Frame::file).distinct().count() == 1;
    }

    private void addGapRow(List<Block> rows, StepRows layout, int stepsInGap) {
        if (marksGaps() && stepsInGap > 0) {
            rows.add(Block.note(List.of(layout.gapRow(stepsInGap))));
        }
    }

    private String noteOnOmittedEvents() {
        String steps = Nouns.count(selected.size(), "step");
        String messages = Nouns.count(trace.messageCount(), "message");
        return "  (%s of a run with %s; the report has the rest)".formatted(steps, messages);
    }

    /**
     * Returns the unselected steps that are printed anyway, because "1 step left out" would take as much room. They add
     * no lines to the listing.
     */
    private Set<Step> stepsInPlaceOfGaps() {
        if (!marksGaps()) {
            return Set.of();
        }
        StepRows layout = compactLayout(REFERENCE_COLUMNS);
        Set<Step> fillers = new HashSet<>();
        for (int i = 0; i < trace.steps().size(); i++) {
            Step step = trace.steps().get(i);
            boolean isWholeGap = isInGap(i) && !isInGap(i - 1) && !isInGap(i + 1);
            if (isWholeGap && layout.rowsOf(step).size() == 1) {
                fillers.add(step);
            }
        }
        return fillers;
    }

    /** Whether there is a step with this index, and it is left out. */
    private boolean isInGap(int index) {
        return index >= 0 && index < trace.steps().size() && leavesGapAt(trace.steps().get(index));
    }
}
