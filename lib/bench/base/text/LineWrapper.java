package bench.base.text;

import module java.base;

/** Breaks long lines between words. */
public final class LineWrapper {

    /** A margin or a label, and then the text of a line. */
    private static final Pattern MARGIN = Pattern.compile("(// |[A-Z][\\w .]{3,9}: +| *)(.*)");

    /** Text without code and columns. */
    private static final Pattern PROSE = Pattern.compile("(?!.*(?: {2}|[{}=]|;$))[\\w\"(`].*");

    /** Blanks, and a word. What a shell or JSON has in quotes is part of one word. */
    private static final Pattern WORD = Pattern.compile("( *+)((?:(?<!\\w)'[^']*+'|\"[^\"]*+\"|[^ ])++|$)");

    private static final Pattern LINE = Pattern.compile(".+");

    private LineWrapper() {}

    /** Breaks each line that is longer than {@code columns}, and indents the rest of it. */
    public static String wrap(String text, int indent, int columns) {
        return text.lines().map(line -> broken(line, indent, columns)).collect(Collectors.joining("\n"));
    }

    /**
     * Moves each word that would cross the edge of a window to the next row, with blanks. That adds no line break, so a
     * command can still be copied.
     */
    public static String pad(String text, int columns) {
        return LINE.matcher(text).replaceAll(line -> Matcher.quoteReplacement(padded(line.group(), columns)));
    }

    private static String padded(String line, int columns) {
        StringBuilder padded = new StringBuilder();
        int column = 0;
        for (MatchResult word : WORD.matcher(line).results().toList()) {
            int begin = (column + word.group(1).length()) % columns;
            int width = Printable.width(Printable.colourless(word.group(2)));
            int blanks = begin + width > columns && width <= columns ? columns - begin : 0;
            padded.repeat(' ', blanks).append(word.group());
            column = begin + blanks + width;
        }
        return padded.toString();
    }

    /** Fits a text that was written for a wider window. In prose, the overflow of a line joins the next one. */
    public static String reflow(String text, int columns) {
        List<String> rows = new ArrayList<>();
        String openMargin = null;
        for (String line : text.lines().toList()) {
            MatchResult parts = MARGIN.matcher(line).results().findFirst().orElseThrow();
            String margin = parts.group(1).replaceAll("[^/]", " ");
            boolean isProse = PROSE.matcher(parts.group(2)).matches();
            String whole =
                    isProse && parts.group(1).equals(openMargin) ? rows.removeLast() + " " + parts.group(2) : line;
            int indent = Math.min(margin.length() + (isProse ? 0 : 4), columns / 2);
            rows.addAll(
                    List.of(
                            broken(whole, indent, columns)
                                    .replace("\n" + " ".repeat(margin.length()), "\n" + margin)
                                    .split("\n")));
            openMargin = isProse && whole.length() > columns ? margin : null;
        }
        return String.join("\n", rows);
    }

    private static String broken(String line, int indent, int columns) {
        StringBuilder broken = new StringBuilder();
        String rest = line;
        while (rest.length() > columns) {
            int begin = rest.length() - rest.stripLeading().length();
            int blank = rest.lastIndexOf(' ', columns);
            int end = blank > begin ? blank : rest.indexOf(' ', columns); // a long word, such as a path, stays whole
            if (end < 0) {
                break;
            }
            broken.append(rest, 0, end).append('\n');
            rest = " ".repeat(indent) + rest.substring(end).stripLeading();
        }
        return broken + rest;
    }
}
