package bench.check;

import module java.base;

/**
 * Decides which error texts are the same error. A text's <i>signature</i> is the text without its values, so that
 * {@code no key 7} and {@code no key 12} both become {@code no key …}.
 */
public final class ErrorSignature {

    private static final String PLACEHOLDER = "…";

    private static final String INNERMOST_LIST_OR_OBJECT = "\\[[^\\[\\]]*]|\\{[^{}]*}";

    /** Text in double quotes, in Ruby's {@code `these'}, or in single quotes that are not an apostrophe. */
    private static final String QUOTED = "\"[^\"]*\"|`[^`']*[`']|(?<!\\w)'[^']*'";

    /** A place such as {@code node.py:12} or {@code main.rs:7:21}. It has digits, but tells two errors apart. */
    private static final String SOURCE_PLACE = "[\\w./-]+\\.[a-z]+:\\d+(?::\\d+)?";

    private static final String WORD = "[\\w.:+-]+";

    /** Matches each part of a text that is kept or replaced as a whole. */
    private static final Pattern PART =
            Pattern.compile(String.join("|", INNERMOST_LIST_OR_OBJECT, QUOTED, SOURCE_PLACE, WORD));

    /** Matches a part that is a value: a list, an object, or anything with a digit except a place in the source. */
    private static final Pattern VALUE = Pattern.compile("[\\[{].*|(?!" + SOURCE_PLACE + ").*\\d.*", Pattern.DOTALL);

    private static final Pattern ADJACENT_VALUES = Pattern.compile(PLACEHOLDER + "(?:[\\s,;]*" + PLACEHOLDER + ")+");

    private ErrorSignature() {}

    public static String of(Object text) {
        String signature = String.valueOf(text);
        String before;
        do { // a list may hold others
            before = signature;
            signature = PART.matcher(before).replaceAll(ErrorSignature::replacementFor);
        } while (!signature.equals(before));
        return ADJACENT_VALUES.matcher(signature).replaceAll(PLACEHOLDER);
    }

    private static String replacementFor(MatchResult part) {
        return VALUE.matcher(part.group()).matches() ? PLACEHOLDER : Matcher.quoteReplacement(part.group());
    }
}
