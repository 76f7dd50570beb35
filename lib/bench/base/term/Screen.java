package bench.base.term;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import org.jline.utils.AttributedString;

/**
 * The terminal's alternate screen: a fixed line at the top, one at the bottom, and a page that scrolls between them.
 * It leaves the mouse alone, and draws the page only when that changes, so that text can be selected.
 */
public final class Screen implements AutoCloseable {

    /** The rows that the page does not get. */
    public static final int BARS = 2;

    // Both also hide or show the cursor.
    private static final String ENTER = "\033[?1049h\033[?25l";
    private static final String LEAVE = "\033[?25h\033[?1049l";
    private static final String GO_TO_ROW = "\033[%d;1H";
    private static final String CLEAR_BELOW = "\033[J";
    private static final int BAR_MARGINS = 3;
    private static final Tty.Size USUAL_SIZE = new Tty.Size(24, 80);

    private final TerminalStream out;
    private final Keys keys;
    private final ShutdownHook onExit = ShutdownHook.of(this::leaveForGood);

    private Tty.Size size;
    private String top = "";
    private String bottom = "";
    private Page page = _ -> {};
    private Page remains = _ -> {};
    private List<Row> rows = List.of();
    private int offset;
    private boolean isClosed;

    /** Prints a text for the width of a stream. It does so again after a resize. */
    public interface Page {
        void print(TerminalStream out);

        default Page then(Page next) {
            return out -> {
                print(out);
                next.print(out);
            };
        }
    }

    /** @param continuesLine if so, the terminal's own wrapping leads to it, and a copy has no line break before it */
    private record Row(String text, boolean continuesLine) {}

    public Screen(TerminalStream out, Keys keys) {
        this.out = out;
        this.keys = keys;
        write(ENTER);
        resize();
        keys.onResize(this::resize);
        keys.aroundSuspension(this::leaveFor);
    }

    public synchronized void setBars(String topLine, String bottomLine) {
        top = topLine;
        bottom = bottomLine;
        write(bars());
    }

    public synchronized boolean fitsInBar(String line) {
        return Printable.width(line) <= size.columns() - BAR_MARGINS;
    }

    /** Shows a page from its top. If it begins as the last one did, the reader keeps their place. */
    public synchronized void show(Page next) {
        List<Row> before = rows;
        page = next;
        rows = layOut();
        if (!rows.equals(before)) {
            scrollTo(offset < rows.size() && rows.subList(0, offset).equals(before.subList(0, offset)) ? offset : 0);
        }
    }

    /** Sets what stays in the terminal when the screen is closed, or the process ends. */
    public synchronized void leaveBehind(Page last) {
        remains = last;
    }

    /** Returns false if the key does not scroll. */
    public synchronized boolean scroll(char key) {
        int distance =
                switch (key) {
                    case Keys.UP -> -1;
                    case Keys.DOWN -> 1;
                    case Keys.PAGE_UP -> -Math.max(1, height() - 1);
                    case Keys.PAGE_DOWN, ' ' -> Math.max(1, height() - 1);
                    case Keys.HOME -> -rows.size();
                    case Keys.END -> rows.size();
                    default -> 0;
                };
        if (distance != 0) {
            scrollTo(offset + distance);
        }
        return distance != 0;
    }

    /** Scrolls to the row that a function chooses, given the plain text of all rows and how many of them are shown. */
    public synchronized void scrollTo(ToIntBiFunction<List<String>, Integer> choice) {
        scrollTo(choice.applyAsInt(rows.stream().map(row -> AttributedString.stripAnsi(row.text)).toList(), height()));
    }

    public synchronized boolean isAtTop() {
        return offset == 0;
    }

    public synchronized Tty.Size size() {
        return size;
    }

    private int height() {
        return Math.max(1, size.rows() - BARS);
    }

    private synchronized void resize() {
        size = keys.windowSize().orElse(USUAL_SIZE);
        rows = layOut();
        scrollTo(offset);
    }

    private List<Row> layOut() {
        List<Row> all = new ArrayList<>();
        for (String line : linesOf(page)) {
            List<AttributedString> parts = AttributedString.fromAnsi(line).columnSplitLength(size.columns());
            IntStream.range(0, parts.size()).forEach(i -> all.add(new Row(parts.get(i).toAnsi(), i > 0)));
        }
        return all;
    }

    /** Whatever a page prints, it cannot move the cursor. */
    private List<String> linesOf(Page text) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        text.print(out.redirectedTo(printed).in(size));
        return printed.toString(StandardCharsets.UTF_8)
                .stripTrailing()
                .lines()
                .dropWhile(String::isBlank)
                .map(line -> Printable.withColours(line.replace("\t", "    ")))
                .toList();
    }

    private void scrollTo(int row) {
        offset = Math.clamp(row, 0, Math.max(0, rows.size() - height()));
        StringBuilder frame = new StringBuilder(GO_TO_ROW.formatted(2) + CLEAR_BELOW);
        for (int i = 0; i < height() && offset + i < rows.size(); i++) {
            Row next = rows.get(offset + i);
            frame.append(next.continuesLine ? "" : GO_TO_ROW.formatted(2 + i)).append(next.text);
        }
        write(frame + bars());
    }

    private String bars() {
        int below = rows.size() - offset - height();
        String position = below > 0 ? "↓ " + Nouns.count(below, "more line") : offset > 0 ? "↑ end" : "";
        return bar(1, top, "") + bar(size.rows(), bottom, position);
    }

    /** It stays out of the last column, where some terminals would scroll. */
    private String bar(int row, String left, String right) {
        int room = Math.max(1, size.columns() - right.length() - BAR_MARGINS);
        String text = Printable.fitted(Printable.text(left), room);
        String line = " " + text + " ".repeat(room - Printable.width(text)) + " " + right;
        return GO_TO_ROW.formatted(row) + "\033[2K\033[7m" + Printable.fitted(line, size.columns()) + "\033[0m";
    }

    private void write(String codes) {
        if (!isClosed) {
            out.writeBytes(codes.getBytes(StandardCharsets.UTF_8));
            out.flush();
        }
    }

    private synchronized void leaveFor(Runnable suspension) {
        write(LEAVE);
        suspension.run();
        write(ENTER);
        resize();
    }

    private synchronized void leaveForGood() {
        if (!isClosed) {
            write(LEAVE);
            isClosed = true;
            linesOf(remains).forEach(out::println);
        }
    }

    @Override
    public void close() {
        leaveForGood();
        onExit.close();
    }
}
