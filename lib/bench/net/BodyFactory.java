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

    private String lastText = "";

    /** Null until two consecutive bodies are equal. Gossip then often sends that body to many more peers. */
    private Repeated repeated;

    /** @param tree no sender or receiver has it */
    private record Repeated(String text, ObjectNode tree) {}

    /** Empty if the tree is not {@linkplain PlainTrees plain}. */
    public Optional<Body> ofPlain(ObjectNode json) {
        if (repeated != null && PlainTrees.haveSameText(repeated.tree, json)) {
            return Optional.of(Body.withSharedTree(repeated.text, repeated.tree));
        }
        ObjectNode copy = PlainTrees.copy(json).orElse(null);
        if (copy == null) {
            return Optional.empty();
        }
        String written = write(copy);
        if (written.equals(lastText)) {
            repeated = new Repeated(lastText, copy);
            return Optional.of(Body.withSharedTree(lastText, copy));
        }
        lastText = written;
        return Optional.of(Body.withSpareTree(written, copy));
    }

    private String write(ObjectNode json) {
        SequenceWriter writer = idle != null ? idle : JSON.writeValues(text);
        idle = null;
        text.reset();
        idle = writer.write(json);
        return text.toString(StandardCharsets.ISO_8859_1);
    }
}
