package bench.net;

import static bench.net.StdoutLine.wrong;

import module java.base;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.history.Body;
import bench.history.format.InputLimits;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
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
 * Parses the lines that one node prints on stdout, as Maelstrom does. It is not thread-safe.
 *
 * <p>A node that gossips prints the same line for each peer, often with its whole state. So a line that differs from
 * the last message only in its {@code dest} is not parsed, and gets the same {@link Body}.
 */
public final class StdoutParser {

    /** Like Maelstrom, this reads only the first value of a line, and accepts a tab in a string. */
    private static final ObjectReader JSON =
            JsonMapper.builder(InputLimits.jsonFactory())
                    .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .build()
                    .readerFor(JsonNode.class);

    private static final Set<String> FIELDS = Set.of("id", "src", "dest", "body");

    /** Matches a name that is written in JSON as it is, such as {@code n1} or {@code lin-kv}. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]{1,64}");

    /** The last line that was parsed, if it was a message. Otherwise null. */
    private StdoutLine last;

    /** Where the value of {@code dest} begins in the last line that was parsed, behind its opening quote. */
    private int destStart;

    public StdoutLine parse(String text) {
        if (last != null && otherDestIn(text) instanceof String dest) {
            return new StdoutLine(text, last.src(), dest, last.body(), last.goesOn(), last.mistake());
        }
        last = null;
        StdoutLine line = parseWhole(text);
        if (line.mistake() == null) {
            last = line;
        }
        return line;
    }

    /** Returns the dest of a line that is otherwise the same as the last message, or null if it is not. */
    private String otherDestIn(String text) {
        String lastText = last.text();
        int lastDestEnd = lastText.indexOf('"', destStart);
        int restLength = lastText.length() - lastDestEnd;
        int destEnd = text.length() - restLength;
        boolean isRestEqual =
                destStart <= destEnd
                        && text.regionMatches(destEnd, lastText, lastDestEnd, restLength)
                        && text.regionMatches(0, lastText, 0, destStart);
        if (!isRestEqual) {
            return null;
        }
        String dest = text.substring(destStart, destEnd);
        return PLAIN_NAME.matcher(last.dest()).matches() && PLAIN_NAME.matcher(dest).matches() ? dest : null;
    }

    private StdoutLine parseWhole(String text) {
        if (text.isBlank()) {
            return wrong(text, Type.EMPTY_LINE.with());
        }
        try (JsonParser parser = JSON.createParser(text)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            JsonNode json = isObject ? readEnvelope(parser) : JSON.readValue(parser);
            return check(text, json, goesOn(parser));
        } catch (UnexpectedEndOfInputException e) {
            return wrong(text, Type.UNFINISHED_JSON.with());
        } catch (StreamConstraintsException e) {
            return wrong(text, Type.BEYOND_LIMIT.with(InputLimits.describe(e)));
        } catch (JacksonException e) {
            return wrong(text, misfit(text, e));
        }
    }

    /** Reads the object at the parser's current token, and notes where its dest stands. */
    private ObjectNode readEnvelope(JsonParser parser) {
        ObjectNode envelope = JsonNodeFactory.instance.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (name.equals("dest")) {
                destStart = (int) parser.currentTokenLocation().getCharOffset() + 1;
            }
            envelope.set(name, JSON.readValue(parser));
        }
        return envelope;
    }

    private static NodeError misfit(String text, JacksonException error) {
        if (text.startsWith("\uFEFF{")) {
            return Type.BYTE_ORDER_MARK.with();
        } else if (!text.startsWith("{")) {
            return Type.LOG_ON_STDOUT.with();
        } else if (text.startsWith("{'")) {
            return Type.SINGLE_QUOTES.with();
        }
        return text.indexOf("\"src\"") < text.lastIndexOf("\"src\"")
                ? Type.MIXED_LINES.with()
                : Type.BAD_CHARACTER.with(error.getLocation().getColumnNr());
    }

    private static boolean goesOn(JsonParser parser) {
        try {
            return parser.nextToken() != null;
        } catch (JacksonException e) {
            return true; // not JSON, but something
        }
    }

    private static StdoutLine check(String text, JsonNode json, boolean goesOn) {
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
