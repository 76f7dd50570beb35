package bench.report.explain.trace.print;

import module java.base;

/**
 * Orders the rows of a failure so that its cause is on the screen when the output ends. The cause is the headline, and
 * the failing step with the steps just before it.
 *
 * <p>A short failure keeps its natural order: head, steps, listing of the code, foot. In a long one, the listing moves
 * to the top, and a headline that has scrolled away is repeated below the steps. No row is ever left out.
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
        List<Integer> firstRowsOfSteps =
                IntStream.range(0, rows.size()).filter(row -> beginsStep(rows.get(row))).boxed().toList();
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
     * Returns the rows for a window of this height that can be scrolled, and that opens at its {@link #initialTopRow}.
     */
    public List<String> rowsForScrollableWindow(int height) {
        List<String> rows = new ArrayList<>(head);
        rows.addAll(stepRows());
        if (lastFailingRow(rows) >= height) {
            repeatHeadline(rows);
        }
        rows.addAll(emptyRowAndListing());
        rows.addAll(foot);
        return rows;
    }

    /**
     * Returns the index of the row that a window of this height shows at its top when it opens a page. That is 0 if the
     * failing step is then in sight. Otherwise the window ends with the repeated headline, unless that would push the
     * failing step out at the top.
     */
    public static int initialTopRow(List<String> page, int height) {
        int failingRow = lastFailingRow(page);
        if (failingRow < height) {
            return 0;
        }
        int headlineStart = nextEmptyRow(page, failingRow) + 1;
        int headlineEnd = nextEmptyRow(page, headlineStart);
        return Math.min(failingRow, headlineEnd - height);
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

    /** Returns the index of the first empty row from {@code start} on, or the number of rows if there is none. */
    private static int nextEmptyRow(List<String> rows, int start) {
        for (int i = start; i < rows.size(); i++) {
            if (rows.get(i).isBlank()) {
                return i;
            }
        }
        return rows.size();
    }

    private void repeatHeadline(List<String> rows) {
        rows.add("");
        rows.addAll(headline);
    }

    private List<String> stepRows() {
        return table.subList(0, nextEmptyRow(table, 0));
    }

    /** Returns the rest of the table after the steps. That is no rows at all if there is no listing. */
    private List<String> emptyRowAndListing() {
        return table.subList(stepRows().size(), table.size());
    }
}
