package bench.node.jvm;

import module java.base;
import bench.history.format.PlainJsonReader;
import bench.history.format.PlainTrees;
import bench.net.Body;
import bench.net.BodyFactory;
import bench.net.Message;
import bench.net.StdoutLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Passes messages between the network and the bench's own helper. That takes and gives lines, but lets its host parse
 * and format them. So a line that was made from a tree a moment ago need not be parsed.
 */
final class ScriptMessages {

    private final BodyFactory bodies = new BodyFactory();

    /** Null unless the helper has formatted a plain message, which it sends next. */
    private StdoutLine formatted;

    /** The tree of a message, whose line the helper has just received. Null if it is not plain. */
    JsonNode parse(Message message, String line) {
        ObjectNode body = message.body().takeSpareTree();
        return body == null
                ? PlainJsonReader.read(line).orElse(null)
                : body.objectNode().put("src", message.claimedSrc()).put("dest", message.dest()).set("body", body);
    }

    /** The line for a message of the helper. Null if it is not plain. */
    String format(JsonNode message) {
        String src = message.get("src").stringValue(null); // null before init
        String dest = message.get("dest").stringValue();
        Optional<Body> body = bodies.ofPlain((ObjectNode) message.get("body"));
        if (src == null || !PlainTrees.isPlain(src) || !PlainTrees.isPlain(dest) || body.isEmpty()) {
            return null;
        }
        String line = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body.get().text() + "}";
        formatted = new StdoutLine(line, src, dest, body.get(), false, null);
        return line;
    }

    /** Reads a line that any helper sends, with what the script has printed in front of it. */
    StdoutLine read(String printed, String line) {
        StdoutLine known = formatted;
        formatted = null;
        return known != null && printed.isEmpty() && known.text().equals(line)
                ? known
                : StdoutLine.parse(printed + line);
    }
}
