package bench.cli.compare;

import module java.base;
import bench.base.text.Nouns;
import bench.run.result.Figures;

/** Prints in Markdown how upstream Maelstrom and the bench have judged the same nodes. */
record ComparisonPrinter(List<Comparison> comparisons) {

    private static final List<String> COLUMNS =
            List.of(
                    "node",
                    "test",
                    "Maelstrom",
                    "bench, same history",
                    "engine",
                    "bench, own runs",
                    "bench, replays",
                    "only the bench looks for",
                    "msgs-per-op",
                    "median ms",
                    "max ms");

    /** Prints a list of the disagreements, the table, and a summary. */
    void print(PrintStream out) {
        List<Comparison> disputed = comparisons.stream().filter(comparison -> !comparison.isAgreed()).toList();
        for (Comparison comparison : disputed) {
            for (String disagreement : comparison.disagreements()) {
                out.println("- " + comparison.node() + ": " + disagreement);
            }
        }
        if (!disputed.isEmpty()) {
            out.println();
        }

        out.println(markdownRow(COLUMNS));
        out.println(markdownRow(Collections.nCopies(COLUMNS.size(), "---")));
        for (Comparison comparison : inTableOrder()) {
            out.println(markdownRow(cells(comparison)));
        }

        out.println("\n" + summary(disputed.size()));
    }

    /** Returns the disagreements first, then the agreements, and last the tests that Maelstrom could not run. */
    private List<Comparison> inTableOrder() {
        // false sorts before true
        Comparator<Comparison> agreedLast = Comparator.comparing(Comparison::isAgreed);
        Comparator<Comparison> refusedLast = Comparator.comparing(comparison -> !comparison.hasRun());
        return comparisons.stream().sorted(agreedLast.thenComparing(refusedLast)).toList();
    }

    /** Returns one cell for each of the {@link #COLUMNS}. */
    private static List<String> cells(Comparison comparison) {
        return List.of(
                comparison.node(),
                "`" + comparison.options() + "`",
                comparison.judge().toString(),
                Objects.toString(comparison.sameHistory(), ""),
                comparison.engine(),
                Comparison.verdicts(comparison.runs()),
                Comparison.verdicts(comparison.replays()),
                comparison.beyond(),
                upstreamAndBenchValues(comparison, Figures::msgsPerOp),
                upstreamAndBenchValues(comparison, Figures::medianMillis),
                upstreamAndBenchValues(comparison, Figures::maxMillis));
    }

    /** Returns Maelstrom's value of a metric and the median of the bench's values, or "" if either is missing. */
    private static String upstreamAndBenchValues(Comparison comparison, Function<Figures, Double> metric) {
        Double upstream = metric.apply(comparison.judge().figures());
        Double bench = comparison.median(metric);
        if (upstream == null || bench == null) {
            return "";
        }
        return Figures.digits(upstream) + ", " + Figures.digits(bench);
    }

    private static String markdownRow(List<String> cells) {
        StringBuilder row = new StringBuilder("|");
        for (String cell : cells) {
            row.append(cell.isEmpty() ? " |" : " " + cell + " |");
        }
        return row.toString();
    }

    private String summary(int disputed) {
        long compared = comparisons.stream().filter(Comparison::hasRun).count();
        long refused = comparisons.size() - compared;
        String counts = Nouns.count(compared, "node") + " compared, " + Nouns.count(disputed, "disagreement");
        if (refused > 0) {
            counts += "; Maelstrom cannot run " + refused + " more";
        }

        Stream<String> dates = comparisons.stream().map(Comparison::date).sorted();
        // The operating system reports a negative load average if it has none.
        Stream<Double> knownLoads = comparisons.stream().map(Comparison::load).filter(load -> load >= 0).sorted();
        return "%s. Dates: %s. Load average during Maelstrom's runs: %s."
                .formatted(counts, range(dates), range(knownLoads.map(Figures::digits)));
    }

    /** Returns "first to last" for sorted values, the value itself if all are equal, and "unknown" for no values. */
    private static String range(Stream<String> sorted) {
        List<String> values = sorted.distinct().toList();
        return switch (values.size()) {
            case 0 -> "unknown";
            case 1 -> values.getFirst();
            default -> values.getFirst() + " to " + values.getLast();
        };
    }
}
