package bench.node.jvm;

import module java.base;
import bench.finding.NodeError;
import bench.history.Body;
import bench.history.format.Json;
import bench.net.Message;
import bench.net.StdoutLine;
import bench.net.StdoutParser;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BigIntegerNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Passes the messages of an in-process script to and from the network as {@linkplain Body bodies}, so that nobody has
 * to parse them.
 *
 * <p>The helper ({@code lib/Maelstrom.java}) sends and receives lines of text, but lets the simulator convert between
 * lines and JSON trees. This class does so only for the bench's own helper, of which it knows that it never changes a
 * tree that it has sent.
 */
final class ScriptMessages {

    /**
     * A body beyond these limits is left to the helper, and then to the parser of lines. So it ends in the same error
     * as in a process, if in any. The depth is far below the limits of both.
     */
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder().maxNestingDepth(100).build();

    private final StdoutParser parser = new StdoutParser();

    /** The names of fields that the node has received. Jackson's parser, too, returns one string for equal names. */
    private final Map<String, String> names = new HashMap<>();

    /** The last tree that was turned into a body, and that body. Gossip sends the same one to each peer. */
    private JsonNode lastTree;

    private Body lastBody;

    /** The message that {@link #format} has just formatted, and that the helper sends next. Otherwise null. */
    private StdoutLine lastFormatted;

    /** Returns the tree of a message that the helper has just received. The node shares nothing of it with others. */
    JsonNode parse(Message message) {
        ObjectNode envelope = JsonNodeFactory.instance.objectNode();
        envelope.put("src", ownCopy(message.claimedSrc()));
        envelope.put("dest", ownCopy(message.dest()));
        envelope.set("body", ownCopy(message.body().asDelivered().json()));
        return envelope;
    }

    /**
     * Copies a tree, so that {@code ==} on its parts gives what it gives in a process, which parses each line. A string
     * of the body may be a literal of the sender, and the JVM has only one object for equal literals.
     */
    private JsonNode ownCopy(JsonNode json) {
        if (json instanceof IntNode) { // most values; an if is quicker than the switch below
            return json;
        }
        return switch (json) {
            case StringNode text -> StringNode.valueOf(ownCopy(text.stringValue()));
            case BigIntegerNode number -> BigIntegerNode.valueOf(new BigInteger(number.asString()));
            case ArrayNode array -> {
                List<JsonNode> items = new ArrayList<>(array.values());
                items.replaceAll(this::ownCopy);
                yield new ArrayNode(JsonNodeFactory.instance, items);
            }
            case ObjectNode object -> {
                ObjectNode copy = JsonNodeFactory.instance.objectNode();
                object.forEachEntry((name, value) -> copy.set(ownName(name), ownCopy(value)));
                yield copy;
            }
            default -> json; // it holds a primitive, which is boxed again for each reader
        };
    }

    /** Like Jackson's parser, this returns the constant for an empty string. */
    private static String ownCopy(String text) {
        return text.isEmpty() ? "" : new String(text);
    }

    private String ownName(String name) {
        return names.computeIfAbsent(ownCopy(name), copy -> copy);
    }

    /** Returns the line for a message that the helper is about to send, or null if the helper must write it itself. */
    String format(JsonNode message) {
        String src = message.get("src").stringValue(null); // null before init
        String dest = message.get("dest").stringValue();
        Optional<Body> parseable = bodyOf(message.get("body"));
        if (src == null || parseable.isEmpty()) {
            return null;
        }
        Body body = parseable.get();

        StringBuilder line = new StringBuilder(body.length() + Message.ENVELOPE_LENGTH);
        Json.quote(src, line.append("{\"src\":"));
        Json.quote(dest, line.append(",\"dest\":"));
        line.append(",\"body\":").append(body.text()).append('}');

        boolean hasTrailingText = false;
        NodeError noError = null;
        lastFormatted = new StdoutLine(line.toString(), src, dest, body, hasTrailingText, noError);
        return lastFormatted.text();
    }

    /**
     * Returns the body for a tree, or empty if a parser may refuse its text.
     *
     * @param tree an object, or the raw text of one, which {@code sendAll} passes
     */
    private Optional<Body> bodyOf(JsonNode tree) {
        if (lastTree == null || !haveSameText(lastTree, tree)) {
            try {
                lastBody = Body.of((ObjectNode) (tree.isObject() ? tree : Json.tree(Json.text(tree))), LIMITS);
            } catch (JacksonException _) {
                return Optional.empty();
            }
            lastTree = tree;
        }
        return Optional.of(lastBody);
    }

    /** Whether two trees are sure to be written alike. Unlike in {@code equals}, the order of fields counts. */
    private static boolean haveSameText(JsonNode first, JsonNode second) {
        if (first instanceof ArrayNode firstArray && second instanceof ArrayNode secondArray) {
            return haveSameText(firstArray.values(), secondArray.values());
        }
        if (first instanceof ObjectNode firstObject && second instanceof ObjectNode secondObject) {
            return haveSameText(firstObject.values(), secondObject.values())
                    && Arrays.equals(firstObject.propertyNames().toArray(), secondObject.propertyNames().toArray());
        }
        // A binary value may wrap an array of the script, which can have changed since it was sent.
        return first.equals(second) && !first.isBinary();
    }

    private static boolean haveSameText(Collection<JsonNode> first, Collection<JsonNode> second) {
        if (first.size() != second.size()) {
            return false;
        }
        // The bench usually runs without the optimizing JIT compiler (C2), and iterators would take most of the time.
        Object[] firstItems = first.toArray();
        Object[] secondItems = second.toArray();
        for (int i = 0; i < firstItems.length; i++) {
            if (!haveSameText((JsonNode) firstItems[i], (JsonNode) secondItems[i])) {
                return false;
            }
        }
        return true;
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
        return isJustFormatted ? formatted : parser.parse(prefix + line);
    }
}
