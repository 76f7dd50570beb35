package bench.net;

import module java.base;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.history.Body;
import bench.history.format.InputLimits;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A line that a node printed on stdout, as Maelstrom reads it: a message, after which something may go on that is not
 * read, or a mistake that makes the node deaf.
 */
public record StdoutLine(String text, String src, String dest, Body body, boolean goesOn, NodeError mistake) {

    private static final ObjectReader JSON = JsonMapper.builder(InputLimits.jsonFactory())
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS) // Maelstrom reads the first value of a line,
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS) // and takes a tab in a string
            .build().readerFor(JsonNode.class);
    private static final Set<String> FIELDS = Set.of("id", "src", "dest", "body");

    /** A line that is wrong for a reason other than its text. */
    public static StdoutLine wrong(String text, NodeError mistake) {
        return new StdoutLine(text, null, null, null, false, mistake);
    }

    /** Parses a line. It needs no state, so any thread can call it. */
    public static StdoutLine parse(String text) {
        if (text.isBlank()) {
            return wrong(text, Type.EMPTY_LINE.with());
        }
        try (JsonParser parser = JSON.createParser(text)) {
            JsonNode json = JSON.readValue(parser);
            return parse(text, json, goesOn(parser));
        } catch (UnexpectedEndOfInputException e) {
            return wrong(text, Type.UNFINISHED_JSON.with());
        } catch (StreamConstraintsException e) {
            return wrong(text, Type.BEYOND_LIMIT.with(InputLimits.describe(e)));
        } catch (JacksonException e) {
            return wrong(text, misfit(text, e));
        }
    }

    private static NodeError misfit(String text, JacksonException error) {
        if (text.startsWith("\uFEFF{")) {
            return Type.BYTE_ORDER_MARK.with();
        } else if (!text.startsWith("{")) {
            return Type.LOG_ON_STDOUT.with();
        } else if (text.startsWith("{'")) {
            return Type.SINGLE_QUOTES.with();
        }
        return text.indexOf("\"src\"") < text.lastIndexOf("\"src\"") ? Type.MIXED_LINES.with()
                : Type.BAD_CHARACTER.with(error.getLocation().getColumnNr());
    }

    private static boolean goesOn(JsonParser parser) {
        try {
            return parser.nextToken() != null;
        } catch (JacksonException e) {
            return true; // not JSON, but something
        }
    }

    private static StdoutLine parse(String text, JsonNode json, boolean goesOn) {
        JsonNode src = json.path("src");
        JsonNode dest = json.path("dest");
        if (!json.isObject()) {
            return wrong(text, Type.NOT_A_MESSAGE.with());
        }
        for (String field : json.propertyNames()) {
            if (!FIELDS.contains(field)) {
                return wrong(text, Type.UNKNOWN_FIELD.with(field));
            }
        }
        if (json.has("id") && !json.path("id").isIntegralNumber()) {
            return wrong(text, Type.BAD_ID.with());
        }
        if (!src.isString()) {
            return wrong(text, Type.BAD_SRC.with(insteadOfAString(json, "src")));
        }
        if (!dest.isString()) {
            return wrong(text, Type.BAD_DEST.with(insteadOfAString(json, "dest")));
        }
        JsonNode body = json.path("body");
        boolean empty = body.isNull() || body.isMissingNode() || body.isArray() && body.isEmpty();
        if (!body.isObject() && !empty) {
            return wrong(text, Type.BAD_BODY.with());
        }
        ObjectNode fields = body instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode();
        return new StdoutLine(text, src.stringValue(), dest.stringValue(), Body.of(fields), goesOn, null);
    }

    private static String insteadOfAString(JsonNode json, String field) {
        return switch (json.path(field).getNodeType()) {
            case MISSING -> "missing";
            case NULL -> "null";
            default -> "not a string";
        };
    }
}
