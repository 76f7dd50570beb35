package bench.report.explain.trace.print;

import module java.base;
import bench.report.explain.trace.print.TraceTable.Block;

/**
 * Orders the rows of a failure so that its cause is on the screen when the output ends. The cause is the headline, and
 * the failing step with the steps just before it.
 *
 * <p>A short failure keeps its natural order: head, steps, listing of the code, foot. In a long one, the listing moves
 * to the top, and a headline that has scrolled away is repeated below the steps. No row is ever left out.
 *
 * @param headline the rows that say what is wrong
 * @param head     the rows above the trace, which usually begin with the headline
 * @param table    the steps and the listing
 * @param foot     the rows below the trace
 */
public record LastScreen(List<String> headline, List<String> head, TraceTable table, List<String> foot) {

    /** How many rows a failure may fill. Of a screen's 40, eight are left for the commands below, which may wrap. */
    public static final int ROWS = 32;

    /** The steps that are shown with the failing one. Usually they are its request, and what came before that. */
    private static final int STEPS_BEFORE_FAILURE = 2;

    /** Whether the failure fills the screen, so that whatever was printed before it scrolls away. */
    private boolean exceedsScreen() {
        return rowsInNaturalOrder().size() > ROWS;
    }

    /** Returns the rows for somebody who reads from the top, as in a pager. */
    public List<String> rowsInNaturalOrder() {
        return Stream.of(head, table.rows(), foot).flatMap(List::stream).toList();
    }

    /** Returns the rows for somebody who sees the end first, as in a console. */
    public List<String> rowsForConsole() {
        if (!exceedsScreen()) {
            return rowsInNaturalOrder();
        }

        List<String> rows = new ArrayList<>(table.appendix());
        if (!rows.isEmpty()) {
            rows.add("");
        }
        List<String> stepRows = TraceTable.rowsOf(table.blocks());
        rows.addAll(head);
        rows.addAll(stepRows);
        rows.addAll(foot);

        boolean isHeadOnScreen = head.size() + stepRows.size() + foot.size() <= ROWS;
        if (!isHeadOnScreen || !head.containsAll(headline)) {
            rows.add("");
            rows.addAll(headline);
            int rowsBelowSteps = foot.size() + 1 + headline.size(); // with the empty row above the headline
            rows.addAll(failureIfScrolledAway(ROWS - rowsBelowSteps));
        }
        return rows;
    }

    /**
     * Returns an empty row and a copy of the last failing step with the steps just before it, if later steps push these
     * off the screen. Otherwise returns no rows.
     *
     * @param visibleRows how many of the last rows of the steps are on the screen
     */
    private List<String> failureIfScrolledAway(int visibleRows) {
        List<Block> steps = stepsUpToFailure();
        if (steps.isEmpty() || steps.getLast() == steps().getLast()) {
            return List.of();
        }
        List<Block> excerpt = steps.subList(Math.max(0, steps.size() - 1 - STEPS_BEFORE_FAILURE), steps.size());
        int rowsToEnd = TraceTable.rowsOf(table.blocks()).size() - rowsAbove(excerpt.getFirst());
        if (rowsToEnd <= visibleRows) {
            return List.of();
        }
        return Stream.concat(Stream.of(""), TraceTable.rowsOf(excerpt).stream()).toList();
    }

    private int rowsAbove(Block block) {
        return TraceTable.rowsOf(table.blocks().subList(0, table.blocks().indexOf(block))).size();
    }

    private List<Block> steps() {
        return table.blocks().stream().filter(block -> block.step().isPresent()).toList();
    }

    /** Returns the steps up to and including the last failing one, or none if no step fails. */
    private List<Block> stepsUpToFailure() {
        return steps().reversed().stream().dropWhile(block -> !block.isFailure()).toList().reversed();
    }
}
