package bench.report.explain.trace;

import module java.base;
import bench.base.text.Printable;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/** Shortens JSON to the parts that matter: those with a value that the finding is about, and the ends of each list. */
final class ValueText {
    /** Less room would leave nothing of an element. */
    private static final int MIN_PART_LENGTH = 24;

    private final Predicate<String> mentionsValue;

    /** @param values what the finding is about, such as a lost element or a key */
    ValueText(List<Object> values) {
        List<String> texts = values.stream().filter(value -> value instanceof Number || value instanceof String)
                .map(value -> "(?<![\\w.-])" + Pattern.quote(Json.write(value)) + "(?![\\w.])").toList();
        this.mentionsValue = texts.isEmpty() ? _ -> false : Pattern.compile(String.join("|", texts)).asPredicate();
    }

    /** The value in about this many characters. */
    String of(JsonNode value, int length) {
        String whole = value.toString();
        if (whole.length() <= length || !value.isContainer()) {
            return Printable.shortened(whole, length);
        }
        List<JsonNode> children = value.valueStream().toList();
        List<String> labels = value.isArray() ? Collections.nCopies(children.size(), "")
                : value.propertyNames().stream().map(name -> Json.write(name) + ":").toList();
        SortedMap<Integer, String> kept = new TreeMap<>();
        int room = length;
        for (int index : byImportance(children, labels)) {
            String part = labels.get(index) + children.get(index);
            if (part.length() > room && !kept.isEmpty()) {
                break;
            }
            kept.put(index, labels.get(index) + of(children.get(index), Math.max(MIN_PART_LENGTH, room - 2)));
            room -= kept.get(index).length() + 1;
        }
        StringJoiner text = value.isArray() ? new StringJoiner(",", "[", "]") : new StringJoiner(",", "{", "}");
        IntStream.range(0, children.size()).filter(index -> index == 0 || kept.containsKey(index)
                || kept.containsKey(index - 1)).forEach(index -> text.add(kept.getOrDefault(index, "…")));
        return text.toString();
    }

    /** After those that mention a value come the last one, which is mostly the newest, the first one, and so on. */
    private List<Integer> byImportance(List<JsonNode> children, List<String> labels) {
        int last = children.size() - 1;
        Map<Boolean, List<Integer>> mentioning = IntStream.rangeClosed(0, last)
                .mapToObj(i -> i % 2 == 0 ? last - i / 2 : i / 2).collect(Collectors.partitioningBy(
                        index -> mentionsValue.test(labels.get(index) + children.get(index))));
        return Stream.concat(mentioning.get(true).stream(), mentioning.get(false).stream()).toList();
    }
}
