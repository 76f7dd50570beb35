package bench.net;

import bench.history.format.MessageText;
import bench.history.format.PlainJsonReader;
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
        return new Body(MessageText.of(json), json);
    }

    /** @param text the body of a {@link PlainJsonReader.Envelope} */
    static Body ofPlain(String text) {
        return new Body(text, null);
    }

    /** Compact JSON, as Maelstrom passes it on. */
    public String text() {
        return text;
    }

    public ObjectNode json() {
        json = json != null ? json : PlainJsonReader.read(text).orElseThrow();
        return json;
    }

    /** The field {@code type}; empty if there is none. */
    public String type() {
        return json().path("type").asString("");
    }
}
