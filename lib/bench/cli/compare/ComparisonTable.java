package bench.cli.compare;

import module java.base;
import bench.base.Version;
import bench.base.io.LenientText;
import bench.base.text.Nouns;
import bench.run.result.Figures;
import bench.search.seeds.Tally;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What Maelstrom and the bench say about many nodes, as a table in Markdown. Each comparison is written to a file as a
 * line of JSON as soon as it is made, so that a long list can be done in pieces.
 */
public final class ComparisonTable {

    private static final JsonMapper JSON = JsonMapper.shared();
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

    private final Optional<Path> file;
    private final List<Comparison> all = new ArrayList<>();
    private String endOfLast;

    /** Reads what the file has, which need not exist. Without a file, comparisons are kept in memory only. */
    public ComparisonTable(Optional<Path> file) throws IOException {
        this.file = file;
        String text =
                file.isPresent() && Files.exists(file.get())
                        ? LenientText.decodeUtf8(file.get(), Files.readAllBytes(file.get()))
                        : "";
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()) {
                all.add(read(lines.get(i), i + 1));
            }
        }
        endOfLast = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
    }

    private Comparison read(String line, int number) {
        try {
            JsonNode json = JSON.readTree(LenientText.plain(line));
            Version.check(file.orElseThrow(), json.path(Version.FIELD).asLong(0));
            if (json.isObject()) {
                return JSON.treeToValue(json, Comparison.class);
            }
        } catch (JacksonException e) {
            // told below
        }
        throw new LenientText.Unreadable(file.orElseThrow(), number, "it is not a comparison: " + Tally.shown(line));
    }

    public List<Comparison> all() {
        return all;
    }

    public boolean has(String node, String options) {
        return all.stream().anyMatch(each -> each.node().equals(node) && each.options().equals(options));
    }

    public void add(Comparison comparison) throws IOException {
        all.add(comparison);
        if (file.isPresent()) {
            ObjectNode line = JSON.valueToTree(comparison);
            Files.writeString(
                    file.get(),
                    endOfLast + line.put(Version.FIELD, Version.FILES) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            endOfLast = "";
        }
    }

    public static String line(Comparison comparison) {
        List<String> disagreements = comparison.disagreements();
        if (!disagreements.isEmpty()) {
            return "✗ " + comparison.node() + ": " + String.join("; ", disagreements);
        }
        return (comparison.hasRun() ? "✓ " : "– ") + comparison.node() + ": " + comparison.judge();
    }

    /** Prints the table, the disagreements first, and last what could not be compared. */
    public void print(PrintStream out) {
        List<Comparison> disputed = those(comparison -> !comparison.isAgreed());
        if (!disputed.isEmpty()) {
            disputed.forEach(comparison ->
                    comparison.disagreements().forEach(line -> out.println("- " + comparison.node() + ": " + line)));
            out.println();
        }
        out.println(row(COLUMNS.stream()));
        out.println(row(COLUMNS.stream().map(_ -> "---")));
        all.stream()
                .sorted(Comparator.comparing(Comparison::isAgreed).thenComparing(each -> !each.hasRun()))
                .forEach(comparison -> out.println(row(cells(comparison))));
        out.println("\n" + summary(disputed.size()));
    }

    private static Stream<String> cells(Comparison comparison) {
        Comparison.Judgement sameHistory = comparison.sameHistory();
        return Stream.of(
                comparison.node(),
                "`" + comparison.options() + "`",
                comparison.judge().toString(),
                sameHistory == null ? "" : sameHistory.toString(),
                comparison.engine(),
                Comparison.verdicts(comparison.runs()),
                Comparison.verdicts(comparison.replays()),
                comparison.beyond(),
                pair(comparison, Figures::msgsPerOp),
                pair(comparison, Figures::medianMillis),
                pair(comparison, Figures::maxMillis));
    }

    /** Maelstrom's figure, and the median of the bench's. */
    private static String pair(Comparison comparison, Function<Figures, Double> figure) {
        Double theirs = figure.apply(comparison.judge().figures());
        Double ours = comparison.median(figure);
        return theirs == null || ours == null ? "" : Figures.digits(theirs) + ", " + Figures.digits(ours);
    }

    private static String row(Stream<String> cells) {
        return "|" + cells.map(cell -> cell.isEmpty() ? " |" : " " + cell + " |").collect(Collectors.joining());
    }

    private String summary(int disputed) {
        int compared = those(Comparison::hasRun).size();
        String unrun = compared == all.size() ? "" : "; Maelstrom cannot run " + (all.size() - compared) + " more";
        return "%s compared, %s%s. Dates: %s. Load average during Maelstrom's runs: %s."
                .formatted(
                        Nouns.count(compared, "node"),
                        Nouns.count(disputed, "disagreement"),
                        unrun,
                        range(all.stream().map(Comparison::date).sorted()),
                        range(
                                all.stream()
                                        .map(Comparison::load)
                                        .filter(load -> load >= 0)
                                        .sorted()
                                        .map(Figures::digits)));
    }

    private static String range(Stream<String> sorted) {
        List<String> range = sorted.distinct().toList();
        return range.isEmpty()
                ? "unknown"
                : range.size() == 1 ? range.getFirst() : range.getFirst() + " to " + range.getLast();
    }

    private List<Comparison> those(Predicate<Comparison> which) {
        return all.stream().filter(which).toList();
    }
}
