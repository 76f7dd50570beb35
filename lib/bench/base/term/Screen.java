package bench.base.term;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import org.jline.utils.AttributedString;

/**
 * A full-screen view on the terminal's alternate screen, like that of {@code less}. It has a status bar at the top, one
 * at the bottom, and a page that scrolls between them.
 *
 * <p>The user can select text as usual, because the view does not capture the mouse, and redraws the page only when it
 * changes.
 *
 * <p>The methods are synchronized because other threads draw, too: the handler of a resized window, the thread that
 * reads Ctrl-Z, and the shutdown hook.
 */
public final class Screen implements AutoCloseable {

    /** The number of rows that the two status bars take from the page. */
    public static final int STATUS_BAR_ROWS = 2;

    // ANSI escape sequences. The first two also hide and show the cursor.
    private static final String ENTER_ALTERNATE_SCREEN = "\033[?1049h\033[?25l";
    private static final String LEAVE_ALTERNATE_SCREEN = "\033[?25h\033[?1049l";
    private static final String GO_TO_ROW = "\033[%d;1H";
    private static final String CLEAR_BELOW = "\033[J";
    private static final String CLEAR_ROW = "\033[2K";
    private static final String REVERSE_VIDEO = "\033[7m";
    private static final String RESET_STYLE = "\033[0m";

    /**
     * The columns of a bar that hold no text: a space before each of its two texts, and the last column. Writing to the
     * last column would make some terminals scroll.
     */
    private static final int BAR_MARGINS = 3;

    // The terminal counts its rows from 1.
    private static final int TOP_BAR_ROW = 1;
    private static final int FIRST_PAGE_ROW = 2;

    /** The size to assume if the terminal does not know its own. */
    private static final Tty.Size DEFAULT_SIZE = new Tty.Size(24, 80);

    private final TerminalStream out;
    private final ShutdownHook onExit = ShutdownHook.of(this::restoreNormalScreen);

    private Tty.Size size;
    private String topText = "";
    private String bottomText = "";
    private Page page = _ -> {};

    /** What is printed on the normal screen at the end. */
    private Page finalPage = _ -> {};

    /** The whole page, laid out for the current width. */
    private List<Row> rows = List.of();

    /** The index in {@link #rows} of the first visible row. */
    private int offset;

    private boolean isClosed;

    /** A text that prints itself to fit the width of a stream. It is printed again whenever the window is resized. */
    public interface Page {
        void print(TerminalStream out);

        /** Returns a page that consists of this page followed by the next. */
        default Page then(Page next) {
            return out -> {
                print(out);
                next.print(out);
            };
        }
    }

    /**
     * One row of the window. A long line of the page takes several.
     *
     * @param continuesLine whether the row continues the line of the row above. The terminal's own wrapping then moves
     *     the cursor to this row, so that a user who copies the line gets no line break in it
     */
    private record Row(String text, boolean continuesLine) {}

    /** Switches the terminal to the alternate screen, until {@link #close} or the end of the process. */
    public Screen(TerminalStream out, Keys keys) {
        this.out = out;
        write(ENTER_ALTERNATE_SCREEN);
        resize();
        keys.onResize(this::resize);
        keys.aroundSuspension(this::showNormalScreenDuring);
    }

    public synchronized void setBars(String topLine, String bottomLine) {
        topText = topLine;
        bottomText = bottomLine;
        write(renderBars());
    }

    /** Whether a text fits into a bar if it is the only one. */
    public synchronized boolean fitsInBar(String line) {
        return Printable.width(line) <= size.columns() - BAR_MARGINS;
    }

    /**
     * Replaces the page. The scroll position stays if the rows above it are the same in the new page. Otherwise the new
     * page is shown from its top.
     */
    public synchronized void show(Page newPage) {
        List<Row> oldRows = rows;
        page = newPage;
        rows = layOut();
        if (rows.equals(oldRows)) {
            return;
        }
        boolean hasSameBeginning = offset < rows.size() && rows.subList(0, offset).equals(oldRows.subList(0, offset));
        drawFrom(hasSameBeginning ? offset : 0);
    }

    /** Sets the text that stays in the terminal after the screen is closed, or after the process has ended. */
    public synchronized void setFinalPage(Page text) {
        finalPage = text;
    }

    /** Scrolls as the key asks. Returns false if it is not a key for scrolling. */
    public synchronized boolean scroll(char key) {
        int pageDistance = Math.max(1, pageHeight() - 1); // one row stays visible
        int distance =
                switch (key) {
                    case Keys.UP -> -1;
                    case Keys.DOWN -> 1;
                    case Keys.PAGE_UP -> -pageDistance;
                    case Keys.PAGE_DOWN, ' ' -> pageDistance;
                    case Keys.HOME -> -rows.size();
                    case Keys.END -> rows.size();
                    default -> 0;
                };
        if (distance == 0) {
            return false;
        }
        drawFrom(offset + distance);
        return true;
    }

