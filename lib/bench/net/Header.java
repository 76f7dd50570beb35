package bench.net;

import module java.base;
import bench.history.format.Json;

/**
 * The fields of a body that belong to the protocol, or to a store. Each is empty if the body lacks it.
 *
 * <p>It only scans the body, which in a journal is compact JSON. A parser would take a tenth of the time of a run.
 */
public record Header(String type, String msgId, String inReplyTo, String code, String key) {

    /** The fields that say nothing of their own. */
    public static final Set<String> NAMES = Set.of("type", "msg_id", "in_reply_to");

    public static Header of(String body) {
        String type = "";
        String msgId = "";
        String inReplyTo = "";
        String code = "";
        String key = "";
        for (int name = 1; name < body.length() - 1; ) {
            int value = end(body, name) + 1;
            int end = end(body, value);
            switch (body.substring(name + 1, value - 2)) {
                case "type" -> type = text(body, value, end);
                case "msg_id" -> msgId = text(body, value, end);
                case "in_reply_to" -> inReplyTo = text(body, value, end);
                case "code" -> code = text(body, value, end);
                case "key" -> key = text(body, value, end);
                default -> {}
            }
            name = end + 1;
        }
        return new Header(type, msgId, inReplyTo, code, key);
    }

    /** The index behind the name or the value that begins here. */
    private static int end(String body, int start) {
        boolean isQuoted = false;
        boolean isEscaped = false;
        int depth = 0;
        for (int at = start; true; at++) {
            char next = body.charAt(at);
            if (isQuoted) {
                isQuoted = isEscaped || next != '"';
                isEscaped = !isEscaped && next == '\\';
            } else if (next == '"') {
                isQuoted = true;
            } else if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']' ? depth-- == 0 : depth == 0 && (next == ',' || next == ':')) {
                return at;
            }
        }
    }

    private static String text(String body, int start, int end) {
        String json = body.substring(start, end);
        if (!json.startsWith("\"")) {
            return json.equals("null") ? "" : json;
        }
        return json.contains("\\") ? Json.tree(json).asString() : json.substring(1, json.length() - 1);
    }

    public boolean isReply() {
        return !inReplyTo.isEmpty();
    }

    /** Scans only the bodies that can be one. */
    public static boolean isReply(String body) {
        return mentionsReply(body) && of(body).isReply();
    }

    /** True of every reply, but also if the field is null, or belongs to an inner object. */
    public static boolean mentionsReply(String body) {
        return body.contains("\"in_reply_to\":");
    }

    public boolean isError() {
        return type.equals("error");
    }

    /** Scans only the few bodies that can be one. */
    public static boolean isError(String body) {
        return body.contains("\"error\"") && of(body).isError();
    }
}
