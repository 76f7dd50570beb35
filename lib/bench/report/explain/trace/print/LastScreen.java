package bench.report.explain.trace.print;

import module java.base;

/**
 * Orders the rows of a failure so that the reader sees its cause: the headline, and the failing step with the steps
 * just before it. A short failure keeps its order. In a long one, the listing goes to the top, and a headline that has
 * scrolled away is repeated below the steps. No row is left out.
 *
 * @param headline the rows that say what is wrong
 * @param head     the rows above the trace, which usually begin with the headline
 * @param table    the rows of {@link ExplanationLayout#table}: the steps, and after an empty row their listing
 * @param foot     the rows below the trace
 */
public record LastScreen(List<String> headline, List<String> head, List<String> table, List<String> foot) {

    /** A screen has 40 rows. Eight of them are left for the commands that follow, which may wrap. */
    public static final int ROWS = 32;

    /** Usually the request that fails, and what came before it. */
    private static final int STEPS_BEFORE_FAILURE = 2;

    /** The first row of a step has its number and its time, and a mark if it fails. */
    private static final Pattern STEP = Pattern.compile("[✗ ] +\\d+ +\\d+\\.\\d+  .*");

    /** Whether the failure fills the screen, so that whatever stands above it scrolls away. */
    public boolean isLong() {
        return rowsFromTop().size() > ROWS;
    }

    /** The order for somebody who reads from the top, as in a pager. */
    public List<String> rowsFromTop() {
        return Stream.of(head, table, foot).flatMap(List::stream).toList();
    }

    /** The order for somebody who sees the end first. */
    public List<String> rows() {
        if (!isLong()) {
            return rowsFromTop();
        }
        List<String> rows = new ArrayList<>();
        if (!listing().isEmpty()) {
            rows.addAll(listing().subList(1, listing().size()));
            rows.add("");
        }
        Stream.of(head, steps(), foot).forEach(rows::addAll);
        if (head.size() + steps().size() + foot.size() > ROWS || !head.containsAll(headline)) {
            repeatHeadline(rows);
            rows.addAll(hiddenFailure(ROWS - foot.size() - 1 - headline.size()));
        }
        return rows;
    }

    /** The last failing step and those just before it, if later steps push them out of this many rows. */
    private List<String> hiddenFailure(int room) {
        List<String> steps = steps();
        List<Integer> starts =
                IntStream.range(0, steps.size()).filter(row -> STEP.matcher(steps.get(row)).matches()).boxed().toList();
        int failing = starts.indexOf(failingRow(steps));
        if (failing < 0 || failing == starts.size() - 1) {
            return List.of();
        }
        int first = starts.get(Math.max(0, failing - STEPS_BEFORE_FAILURE));
        return steps.size() - first <= room
                ? List.of()
                : Stream.concat(Stream.of(""), steps.subList(first, starts.get(failing + 1)).stream()).toList();
    }

    /** The order for a window of this height that scrolls, and opens at its {@link #openingRow}. */
    public List<String> rowsInWindow(int height) {
        List<String> rows = new ArrayList<>(head);
        rows.addAll(steps());
        if (failingRow(rows) >= height) {
            repeatHeadline(rows);
        }
        Stream.of(listing(), foot).forEach(rows::addAll);
        return rows;
    }

    /**
     * The row of a page that a window shows first. That is its top, if the failing step is then in sight. Otherwise the
     * window ends with the repeated headline, as far as the failing step stays in it.
     */
    public static int openingRow(List<String> page, int height) {
        int failing = failingRow(page);
        if (failing < height) {
            return 0;
        }
        int headline = emptyRowAfter(failing, page) + 1;
        return Math.min(failing, emptyRowAfter(headline, page) - height);
    }

    /** The first row of the last failing step; -1 without one. */
    private static int failingRow(List<String> rows) {
        return rows.stream().map(row -> row.startsWith("✗") && STEP.matcher(row).matches()).toList().lastIndexOf(true);
    }

    private static int emptyRowAfter(int start, List<String> rows) {
        return IntStream.range(start, rows.size())
                .filter(row -> rows.get(row).isBlank())
                .findFirst()
                .orElse(rows.size());
    }

    private void repeatHeadline(List<String> rows) {
        rows.add("");
        rows.addAll(headline);
    }

    private List<String> steps() {
        return table.subList(0, emptyRowAfter(0, table));
    }

    /** With the empty row above it. */
    private List<String> listing() {
        return table.subList(steps().size(), table.size());
    }
}
