package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.finding.Frame;
import bench.report.explain.Explanation;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.print.StepRows.FileNames;
import bench.report.explain.trace.print.TraceTable.Block;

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

    /**
     * The width at which rows are counted in order to decide what is printed. It is that of output to a pipe, and does
     * not depend on the terminal, so that a failure shows the same steps everywhere.
     */
    private static final int REFERENCE_COLUMNS = 100;

    private final Explanation explanation;
    private final Trace trace;

    /** The printed steps. They keep their numbers, so the numbering can have gaps. */
    private final Set<Step> selected;

    /** Unselected steps that no reader would miss. They make no gap, and the trace counts as whole. */
    private final Set<Step> skipped;

    private final boolean hasListing;

    /** @param maxListingLines a longer listing is left out as a whole */
    private ExplanationLayout(Explanation explanation, Set<Step> selected, Set<Step> skipped, int maxListingLines) {
        this.explanation = explanation;
        this.trace = explanation.trace();
        this.selected = selected;
        this.skipped = skipped;
        this.hasListing = !selected.isEmpty() && listing(REFERENCE_COLUMNS).size() <= maxListingLines;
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
        Set<Step> remaining = new HashSet<>(usual.selected);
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
        boolean isComplete = trace.steps().stream().noneMatch(this::leavesGapAt) && hasListing;
        return hasTrace() && !isComplete;
    }

    private boolean hasTrace() {
        return !trace.steps().isEmpty();
    }

    private int lineCount() {
        int titleAndEmptyLine = 2;
        return titleAndEmptyLine + detailLines().size() + table(REFERENCE_COLUMNS).rows().size();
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

    /**
     * Lays out the steps and the listing. Without a trace, the table is empty.
     *
     * <p>With {@code --invariants raft}, the table includes the nodes' Raft state. In a failure, that follows the steps
     * directly, so that it stays with them if the listing is moved. A pass ends with it.
     */
    public TraceTable table(int columns) {
        if (selected.isEmpty()) {
            return TraceTable.EMPTY;
        }
        List<String> raftState = RaftRows.render(trace, columns);
        List<Block> steps = stepRows(columns);
        List<String> appendix = new ArrayList<>(hasListing ? listing(columns) : List.of());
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

    /**
     * Lays out the steps and the source lines that are nearest to the proof in at most this many rows. Returns an empty
     * table if the usual {@link #table} has no more rows than that, and has its code.
     */
    public TraceTable excerpt(int columns, int height) {
        boolean isAllInSight = hasListing && table(columns).rows().size() <= height;
        return isAllInSight ? TraceTable.EMPTY : new FirstScreen(this, columns, height).fill();
    }

    private boolean leavesGapAt(Step step) {
        return !selected.contains(step) && !skipped.contains(step);
    }

    /** Whether each gap gets a row such as {@code 12 steps left out}. A large run has gaps between all its steps. */
    private boolean marksGaps() {
        return trace.extent() != Extent.SELECTION;
    }

    private List<String> listing(int columns) {
        return new CodeListing(trace, List.copyOf(selected), explanation.sourceBesideTrace(), columns).render();
    }

    private List<Block> stepRows(int columns) {
        StepRows fullLayout = new StepRows(trace, columns, FileNames.SHOWN);
        Function<Step, Block> layOutStep = stepLayout(columns);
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
            rows.add(layOutStep.apply(step));
        }
        addGapRow(rows, fullLayout, stepsInGap);

        if (!marksGaps()) {
            rows.add(Block.note(RowBreaker.wrap(noteOnOmittedEvents(), columns)));
        }
        return rows;
    }

    /**
     * Returns a function that lays out a step. If the trace has one file, a step omits its name when that saves a row.
     * The failing step never does.
     */
    Function<Step, Block> stepLayout(int columns) {
        StepRows fullLayout = new StepRows(trace, columns, FileNames.SHOWN);
        StepRows compactLayout = compactLayout(columns);
        return step -> {
            List<String> full = fullLayout.rowsOf(step);
            List<String> compact = compactLayout.rowsOf(step);
            boolean usesCompact = step.role() != Role.FAILURE && compact.size() < full.size();
            return new Block(Optional.of(step), usesCompact ? compact : full);
        };
    }

    /** Returns a layout that leaves out the name of the source file, if the whole trace has only one. */
    private StepRows compactLayout(int columns) {
        return new StepRows(trace, columns, hasOneFile() ? FileNames.OMITTED : FileNames.SHOWN);
    }

    private boolean hasOneFile() {
        Stream<Frame> linesOfSteps = trace.steps().stream().flatMap(Step::allLines);
        Stream<Frame> linesOfFinding = explanation.sourceBesideTrace().stream().map(SourceExcerpt::frame);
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
