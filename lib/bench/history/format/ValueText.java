package bench.history.format;

import module java.base;
import bench.base.text.Printable;
import tools.jackson.databind.JsonNode;

/**
 * Shortens a JSON value to the parts that matter for a finding, and replaces the rest with an ellipsis.
 *
 * <p>The parts that mention a value of the finding are kept first, then the ends of each list. For example, if the
 * finding is that 42 was lost, a long list may become {@code [0,1,…,42,…,98,99]}. An element that occurs many times is
 * shown once, as in {@code [7 (12×),8]}.
 *
 * <p>An object keeps its numbers and booleans, such as terms and indexes, and then those of the objects in it. Its
 * strings and lists get the room that is left, as in <code>{"entries":[…,9],"term":3}</code>. A number is never cut: it
 * is shown whole, or replaced with an ellipsis. Below, "number" includes booleans.
 */
public final class ValueText {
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

    /**
     * The most nested objects that are reduced to their numbers. More objects than this are a large map or list, where
     * a few whole entries tell more than many fragments.
     */
    private static final int MAX_REDUCED_OBJECTS = 8;

    /** A value with more levels is cut like a text, because choosing parts at each level could overflow the stack. */
    private static final int MAX_LEVELS = 50;

    /** Whether a JSON text mentions one of the finding's values. */
    private final Predicate<String> mentionsValue;

    /** How much a part matters, the most important first. */
    private enum Rank {
        MENTIONS_FINDING,
        NUMBER_FIELD,
        FIELD_WITH_NUMBERS,
        OTHER
    }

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

        boolean isField() {
            return !label.isEmpty();
        }

        boolean isNumberField() {
            return isField() && isNumberOrBoolean(value);
        }

        /** Whether this is a field with a short string, null, or an empty list or object. */
        boolean isShortField() {
            boolean hasNoChildren = value.isEmpty(); // also true of every string
            return isField() && hasNoChildren && value.toString().length() <= MIN_PART_LENGTH;
        }

