package bench.net;

import module java.base;
import bench.history.format.Json;
import bench.history.format.PlainTrees;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON body of a message. It is kept as text, and parsed into a Jackson tree only on demand.
 *
 * <p>A sender in this JVM often has a tree already. It can attach a copy as a <em>spare tree</em>, which the receiver
 * takes instead of parsing the text.
 */
public final class Body {

    private final String text;

    /** The tree that {@link #json} returns. Null until it is needed, unless the body was made from a tree. */
    private ObjectNode json;

    /**
     * Null if there is no spare tree, or if it has been taken. The reference is weak, because a tree takes many times
     * the memory of its text, and messages can pile up.
     */
    private WeakReference<ObjectNode> spareTree;

    /** Whether other bodies may have the same spare tree, so that it must be copied before it is handed out. */
    private boolean isSpareTreeShared;

    private Body(String text, ObjectNode json) {
        this.text = text;
        this.json = json;
    }

    public static Body of(ObjectNode json) {
        return new Body(Json.text(json), json);
    }

    /** Returns a body with this text, which must be a JSON object as {@link Json#text} writes it. */
    public static Body of(String text) {
        return new Body(text, null);
    }

    /**
     * Returns a body with a spare tree of its own.
     *
     * @param tree what parsing the text would give. The caller must not keep it, because the receiver may change it
     */
    static Body withSpareTree(String text, ObjectNode tree) {
        Body body = of(text);
        body.spareTree = new WeakReference<>(tree);
        return body;
    }

    /**
     * Returns a body whose spare tree other bodies may have, too.
     *
     * @param tree what parsing the text would give. It must never change, and {@link PlainTrees#copy} must accept it
     */
    static Body withSharedTree(String text, ObjectNode tree) {
        Body body = withSpareTree(text, tree);
        body.isSpareTreeShared = true;
        return body;
    }

    /** Returns the body as compact JSON, as Maelstrom passes it on. */
    public String text() {
        return text;
    }

    /** Returns the body as a tree. Every call returns the same object. */
    public ObjectNode json() {
        if (json == null) {
            ObjectNode spare = takeSpareTree();
            json = spare != null ? spare : (ObjectNode) Json.tree(text);
        }
        return json;
    }

    /**
     * Removes the spare tree from this body, and returns a tree that the caller may change. Returns null if there is no
     * spare tree any more; the caller then has to parse the text.
     */
    public ObjectNode takeSpareTree() {
        ObjectNode tree = spareTree == null ? null : spareTree.get();
        spareTree = null;
        if (tree != null && isSpareTreeShared) {
            return PlainTrees.copy(tree).orElseThrow();
        }
        return tree;
    }

    /** Returns the field {@code type}, or the empty string if there is none. */
    public String type() {
        return json().path("type").asString("");
    }
}
