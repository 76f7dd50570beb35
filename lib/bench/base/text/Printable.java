package bench.base.text;

import module java.base;

/**
 * Makes text from a node safe for a terminal: control characters are shown, not obeyed. Only colours are left out, with
 * which some libraries write each line of a log, whoever reads it.
 */
public final class Printable {

    /** About two lines of a terminal. */
    private static final int LONGEST = 240;

    /**
     * Control characters, characters that change the writing direction, lone surrogates, and other line ends. A tab can
     * be printed: Java indents stack traces with it. So can what joins letters and emoji, or keeps them apart.
     */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\t\u200C\u200D]]");

    private static final Pattern COLOUR = Pattern.compile("\u001B\\[[0-9;]*m");

    private Printable() {
    }

    /** The text in one line. */
    public static String text(String text) {
        return UNPRINTABLE.matcher(colourless(text)).replaceAll(c -> "\\\\u%04x".formatted(c.group().codePointAt(0)));
    }

    public static String colourless(String text) {
        return COLOUR.matcher(text).replaceAll("");
    }

    /** The beginning of the text in one line. Some nodes log every message that they get. */
    public static String brief(String text) {
        String plain = colourless(text);
        return text(plain.length() <= LONGEST ? plain : plain.substring(0, LONGEST) + "…");
    }

    /** The text with its line ends. */
    public static String lines(String text) {
        return String.join("\n", text.lines().map(Printable::text).toList());
    }

    /** The text with at most this length. Its middle is left out, because the end of a list is mostly the news. */
    public static String shortened(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int head = length / 2;
        int tail = text.length() - (length - 1 - head);
        return text.substring(0, head > 0 && Character.isLowSurrogate(text.charAt(head)) ? head - 1 : head) + "…"
                + text.substring(Character.isHighSurrogate(text.charAt(tail - 1)) ? Math.min(tail + 1, text.length())
                        : tail);
    }

    /** The beginning of the text, with at most this length. */
    public static String truncated(String text, int length) {
        return text.length() <= length ? text
                : text.substring(0, length - (Character.isLowSurrogate(text.charAt(length - 1)) ? 2 : 1)) + "…";
    }
}
