package bench.history;

import module java.base;
import bench.history.format.Json;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON body of a message, as an immutable value. The network and the journal's listeners all get the same
 * object, so a message is parsed once, however many of them read it. Bodies with the same text are
 * equal.
 *
 * <p>A body keeps its text and its {@link Header} for good. Its tree takes many times the memory of the text, and a run
 * may hold millions of bodies, so the garbage collector may take the tree. The text is then parsed again on demand.
 * That never changes a run, because the tree is always the one that parsing the text gives.
 */
public final class Body {

    private final String text;

    /** Null until it is needed, if the body was made from its text. Two threads may each compute it. */
    private Header header;

    /** Null until it is needed, if the body was made from its text. */
    private volatile WeakReference<ObjectNode> tree;

    /** The result of {@link #asDelivered}, for the further receivers of this body. Null until it is needed. */
    private volatile WeakReference<Body> delivered;

    private Body(String text) {
        this.text = text;
    }

    /** Returns a body with this text, which must be a JSON object as {@link Json#text} writes it. */
    public static Body of(String text) {
        return new Body(text);
    }

    /** Returns a body with the contents of this tree. The caller may change the tree afterwards. */
    public static Body of(ObjectNode json) {
        return of(json, Json.ANY_DEPTH);
    }

    /**
     * Returns a body with the contents of a tree that no parser has checked.
     *
     * @throws StreamConstraintsException if a parser with these limits would refuse its text
     */
    public static Body of(ObjectNode json, StreamReadConstraints limits) {
        return ofParsed(Json.copyAsParsed(json, limits));
    }

    private static Body ofParsed(ObjectNode json) {
        Body body = new Body(Json.text(json));
        body.header = Header.of(json);
        body.tree = new WeakReference<>(json);
        return body;
    }

    /** Returns the body that a node gets if this one is sent to it; see {@link KeyOrder}. */
    public Body asDelivered() {
        if (!KeyOrder.mayChange(text)) {
            return this;
        }
        Body body = delivered == null ? null : delivered.get();
        if (body == null) {
            ObjectNode sent = json();
            ObjectNode reordered = KeyOrder.apply(sent);
            body = reordered == sent ? this : ofParsed(reordered);
            delivered = new WeakReference<>(body);
        }
        return body;
    }

    /** Returns the body as compact JSON. */
    public String text() {
        return text;
    }

    /** Returns the number of characters in the text. */
    public int length() {
        return text.length();
    }

    public Header header() {
        Header known = header;
        if (known == null) {
            known = Header.of(json());
            header = known;
        }
        return known;
    }

    /** Returns the field {@code type}, or the empty string if there is none. */
    public String type() {
        return header().type();
    }

    /** Returns the body as a tree. <b>All readers share it</b>, so change only a {@link ObjectNode#deepCopy}. */
    public ObjectNode json() {
        ObjectNode json = tree == null ? null : tree.get();
        if (json == null) {
            json = (ObjectNode) Json.tree(text);
            tree = new WeakReference<>(json);
        }
        return json;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Body body && text.equals(body.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
