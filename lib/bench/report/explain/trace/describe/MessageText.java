package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.history.Body;
import bench.history.Header;
import bench.history.format.ValueText;
import bench.net.Message;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import tools.jackson.databind.JsonNode;

/** The text for a message in a trace, which is its type followed by its fields: {@code cas key=1 from=2 to=3}. */
final class MessageText {

    /** About the most characters of a type, a field's name, or a field's value. */
    private static final int MAX_VALUE_LENGTH = 90;

    /** A list or a map of records gets more characters, so that a few of the records are shown whole. */
    private static final int MAX_NESTED_LENGTH = 300;

    /** Further fields are replaced with an ellipsis. This many numbers with their names fill about six lines. */
    private static final int MAX_FIELDS = 24;

    /** How many of the shown fields may be strings, lists or objects, each of which can take a line or more. */
    private static final int MAX_LONG_FIELDS = 10;

    private final ValueText values;
    private final Timeline timeline;

    /** @param valuesOfFinding the values that a shortened field must still show, such as a lost element */
    MessageText(List<Object> valuesOfFinding, Timeline timeline) {
        this.values = new ValueText(valuesOfFinding);
        this.timeline = timeline;
    }

    String describe(MessageEntry message) {
        return describe(message, message.type());
    }

    /** Describes a reply that is shown behind its request. Its type is shortened from {@code read_ok} to {@code ok}. */
    String describeReply(MessageEntry request, MessageEntry reply) {
        boolean isUsualType = reply.type().equals(request.type() + "_ok");
        return describe(reply, isUsualType ? "ok" : reply.type());
    }

    private String describe(MessageEntry message, String shownType) {
        String body = message.isError() ? describeError(message.body()) : describeFields(message, shownType);
        return body + describeSharedId(message) + describeReordering(message);
    }

    /** A message is shown as it was sent, but a node may get the keys of its large objects in another order. */
    private static String describeReordering(MessageEntry message) {
        boolean hasReachedNode = message.hasArrived() && !message.isToService() && !Message.isClient(message.dest);
        if (!hasReachedNode) {
            return "";
        }
        Body sent = Body.of(message.bodyText);
        return sent.asDelivered().equals(sent) ? "" : " (arrives with its keys reordered)";
    }

    private static String describeError(JsonNode body) {
        String code = MessageEntry.abbreviate(body.path("code"));
        String text = Printable.brief(body.path("text").asString(""));
        return ("error " + code + " " + text).strip();
    }

    private String describeFields(MessageEntry message, String shownType) {
        JsonNode body = message.body();
        List<String> names = payloadNames(body).toList();
        List<String> shownNames = chooseFields(body, names);

        StringBuilder text = new StringBuilder(Printable.shortened(shownType, MAX_VALUE_LENGTH));
        for (String name : shownNames) {
            // A field that is named like the type needs no label: echo "hi", and not echo echo="hi".
            boolean repeatsType = message.type().equals(name) || message.type().equals(name + "_ok");
            String label = repeatsType ? "" : Printable.shortened(name, MAX_VALUE_LENGTH) + "=";
            text.append(' ').append(label).append(describeValue(body.get(name)));
        }
        if (shownNames.size() < names.size()) {
            text.append(" …");
        }
        return text.toString();
    }

    /**
     * Returns the names of the fields to show, in the order of the message. If there are too many, it prefers fields
     * with a value of the finding, then numbers and booleans, and then objects that have some.
     */
    private List<String> chooseFields(JsonNode body, List<String> names) {
        if (names.size() <= MAX_LONG_FIELDS) {
            return names;
        }
        Comparator<JsonNode> importantFirst =
                Comparator.comparing(values::mentionsFinding)
                        .thenComparing(ValueText::isNumberOrBoolean)
                        .thenComparing(value -> ValueText.numbersOf(value).isPresent())
                        .reversed();

        Set<String> chosen = new HashSet<>();
        int longFields = 0;
        for (String name : names.stream().sorted(Comparator.comparing(body::get, importantFirst)).toList()) {
            boolean isLong = !ValueText.isNumberOrBoolean(body.get(name));
            if (isLong) {
                longFields++;
            }
            boolean exceedsLongFields = isLong && longFields > MAX_LONG_FIELDS;
            if (chosen.size() < MAX_FIELDS && !exceedsLongFields) {
                chosen.add(name);
            }
        }
        return names.stream().filter(chosen::contains).toList();
    }

    private String describeValue(JsonNode value) {
        boolean hasRecords = value.valueStream().anyMatch(JsonNode::isObject);
        if (hasRecords) {
            return values.shorten(value, MAX_NESTED_LENGTH);
        }

        // An object, such as a library's message in an envelope, gets room for its numbers, unless it is a large map.
        int numbersLength = ValueText.numbersOf(value).orElse("").length();
        boolean isLargeMap = numbersLength > MAX_NESTED_LENGTH;
        int length = isLargeMap ? MAX_VALUE_LENGTH : Math.min(MAX_VALUE_LENGTH + numbersLength, MAX_NESTED_LENGTH);
        return values.shorten(value, length);
    }

    /** Shows the id of a request or a reply only if two open requests share it, which can mix up their replies. */
    private String describeSharedId(MessageEntry message) {
        MessageEntry request = message.request.orElse(message);
        if (!timeline.openCalls().hasSharedId(request) || !timeline.answeredTypes.contains(request.type())) {
            return "";
        }
        String id = Printable.brief(request.linked.header().msgId());
        return request == message ? " msg_id=" + id + " (not unique)" : " in_reply_to=" + id;
    }

    /** Returns a range such as {@code seq=11…49} for each number in which two messages differ, each after a space. */
    static String describeRanges(MessageEntry first, MessageEntry last) {
        JsonNode firstBody = first.body();
        JsonNode lastBody = last.body();

        StringBuilder text = new StringBuilder();
        for (String name : payloadNames(firstBody).toList()) {
            JsonNode from = firstBody.get(name);
            JsonNode to = lastBody.get(name);
            if (from.isNumber() && to != null && !from.equals(to)) {
                String range = MessageEntry.abbreviate(from) + "…" + MessageEntry.abbreviate(to);
                text.append(' ').append(Printable.brief(name)).append('=').append(range);
            }
        }
        return text.toString();
    }

    /** Returns the names of a body's fields, without the type and the ids. */
    private static Stream<String> payloadNames(JsonNode body) {
        return body.propertyNames().stream().filter(name -> !Header.NAMES.contains(name));
    }
}
