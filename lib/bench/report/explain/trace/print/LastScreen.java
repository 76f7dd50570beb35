package bench.report.explain.trace.print;

import module java.base;

/**
 * Orders the rows of a failure so that its cause is on the screen when the output ends. The cause is the headline, and
 * the failing step with the steps just before it.
 *
 * <p>A short failure keeps its natural order: head, steps, listing of the code, foot. In a long one, the listing moves
 * to the top, and a headline that has scrolled away is repeated below the steps. A window that opens at the top gets a
 * copy of the failing step below the head instead. No row is ever left out.
 *
 * @param headline the rows that say what is wrong
 * @param head     the rows above the trace, which usually begin with the headline
 * @param table    the rows of {@link ExplanationLayout#table}: the steps, an empty row, and the listing
 * @param foot     the rows below the trace
 */
public record LastScreen(List<String> headline, List<String> head, List<String> table, List<String> foot) {

    /** How many rows a failure may fill. Of a screen's 40, eight are left for the commands below, which may wrap. */
    public static final int ROWS = 32;

    /** The steps that are shown with the failing one. Usually they are its request, and what came before that. */
    private static final int STEPS_BEFORE_FAILURE = 2;

    /** Matches the first row of a step, with its number and time, as in {@code ✗ 12  1.250  n0 → A  read_ok}. */
    private static final Pattern STEP = Pattern.compile("[✗ ] +\\d+ +\\d+\\.\\d+  .*");

    private static final String EXCERPT_CAPTION = "  The last steps up to the failure:";
    private static final String TRACE_CAPTION = "  The trace from its start:";

    /** Whether the failure fills the screen, so that whatever was printed before it scrolls away. */
    public boolean exceedsScreen() {
        return rowsInNaturalOrder().size() > ROWS;
    }

    /** Returns the rows for somebody who reads from the top, as in a pager. */
    public List<String> rowsInNaturalOrder() {
        return Stream.of(head, table, foot).flatMap(List::stream).toList();
    }

    /** Returns the rows for somebody who sees the end first, as in a console. */
    public List<String> rowsForConsole() {
        if (!exceedsScreen()) {
            return rowsInNaturalOrder();
        }

        List<String> rows = new ArrayList<>();
        List<String> listing = emptyRowAndListing();
        if (!listing.isEmpty()) { // the empty row moves to the other side of the listing
            rows.addAll(listing.subList(1, listing.size()));
            rows.add("");
        }
        rows.addAll(head);
        rows.addAll(stepRows());
        rows.addAll(foot);

        boolean isHeadOnScreen = head.size() + stepRows().size() + foot.size() <= ROWS;
        if (!isHeadOnScreen || !head.containsAll(headline)) {
            repeatHeadline(rows);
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
        List<String> rows = stepRows();
        List<Integer> firstRowsOfSteps = firstRowsOfSteps();
        int failingStep = firstRowsOfSteps.indexOf(lastFailingRow(rows));
        boolean hasStepsAfterFailure = failingStep >= 0 && failingStep < firstRowsOfSteps.size() - 1;
        if (!hasStepsAfterFailure) {
            return List.of();
        }

        int from = firstRowsOfSteps.get(Math.max(0, failingStep - STEPS_BEFORE_FAILURE));
        int to = firstRowsOfSteps.get(failingStep + 1);
        if (rows.size() - from <= visibleRows) {
            return List.of();
        }
        return Stream.concat(Stream.of(""), rows.subList(from, to).stream()).toList();
    }

    /**
     * Returns the rows for a window of this height that opens at the top, and can be scrolled. If the failing step
     * would be below the window, an excerpt with that step stands between the head and the trace.
     */
    public List<String> rowsForScrollableWindow(int height) {
        List<String> excerpt = excerptIfFailureIsBelow(height - head.size());
        if (excerpt.isEmpty()) {
            return rowsInNaturalOrder();
        }
        List<String> rows = new ArrayList<>(head);
        rows.add(EXCERPT_CAPTION);
        rows.addAll(excerpt);
        rows.add("");
        rows.add(TRACE_CAPTION);
        rows.addAll(table);
        rows.addAll(foot);
        return rows;
    }

    /**
     * Returns the rows of the last failing step, after as many of the steps before it as fit into half of the room. The
     * other half shows how the trace begins. Returns no rows if the step is in sight anyway, or if there is no room.
     *
     * @param room how many rows of the window are left below the head
     */
    private List<String> excerptIfFailureIsBelow(int room) {
        List<String> rows = stepRows();
        List<Integer> firstRows = firstRowsOfSteps();
        int failingStep = firstRows.indexOf(lastFailingRow(rows));
        int roomBelowCaption = room - 1;
        if (failingStep <= 0 || roomBelowCaption <= 0) {
            return List.of();
        }
        int end = failingStep + 1 < firstRows.size() ? firstRows.get(failingStep + 1) : rows.size();
        if (end <= room) {
            return List.of();
        }

        int firstStep = failingStep;
        while (firstStep > 0 && end - firstRows.get(firstStep - 1) <= room / 2) {
            firstStep--;
        }
        return rows.subList(firstRows.get(firstStep), end).stream().limit(roomBelowCaption).toList();
    }

    /** Returns the index of each step's first row among the {@link #stepRows}. */
    private List<Integer> firstRowsOfSteps() {
        List<String> rows = stepRows();
        return IntStream.range(0, rows.size()).filter(row -> beginsStep(rows.get(row))).boxed().toList();
    }

    /** Returns the index of the first row of the last failing step, or -1 if no step fails. */
    private static int lastFailingRow(List<String> rows) {
        for (int i = rows.size() - 1; i >= 0; i--) {
            if (rows.get(i).startsWith("✗") && beginsStep(rows.get(i))) {
                return i;
            }
        }
        return -1;
    }

    private static boolean beginsStep(String row) {
        return STEP.matcher(row).matches();
    }

    private void repeatHeadline(List<String> rows) {
        rows.add("");
        rows.addAll(headline);
    }

    private List<String> stepRows() {
        return table.stream().takeWhile(row -> !row.isBlank()).toList();
    }

    /** Returns the rest of the table after the steps. That is no rows at all if there is no listing. */
    private List<String> emptyRowAndListing() {
        return table.subList(stepRows().size(), table.size());
    }
}
