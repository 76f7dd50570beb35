package bench.net;

import module java.base;
import bench.history.format.Json;
import bench.history.format.PlainTrees;
import tools.jackson.databind.node.ObjectNode;

/** The body of a message. It is kept as text, and parsed only for a receiver that needs its tree. */
public final class Body {

    private final String text;
    private ObjectNode json;

    /** May be null. It is weak, because a tree takes many times the memory of its text, and messages can pile up. */
    private WeakReference<ObjectNode> spareTree;

    private boolean isSpareTreeShared;

    private Body(String text, ObjectNode json) {
        this.text = text;
        this.json = json;
    }

    public static Body of(ObjectNode json) {
        return new Body(Json.text(json), json);
    }

    /** @param text a JSON object as {@link Json#text} writes it */
    public static Body of(String text) {
        return new Body(text, null);
    }

    /** @param tree what parsing the text would give; nobody else has it */
    static Body withSpareTree(String text, ObjectNode tree) {
        Body body = of(text);
        body.spareTree = new WeakReference<>(tree);
        return body;
    }

    /** @param tree what parsing the text would give; it is plain, and nobody changes it */
    static Body withSharedTree(String text, ObjectNode tree) {
        Body body = withSpareTree(text, tree);
        body.isSpareTreeShared = true;
        return body;
    }

    /** Compact JSON, as Maelstrom passes it on. */
    public String text() {
        return text;
    }

    public ObjectNode json() {
        if (json == null) {
            json = takeSpareTree() instanceof ObjectNode spare ? spare : (ObjectNode) Json.tree(text);
        }
        return json;
    }

    /** A tree that the caller may change, or null if it has to parse the text. */
    public ObjectNode takeSpareTree() {
        ObjectNode tree = spareTree == null ? null : spareTree.get();
        spareTree = null;
        return tree != null && isSpareTreeShared ? PlainTrees.copy(tree).orElseThrow() : tree;
    }

    /** The field {@code type}; empty if there is none. */
    public String type() {
        return json().path("type").asString("");
    }
}
