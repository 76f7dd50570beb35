package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Op;
import bench.report.explain.trace.timeline.Entry;

/** Decides whether a run is small enough for a trace to show all of its events, and not only a selection. */
final class RunSize {

    /** A run with more events is never small. A small run is kept whole, and replayed with all of its turns. */
    private static final int MAX_SMALL_EVENTS = 20_000;

    /** A run with more operations is only small if they form few series. */
    private static final int MAX_SMALL_OPERATIONS = 24;

    /**
     * The most series in a small run with many operations. A series is consecutive operations of one type. Four allow
     * for writes before and during a fault, each followed by reads.
     */
    private static final int MAX_SMALL_SERIES = 4;

    private RunSize() {}

    /**
     * Whether a run looks as if it has been shrunk. Usually it then has few operations. If the failure needs many, for
     * example to fill a batch, they form long series of one type.
     */
    static boolean isSmall(List<Entry> entries) {
        if (entries.size() > MAX_SMALL_EVENTS) {
            return false;
        }
        List<String> operationTypes =
                entries.stream()
                        .flatMap(entry -> entry.owner.operation().stream())
                        .filter(op -> !op.isFinal())
                        .distinct()
                        .map(Op::f)
                        .toList();
        return operationTypes.size() <= MAX_SMALL_OPERATIONS || countSeries(operationTypes) <= MAX_SMALL_SERIES;
    }

    /** Counts the series of equal neighbours in a non-empty list. For example, {@code [a, a, b, a]} has three. */
    private static int countSeries(List<String> types) {
        int count = 1;
        for (int i = 1; i < types.size(); i++) {
            if (!types.get(i).equals(types.get(i - 1))) {
                count++;
            }
        }
        return count;
    }
}
