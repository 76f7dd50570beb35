package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.history.format.EdnMap;
import bench.run.storage.Store;

/**
 * The figures of a {@code results.edn}, written by Maelstrom or by the bench: messages between servers for each
 * operation, stable latencies, and the share of operations that succeeded. One that is missing is null.
 */
public record Figures(Double msgsPerOp, Double medianMillis, Double maxMillis, Double okFraction) {

    public static final Figures NONE = new Figures(null, null, null, null);

    private static final MathContext THREE_DIGITS = new MathContext(3);

    /** The figures in a run's folder; all null if it has no results. */
    public static Figures of(Optional<Path> store) throws IOException {
        Optional<Path> results = store.map(folder -> folder.resolve("results.edn")).filter(Files::exists);
        return results.isPresent() ? of(Store.read(results.get())) : NONE;
    }

    /** The figures among the entries of a {@code results.edn}. */
    public static Figures of(EdnMap results) {
        Map<?, ?> latencies = results.child("workload").child("stable-latencies").map();
        return new Figures(number(results.child("net").child("servers"), Judge.MSGS_PER_OP), quantile(latencies, 0.5),
                quantile(latencies, 1), number(results.child("availability"), "ok-fraction"));
    }

    /** As it is printed: a float of 32 bits has other digits as a double. */
    private static Double number(EdnMap figures, String name) {
        return figures.get(name, Number.class).map(number -> Double.valueOf(number.toString())).orElse(null);
    }

    /** Quantiles are written as {@code 0.5}, but the largest as {@code 1}. */
    private static Double quantile(Map<?, ?> quantiles, double quantile) {
        return quantiles.entrySet().stream()
                .filter(entry -> entry.getKey() instanceof Number number && number.doubleValue() == quantile)
                .map(entry -> ((Number) entry.getValue()).doubleValue()).findFirst().orElse(null);
    }

    /** A figure with three significant digits. Those before the point are never rounded. */
    public static String digits(double figure) {
        return figure >= 1000 ? digits(Math.rint(figure), MathContext.DECIMAL64) : digits(figure, THREE_DIGITS);
    }

    /** A figure with three significant digits, or with all of them if three do not tell it from the other one. */
    static String digits(double figure, double other) {
        return digits(figure).equals(digits(other)) ? digits(figure, MathContext.DECIMAL64) : digits(figure);
    }

    /** The one of this name, such as that of a limit; {@code unknown} if it is missing. */
    public static String digits(EdnMap figures, String name) {
        Double figure = number(figures, name);
        return figure == null ? "unknown" : digits(figure);
    }

    private static String digits(double figure, MathContext digits) {
        return Double.isFinite(figure) ? new BigDecimal(figure).round(digits).stripTrailingZeros().toPlainString()
                : Double.toString(figure);
    }

    /** How operations ended. Jepsen counts clients that crashed on purpose, as in kafka, as unknown, too. */
    public record OperationCounts(long succeeded, long failed, long unknown, long crashes) {

        /** Takes the entry {@code stats} of a {@code results.edn}, written by Maelstrom or by the bench. */
        public static OperationCounts of(EdnMap stats) {
            long crashes = number(stats.child("by-f").child("crash"), "count");
            return new OperationCounts(number(stats, "ok-count"), number(stats, "fail-count"),
                    number(stats, "info-count") - crashes, crashes);
        }

        private static long number(EdnMap counts, String name) {
            return counts.get(name, Number.class).orElse(0).longValue();
        }

        /** Such as {@code 206: 200 succeeded, 4 failed, 2 with an unknown outcome; 1 client crashed on purpose}. */
        public String describe() {
            String ends = succeeded + failed + unknown == 0 ? "none"
                    : failed + unknown == 0 ? (succeeded == 1 ? "" : "all ") + succeeded + " answered"
                    : "%d: %d succeeded, %d failed, %d with an unknown outcome".formatted(succeeded + failed + unknown,
                            succeeded, failed, unknown);
            return crashes == 0 ? ends : ends + "; " + Nouns.count(crashes, "client") + " crashed on purpose";
        }
    }
}
