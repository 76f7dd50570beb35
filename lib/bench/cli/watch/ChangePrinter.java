package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.cli.print.Summary;
import bench.run.result.Figures;
import bench.verify.TestResult;

/** Prints how the anomalies and metrics of a test differ from those of the test before it. */
final class ChangePrinter {

    private ChangePrinter() {}

    /** Prints nothing if either run broke, because such a run has no metrics. */
    static void print(TerminalStream out, TestResult before, TestResult after) {
        if (before.ending().isJudged() && after.ending().isJudged()) {
            List<String> changes = new ArrayList<>(anomalies(before, after));
            changes.addAll(metrics(before, after));
            print(out, changes.isEmpty() ? List.of("nothing") : changes);
        }
    }

    /** For tests with a search, whose anomalies may come from different runs. Metrics are those of the official run. */
    static void printMetrics(TerminalStream out, TestResult before, TestResult after) {
        List<String> changes = metrics(before, after);
        if (!changes.isEmpty()) {
            print(out, changes);
        }
    }

    private static void print(TerminalStream out, List<String> changes) {
        out.println(out.fitted("Changed     " + String.join("; ", changes), Summary.LABEL));
    }

    /** Such as {@code lost: 36 → 0}. */
    private static List<String> anomalies(TestResult before, TestResult after) {
        List<String> parts = new ArrayList<>();
        TreeSet<String> anomalies = new TreeSet<>(before.cases().keySet());
        anomalies.addAll(after.cases().keySet());
        anomalies.forEach(anomaly ->
                note(
                        parts,
                        anomaly + ":",
                        before.cases().getOrDefault(anomaly, 0).doubleValue(),
                        after.cases().getOrDefault(anomaly, 0).doubleValue(),
                        ""));
        return parts;
    }

    /** Such as {@code messages 4 → 1.1 per operation}. */
    private static List<String> metrics(TestResult before, TestResult after) {
        List<String> parts = new ArrayList<>();
        Figures old = before.figures();
        Figures now = after.figures();
        note(parts, "messages", old.msgsPerOp(), now.msgsPerOp(), " per operation");
        note(parts, "median latency", old.medianMillis(), now.medianMillis(), " ms");
        note(parts, "largest latency", old.maxMillis(), now.maxMillis(), " ms");
        note(parts, "succeeded", percent(old.okFraction()), percent(now.okFraction()), " % of operations");
        return parts;
    }

    private static Double percent(Double fraction) {
        return fraction == null ? null : 100 * fraction;
    }

    private static void note(List<String> parts, String name, Double before, Double after, String unit) {
        if (before != null && after != null && !Figures.digits(before).equals(Figures.digits(after))) {
            parts.add("%s %s → %s%s".formatted(name, Figures.digits(before), Figures.digits(after), unit));
        }
    }
}
