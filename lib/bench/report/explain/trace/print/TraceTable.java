package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Nouns;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;

/** Lays a trace out for a console: its steps, an empty row, and the lines that the steps have executed. */
public final class TraceTable {

    /** Of a large run, most steps are far from the failure. */
    private static final int MIN_SELECTED_STEPS = 15;
    /** Beside the essential steps, there is room for a few that led to them, such as a competing write. */
    private static final int MIN_CAUSES = 3;
    /** The way of a write to a majority and out of it again, with a change of the leader in between. */
    private static final int MIN_TRAIL_STEPS = 30;

    private final Trace trace;
    private final List<SourceExcerpt> ofFinding;
    private final int columns;
    private final StepRows withFiles;
    private final StepRows withoutFiles;
    private final boolean hasOneFile;

    public TraceTable(Trace trace, int columns) {
        this(trace, List.of(), columns);
    }

    /** @param ofFinding the lines that the finding itself points to, which the listing marks with {@code >} */
    public TraceTable(Trace trace, List<SourceExcerpt> ofFinding, int columns) {
        this.trace = trace;
        this.ofFinding = ofFinding;
        this.columns = columns;
        this.withFiles = new StepRows(trace, columns, true);
        this.withoutFiles = new StepRows(trace, columns, false);
        this.hasOneFile = Stream.concat(trace.steps().stream().flatMap(Step::allLines),
                ofFinding.stream().map(SourceExcerpt::frame)).map(Frame::file).distinct().count() == 1;
    }

    /** Every step of a small run, and the most important ones of a large run. */
    public List<String> bounded() {
        long essential = trace.steps().stream().filter(step -> step.rank() <= Trace.Rank.ESSENTIAL).count();
        int ofTrail = Math.clamp(essential, MIN_TRAIL_STEPS, Trace.MAX_WHOLE_STEPS);
        return table(switch (trace.extent()) {
            case WHOLE -> Trace.MAX_WHOLE_STEPS;
            case LONG -> trace.namesStoringSteps() ? ofTrail : Trace.MAX_WHOLE_STEPS;
            case SELECTION -> trace.trail().isPresent() ? ofTrail
                    : Math.clamp(essential + MIN_CAUSES, MIN_SELECTED_STEPS, Trace.MAX_WHOLE_STEPS);
        });
    }

    /** Every step that the trace has. */
    public List<String> all() {
        return table(trace.steps().size());
    }

    private List<String> table(int maxSteps) {
        Set<Step> shown = trace.byRank().stream().sorted(Comparator.comparing(step -> step.role() != Role.FAILURE))
                .limit(maxSteps).collect(Collectors.toSet());
        if (shown.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        trace.steps().stream().filter(shown::contains).forEach(step -> lines.addAll(rows(step)));
        if (shown.size() < trace.steps().size() || trace.extent() == Extent.SELECTION) {
            String note = "  (%s of a run with %s; the report has the rest)".formatted(
                    Nouns.count(shown.size(), "step"), Nouns.count(trace.messageCount(), "message"));
            lines.addAll(RowBreaker.rows(note, columns, columns));
        }
        // The nodes' states stay with a failing step, wherever the listing goes. A pass ends with them.
        boolean fails = shown.stream().anyMatch(step -> step.role() == Role.FAILURE);
        List<String> states = RaftRows.of(trace, columns);
        lines.addAll(fails ? states : List.of());
        for (List<String> part : List.of(new CodeListing(trace, shown, ofFinding, columns).rows(),
                fails ? List.<String>of() : states)) {
            if (!part.isEmpty()) {
                lines.add("");
                lines.addAll(part);
            }
        }
        return lines;
    }

    /** A step goes without the name of the only file if that saves a row. The failing step always has it. */
    private List<String> rows(Step step) {
        List<String> full = withFiles.of(step);
        List<String> brief = withoutFiles.of(step);
        return hasOneFile && step.role() != Role.FAILURE && brief.size() < full.size() ? brief : full;
    }
}
