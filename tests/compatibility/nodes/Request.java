import java.util.regex.Pattern;

/** A line of input, for the nodes without the helper. */
record Request(String line) {

    boolean is(String type) {
        return field("type").equals('"' + type + '"');
    }

    /** The JSON of a field that holds a string or a number. */
    String field(String name) {
        return Pattern.compile("\"" + name + "\":(\"[^\"]*\"|\\d+)").matcher(line).results().findFirst().orElseThrow()
                .group(1);
    }

    void reply(String type) {
        send("\"type\":\"%s\"".formatted(type));
    }

    void reply(String type, String name, Object json) {
        send("\"type\":\"%s\",\"%s\":%s".formatted(type, name, json));
    }

    private void send(String fields) {
        IO.println("{\"src\":%s,\"dest\":%s,\"body\":{%s,\"in_reply_to\":%s}}"
                .formatted(field("dest"), field("src"), fields, field("msg_id")));
    }
}
