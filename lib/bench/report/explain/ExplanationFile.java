package bench.report.explain;

import module java.base;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.explain.trace.Trace;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** The format of explanations in {@code stories.edn}, in the report and in JSON. It reads that of every release. */
public final class ExplanationFile {

    /** The file in a run's folder. It stands beside {@code results.edn}, which may be upstream Maelstrom's own. */
    public static final String NAME = "stories.edn";

    /** The steps of a short scenario that has passed, as one explanation. They are no finding. */
    private static final String OF_PASS = "trace.edn";

    /** Releases that stored no kinds gave this title to each broken run, and its reason in the next line. */
    private static final String OLD_BREAKDOWN = "The test broke";

    /** Loaded only for a run with a trace. */
    private static final class Traces {
        private static final JsonMapper JSON =
                JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE).build();
    }

    private ExplanationFile() {}

    public static void write(Path folder, Explanations all) throws IOException {
        Files.writeString(folder.resolve(NAME), Edn.write(toMaps(all.ranked())) + "\n");
    }

    /** None if the run has no such file. */
    public static Explanations read(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        return Files.exists(file) ? ofMaps(Edn.read(Files.readString(file))) : Explanations.NONE;
    }

    public static void writePass(Path folder, Explanation pass) throws IOException {
        Files.writeString(folder.resolve(OF_PASS), Edn.write(toMap(pass)) + "\n");
    }

    public static Optional<Explanation> readPass(Path folder) throws IOException {
        Path file = folder.resolve(OF_PASS);
        return Files.exists(file) ? Optional.of(ofMap(EdnMap.of(Edn.read(Files.readString(file))))) : Optional.empty();
    }

    public static List<Map<Keyword, Object>> toMaps(List<Explanation> explanations) {
        return explanations.stream().map(ExplanationFile::toMap).toList();
    }

    /** Reads what {@link #toMaps} has made. Anything but a list has no explanations. */
    public static Explanations ofMaps(Object maps) {
        return maps instanceof List<?> list
                ? new Explanations(list.stream().map(EdnMap::of).map(ExplanationFile::ofMap).toList())
                : Explanations.NONE;
    }

    public static Map<Keyword, Object> toMap(Explanation each) {
        Finding finding = each.finding();
        Map<Keyword, Object> optional =
                Keyword.map(
                        "value",
                        each.value(),
                        "messages",
                        finding.messages(),
                        "log",
                        each.log(),
                        "source",
                        each.source().stream().map(SourceExcerpt::toMap).toList(),
                        "kind",
                        Finding.nameOf(finding.kind()),
                        "severity",
                        Finding.nameOf(finding.severity()),
                        "label",
                        each.label(),
                        "code",
                        finding.code(),
                        "nodes",
                        finding.nodes());
        optional.values().removeIf(field -> field.equals("") || field.equals(List.of()));
        Map<Keyword, Object> map =
                Keyword.map(
                        "title",
                        each.title(),
                        "lines",
                        each.lines(),
                        "hint",
                        each.hint(),
                        "operations",
                        finding.operations());
        map.putAll(optional);
        finding.nanos().ifPresent(nanos -> map.put(Keyword.of("nanos"), nanos));
        if (!each.trace().steps().isEmpty()) {
            map.put(Keyword.of("trace"), Json.read(Traces.JSON.valueToTree(each.trace())));
        }
        return map;
    }

    private static Explanation ofMap(EdnMap map) {
        List<String> text = new ArrayList<>(map.list("lines", String.class));
        text.addFirst(
                map.get("title", String.class).orElseThrow(() -> new IllegalArgumentException("a story has no title")));
        boolean isOldBreakdown = text.size() > 1 && text.getFirst().equals(OLD_BREAKDOWN);
        Finding finding =
                new Finding(
                        map.get("code", String.class).orElse(""),
                        constant(map, "kind", isOldBreakdown ? Finding.Kind.BREAKDOWN : Finding.Kind.VIOLATION),
                        constant(map, "severity", Finding.Severity.ERROR),
                        map.list("nodes", String.class),
                        map.get("nanos", Long.class).map(OptionalLong::of).orElse(OptionalLong.empty()),
                        map.list("operations", Long.class).stream().map(Long::intValue).toList(),
                        map.list("messages", Long.class),
                        List.of(),
                        Detail.Plain.NONE,
                        Map.of());
        return new Explanation(
                        finding,
                        map.get("label", String.class).orElse(text.get(isOldBreakdown ? 1 : 0)),
                        text,
                        map.list("hint", String.class),
                        map.get("value", String.class).orElse(""),
                        map.list("log", String.class),
                        List.of(),
                        map.get("trace") == null ? Trace.NONE : Traces.JSON.convertValue(map.get("trace"), Trace.class))
                .withSource(map.list("source", Object.class).stream().map(EdnMap::of).map(SourceExcerpt::of).toList());
    }

    private static <E extends Enum<E>> E constant(EdnMap map, String field, E ifMissing) {
        return map.get(field, String.class)
                .map(name ->
                        Enum.valueOf(ifMissing.getDeclaringClass(), name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .orElse(ifMissing);
    }
}
