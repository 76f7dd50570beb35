import module java.base;

/**
 * As much JSON as the workloads need: numbers are whole, and strings keep their escapes. A search on processes starts
 * hundreds of JVMs, which would spend most of their time loading a library.
 */
final class JsonObject extends TreeMap<String, Object> {

    /** Commas and colons are skipped like blanks. */
    private static final Pattern TOKEN = Pattern.compile("\"(\\\\.|[^\"])*\"|[-\\w]+|[\\[\\]{}]");

    @SuppressWarnings("unchecked")
    <T> T field(String name) {
        return (T) get(name);
    }

    static JsonObject parse(String text) {
        Iterator<String> tokens = TOKEN.matcher(text).results().map(MatchResult::group).iterator();
        return (JsonObject) value(tokens.next(), tokens);
    }

    private static Object value(String first, Iterator<String> rest) {
        return switch (first.charAt(0)) {
            case '"' -> first.substring(1, first.length() - 1);
            case 'n' -> null;
            case '[' -> {
                List<Object> list = new ArrayList<>();
                for (String token = rest.next(); !token.equals("]"); token = rest.next()) {
                    list.add(value(token, rest));
                }
                yield list;
            }
            case '{' -> {
                JsonObject object = new JsonObject();
                for (String token = rest.next(); !token.equals("}"); token = rest.next()) {
                    object.put((String) value(token, rest), value(rest.next(), rest));
                }
                yield object;
            }
            default -> Long.valueOf(first);
        };
    }

    static String format(Object value) {
        return switch (value) {
            case String text -> '"' + text + '"';
            case List<?> list -> list.stream().map(JsonObject::format).collect(Collectors.joining(",", "[", "]"));
            case Map<?, ?> map -> map.keySet().stream().map(key -> format(key) + ":" + format(map.get(key)))
                    .collect(Collectors.joining(",", "{", "}"));
            case null, default -> String.valueOf(value);
        };
    }
}
