package bench.cli.compare;

import module java.base;

/**
 * Collects the results of {@code maelstrom compare}, and prints them as a Markdown table. Each row is a {@link
 * Comparison}: how upstream Maelstrom and the bench have judged the same node.
 *
 * <p>Each comparison is appended to a file as a line of JSON as soon as it is made. So a long list of nodes can be
 * interrupted, and resumed later.
 */
public final class ComparisonTable {

    private final Optional<ComparisonFile> file;
    private final List<Comparison> comparisons = new ArrayList<>();

    /**
     * Creates a table with the comparisons that the file already has.
     *
     * @param file need not exist yet. Without a file, comparisons are only kept in memory
     */
    public ComparisonTable(Optional<Path> file) throws IOException {
        this.file = file.isPresent() ? Optional.of(ComparisonFile.open(file.get())) : Optional.empty();
        this.file.ifPresent(opened -> comparisons.addAll(opened.earlierComparisons()));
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
            file.get().append(comparison);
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
        new ComparisonPrinter(comparisons).print(out);
    }
}
