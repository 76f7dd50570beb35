package bench.base.text;

import module java.base;
import org.jline.utils.WCWidth;

/**
 * Makes text from a node safe for a terminal: control characters are shown, not obeyed. Only colours are left out, with
 * which some libraries write each line of a log, whoever reads it.
 */
public final class Printable {

    /** About two lines of a terminal. */
    private static final int LONGEST = 240;

    /** A longer run of letters is no word, and may be cut anywhere. */
    private static final int LONGEST_WORD = 24;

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

    /** The text in one line, but with its colours. */
    public static String withColours(String text) {
        return Stream.of(COLOUR.splitWithDelimiters(text, 0))
                .map(part -> COLOUR.matcher(part).matches() ? part : text(part)).collect(Collectors.joining());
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
        int tail = boundary(text, text.length() - (length - 1 - head), 1);
        return truncated(text, head + 1) + text.substring(tail);
    }

    /** The beginning of the text, with at most this length. */
    public static String truncated(String text, int length) {
        return text.length() <= length ? text : text.substring(0, boundary(text, length - 1, -1)) + "…";
    }

    /** The nearest place in a direction at which to cut: between words, or else between numbers or characters. */
    private static int boundary(String text, int from, int direction) {
        IntPredicate isLetter = character -> Character.isLetterOrDigit(character)
                || "_-".indexOf(character) >= 0;
        return IntStream.iterate(from, index -> index + direction).limit(LONGEST_WORD)
                .filter(index -> index > 0 && !isInside(text, index, isLetter)).findFirst()
                .orElseGet(() -> IntStream.iterate(from, index -> index + direction)
                        .filter(index -> !isInside(text, index, Character::isDigit)).findFirst().orElseThrow());
    }

    private static boolean isInside(String text, int index, IntPredicate isPart) {
        return index > 0 && index < text.length() && (Character.isLowSurrogate(text.charAt(index))
                || isPart.test(text.charAt(index - 1)) && isPart.test(text.charAt(index)));
    }

    /** How many columns of a terminal the text takes. East Asian letters and emoji take two, and a tab counts one. */
    public static int width(String text) {
        return text.codePoints().map(c -> Character.isISOControl(c) ? 1 : WCWidth.wcwidth(c)).sum();
    }

    /** The beginning of the text, in at most this many columns. */
    public static String fitted(String text, int columns) {
        return IntStream.iterate(columns, length -> length - 1).mapToObj(length -> truncated(text, length))
                .filter(part -> width(part) <= columns).findFirst().orElseThrow();
    }
}
