package bench.base.io;

import module java.base;
import bench.base.text.Printable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Rewords Jackson's errors for a user who has edited a JSON file by hand, as in "the line ends where a colon is
 * expected". Jackson's own messages are written for programmers who use Jackson.
 */
final class JsonErrorText {

    /** Maps a phrase in Jackson's message to what the parser has expected. No message contains two of the phrases. */
    private static final Map<String, String> EXPECTED_BY_PHRASE =
            Map.ofEntries(
                    Map.entry("comma to", "a comma or a closing bracket"),
                    Map.entry("colon to", "a colon"),
                    Map.entry("start property name", "a name in double quotes"),
                    Map.entry("for Array", "a closing ]"),
                    Map.entry("for Object", "a closing }"),
                    Map.entry("no open", "nothing more"),
                    Map.entry("unquoted character", "a closing \""),
                    Map.entry("in property name", "a closing \""),
                    Map.entry("closing quote", "a closing \""),
                    Map.entry("character escape", "a second backslash"));

    private JsonErrorText() {}

    /** Returns a description of the error that Jackson has found in this text. */
    static String describe(String text, JacksonException error) {
        boolean isSyntaxError = error instanceof StreamReadException;
        if (!isSyntaxError) {
            return describeWrongStructure(error);
        }
        String expected = describeExpected(error);
        return describeFound(text, error) + " where " + expected + " is expected";
    }

    /** Describes valid JSON that does not fit the Java type, and names the innermost field that is concerned. */
    private static String describeWrongStructure(JacksonException error) {
        List<String> fields =
                error.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .filter(Objects::nonNull) // an index into an array has no name
                        .toList();
        String description = "it is JSON, but not what maelstrom writes";
        return fields.isEmpty() ? description : description + ": look at \"" + fields.getLast() + "\"";
    }

    private static String describeExpected(JacksonException error) {
        for (Map.Entry<String, String> entry : EXPECTED_BY_PHRASE.entrySet()) {
            if (error.getOriginalMessage().contains(entry.getKey())) {
                return entry.getValue();
            }
        }
        return "a value, such as a quoted string,";
    }

    private static String describeFound(String text, JacksonException error) {
        if (error instanceof UnexpectedEndOfInputException) {
            return "the text ends";
        }
        int offset = Math.clamp(error.getLocation().getCharOffset(), 0, text.length());
        String restOfLine = text.substring(offset).lines().findFirst().orElse("").strip();
        return restOfLine.isEmpty() ? "the line ends" : "found " + Printable.brief(restOfLine);
    }
}
