package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/** Shortens JSON to the parts that matter: those with a value that the finding is about, and the ends of each list. */
final class ValueText {
    /** Less room would leave nothing of an element. */
    private static final int MIN_PART_LENGTH = 24;

    /** A value that occurs twice is hardly longer than its count. */
    private static final int MIN_COUNT = 3;

    /** In a short list of compound values, such as a transaction, the order tells more than a count. */
    private static final int MAX_ORDERED_ITEMS = 8;

    private final Predicate<String> mentionsValue;

    /** A field of an object, or an element of a list with the number of its occurrences. */
    private record Part(String label, JsonNode value, int count) {

        String whole() {
            return with(value.toString());
        }

        String with(String valueText) {
            return label + valueText + (count == 1 ? "" : " (" + count + "×)");
        }
    }

    /** @param values what the finding is about, such as a lost element or a key */
    ValueText(List<Object> values) {
        List<String> texts =
                values.stream()
                        .filter(value -> value instanceof Number || value instanceof String)
                        .map(value -> "(?<![\\w.-])" + Pattern.quote(Json.write(value)) + "(?![\\w.])")
                        .toList();
        this.mentionsValue = texts.isEmpty() ? _ -> false : Pattern.compile(String.join("|", texts)).asPredicate();
    }

    /** The value in about this many characters. */
    String of(JsonNode value, int length) {
        String whole = value.toString();
        if (whole.length() <= length || !value.isContainer()) {
            return Printable.shortened(whole, length);
        }
        List<Part> parts = partsOf(value);
        SortedMap<Integer, String> kept = new TreeMap<>();
        int room = length;
        for (int index : byImportance(parts)) {
            Part part = parts.get(index);
            if (part.whole().length() > room && !kept.isEmpty()) {
                break;
            }
            kept.put(index, part.with(of(part.value, Math.max(MIN_PART_LENGTH, room - 2))));
            room -= kept.get(index).length() + 1;
            if (part.count > 1 && mentionsValue.test(part.value.toString())) {
                room = Math.min(room, MIN_PART_LENGTH / 2); // the count is what matters, so one neighbour is enough
            }
        }
        StringJoiner text = value.isArray() ? new StringJoiner(",", "[", "]") : new StringJoiner(",", "{", "}");
        IntStream.range(0, parts.size())
                .filter(index -> index == 0 || kept.containsKey(index) || kept.containsKey(index - 1))
                .forEach(index -> text.add(kept.getOrDefault(index, "…")));
        return text.toString();
    }

    /** Equal elements of a list become one part, where the first of them stands. */
    private static List<Part> partsOf(JsonNode container) {
        if (container.isObject()) {
            return container
                    .propertyStream()
                    .map(field -> new Part(Json.write(field.getKey()) + ":", field.getValue(), 1))
                    .toList();
        }
        Map<JsonNode, Integer> counts = new LinkedHashMap<>();
        container.forEach(element -> counts.merge(element, 1, Integer::sum));
        List<Part> parts = new ArrayList<>();
        Set<JsonNode> counted = new HashSet<>();
        for (JsonNode element : container) {
            if (counts.get(element) < MIN_COUNT || element.isContainer() && container.size() <= MAX_ORDERED_ITEMS) {
                parts.add(new Part("", element, 1));
            } else if (counted.add(element)) {
                parts.add(new Part("", element, counts.get(element)));
            }
        }
        return parts;
    }

    /** After those that mention a value come the last one, which is mostly the newest, the first one, and so on. */
    private List<Integer> byImportance(List<Part> parts) {
        int last = parts.size() - 1;
        Map<Boolean, List<Integer>> mentioning =
                IntStream.rangeClosed(0, last)
                        .mapToObj(i -> i % 2 == 0 ? last - i / 2 : i / 2)
                        .collect(
                                Collectors.partitioningBy(
                                        index -> mentionsValue.test(parts.get(index).label + parts.get(index).value)));
        return Stream.concat(mentioning.get(true).stream(), mentioning.get(false).stream()).toList();
    }
}
