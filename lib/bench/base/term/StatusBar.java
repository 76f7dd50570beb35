package bench.base.term;

import module java.base;
import bench.base.text.Printable;

/**
 * One row of a full-screen view, in reverse video, with a text at each end.
 *
 * @param columns the width of the window
 */
record StatusBar(int columns) {

    // ANSI escape sequences.
    private static final String CLEAR_ROW = "\033[2K";
    private static final String REVERSE_VIDEO = "\033[7m";
    private static final String RESET_STYLE = "\033[0m";

    /**
     * The columns of a bar that hold no text: a space before each of its two texts, and the last column. Writing to the
     * last column would make some terminals scroll.
     */
    private static final int MARGINS = 3;

    /** Whether a text fits into the bar if it is the only one. */
    boolean fits(String text) {
        return Printable.width(text) <= columns - MARGINS;
    }

    /** Returns the codes that draw the bar in the cursor's row. The left text is shortened if both do not fit. */
    String render(String left, String right) {
        int leftWidth = Math.max(1, columns - right.length() - MARGINS);
        String fittedLeft = Printable.fitted(Printable.text(left), leftWidth);
        String padding = " ".repeat(leftWidth - Printable.width(fittedLeft));
        String line = Printable.fitted(" " + fittedLeft + padding + " " + right, columns);
        return CLEAR_ROW + REVERSE_VIDEO + line + RESET_STYLE;
    }
}
