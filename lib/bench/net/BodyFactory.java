package bench.net;

import module java.base;
import bench.history.format.PlainTrees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes the bodies of one sender from plain trees, so that their receivers need not parse them. It keeps Jackson's
 * generator from one to the next, because setting one up takes as long as writing a usual message.
 */
public final class BodyFactory {

    private static final ObjectWriter JSON = JsonMapper.shared().writerFor(JsonNode.class).withRootValueSeparator("");

    private final ByteArrayOutputStream text = new ByteArrayOutputStream();

    /** Null while it is in use: a script whose stack overflows may leave it in the middle of a value. */
    private SequenceWriter idle;

    /** Empty if the tree is not {@linkplain PlainTrees plain}. */
    public Optional<Body> ofPlain(ObjectNode json) {
        ObjectNode copy = PlainTrees.copy(json).orElse(null);
        if (copy == null) {
            return Optional.empty();
        }
        SequenceWriter writer = idle != null ? idle : JSON.writeValues(text);
        idle = null;
        text.reset();
        idle = writer.write(copy);
        return Optional.of(Body.withSpareTree(text.toString(StandardCharsets.ISO_8859_1), copy));
    }
}
