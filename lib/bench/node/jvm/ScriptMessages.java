package bench.node.jvm;

import module java.base;
import bench.finding.NodeError;
import bench.history.format.PlainJsonReader;
import bench.history.format.PlainTrees;
import bench.net.Body;
import bench.net.BodyFactory;
import bench.net.Message;
import bench.net.StdoutLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fast path for the JSON messages of an in-process script, which avoids parsing most of them.
 *
 * <p>The helper ({@code lib/Maelstrom.java}) sends and receives lines of text, but lets the simulator convert between
 * lines and JSON trees. A line that was formatted from a tree a moment ago need not be parsed again, neither by the
 * network nor by its receiver. This works for <i>plain</i> JSON, whose numbers are integers and whose strings are ASCII
 * without escapes. For other messages, {@link #parse} and {@link #format} return null, and the helper uses Jackson.
 */
final class ScriptMessages {

    private final BodyFactory bodies = new BodyFactory();

    /** The message that {@link #format} has just formatted, and that the helper sends next. Otherwise null. */
    private StdoutLine lastFormatted;

    /** Returns the tree of a message that the helper has just received as this line, or null if it is not plain. */
    JsonNode parse(Message message, String line) {
        ObjectNode body = message.body().takeSpareTree(); // the tree from which the sender made the line
        if (body == null) {
            return PlainJsonReader.read(line).orElse(null);
        }
        ObjectNode envelope = body.objectNode();
        envelope.put("src", message.claimedSrc());
        envelope.put("dest", message.dest());
        envelope.set("body", body);
        return envelope;
    }

    /** Returns the line for a message that the helper is about to send, or null if the message is not plain. */
    String format(JsonNode message) {
        String src = message.get("src").stringValue(null); // null before init
        String dest = message.get("dest").stringValue();
        Optional<Body> body = bodies.ofPlain((ObjectNode) message.get("body"));
        boolean hasPlainAddresses = src != null && PlainTrees.isPlain(src) && PlainTrees.isPlain(dest);
        if (!hasPlainAddresses || body.isEmpty()) {
            return null;
        }

        String line = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body.get().text() + "}";
        boolean hasTrailingText = false;
        NodeError noError = null;
        lastFormatted = new StdoutLine(line, src, dest, body.get(), hasTrailingText, noError);
        return line;
    }

    /**
     * Returns the message in a line that the helper sends. The line is parsed unless {@link #format} has just made it.
     *
     * @param prefix what the script has printed on stdout without a newline. It becomes the start of the line
     */
    StdoutLine read(String prefix, String line) {
        StdoutLine formatted = lastFormatted;
        lastFormatted = null;
        boolean isJustFormatted = formatted != null && prefix.isEmpty() && formatted.text().equals(line);
        return isJustFormatted ? formatted : StdoutLine.parse(prefix + line);
    }
}
