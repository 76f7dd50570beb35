package bench.base.io;

import module java.base;

/**
 * Cleans up commands and lines of data that a user has pasted from a web page or a mail. Such sources replace ASCII
 * characters with typographic ones that look alike. For example, {@code --rate} becomes an en dash and {@code rate}.
 * Other packages use this class through {@link LenientText}.
 */
final class PastedLines {

    /** Typographic hyphens, dashes and minus signs. */
    static final String DASHES = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\uFE58\uFE63\uFF0D";

    // Typographic quotation marks: curly, low, angled and full-width.
    private static final String SINGLE_QUOTES = "\u2018\u2019\u201A\u201B\u2039\u203A\uFF07";
    private static final String DOUBLE_QUOTES = "\u201C\u201D\u201E\u201F\u00AB\u00BB\uFF02";
    static final String QUOTES = SINGLE_QUOTES + DOUBLE_QUOTES;

    private static final String RIGHT_ARROW = "\u2192";
    private static final int MAX_ASCII = 0x7F;

    /** Matches a run of dashes of which at least one is typographic. */
    private static final String DASH_RUN = "[-%1$s]*[%1$s][-%1$s]*".formatted(DASHES);

    /** Matches such a run at the start of a word. The group "next" looks ahead at the two characters that follow. */
    private static final Pattern LEADING_DASHES = Pattern.compile("(?<!\\S)" + DASH_RUN + "(?=(?<next>\\S{0,2}))");

    /** Matches a horizontal rule: at least three of the characters {@code -=_*}, or typographic dashes. */
    private static final Pattern RULE = Pattern.compile("\\s*([-=_*]{3,}|" + DASH_RUN + ")\\s*");

    private static final String IN_SINGLE_QUOTES = "'[^']*'?";

    /** Inside double quotes, a backslash escapes the next character, so an escaped quote does not end the text. */
    private static final String IN_DOUBLE_QUOTES = "\"[^\"\\\\]*(?:\\\\.[^\"\\\\]*)*+\"?";

    /** Matches text in ASCII quotes, up to the end of the line if they are not closed. */
    private static final String IN_ASCII_QUOTES = IN_SINGLE_QUOTES + "|" + IN_DOUBLE_QUOTES;

    private static final String IN_TYPOGRAPHIC_QUOTES = "[%1$s][^%1$s]*[%1$s]?".formatted(QUOTES);
    private static final String UNQUOTED = "[^'\"" + QUOTES + "]+";

    /** Splits a line into quoted and unquoted segments. */
    private static final Pattern SEGMENT =
            Pattern.compile(IN_ASCII_QUOTES + "|" + IN_TYPOGRAPHIC_QUOTES + "|" + UNQUOTED);

    /**
     * Matches {@code #}, {@code ;} or {@code //} at the start of a word. A {@code #} does not count if it begins a
     * number, as in {@code #2}, or EDN syntax, such as a set.
     */
    private static final String COMMENT_START = "(?<!\\S)(?:#(?![0-9{#_])|;|//)";

    /** Also matches quoted text, so that a search skips any comment sign inside it. */
    private static final Pattern QUOTED_OR_COMMENT_START = Pattern.compile(IN_ASCII_QUOTES + "|" + COMMENT_START);

    private PastedLines() {}

    static boolean isHorizontalRule(String line) {
        return RULE.matcher(line).matches();
    }

    static String withoutComment(String line) {
        Matcher matcher = QUOTED_OR_COMMENT_START.matcher(line);
        while (matcher.find()) {
            if (!isInAsciiQuotes(matcher.group())) {
                return line.substring(0, matcher.start()).stripTrailing();
            }
        }
        return line;
    }

    private static boolean isInAsciiQuotes(String segment) {
        return segment.startsWith("'") || segment.startsWith("\"");
    }

    /** Returns the line with ASCII spaces, dashes and quotation marks. Text inside quotes is left unchanged. */
    static String toPlain(String line) {
        if (line.chars().allMatch(c -> c <= MAX_ASCII)) {
            return line;
        }
        if (isHorizontalRule(line)) {
            return "----";
        }
        return SEGMENT.matcher(line).replaceAll(segment -> Matcher.quoteReplacement(plainSegment(segment.group())));
    }

    /** Converts a match of {@link #SEGMENT}. If it is in typographic quotes, only those quotes change. */
    private static String plainSegment(String segment) {
        if (isInAsciiQuotes(segment)) {
            return segment;
        }
        String withAsciiQuotes =
                segment.replaceAll("[" + SINGLE_QUOTES + "]", "'").replaceAll("[" + DOUBLE_QUOTES + "]", "\"");
        boolean isUnquoted = withAsciiQuotes.equals(segment);
        return isUnquoted ? plainDashes(plainSpaces(segment)) : withAsciiQuotes;
    }

    /** Removes invisible characters, and turns each kind of white space into an ASCII space. */
    private static String plainSpaces(String text) {
        StringBuilder plain = new StringBuilder();
        for (char c : text.toCharArray()) {
            if (!isInvisible(c)) {
                plain.append(Character.isSpaceChar(c) || Character.isWhitespace(c) ? ' ' : c);
            }
        }
        return plain.toString();
    }

    /** Whether a character only affects formatting, like a zero-width space or a soft hyphen. */
    static boolean isInvisible(char c) {
        return Character.getType(c) == Character.FORMAT;
    }

    /** Replaces typographic dashes with hyphens, and an arrow with {@code ->}. */
    private static String plainDashes(String text) {
        String plain = text.replace(RIGHT_ARROW, "->");
        plain = LEADING_DASHES.matcher(plain).replaceAll(dashes -> originalDashes(dashes.group("next")));
        return plain.replaceAll("[" + DASHES + "]", "-");
    }

    /**
     * Guesses which hyphens a typographic dash has replaced at the start of a word. There were two if the dash stands
     * alone or begins a long option ({@code --rate}), and one before a short option or a number ({@code -w},
     * {@code -5}).
     *
     * @param next the first two characters after the dash, or fewer if the word ends
     */
    private static String originalDashes(String next) {
        boolean isLongOption = next.matches("\\p{L}[\\p{L}-].*");
        return next.isEmpty() || isLongOption ? "--" : "-";
    }
}
