package bench.cli.watch;

import module java.base;
import bench.cli.print.Page;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Describes how the result of a test differs from that of the previous save, in a line such as
 * {@code Changed     lost: 36 → 0; messages 4 → 1.1 per operation}.
 */
final class Changes {

    private Changes() {}

    /** Returns the changes in anomalies and metrics between two tests that have a verdict. */
    static Page inAnomaliesAndMetrics(TestResult before, TestResult after) {
        List<String> changes = new ArrayList<>(anomalyChanges(before, after));
        changes.addAll(metricChanges(before, after));
        return line(changes.isEmpty() ? List.of("nothing") : changes);
    }

    /**
     * Returns only the changes in metrics, if there are any. This suits tests with a search: their anomalies may come
     * from different randomized runs, but their metrics are always those of the official run.
     */
    static Page inMetrics(TestResult before, TestResult after) {
        List<String> changes = metricChanges(before, after);
        return changes.isEmpty() ? Page.EMPTY : line(changes);
    }

    private static Page line(List<String> changes) {
        return Page.builder().fact("Changed", String.join("; ", changes)).build();
    }

    /** Returns a phrase such as {@code lost: 36 → 0} for each kind of anomaly whose count has changed. */
    private static List<String> anomalyChanges(TestResult before, TestResult after) {
        SortedSet<String> anomalies = new TreeSet<>(before.cases().keySet());
        anomalies.addAll(after.cases().keySet());

        List<String> changes = new ArrayList<>();
        for (String anomaly : anomalies) {
            double countBefore = before.cases().getOrDefault(anomaly, 0);
            double countAfter = after.cases().getOrDefault(anomaly, 0);
            addIfChanged(changes, anomaly + ":", countBefore, countAfter, "");
        }
        return changes;
    }

    /** Returns a phrase such as {@code messages 4 → 1.1 per operation} for each metric that has changed. */
    private static List<String> metricChanges(TestResult before, TestResult after) {
        Figures old = before.figures();
        Figures now = after.figures();

        List<String> changes = new ArrayList<>();
        addIfChanged(changes, "messages", old.msgsPerOp(), now.msgsPerOp(), " per operation");
        addIfChanged(changes, "median latency", old.medianMillis(), now.medianMillis(), " ms");
        addIfChanged(changes, "largest latency", old.maxMillis(), now.maxMillis(), " ms");
        addIfChanged(changes, "succeeded", percent(old.okFraction()), percent(now.okFraction()), " % of operations");
        return changes;
    }

    private static Double percent(Double fraction) {
        return fraction == null ? null : 100 * fraction;
    }

    /** Adds a phrase if two values differ after rounding. A value is null if its test does not have that metric. */
    private static void addIfChanged(List<String> changes, String name, Double before, Double after, String unit) {
        if (before == null || after == null) {
            return;
        }
        String shownBefore = Figures.digits(before);
        String shownAfter = Figures.digits(after);
        if (!shownBefore.equals(shownAfter)) {
            changes.add("%s %s → %s%s".formatted(name, shownBefore, shownAfter, unit));
        }
    }
}
