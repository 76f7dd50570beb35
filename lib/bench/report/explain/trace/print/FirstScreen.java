package bench.report.explain.trace.print;

import module java.base;
import bench.finding.Frame;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Step;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.print.TraceTable.Block;

/**
 * Fills a window with the steps and the source lines that are nearest to the proof of a failure, so that the reader can
 * fix it without scrolling. A line is as near as the nearest step that has executed it.
 *
 * <p>Steps and code compete for the same rows. {@link #fill} says in which order they get them. No row is spent on the
 * mark of a gap, because the numbers of the steps and of the lines show the gaps.
 */
final class FirstScreen {

    private final Trace trace;
    private final int height;
    private final Function<Step, Block> layOutStep;

    /** The related steps, the nearest first. Among equals, those that the checker has named come first. */
    private final List<Step> candidates;

    /** The code of all steps, the nearest first. */
    private final CodeListing listing;

    /** The source lines of the steps that the proof needs, the nearest first. */
    private final List<Frame> linesOfProof;

    private final Map<Step, Block> shownSteps = new HashMap<>();
    private final Set<Frame> shownLines = new HashSet<>();

    FirstScreen(ExplanationLayout layout, int columns, int height) {
        this.trace = layout.explanation().trace();
        this.height = height;
        this.layOutStep = layout.stepLayout(columns);

        Comparator<Step> nearestFirst = Selection.nearestFirst(trace);
        List<Step> steps = outwardsFromFailure(trace).sorted(nearestFirst).toList();
        this.candidates =
                steps.stream().filter(Selection::isRelated).sorted(nearestFirst.thenComparing(Step::role)).toList();
        this.listing = new CodeListing(trace, steps, layout.explanation().sourceBesideTrace(), columns);
        this.linesOfProof = listing.mainLinesOf(steps.stream().filter(Selection::isNeededByProof).toList());
    }

    /** Returns the steps from the failure back to the start, and then those after the failure. */
    private static Stream<Step> outwardsFromFailure(Trace trace) {
        List<Step> steps = trace.steps();
        int end = Selection.failureIndex(trace) + 1;
        return Stream.concat(steps.subList(0, end).reversed().stream(), steps.subList(end, steps.size()).stream());
    }

    /**
     * Returns a table that fits the window, or an empty one if there is no room for a step.
     *
     * <p>The code of the proof may take two thirds of the rows, because the bug is most likely there. The steps of
     * the proof may then grow to one half. All other code comes before further steps, since a line that has run is
     * shown only once, however many steps have run it. The neighbours of the executed lines come last.
     */
    TraceTable fill() {
        showSteps(height / 3);
        addLines(linesOfProof);
        showSteps(Math.max(height / 3, Math.min(height / 2, rowsOfProof())));
        addLines(listing.executedLines());
        showSteps(height);
        addLines(listing.allLines());

        List<Block> steps = trace.steps().stream().filter(shownSteps::containsKey).map(shownSteps::get).toList();
        return new TraceTable(steps, listing.renderOnly(shownLines));
    }

    /**
     * Shows as many of the nearest steps as fit into this many rows, and beside the code so far. A decisive step that
     * is too long loses its last rows instead of being left out.
     */
    private void showSteps(int maxRows) {
        int freeRows = Math.min(maxRows, height - codeRows());
        shownSteps.clear();
        for (Step step : candidates) {
            List<String> rows = layOutStep.apply(step).rows();
            int neededRows = step.rank() == Selection.DECISIVE ? 1 : rows.size();
            if (neededRows > freeRows) {
                return;
            }
            List<String> shownRows = rows.stream().limit(freeRows).toList();
            shownSteps.put(step, new Block(Optional.of(step), shownRows));
            freeRows -= shownRows.size();
        }
    }

    /** Adds these lines until the next one would not fit. */
    private void addLines(List<Frame> lines) {
        for (Frame line : lines) {
            boolean isNew = shownLines.add(line);
            if (isNew && stepRows() + codeRows() > height) {
                shownLines.remove(line);
                return;
            }
        }
    }

    private int rowsOfProof() {
        List<Block> steps = candidates.stream().filter(Selection::isNeededByProof).map(layOutStep).toList();
        return TraceTable.rowsOf(steps).size();
    }

    private int stepRows() {
        return shownSteps.values().stream().mapToInt(block -> block.rows().size()).sum();
    }

    /** Counts the rows of the code, with the empty row above it. */
    private int codeRows() {
        return new TraceTable(List.of(), listing.renderOnly(shownLines)).rows().size();
    }
}
