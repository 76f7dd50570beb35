package bench.net;

import bench.history.format.Json;
import tools.jackson.databind.node.ObjectNode;

/** The body of a message. Nodes and the journal take it as text, so only clients and services pay for its tree. */
public final class Body {

    private final String text;
    private ObjectNode json;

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

    /** Compact JSON, as Maelstrom passes it on. */
    public String text() {
        return text;
    }

    public ObjectNode json() {
        json = json != null ? json : (ObjectNode) Json.tree(text);
        return json;
    }

    /** The field {@code type}; empty if there is none. */
    public String type() {
        return json().path("type").asString("");
    }
}
