package bench.report.explain.trace.print;

import module java.base;
import bench.report.explain.trace.Trace;

/**
 * Orders the rows of a failure so that the last screen of the output has its cause: the headline, and the failing step
 * with the steps just before it. A short failure keeps its order. In a long one, the listing goes to the top, and what
 * has still scrolled away is repeated at the end. No row is left out.
 *
 * @param headline the rows that say what is wrong
 * @param head     the rows above the trace, which usually begin with the headline
 * @param table    the rows of a {@link TraceTable}: its steps, and after an empty row its listing
 * @param foot     the rows below the trace
 */
public record LastScreen(List<String> headline, List<String> head, List<String> table, List<String> foot) {

    /** A screen has 40 rows. Eight of them are left for the commands that follow, which may wrap. */
    public static final int ROWS = 32;
    /** The width of a trace that is not printed on a terminal. */
    private static final int MESSAGE_COLUMNS = 120;
    /** Usually the request that fails, and what came before it. */
    private static final int STEPS_BEFORE_FAILURE = 2;
    /** The first row of a step has its number and its time. */
    private static final Pattern STEP = Pattern.compile("[✗ ] +\\d+ +\\d+\\.\\d+  .*");

    /** The text of a failed assertion with this trace. */
    public static String forMessage(String headline, String head, Trace trace) {
        return String.join("\n", new LastScreen(headline.lines().limit(1).toList(), head.lines().toList(),
                new TraceTable(trace, MESSAGE_COLUMNS).bounded(), List.of()).rows());
    }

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
        List<String> steps = table.stream().takeWhile(row -> !row.isEmpty()).toList();
        List<String> rows = new ArrayList<>();
        if (steps.size() < table.size()) {
            rows.addAll(table.subList(steps.size() + 1, table.size()));
            rows.add("");
        }
        Stream.of(head, steps, foot).forEach(rows::addAll);
        if (head.size() + steps.size() + foot.size() > ROWS || !head.containsAll(headline)) {
            rows.add("");
            rows.addAll(headline);
            rows.addAll(hiddenFailure(steps, ROWS - foot.size() - 1 - headline.size()));
        }
        return rows;
    }

    /** The last failing step and those just before it, if later steps push them out of this many rows. */
    private static List<String> hiddenFailure(List<String> steps, int room) {
        List<Integer> starts = IntStream.range(0, steps.size()).filter(row -> STEP.matcher(steps.get(row)).matches())
                .boxed().toList();
        int failing = starts.stream().map(row -> steps.get(row).startsWith("✗")).toList().lastIndexOf(true);
        if (failing < 0 || failing == starts.size() - 1) {
            return List.of();
        }
        int first = starts.get(Math.max(0, failing - STEPS_BEFORE_FAILURE));
        return steps.size() - first <= room ? List.of()
                : Stream.concat(Stream.of(""), steps.subList(first, starts.get(failing + 1)).stream()).toList();
    }
}
