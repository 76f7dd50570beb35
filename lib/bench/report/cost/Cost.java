package bench.report.cost;

import module java.base;
import bench.history.OpError;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.run.result.Figures;

/**
 * What a run has cost in messages, bytes and time, in a form that can be compared with another run.
 *
 * @param figures the metrics in the run's {@code results.edn}
 */
public record Cost(Profile profile, Figures figures) {

    /** The error code of a compare-and-set that has found another value than it expected. */
    private static final String PRECONDITION_FAILED = Integer.toString(OpError.PRECONDITION_FAILED);

    /**
     * Returns the metrics by their names, which include their units. Less is better for each.
     *
     * <p>A workload such as broadcast is judged by its stable latency, the time until all reads show a value. Any other
     * workload gets the failure rates and the latencies of its requests instead.
     */
    public SequencedMap<String, Double> metrics() {
        SequencedMap<String, Double> metrics = new LinkedHashMap<>();
        metrics.put("server messages per operation", profile.messagesPerOperation());
        metrics.put("bytes per operation", profile.bytesPerOperation());

        boolean hasStableLatency = figures.medianMillis() != null;
        if (hasStableLatency) {
            metrics.put("stable latency, median (ms)", figures.medianMillis());
            metrics.put("stable latency, worst (ms)", figures.maxMillis());
            return metrics;
        }

        metrics.put("failed compare-and-sets (%)", failedCasPercent());
        metrics.put("failed requests (%)", failedRequestsPercent());
        profile.requests().forEach(latency -> putLatency(metrics, latency.type(), latency));
        profile.pollLag().ifPresent(lag -> putLatency(metrics, "lag of polls", lag));
        return metrics;
    }

    private double failedCasPercent() {
        List<Row> casRows = profile.messages().stream().filter(row -> row.type().equals("cas")).toList();
        long failed = casRows.stream().mapToLong(row -> row.refused().getOrDefault(PRECONDITION_FAILED, 0L)).sum();
        long total = casRows.stream().mapToLong(Row::count).sum();
        return percent(failed, total);
    }

    private double failedRequestsPercent() {
        long failed = profile.requests().stream().mapToLong(Latency::failed).sum();
        long total = profile.requests().stream().mapToLong(Latency::count).sum();
        return percent(failed, total);
    }

    private static double percent(long part, long total) {
        return 100.0 * part / Math.max(1, total);
    }

    private static void putLatency(Map<String, Double> metrics, String name, Latency latency) {
        metrics.put(name + ", median (ms)", latency.medianMillis());
        metrics.put(name + ", worst (ms)", latency.worstMillis());
    }
}
