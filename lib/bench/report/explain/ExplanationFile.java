package bench.report.explain;

import module java.base;
import bench.base.Version;
import bench.finding.Finding;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.explain.trace.Trace;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes explanations into a run's folder, and reads them back. The web page and the JSON output use the same maps.
 *
 * <p>The files of every earlier release must stay readable, so all fields but the title are optional.
 */
public final class ExplanationFile {

    /** The file of a run's explanations. They are not in {@code results.edn}, which may be upstream Maelstrom's own. */
    public static final String NAME = "stories.edn";

    /** The file with the answer of {@code maelstrom why}, which {@code DecisiveStep} writes. */
    public static final String WHY_FILE = "why.json";

    /** The file with the trace of a short scenario that has passed. Its one explanation reports no problem. */
    private static final String PASS_FILE = "trace.edn";

    /** Releases that stored no kinds gave this title to each broken run, and put its reason in the next line. */
    private static final String LEGACY_BREAKDOWN_TITLE = "The test broke";

    /** Holds the mapper in a class of its own, so that it is built only for a run with a trace. */
    private static final class TraceMapper {
        private static final JsonMapper JSON =
                JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE).build();
    }

    private ExplanationFile() {}

    public static void write(Path folder, Explanations explanations) throws IOException {
        Files.writeString(folder.resolve(NAME), Edn.write(toMaps(explanations.ranked())) + "\n");
    }

    /** Returns the explanations in a run's folder, or none if it has no such file. */
    public static Explanations read(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        return Files.exists(file) ? ofMaps(Edn.read(Files.readString(file))) : Explanations.NONE;
    }

    /** Writes the trace of a scenario that has passed. */
    public static void writePass(Path folder, Explanation pass) throws IOException {
        Files.writeString(folder.resolve(PASS_FILE), Edn.write(toMap(pass)) + "\n");
    }

    /** Returns what {@link #writePass} has written into a run's folder, if anything. */
    public static Optional<Explanation> readPass(Path folder) throws IOException {
        Path file = folder.resolve(PASS_FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        EdnMap map = EdnMap.of(Edn.read(Files.readString(file)));
        return Optional.of(fromMap(map));
    }

    /** Returns the fields of {@link #WHY_FILE} in a run's folder, if it has that file. */
    public static Optional<Map<String, Object>> readWhy(Path folder) throws IOException {
        Path file = folder.resolve(WHY_FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        JsonNode why = JsonMapper.shared().readTree(Files.readString(file));
        Version.check(file, why.path(Version.FIELD).asLong(0));
        Map<String, Object> fields = JsonMapper.shared().readerForMapOf(Object.class).readValue(why);
        fields.computeIfAbsent("sentence", _ -> sentenceOfOlder(why));
        return Optional.of(fields);
    }

    /** An old {@code why.json} has only the parts of the sentence. */
    private static String sentenceOfOlder(JsonNode why) {
        String step = why.path("step").asString("");
        return "At %.3f s%s, %d of %d continuations fail; a moment before, %d."
                .formatted(
                        why.path("after").path("nanos").asLong() / 1e9,
                        step.isEmpty() ? "" : ", when " + step,
                        why.path("after").path("failures").asInt(),
                        why.path("futures").asInt(),
                        why.path("before").path("failures").asInt());
    }

    public static List<Map<Keyword, Object>> toMaps(List<Explanation> explanations) {
        return explanations.stream().map(ExplanationFile::toMap).toList();
    }

    /** Reads what {@link #toMaps} has made. Anything but a list, such as null, gives no explanations. */
    public static Explanations ofMaps(Object maps) {
        if (!(maps instanceof List<?> list)) {
            return Explanations.NONE;
        }
        return new Explanations(list.stream().map(EdnMap::of).map(ExplanationFile::fromMap).toList());
    }

    /** Returns an explanation as a map. The first four fields are always there, and the others unless empty. */
    public static Map<Keyword, Object> toMap(Explanation explanation) {
        Finding finding = explanation.finding();
        Map<Keyword, Object> map =
                Keyword.map(
                        "title", explanation.title(),
                        "lines", explanation.lines(),
                        "hint", explanation.hint(),
                        "operations", finding.operations());

        putUnlessEmpty(map, "value", explanation.value());
        putUnlessEmpty(map, "messages", finding.messages());
        putUnlessEmpty(map, "log", explanation.log());
        putUnlessEmpty(map, "source", explanation.source().stream().map(SourceExcerpt::toMap).toList());
        putUnlessEmpty(map, "kind", Finding.nameOf(finding.kind()));
        putUnlessEmpty(map, "severity", Finding.nameOf(finding.severity()));
        putUnlessEmpty(map, "label", explanation.label());
        putUnlessEmpty(map, "code", finding.code());
        putUnlessEmpty(map, "repeat", explanation.repeat());
        putUnlessEmpty(map, "nodes", finding.nodes());
        finding.nanos().ifPresent(nanos -> map.put(Keyword.of("nanos"), nanos));
        if (explanation.firstHint() > 0) {
            map.put(Keyword.of("first-hint"), (long) explanation.firstHint());
        }
        if (!explanation.trace().steps().isEmpty()) {
            map.put(Keyword.of("trace"), Json.read(TraceMapper.JSON.valueToTree(explanation.trace())));
        }
        return map;
    }

    private static void putUnlessEmpty(Map<Keyword, Object> map, String field, Object value) {
        if (!value.equals("") && !value.equals(List.of())) {
            map.put(Keyword.of(field), value);
        }
    }

    private static Explanation fromMap(EdnMap map) {
        List<String> text = new ArrayList<>(map.list("lines", String.class));
        String title =
                map.get("title", String.class).orElseThrow(() -> new IllegalArgumentException("a story has no title"));
        text.addFirst(title);

        boolean isLegacyBreakdown = text.size() > 1 && title.equals(LEGACY_BREAKDOWN_TITLE);
        Finding.Kind defaultKind = isLegacyBreakdown ? Finding.Kind.BREAKDOWN : Finding.Kind.VIOLATION;
        String defaultLabel = isLegacyBreakdown ? text.get(1) : title;

        List<SourceExcerpt> source = readSource(map);
        return new Explanation(
                readFinding(map, defaultKind).withStack(source.stream().map(SourceExcerpt::frame).toList()),
                map.get("label", String.class).orElse(defaultLabel),
                text,
                map.list("hint", String.class),
                map.get("value", String.class).orElse(""),
                map.list("log", String.class),
                source,
                readTrace(map),
                map.get("repeat", String.class).orElse(""),
                map.get("first-hint", Long.class).orElse(0L).intValue());
    }

    /** Reads the stored part of a finding. Its detail and its text values are not stored. */
    private static Finding readFinding(EdnMap map, Finding.Kind defaultKind) {
        String code = map.get("code", String.class).orElse("");
        Finding.Kind kind = readEnum(map, "kind", defaultKind);
        Finding.Severity severity = readEnum(map, "severity", Finding.Severity.ERROR);
        List<String> nodes = map.list("nodes", String.class);
        OptionalLong nanos = map.get("nanos", Long.class).map(OptionalLong::of).orElse(OptionalLong.empty());
        List<Integer> operations = map.list("operations", Long.class).stream().map(Long::intValue).toList();
        List<Long> messages = map.list("messages", Long.class);
        return Finding.of(code, kind, severity).at(nodes, nanos).withEvidence(operations, messages);
    }

    private static Trace readTrace(EdnMap map) {
        Object trace = map.get("trace");
        return trace == null ? Trace.NONE : TraceMapper.JSON.convertValue(trace, Trace.class);
    }

    private static List<SourceExcerpt> readSource(EdnMap map) {
        return map.list("source", Object.class).stream().map(EdnMap::of).map(SourceExcerpt::fromMap).toList();
    }

    /** Reads an enum constant as files spell it, such as {@code deaf-node} for {@code DEAF_NODE}. */
    private static <E extends Enum<E>> E readEnum(EdnMap map, String field, E ifMissing) {
        Optional<String> spelling = map.get(field, String.class);
        if (spelling.isEmpty()) {
            return ifMissing;
        }
        String name = spelling.get().toUpperCase(Locale.ROOT).replace('-', '_');
        return Enum.valueOf(ifMissing.getDeclaringClass(), name);
    }
}