        String textWith(String valueText) {
            return label + valueText + (count == 1 ? "" : " (" + count + "×)");
        }
    }

    /** The texts of the parts that are kept so far, and the characters that are left for more. */
    private static final class Selection {
        private final Map<Integer, String> textsByIndex = new HashMap<>();
        private int room;

        Selection(int room) {
            this.room = room;
        }

        boolean isEmpty() {
            return textsByIndex.isEmpty();
        }

        boolean hasKept(int index, String text) {
            return text.equals(textsByIndex.get(index));
        }

        /** Returns the room for a new text of a part, which includes the room that its current text takes. */
        int roomFor(int index) {
            String current = textsByIndex.get(index);
            return current == null ? room : room + lengthWithComma(current);
        }

        /** Adds or replaces the text of a part, even if it does not fit. */
        void keep(int index, String text) {
            room = roomFor(index) - lengthWithComma(text);
            textsByIndex.put(index, text);
        }

        /** Whether there is room for all these texts, of parts that are not kept yet. */
        boolean hasRoomFor(Collection<String> texts) {
            return texts.stream().mapToInt(Selection::lengthWithComma).sum() <= room;
        }

        void limitRoom(int maxRoom) {
            room = Math.min(room, maxRoom);
        }

        /** Returns the kept parts of a list or an object in their own order, with one ellipsis for each gap. */
        String join(JsonNode container, int partCount) {
            StringJoiner text = container.isArray() ? new StringJoiner(",", "[", "]") : new StringJoiner(",", "{", "}");
            for (int i = 0; i < partCount; i++) {
                if (textsByIndex.containsKey(i)) {
                    text.add(textsByIndex.get(i));
                } else if (i == 0 || textsByIndex.containsKey(i - 1)) {
                    text.add("…");
                }
            }
            return text.toString();
        }

        private static int lengthWithComma(String text) {
            return text.length() + ",".length();
        }
    }

    /** @param values what the finding is about, such as a lost element or a key */
    public ValueText(List<Object> values) {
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

    /** Returns the text of a value in about this many characters, where no finding is about particular values. */
    public static String abbreviate(JsonNode value, int length) {
        return new ValueText(List.of()).shorten(value, length);
    }

    /** Returns the text of a value in about this many characters. */
    public String shorten(JsonNode value, int length) {
        String fullText = value.toString();
        if (fullText.length() <= length) {
            return fullText;
        }
        if (!value.isContainer() || isDeeperThan(MAX_LEVELS, value)) {
            return value.isNumber() ? "…" : Printable.shortened(fullText, length);
        }

        List<Part> parts = value.isObject() ? fieldsOf(value) : elementsOf(value);
        List<Integer> order = indexesByImportance(parts);
        Selection selection = new Selection(length);
        keepNumbers(parts, order, selection);
        fillRoom(parts, order, selection);
        return selection.join(value, parts.size());
    }

    private static boolean isDeeperThan(int levels, JsonNode value) {
        return levels < 0 || value.valueStream().anyMatch(part -> isDeeperThan(levels - 1, part));
    }

    public static boolean isNumberOrBoolean(JsonNode value) {
        return value.isNumber() || value.isBoolean();
    }

    /**
     * Returns an object with only its numbers and those of the objects in it, such as <code>{"term":3,…}</code>. Empty
     * if it has none, or if the value is no object.
     */
    public static Optional<String> numbersOf(JsonNode value) {
        List<Part> fields = fieldsOf(value);
        Selection selection = new Selection(Integer.MAX_VALUE);
        for (int i = 0; i < fields.size(); i++) {
            Part field = fields.get(i);
            if (field.isNumberField()) {
                selection.keep(i, field.fullText());
                continue;
            }
            Optional<String> nestedNumbers = numbersOf(field.value);
            if (nestedNumbers.isPresent()) {
                selection.keep(i, field.textWith(nestedNumbers.get()));
            }
        }
        return selection.isEmpty() ? Optional.empty() : Optional.of(selection.join(value, fields.size()));
    }

    /** Whether a value is or has one of the finding's values. */
    public boolean mentionsFinding(JsonNode value) {
        return mentionsValue.test(value.toString());
    }

    /**
     * Keeps as many number fields as fit. If all do, keeps the numbers of the objects among the parts, and then the
     * short fields, such as the name of a message's kind. Each of these two groups is kept as a whole or not at all.
     */
    private static void keepNumbers(List<Part> parts, List<Integer> order, Selection selection) {
        Map<Integer, String> nestedNumbers = new HashMap<>();
        Map<Integer, String> shortFields = new HashMap<>();
        for (int index : order) {
            Part part = parts.get(index);
            if (part.isNumberField()) {
                if (!selection.hasRoomFor(List.of(part.fullText()))) {
                    return;
                }
                selection.keep(index, part.fullText());
            } else if (part.isShortField()) {
                shortFields.put(index, part.fullText());
            } else {
                numbersOf(part.value).ifPresent(numbers -> nestedNumbers.put(index, part.textWith(numbers)));
            }
        }

        if (nestedNumbers.size() > MAX_REDUCED_OBJECTS) {
            return;
        }
        // A large map of numbers is cut like a list, and must not push out a small object, such as a term and an index.
        nestedNumbers.values().removeIf(numbers -> !selection.hasRoomFor(List.of(numbers)));
        if (!selection.hasRoomFor(nestedNumbers.values())) {
            return;
        }
        nestedNumbers.forEach(selection::keep);
        if (selection.hasRoomFor(shortFields.values())) {
            shortFields.forEach(selection::keep);
        }
    }

    /**
     * Gives the remaining room to the parts that are not yet whole, until one does not fit. The most important of them
     * is kept even if it does not fit, and is then shortened. A number cannot be shortened, so a number field is kept
     * in that way only if the result would otherwise be empty.
     */
    private void fillRoom(List<Part> parts, List<Integer> order, Selection selection) {
        boolean isFirst = true;
        for (int index : order) {
            Part part = parts.get(index);
            String fullText = part.fullText();
            if (selection.hasKept(index, fullText)) {
                continue;
            }

            int room = selection.roomFor(index);
            boolean mayBeShortened = isFirst && (!part.isNumberField() || selection.isEmpty());
            if (fullText.length() <= room) {
                selection.keep(index, fullText);
            } else if (mayBeShortened) {
                int roomForValue = Math.max(MIN_PART_LENGTH, room - BRACKETS_LENGTH);
                selection.keep(index, part.textWith(shorten(part.value, roomForValue)));
            } else {
                return;
            }

            isFirst = false;
            if (part.count > 1 && mentionsFinding(part.value)) {
                selection.limitRoom(ROOM_AFTER_COUNT);
            }
        }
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
     * Returns the indexes of the parts by their {@link Rank}. Those of one rank are ordered from the ends inwards: the
     * last part, which is mostly the newest, the first, the last but one, and so on.
     */
    private List<Integer> indexesByImportance(List<Part> parts) {
        Map<Rank, List<Integer>> indexesByRank = new EnumMap<>(Rank.class);
        for (int i = 0; i < parts.size(); i++) {
            int distanceFromEnd = i / 2;
            int index = i % 2 == 0 ? parts.size() - 1 - distanceFromEnd : distanceFromEnd;
            indexesByRank.computeIfAbsent(rankOf(parts.get(index)), _ -> new ArrayList<>()).add(index);
        }
        return indexesByRank.values().stream().flatMap(List::stream).toList();
    }

    private Rank rankOf(Part part) {
        if (mentionsValue.test(part.label + part.value)) {
            return Rank.MENTIONS_FINDING;
        }
        if (part.isNumberField()) {
            return Rank.NUMBER_FIELD;
        }
        boolean isFieldWithNumbers = part.isField() && numbersOf(part.value).isPresent();
        return isFieldWithNumbers ? Rank.FIELD_WITH_NUMBERS : Rank.OTHER;
    }
}
