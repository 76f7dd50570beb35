package bench.cli.compare;

import module java.base;
import bench.base.Version;
import bench.base.io.LenientText;
import bench.base.text.Nouns;
import bench.base.text.Table.Column;
import bench.base.text.Table;
import bench.run.result.Figures;
import bench.search.seeds.TallyLine;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the results of {@code maelstrom compare}, and prints them as a Markdown table. Each row is a {@link
 * Comparison}: how upstream Maelstrom and the bench have judged the same node.
 *
 * <p>Each comparison is appended to a file as a line of JSON as soon as it is made. So a long list of nodes can be
 * interrupted, and resumed later.
 */
public final class ComparisonTable {

    private static final List<Column> COLUMNS =
            List.of(
                    Column.text("node"),
                    Column.code("test"),
                    Column.text("Maelstrom"),
                    Column.text("bench, same history"),
                    Column.text("engine"),
                    Column.text("bench, own runs"),
                    Column.text("bench, replays"),
                    Column.text("only the bench looks for"),
                    Column.text("msgs-per-op"),
                    Column.text("median ms"),
                    Column.text("max ms"));

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Optional<Path> file;
    private final List<Comparison> comparisons = new ArrayList<>();

    /** Whether the file's last line lacks its line break, which must then be written before the next comparison. */
    private boolean lacksFinalNewline;

    /**
     * Creates a table with the comparisons that the file already has.
     *
     * @param file need not exist yet. Without a file, comparisons are only kept in memory
     */
    public ComparisonTable(Optional<Path> file) throws IOException {
        this.file = file;
        if (file.isPresent() && Files.exists(file.get())) {
            read(file.get());
        }
    }

    private void read(Path path) throws IOException {
        String text = LenientText.decodeUtf8(path, Files.readAllBytes(path));
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()) {
                comparisons.add(parse(lines.get(i), path, i + 1));
            }
        }
        lacksFinalNewline = !text.isEmpty() && !text.endsWith("\n");
    }

    private static Comparison parse(String line, Path path, int lineNumber) {
        try {
            JsonNode json = JSON.readTree(line);
            Version.check(path, json.path(Version.FIELD).asLong(0));
            if (json.has("node") && json.has("judge")) { // any other object would be bound to nulls
                return JSON.treeToValue(json, Comparison.class);
            }
        } catch (JacksonException e) {
            // Reported below, in the same words as valid JSON of another kind.
        }
        throw new LenientText.Unreadable(path, lineNumber, "it is not a comparison: " + TallyLine.shown(line));
    }

    public List<Comparison> all() {
        return comparisons;
    }

    /** Whether this node has already been compared with these test options. */
    public boolean has(String node, String options) {
        return comparisons.stream()
                .anyMatch(comparison -> comparison.node().equals(node) && comparison.options().equals(options));
    }

    /** Adds a comparison, and appends it to the file, if there is one. */
    public void add(Comparison comparison) throws IOException {
        comparisons.add(comparison);
        if (file.isPresent()) {
            ObjectNode json = JSON.valueToTree(comparison);
            json.put(Version.FIELD, Version.FILES);
            String text = (lacksFinalNewline ? "\n" : "") + json + "\n";
            Files.writeString(file.get(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            lacksFinalNewline = false;
        }
    }

    /** Returns a line of progress for one comparison: its disagreements, or else upstream Maelstrom's verdict. */
    public static String line(Comparison comparison) {
        List<String> disagreements = comparison.disagreements();
        if (!disagreements.isEmpty()) {
            return "✗ " + comparison.node() + ": " + String.join("; ", disagreements);
        }
        String mark = comparison.hasRun() ? "✓ " : "– ";
        return mark + comparison.node() + ": " + comparison.judge();
    }

    /** Prints a list of the disagreements, the table, and a summary. */
    public void print(PrintStream out) {
        List<Comparison> disputed = comparisons.stream().filter(comparison -> !comparison.isAgreed()).toList();
        for (Comparison comparison : disputed) {
            for (String disagreement : comparison.disagreements()) {
                out.println("- " + comparison.node() + ": " + disagreement);
            }
        }
        if (!disputed.isEmpty()) {
            out.println();
        }

        List<List<String>> rows = inTableOrder().stream().map(ComparisonTable::cells).toList();
        out.println(new Table(COLUMNS, rows).markdown());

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
                comparison.options(),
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
