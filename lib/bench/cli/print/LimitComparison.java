package bench.cli.print;

import module java.base;
import bench.run.TestOptions;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.RunResult;

/**
 * Compares the metrics of a short randomized run with the limits of the official run. Only the largest latency can fail
 * such a run, but the node's author also needs to know whether the other limits are within reach.
 */
final class LimitComparison {

    // The keys of the quantiles in a workload's stable latencies. One is a Double and one an Integer, as in that map.
    private static final Double MEDIAN_QUANTILE = 0.5;
    private static final Integer MAX_QUANTILE = 1;

    private LimitComparison() {}

    /** Returns a caveat on the length of the run, and then a line for each metric that has a limit. */
    static List<String> lines(RunResult run, TestOptions.Limits limits) {
        Map<?, ?> latencies = Judge.stableLatencies(run.verdicts().get("workload"));
        Object messagesPerOp = run.stats().serverMessagesPerOp(run.operations());
        Object medianMillis = latencies.get(MEDIAN_QUANTILE);
        Object maxMillis = latencies.get(MAX_QUANTILE);

        List<String> lines = new ArrayList<>();
        String caveat = "the randomized run lasted %d s, so its averages only estimate those of the official run:";
        lines.add(caveat.formatted(run.test().timeLimitSeconds()));
        metricLine(messagesPerOp, "server messages per operation", limits.maxMsgsPerOp()).ifPresent(lines::add);
        metricLine(medianMillis, "ms median stable latency", limits.maxMedianMillis()).ifPresent(lines::add);
        metricLine(maxMillis, "ms largest stable latency", limits.maxLatencyMillis()).ifPresent(lines::add);
        return lines;
    }

    /**
     * Returns a line such as {@code 450 ms median stable latency (limit 400, exceeded)}. There is no line if the limit
     * is null, or if the run has not measured a number.
     */
    private static Optional<String> metricLine(Object measured, String name, Double limit) {
        if (limit == null || !(measured instanceof Number number)) {
            return Optional.empty();
        }
        double value = number.doubleValue();
        String remark = value >= limit ? ", exceeded" : "";
        return Optional.of("%s %s (limit %s%s)".formatted(Figures.digits(value), name, Figures.digits(limit), remark));
    }
}
