package bench.history.format;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/**
 * The limits on the values that the bench reads from a node or a scenario, in JSON and in EDN. Without them, deep
 * nesting would overflow the stack, and parsing a long number would take quadratic time.
 */
public final class InputLimits {

    /** How many lists and objects may be open at once. */
    public static final int MAX_DEPTH = 1_000;

    /** How many digits a number may have. */
    public static final int MAX_DIGITS = 1_000;

    /** These two limits, and Jackson's defaults for the length of names and strings. */
    static final StreamReadConstraints CONSTRAINTS =
            StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).maxNumberLength(MAX_DIGITS).build();

    private InputLimits() {}

    /** Returns a factory whose parsers throw a {@link StreamConstraintsException} at a limit. */
    public static JsonFactory jsonFactory() {
        return JsonFactory.builder().streamReadConstraints(CONSTRAINTS).build();
    }

    /** Names the limit that was exceeded, as in "number value length (1024) exceeds the maximum allowed (1000)". */
    public static String describe(StreamConstraintsException error) {
        String withoutSetting = error.getOriginalMessage().replaceFirst(", from `.*`", "");
        return Character.toLowerCase(withoutSetting.charAt(0)) + withoutSetting.substring(1);
    }
}
