package bench.report.cost;

import module java.base;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.run.result.Figures;

/** What a run has cost, to be compared with another run. */
public record Cost(Profile profile, Figures figures) {
    private static final String PRECONDITION_FAILED = "22";

    /** By their names with their units. Less is better for each. */
    public SequencedMap<String, Double> metrics() {
        SequencedMap<String, Double> metrics = new LinkedHashMap<>();
        metrics.put("server messages per operation", profile.messagesPerOperation());
        metrics.put("bytes per operation", profile.bytesPerOperation());
        if (figures.medianMillis() != null) {
            metrics.put("stable latency, median (ms)", figures.medianMillis());
            metrics.put("stable latency, worst (ms)", figures.maxMillis());
            return metrics;
        }
        List<Row> swaps = profile.messages().stream().filter(row -> row.type().equals("cas")).toList();
        metrics.put(
                "failed compare-and-sets (%)",
                percent(swaps, row -> row.refused().getOrDefault(PRECONDITION_FAILED, 0L), Row::count));
        metrics.put("failed requests (%)", percent(profile.requests(), Latency::failed, Latency::count));
        profile.requests().forEach(latency -> put(metrics, latency.type(), latency));
        profile.pollLag().ifPresent(lag -> put(metrics, "lag of polls", lag));
        return metrics;
    }

    private static <T> double percent(List<T> rows, ToLongFunction<T> part, ToLongFunction<T> all) {
        return 100.0 * rows.stream().mapToLong(part).sum() / Math.max(1, rows.stream().mapToLong(all).sum());
    }

    private static void put(Map<String, Double> metrics, String name, Latency latency) {
        metrics.put(name + ", median (ms)", latency.medianMillis());
        metrics.put(name + ", worst (ms)", latency.worstMillis());
    }
}
