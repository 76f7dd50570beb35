package bench.net;

import module java.base;
import bench.history.format.PlainTrees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the JSON trees of one sender into message bodies, with as little writing and parsing as possible.
 *
 * <p>It handles only {@linkplain PlainTrees plain} trees, which have no fractions, and no strings that need escapes or
 * go beyond ASCII. It saves work in three ways:
 *
 * <ul>
 *   <li>Each body carries a copy of its tree, so that the receiver need not parse the text.
 *   <li>A body that is sent again and again, as in gossip to many peers, is not written or copied each time.
 *   <li>Jackson's generator is reused, because setting one up takes as long as writing a usual message.
 * </ul>
 */
public final class BodyFactory {

    private static final ObjectWriter JSON = JsonMapper.shared().writerFor(JsonNode.class).withRootValueSeparator("");

    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    /**
     * The writer to reuse, or null if a new one is needed. It is also null during a write: if the sending script's
     * stack overflows there, the writer is left in the middle of a value, and must not be used again.
     */
    private SequenceWriter idleWriter;

    private String lastWrittenText = "";

    /** The latest body that was written twice in a row, and so is likely to come again. Null if there was none. */
    private RepeatedBody repeated;

    /** @param tree a private copy, which no sender or receiver can change */
    private record RepeatedBody(String text, ObjectNode tree) {}

    /** Returns a body with the contents of this tree, or empty if the tree is not plain. */
    public Optional<Body> ofPlain(ObjectNode json) {
        if (repeated != null && PlainTrees.haveSameText(repeated.tree, json)) {
            return Optional.of(Body.withSharedTree(repeated.text, repeated.tree));
        }

        ObjectNode copy = PlainTrees.copy(json).orElse(null);
        if (copy == null) {
            return Optional.empty();
        }

        String text = write(copy);
        if (text.equals(lastWrittenText)) {
            repeated = new RepeatedBody(lastWrittenText, copy);
            return Optional.of(Body.withSharedTree(lastWrittenText, copy));
        }
        lastWrittenText = text;
        return Optional.of(Body.withSpareTree(text, copy));
    }

    private String write(ObjectNode json) {
        SequenceWriter writer = idleWriter != null ? idleWriter : JSON.writeValues(buffer);
        idleWriter = null; // stays null if the write throws
        buffer.reset();
        idleWriter = writer.write(json);
        return buffer.toString(StandardCharsets.ISO_8859_1); // the text of a plain tree is ASCII
    }
}
