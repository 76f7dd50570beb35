package bench.history;

import module java.base;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of a {@link Body} that the bench often needs, and keeps for each message of a run. Each is the empty
 * string if the body lacks it, or has null there.
 *
 * @param code       the code of an error
 * @param key        the key of a request to a key-value store
 * @param hasPayload whether the body has other fields than the {@link #NAMES}, unlike a bare acknowledgement
 */
public record Header(String type, String msgId, String inReplyTo, String code, String key, boolean hasPayload) {

    /** The names of the fields that Maelstrom's protocol defines. A body with only these carries no payload. */
    public static final Set<String> NAMES = Set.of("type", "msg_id", "in_reply_to");

    /** Reads the top-level fields of a body such as {@code {"type":"read","msg_id":3}}. */
    public static Header of(ObjectNode body) {
        JsonNode type = body.get("type");
        JsonNode msgId = body.get("msg_id");
        JsonNode inReplyTo = body.get("in_reply_to");
        int protocolFields = (type == null ? 0 : 1) + (msgId == null ? 0 : 1) + (inReplyTo == null ? 0 : 1);
        boolean hasPayload = body.size() > protocolFields;
        return new Header(
                text(type), text(msgId), text(inReplyTo), text(body.get("code")), text(body.get("key")), hasPayload);
    }

    /** Returns a string as it is, a missing or null value as the empty string, and any other value as its JSON. */
    private static String text(JsonNode value) {
        if (value == null || value.isNull()) {
            return "";
        }
        return value.isString() || value.isIntegralNumber() ? value.asString() : Json.text(value);
    }

    public boolean isReply() {
        return !inReplyTo.isEmpty();
    }

    public boolean isError() {
        return type.equals("error");
    }

    /** Whether this is an error that leaves open whether its request has taken effect. */
    public boolean isIndefiniteError() {
        return isError() && OpError.DEFINITE_CODES.stream().map(String::valueOf).noneMatch(code::equals);
    }

    /** Whether this is the error with which a node reports that it has waited in vain. */
    public boolean isTimeoutError() {
        return code.equals(Integer.toString(OpError.TIMED_OUT));
    }
}
