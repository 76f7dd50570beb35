package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * Shortens a JSON value to the parts that matter for a finding, and replaces the rest with an ellipsis.
 *
 * <p>The parts that mention a value of the finding are kept first, then the ends of each list. For example, if the
 * finding is that 42 was lost, a long list may become {@code [0,1,…,42,…,98,99]}. An element that occurs many times is
 * shown once, as in {@code [7 (12×),8]}.
 */
final class ValueText {
    /** The least room for one part, in characters. Less would leave nothing of the part. */
    private static final int MIN_PART_LENGTH = 24;

    /**
     * The most characters that are left for other parts once a repeated value of the finding is shown, as in
     * {@code 7 (12×)}. The count is what matters there, so one neighbour is enough.
     */
    private static final int ROOM_AFTER_COUNT = MIN_PART_LENGTH / 2;

    private static final int BRACKETS_LENGTH = 2;

    /** An element that occurs at least this often is shown once, with its count. Two copies are short enough. */
    private static final int MIN_COUNT = 3;

    /** In a list of up to this many compound values, such as a transaction, the order tells more than a count. */
    private static final int MAX_ORDERED_ITEMS = 8;

    /** Whether a JSON text mentions one of the finding's values. */
    private final Predicate<String> mentionsValue;

    /**
     * A field of an object, or an element of a list.
     *
     * @param label the name of a field with its colon; empty for an element
     * @param count how many equal elements this part stands for
     */
    private record Part(String label, JsonNode value, int count) {

        String fullText() {
            return textWith(value.toString());
        }

        String textWith(String valueText) {
            return label + valueText + (count == 1 ? "" : " (" + count + "×)");
        }
    }

    /** @param values what the finding is about, such as a lost element or a key */
    ValueText(List<Object> values) {
        List<String> regexes =
                values.stream()
                        .filter(value -> value instanceof Number || value instanceof String)
                        .map(ValueText::regexFor)
                        .toList();
        this.mentionsValue = regexes.isEmpty() ? _ -> false : Pattern.compile(String.join("|", regexes)).asPredicate();
    }

    /** Returns a regex that finds a value only as a whole, so that 7 is not found in 17, -7 or 7.5. */
    private static String regexFor(Object value) {
        return "(?<![\\w.-])" + Pattern.quote(Json.write(value)) + "(?![\\w.])";
    }

    /** Returns the text of a value in about this many characters. */
    String shorten(JsonNode value, int length) {
        String fullText = value.toString();
        if (fullText.length() <= length || !value.isContainer()) {
            return Printable.shortened(fullText, length);
        }

        List<Part> parts = value.isObject() ? fieldsOf(value) : elementsOf(value);
        Map<Integer, String> keptParts = chooseParts(parts, length);

        StringJoiner text = value.isArray() ? new StringJoiner(",", "[", "]") : new StringJoiner(",", "{", "}");
        for (int i = 0; i < parts.size(); i++) {
            if (keptParts.containsKey(i)) {
                text.add(keptParts.get(i));
            } else if (i == 0 || keptParts.containsKey(i - 1)) {
                text.add("…"); // one ellipsis for each gap
            }
        }
        return text.toString();
    }

    /**
     * Returns the texts of the parts that fit, by index. The most important part is always kept, and is shortened if
     * necessary.
     */
    private Map<Integer, String> chooseParts(List<Part> parts, int length) {
        Map<Integer, String> kept = new HashMap<>();
        int room = length;
        for (int index : indexesByImportance(parts)) {
            Part part = parts.get(index);
            if (part.fullText().length() > room && !kept.isEmpty()) {
                break;
            }

            int roomForValue = Math.max(MIN_PART_LENGTH, room - BRACKETS_LENGTH);
            String text = part.textWith(shorten(part.value, roomForValue));
            kept.put(index, text);
            room -= text.length() + ",".length();
            if (part.count > 1 && mentionsValue.test(part.value.toString())) {
                room = Math.min(room, ROOM_AFTER_COUNT);
            }
        }
        return kept;
    }

    private static List<Part> fieldsOf(JsonNode object) {
        return object.propertyStream()
                .map(field -> new Part(Json.write(field.getKey()) + ":", field.getValue(), 1))
                .toList();
    }

    /** Returns the parts of a list. Frequent equal elements become one part, in the place of the first of them. */
    private static List<Part> elementsOf(JsonNode list) {
        Map<JsonNode, Integer> counts = new HashMap<>();
        list.forEach(element -> counts.merge(element, 1, Integer::sum));

        List<Part> parts = new ArrayList<>();
        Set<JsonNode> alreadyCounted = new HashSet<>();
        for (JsonNode element : list) {
            int count = counts.get(element);
            boolean orderMatters = element.isContainer() && list.size() <= MAX_ORDERED_ITEMS;
            if (count < MIN_COUNT || orderMatters) {
                parts.add(new Part("", element, 1));
            } else if (!alreadyCounted.contains(element)) {
                alreadyCounted.add(element);
                parts.add(new Part("", element, count));
            }
        }
        return parts;
    }

    /**
     * Returns the indexes of the parts that mention a value of the finding, followed by the others. Each group is
     * ordered from the ends inwards: the last part, which is mostly the newest, the first, the last but one, and so on.
     */
    private List<Integer> indexesByImportance(List<Part> parts) {
        List<Integer> mentioning = new ArrayList<>();
        List<Integer> others = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            int distanceFromEnd = i / 2;
            int index = i % 2 == 0 ? parts.size() - 1 - distanceFromEnd : distanceFromEnd;
            Part part = parts.get(index);
            if (mentionsValue.test(part.label + part.value)) {
                mentioning.add(index);
            } else {
                others.add(index);
            }
        }
        return Stream.concat(mentioning.stream(), others.stream()).toList();
    }
}
