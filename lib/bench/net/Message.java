package bench.net;

import bench.history.format.Json;
import tools.jackson.databind.node.ObjectNode;

/** A message with its number. Its text is the body as JSON, made once for both the receiver and the journal. */
public record Message(long id, String src, String dest, ObjectNode body, String text) {

    public Message(long id, String src, String dest, ObjectNode body) {
        this(id, src, dest, body, body.toString());
    }

    /** Whether this is the name of a client. As in Maelstrom, the first letter decides. */
    public static boolean isClient(String id) {
        return id.startsWith("c");
    }

    /** Whether neither of these is the name of a client: nodes and services are what Maelstrom calls servers. */
    public static boolean isBetweenServers(String src, String dest) {
        return !isClient(src) && !isClient(dest);
    }

    /** The line that a node gets on stdin, without the line end. */
    public String line() {
        return "{\"id\":" + id + ",\"src\":" + Json.write(src) + ",\"dest\":" + Json.write(dest) + ",\"body\":" + text
                + "}";
    }

    public boolean involvesClient() {
        return !isBetweenServers(src, dest);
    }
}
