package bench.report.explain.mistake;

import module java.base;
import tools.jackson.databind.JsonNode;

/**
 * What the source text of a Java program says about the keys of its maps. An <i>untyped</i> map is a
 * {@code Map<Object, …>} or a {@code Map<?, …>}, whose keys stay strings when it is read from JSON.
 *
 * @param untypedFields the names of the fields of messages that the program declares with an untyped map
 * @param convertsKeys  whether the program seems to convert between numbers and strings anywhere
 */
record MapDeclarations(SortedSet<String> untypedFields, boolean convertsKeys) {

    /** The field in which a key-value service returns what was read. */
    private static final String FIELD_OF_SERVICE_READ = "value";

    private static final Pattern RECORD_HEADER = Pattern.compile("\\brecord\\s+\\w+\\s*\\([^()]*\\)");

    /** Matches the start of the type of an untyped map. */
    private static final String UNTYPED_MAP = "Map\\s*<\\s*(?:Object|\\?)\\s*,";

    /** Matches a component of a record whose type is or contains an untyped map. */
    private static final Pattern UNTYPED_COMPONENT =
            Pattern.compile(UNTYPED_MAP + ".*?>\\s+(?<name>\\w+)\\s*[,)]", Pattern.DOTALL);

    /** Matches a statement that reads an untyped map from a key-value service. */
    private static final Pattern UNTYPED_SERVICE_READ =
            Pattern.compile(UNTYPED_MAP + "[^;{]*\\.read(Or)?\\(|\\.read(Or)?\\([^;]*" + UNTYPED_MAP);

    /** Matches the usual ways to turn a number into a string, or back. */
    private static final Pattern CONVERSION =
            Pattern.compile("\\b(parseInt|parseLong|valueOf|toString)\\b|\"\"\\s*\\+|\\+\\s*\"\"");

    /** @param sources the text of each of the program's source files */
    static MapDeclarations findIn(List<String> sources) {
        SortedSet<String> untypedFields = new TreeSet<>();
        for (String source : sources) {
            for (MatchResult header : RECORD_HEADER.matcher(source).results().toList()) {
                Stream<MatchResult> components = UNTYPED_COMPONENT.matcher(header.group()).results();
                components.forEach(component -> untypedFields.add(component.group("name")));
            }
            if (UNTYPED_SERVICE_READ.matcher(source).find()) {
                untypedFields.add(FIELD_OF_SERVICE_READ);
            }
        }
        boolean convertsKeys = sources.stream().anyMatch(source -> CONVERSION.matcher(source).find());
        return new MapDeclarations(untypedFields, convertsKeys);
    }

    /** Returns the keys that a message has in its untyped maps, at any depth. */
    Set<String> untypedKeysIn(JsonNode body) {
        Set<String> keys = new LinkedHashSet<>();
        for (String field : untypedFields) {
            body.findValues(field).forEach(map -> collectKeys(map, keys));
        }
        return keys;
    }

    private static void collectKeys(JsonNode value, Set<String> keys) {
        keys.addAll(value.propertyNames());
        value.forEach(part -> collectKeys(part, keys));
    }
}
