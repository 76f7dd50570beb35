package bench.base.text;

import module java.base;

/**
 * Fits text into the width of a terminal without splitting words. There are three ways to do that:
 *
 * <ul>
 *   <li>{@link #wrap} inserts line breaks into long lines.
 *   <li>{@link #pad} inserts only spaces, and leaves the wrapping to the terminal.
 *   <li>{@link #reflow} moves the line breaks of a text that was written for a wider window.
 * </ul>
 */
public final class LineWrapper {

    /** Matches a label with the spaces after it, such as "Usage: ". */
    private static final String LABEL = "[A-Z][\\w .]{3,9}: +";

    /** Splits a line into a margin and its text. A margin is {@code //}, a label, or indentation. */
    private static final Pattern MARGIN_AND_TEXT = Pattern.compile("(?<margin>// |" + LABEL + "| *)(?<text>.*)");

    /**
     * Matches a sign that a line is code or a table row: a double space, a brace, an equals sign or a final semicolon.
     */
    private static final String SIGN_OF_CODE = "(?: {2}|[{}=]|;$)";

    private static final String START_OF_SENTENCE = "[\\w\"(`]";

    /** Matches prose, as opposed to code and tables. */
    private static final Pattern PROSE = Pattern.compile("(?!.*" + SIGN_OF_CODE + ")" + START_OF_SENTENCE + ".*");

    /** Matches text in single quotes. The apostrophe in "node's" follows a letter, and so opens no quote. */
    private static final String SINGLE_QUOTED = "(?<!\\w)'[^']*+'";

    private static final String DOUBLE_QUOTED = "\"[^\"]*+\"";

    /** Matches text that must stay in one row. Spaces in quotes do not end it, as in {@code --bin='java Main'}. */
    private static final String UNBREAKABLE = "(?:" + SINGLE_QUOTED + "|" + DOUBLE_QUOTED + "|[^ ])++";

    /** Matches a word and the spaces before it. At the end of a line, the word may be empty. */
    private static final Pattern WORD = Pattern.compile("(?<spaces> *+)(?<word>" + UNBREAKABLE + "|$)");

    private static final Pattern LINE = Pattern.compile(".+");

    /** The extra indentation of the rest of a broken line of code or of a table, which shows that it continues. */
    private static final int CONTINUATION_INDENT = 4;

    private LineWrapper() {}

    /** Breaks each line that is longer than {@code columns}, and indents the rest of it by {@code indent} spaces. */
    public static String wrap(String text, int indent, int columns) {
        return text.lines().map(line -> wrapLine(line, indent, columns)).collect(Collectors.joining("\n"));
    }

    private static String wrapLine(String line, int indent, int columns) {
        StringBuilder wrapped = new StringBuilder();
        String rest = line;
        while (rest.length() > columns) {
            int end = findBreak(rest, columns);
            if (end < 0) {
                break;
            }
            wrapped.append(rest, 0, end).append('\n');
            rest = " ".repeat(indent) + rest.substring(end).stripLeading();
        }
        return wrapped + rest;
    }

    /**
     * Returns the index of the space at which to break a long line, or -1 if there is none. A first word that is too
     * long, such as a path, stays whole, and the break comes after it.
     */
    private static int findBreak(String line, int columns) {
        int firstWordStart = line.length() - line.stripLeading().length();
        int lastFittingSpace = line.lastIndexOf(' ', columns);
        return lastFittingSpace > firstWordStart ? lastFittingSpace : line.indexOf(' ', columns);
    }

    /**
     * Inserts spaces before each word that would cross the right edge of the window, so that the terminal moves the
     * whole word to the next row. That adds no line break, so a command can still be copied as one line.
     */
    public static String pad(String text, int columns) {
        return LINE.matcher(text).replaceAll(line -> Matcher.quoteReplacement(padLine(line.group(), columns)));
    }

    private static String padLine(String line, int columns) {
        StringBuilder padded = new StringBuilder();
        int column = 0;
        Matcher next = WORD.matcher(line);
        while (next.find()) {
            int start = (column + next.group("spaces").length()) % columns;
            int width = Printable.width(Printable.colourless(next.group("word")));
            boolean crossesEdge = start + width > columns;
            boolean fitsInOneRow = width <= columns;
            int padding = crossesEdge && fitsInOneRow ? columns - start : 0;

            padded.repeat(' ', padding).append(next.group());
            column = start + padding + width;
        }
        return padded.toString();
    }

    /**
     * Fits a text that was written for a wider window. In prose, the overflow of a line is joined with the next line,
     * so that long and short rows do not alternate. Lines of code and of tables are broken, but never joined.
     */
    public static String reflow(String text, int columns) {
        List<String> rows = new ArrayList<>();
        String overflowMargin = null; // the last row's margin if that row is the overflow of prose; otherwise null
        for (String line : text.lines().toList()) {
            MatchResult parts = MARGIN_AND_TEXT.matcher(line).results().findFirst().orElseThrow();
            String margin = parts.group("margin");
            String content = parts.group("text");
            boolean isProse = PROSE.matcher(content).matches();

            String joined = line;
            if (isProse && margin.equals(overflowMargin)) {
                String overflow = rows.removeLast();
                joined = overflow + " " + content;
            }

            // Further rows repeat a comment's slashes, but have spaces in place of a label.
            String nextMargin = margin.replaceAll("[^/]", " ");
            int extraIndent = isProse ? 0 : CONTINUATION_INDENT;
            rows.addAll(wrapWithMargin(joined, nextMargin, extraIndent, columns));

            boolean hasOverflow = isProse && joined.length() > columns;
            overflowMargin = hasOverflow ? nextMargin : null;
        }
        return String.join("\n", rows);
    }

    /** Breaks a line into rows. All but the first begin with the margin, and at most half of a row is indentation. */
    private static List<String> wrapWithMargin(String line, String margin, int extraIndent, int columns) {
        int indent = Math.min(margin.length() + extraIndent, columns / 2);
        String blankMargin = " ".repeat(margin.length());
        String wrapped = wrapLine(line, indent, columns).replace("\n" + blankMargin, "\n" + margin);
        return List.of(wrapped.split("\n"));
    }
}
