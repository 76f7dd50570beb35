package bench.base.term;

import module java.base;

/** Breaks lines between words where a terminal ends, so that it does not break them within. A pipe gets whole lines. */
public final class LineWrapper {

    /** What a reader takes in at once; also where nobody can tell how wide a terminal is. */
    private static final int WIDEST = 100;

    /** With less, there would be a word a line. */
    private static final int NARROWEST = 40;

    private static final long SECOND_NANOS = 1_000_000_000;

    private static int columns;
    private static long askedNanos = System.nanoTime() - 2 * SECOND_NANOS;

    private LineWrapper() {
    }

    /** How wide the terminal is. Asks again after a moment, because somebody may have changed the window. */
    private static synchronized int columns() {
        if (System.nanoTime() - askedNanos > SECOND_NANOS) {
            columns = ask();
            askedNanos = System.nanoTime();
        }
        return columns;
    }

    private static int ask() {
        String[] rowsAndColumns = stty("size").split(" ");
        return rowsAndColumns.length == 2 && rowsAndColumns[1].matches("[1-9]\\d{0,5}")
                ? Integer.parseInt(rowsAndColumns[1]) : WIDEST;
    }

    /** What stty says about the terminal that is our input; empty if that is no terminal, or there is no stty. */
    public static String stty(String arguments) {
        try {
            return new ProcessBuilder("sh", "-c", "stty " + arguments)
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start().inputReader().readAllAsString().strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** The text for the terminal, if there is one. The rest of a line that is broken is indented like this. */
    public static String fitted(String text, int indent) {
        return Style.isTerminal() && text.length() > NARROWEST
                ? fitted(text, indent, Math.clamp(columns(), NARROWEST, WIDEST)) : text;
    }

    /** The same for a text that has been broken by hand, also within sentences. */
    public static String paragraph(String text, int indent) {
        return Style.isTerminal() ? fitted(text.replaceAll("(?<![.!?:])\n\\s*", " "), indent) : text;
    }

    /** Breaks each line of a text that is longer than this. */
    public static String fitted(String text, int indent, int columns) {
        return text.lines().map(line -> broken(line, indent, columns)).collect(Collectors.joining("\n"));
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