    public synchronized void scrollToTop() {
        drawFrom(0);
    }

    public synchronized boolean isAtTop() {
        return offset == 0;
    }

    private int pageHeight() {
        return Math.max(1, size.rows() - STATUS_BAR_ROWS);
    }

    private synchronized void resize() {
        size = Tty.currentSize().filter(window -> window.rows() > 0).orElse(DEFAULT_SIZE);
        rows = layOut();
        drawFrom(offset);
    }

    /** Splits the page into rows of the window's width. */
    private List<Row> layOut() {
        List<Row> result = new ArrayList<>();
        for (String line : linesOf(page)) {
            List<AttributedString> parts = AttributedString.fromAnsi(line).columnSplitLength(size.columns());
            for (int i = 0; i < parts.size(); i++) {
                boolean continuesLine = i > 0;
                result.add(new Row(parts.get(i).toAnsi(), continuesLine));
            }
        }
        return result;
    }

    /** Returns the lines that a page prints. They keep their colours, but no code that could move the cursor. */
    private List<String> linesOf(Page text) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        text.print(out.redirectedTo(buffer).withWindowSize(size));
        String printed = buffer.toString(StandardCharsets.UTF_8).stripTrailing();
        return printed.lines()
                .dropWhile(String::isBlank)
                .map(line -> Printable.withColours(line.replace("\t", "    ")))
                .toList();
    }

    /** Redraws the screen with this row at the top, or as near to that as the length of the page allows. */
    private void drawFrom(int firstRow) {
        int maxOffset = Math.max(0, rows.size() - pageHeight());
        offset = Math.clamp(firstRow, 0, maxOffset);

        StringBuilder frame = new StringBuilder(GO_TO_ROW.formatted(FIRST_PAGE_ROW) + CLEAR_BELOW);
        for (int i = 0; i < pageHeight() && offset + i < rows.size(); i++) {
            Row row = rows.get(offset + i);
            if (!row.continuesLine) {
                frame.append(GO_TO_ROW.formatted(FIRST_PAGE_ROW + i));
            }
            frame.append(row.text);
        }
        write(frame + renderBars());
    }

    private String renderBars() {
        String top = GO_TO_ROW.formatted(TOP_BAR_ROW) + renderBar(topText, "");
        String bottom = GO_TO_ROW.formatted(size.rows()) + renderBar(bottomText, describeScrollPosition());
        return top + bottom;
    }

    /** Returns the codes that draw a bar in the cursor's row. The left text is shortened if both do not fit. */
    private String renderBar(String left, String right) {
        int leftWidth = Math.max(1, size.columns() - right.length() - BAR_MARGINS);
        String fittedLeft = Printable.fitted(Printable.text(left), leftWidth);
        String padding = " ".repeat(leftWidth - Printable.width(fittedLeft));
        String line = Printable.fitted(" " + fittedLeft + padding + " " + right, size.columns());
        return CLEAR_ROW + REVERSE_VIDEO + line + RESET_STYLE;
    }

    /** Returns how many rows are above and below the window, as in {@code ↑ 5  ↓ 18 more lines}. */
    private String describeScrollPosition() {
        int rowsBelow = rows.size() - offset - pageHeight();
        if (rowsBelow > 0) {
            String above = offset > 0 ? "↑ " + offset + "  " : "";
            return above + "↓ " + Nouns.count(rowsBelow, "more line");
        }
        return offset > 0 ? "↑ " + Nouns.count(offset, "more line") : "";
    }

    private void write(String codes) {
        if (!isClosed) {
            out.writeBytes(codes.getBytes(StandardCharsets.UTF_8));
            out.flush();
        }
    }

    /** Shows the normal screen while the process is suspended, as by Ctrl-Z. */
    private synchronized void showNormalScreenDuring(Runnable suspension) {
        write(LEAVE_ALTERNATE_SCREEN);
        suspension.run();
        write(ENTER_ALTERNATE_SCREEN);
        resize();
    }

    /** Returns to the normal screen, and prints the final page there. Further calls do nothing. */
    private synchronized void restoreNormalScreen() {
        if (!isClosed) {
            write(LEAVE_ALTERNATE_SCREEN);
            isClosed = true;
            linesOf(finalPage).forEach(out::println);
        }
    }

    @Override
    public void close() {
        restoreNormalScreen();
        onExit.close();
    }
}
