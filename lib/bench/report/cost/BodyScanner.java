package bench.report.cost;

import module java.base;
import bench.history.Header;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the integers and strings in the JSON body of a message, and says in which {@link BodyField} each stands.
 *
 * <p>For example, {@code {"round":3,"values":[3,4]}} has 3 in the field "round", and 3 and 4 in the field "the items of
 * values". Members of the message's header, such as {@code msg_id}, are skipped.
 */
final class BodyScanner {

    /**
     * How many leading items of an inner list are fields of their own. Such a list may be a tuple, as in
     * {@code [[value, version], ...]}. All later items share one field, as do all items of an outer list.
     */
    private static final int MAX_TUPLE_ITEMS = 4;

    /** Matches an integer that fits into a long. */
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    private final JsonParser parser;
    private final BiConsumer<Object, BodyField> listener;

    private BodyScanner(JsonParser parser, BiConsumer<Object, BodyField> listener) {
        this.parser = parser;
        this.listener = listener;
    }

    /**
     * Passes each integer and string of a body to the listener, in order, together with its field.
     *
     * @param wholeBody the field that stands for all bodies of this type of message
     */
    static void forEachScalar(String body, BodyField wholeBody, BiConsumer<Object, BodyField> listener) {
        try (JsonParser parser = JsonMapper.shared().createParser(body)) {
            parser.nextToken();
            new BodyScanner(parser, listener).scan(wholeBody);
        }
    }

    /** Scans the JSON value at the parser's current token, which stands in this field of the body. */
    private void scan(BodyField field) {
        switch (parser.currentToken()) {
            case START_OBJECT -> scanObject(field);
            case START_ARRAY -> scanList(field, 0); // an outer list is no tuple
            case VALUE_NUMBER_INT -> listener.accept(readInteger(), field);
            case VALUE_STRING -> listener.accept(parser.getString(), field);
            default -> {}
        }
    }

    private void scanObject(BodyField field) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (INTEGER.matcher(name).matches()) {
                listener.accept(Long.valueOf(name), field); // a set may be sent as the keys of a map
            }
            if (!Header.NAMES.contains(name)) {
                scan(isMapKey(name) ? field.mapValues() : field.member(name));
            }
            parser.skipChildren(); // in case a header member, which was not scanned, is an object or a list
        }
    }

    /** Whether a name in an object is data, such as "n1", "42" or "", and not a name that the protocol defines. */
    private static boolean isMapKey(String name) {
        return name.isEmpty() || name.chars().anyMatch(Character::isDigit);
    }

    /**
     * Scans the items of the list that begins at the parser's current token.
     *
     * @param tupleItems how many leading items are fields of their own
     */
    private void scanList(BodyField field, int tupleItems) {
        for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
            BodyField itemField = index < tupleItems ? field.tupleItem(index) : field.listItems();
            if (parser.currentToken() == JsonToken.START_ARRAY) {
                scanList(itemField, MAX_TUPLE_ITEMS);
            } else {
                scan(itemField);
            }
        }
    }

    /** Returns the current integer as a Long, or as a BigInteger if it is too large for that. */
    private Object readInteger() {
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            return parser.getBigIntegerValue();
        }
        return parser.getLongValue();
    }
}
