package bench.cli.compare;

import module java.base;
import bench.base.Version;
import bench.base.io.LenientText;
import bench.search.seeds.Tally;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The file in which {@code maelstrom compare} keeps its results, with a line of JSON for each comparison. */
final class ComparisonFile {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Path path;
    private final List<Comparison> earlierComparisons;

    /** Whether the file's last line lacks its line break, which must then be written before the next comparison. */
    private boolean lacksFinalNewline;

    private ComparisonFile(Path path, List<Comparison> earlierComparisons, boolean lacksFinalNewline) {
        this.path = path;
        this.earlierComparisons = earlierComparisons;
        this.lacksFinalNewline = lacksFinalNewline;
    }

    /** Reads the file. A file that does not exist yet counts as empty. */
    static ComparisonFile open(Path path) throws IOException {
        String text = Files.exists(path) ? LenientText.decodeUtf8(path, Files.readAllBytes(path)) : "";
        List<String> lines = text.lines().toList();
        List<Comparison> comparisons = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()) {
                comparisons.add(parse(lines.get(i), path, i + 1));
            }
        }
        boolean lacksFinalNewline = !text.isEmpty() && !text.endsWith("\n");
        return new ComparisonFile(path, comparisons, lacksFinalNewline);
    }

    private static Comparison parse(String line, Path path, int lineNumber) {
        try {
            JsonNode json = JSON.readTree(LenientText.plain(line));
            Version.check(path, json.path(Version.FIELD).asLong(0));
            if (json.has("node") && json.has("judge")) { // any other object would be bound to nulls
                return JSON.treeToValue(json, Comparison.class);
            }
        } catch (JacksonException e) {
            // Reported below, in the same words as valid JSON of another kind.
        }
        throw new LenientText.Unreadable(path, lineNumber, "it is not a comparison: " + Tally.shown(line));
    }

    /** Returns the comparisons that the file had when it was opened. */
    List<Comparison> earlierComparisons() {
        return earlierComparisons;
    }

    void append(Comparison comparison) throws IOException {
        ObjectNode json = JSON.valueToTree(comparison);
        json.put(Version.FIELD, Version.FILES);
        String text = (lacksFinalNewline ? "\n" : "") + json + "\n";
        Files.writeString(path, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        lacksFinalNewline = false;
    }
}
