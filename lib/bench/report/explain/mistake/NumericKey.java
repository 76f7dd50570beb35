package bench.report.explain.mistake;

import module java.base;
import bench.engine.replay.Snapshot;

/**
 * A key of a map in a node's fields that is a whole number, or a string of digits.
 *
 * @param mapPath  the path of the map, which is the same on all nodes: a field, and then names of fields and keys
 * @param isString whether the key is {@code "7"}, and not {@code 7}
 */
record NumericKey(List<String> mapPath, String digits, boolean isString) {

    private static final String QUOTED = "\"[^\"]*\"";

    /** Matches one step of a path such as {@code n0.logs["a"][7]}, after the node's name. */
    private static final Pattern PATH_STEP =
            Pattern.compile("\\.(?<field>[^.\\[]+)|\\[(?<key>" + QUOTED + "|[^\\]]*)]");

    /** Matches what gives a value such as {@code {7:{name:"a"}}} its structure: a key with its colon, or a brace. */
    private static final Pattern VALUE_TOKEN = Pattern.compile("(?<key>" + QUOTED + "|[\\w-]++):|" + QUOTED + "|[{}]");

    /** Matches a whole number, with or without quotes. */
    private static final Pattern NUMERIC = Pattern.compile("(?<quote>\"?)(?<digits>-?\\d+)\\k<quote>");

    /** Returns the numeric keys on the path of a change, and in the values that the change has added. */
    static List<NumericKey> allIn(Snapshot.Change change) {
        List<NumericKey> keys = new ArrayList<>();
        List<String> path = new ArrayList<>();
        for (MatchResult step : PATH_STEP.matcher(change.subject()).results().toList()) {
            String name = Objects.requireNonNullElse(step.group("field"), step.group("key"));
            parse(path, name).ifPresent(keys::add);
            path.add(name);
        }
        for (String value : change.added()) {
            keys.addAll(allInValue(value, path));
        }
        return keys;
    }

    /** Returns the numeric keys of all maps in the text of a value, such as 7 in {@code {7:{name:"a"}}}. */
    private static List<NumericKey> allInValue(String value, List<String> pathOfValue) {
        List<NumericKey> keys = new ArrayList<>();
        List<String> path = new ArrayList<>(pathOfValue); // within braces, it ends with the current key
        for (MatchResult token : VALUE_TOKEN.matcher(value).results().toList()) {
            boolean isWithinBraces = path.size() > pathOfValue.size();
            if (token.group().equals("{")) {
                path.add(""); // the first key replaces this
            } else if (isWithinBraces && token.group().equals("}")) {
                path.removeLast();
            } else if (isWithinBraces && token.group("key") != null) {
                path.removeLast();
                parse(path, token.group("key")).ifPresent(keys::add);
                path.add(token.group("key"));
            }
        }
        return keys;
    }

    private static Optional<NumericKey> parse(List<String> mapPath, String key) {
        Matcher numeric = NUMERIC.matcher(key);
        if (mapPath.isEmpty() || !numeric.matches()) {
            return Optional.empty();
        }
        boolean isString = !numeric.group("quote").isEmpty();
        return Optional.of(new NumericKey(List.copyOf(mapPath), numeric.group("digits"), isString));
    }

    /** Returns the same key of the same map as a string. */
    NumericKey asString() {
        return new NumericKey(mapPath, digits, /* isString= */ true);
    }
}
