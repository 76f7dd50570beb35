package bench.base.term;

import module java.base;
import bench.base.text.LineWrapper;

/**
 * A {@link PrintStream} that knows whether it leads to a terminal. Its methods colour text and wrap lines for a
 * terminal, and leave text unchanged for a pipe or a file.
 */
public final class TerminalStream extends PrintStream {

    /** The widest line that is comfortable to read. It is also the width to assume if the real one is unknown. */
    private static final int READABLE_COLUMNS = 100;

    /** Text is never wrapped to fewer columns, because many lines would then have only one word. */
    private static final int MIN_COLUMNS = 40;

    /** The height to assume if the real one is unknown. */
    private static final int DEFAULT_ROWS = 30;

    // ANSI style codes (SGR parameters).
    private static final String BOLD_GREEN = "1;32";
    private static final String BOLD_RED = "1;31";
    private static final String BOLD_YELLOW = "1;33";
    private static final String FAINT = "2";

    private final boolean isTerminal;
    private final boolean hasColours;

    /** Gives the current size of the window, or nothing if that is unknown. */
    private final Supplier<Optional<Tty.Size>> windowSize;

    /** When the command opened its first stream, by {@link System#nanoTime}. Derived streams inherit the value. */
    private final long openedNanos;

    private TerminalStream(
            OutputStream out,
            boolean isTerminal,
            boolean hasColours,
            Supplier<Optional<Tty.Size>> windowSize,
            long openedNanos) {
        super(out, /* autoFlush= */ true, StandardCharsets.UTF_8);
        this.isTerminal = isTerminal;
        this.hasColours = hasColours;
        this.windowSize = windowSize;
        this.openedNanos = openedNanos;
    }

    /**
     * Wraps a stream. A dumb terminal, such as Emacs's shell, counts as a pipe. The variable {@code NO_COLOR} turns
     * colours off; see no-color.org.
     */
    public static TerminalStream of(OutputStream out, boolean isTerminal, Map<String, String> environment) {
        boolean isSmartTerminal = isTerminal && !"dumb".equals(environment.get("TERM"));
        boolean hasColours = isSmartTerminal && environment.getOrDefault("NO_COLOR", "").isEmpty();
        Supplier<Optional<Tty.Size>> windowSize = () -> isSmartTerminal ? Tty.recentSize() : Optional.empty();
        return new TerminalStream(out, isSmartTerminal, hasColours, windowSize, System.nanoTime());
    }

    /** Returns a stream that formats like this one, but writes elsewhere, such as into a buffer. */
    public TerminalStream redirectedTo(OutputStream target) {
        return new TerminalStream(target, isTerminal, hasColours, windowSize, openedNanos);
    }

    /** Returns a stream that writes to this one, but formats for a window of the given size. */
    public TerminalStream withWindowSize(Tty.Size size) {
        return new TerminalStream(this, isTerminal, hasColours, () -> Optional.of(size), openedNanos);
    }

    /** Whether the output goes to a terminal that obeys escape codes, so that a line can be overwritten. */
    public boolean isTerminal() {
        return isTerminal;
    }

    /** Returns the width of the window, or a default if there is none. It is never below {@value #MIN_COLUMNS}. */
    public int columns() {
        return Math.max(MIN_COLUMNS, windowSize.get().map(Tty.Size::columns).orElse(READABLE_COLUMNS));
    }

    /** Returns the height of the window, or a default if there is none. */
    public int rows() {
        return windowSize.get().map(Tty.Size::rows).filter(rows -> rows > 0).orElse(DEFAULT_ROWS);
    }

    /**
     * Prints the text. A terminal breaks a long line wherever its row ends, so this method pads the text with spaces to
     * make each row end between two words.
     */
    @Override
    public void print(String text) {
        super.print(padded(String.valueOf(text)));
    }

    /** Formats the text, and then prints it in one piece, so that {@link #print(String)} can measure its lines. */
    @Override
    public PrintStream format(String format, Object... arguments) {
        print(format.formatted(arguments));
        return this;
    }

    private String padded(String text) {
        if (!mayNeedWrapping(text)) {
            return text;
        }
        return windowSize.get().map(size -> LineWrapper.pad(text, size.columns())).orElse(text);
    }

    private boolean mayNeedWrapping(String text) {
        return isTerminal && text.length() > MIN_COLUMNS;
    }

    /** Returns a progress line with the seconds since the command began, such as {@code 12 s building}. */
    public String withElapsedSeconds(String activity) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - openedNanos);
        return "%4d s  %s".formatted(seconds, activity);
    }

    public String good(String text) {
        return styled(BOLD_GREEN, text);
    }

    public String bad(String text) {
        return styled(BOLD_RED, text);
    }

    public String doubtful(String text) {
        return styled(BOLD_YELLOW, text);
    }

    public String dim(String text) {
        return styled(FAINT, text);
    }

    private String styled(String style, String text) {
        return hasColours ? "\033[" + style + "m" + text + "\033[0m" : text;
    }

    /** Returns the text wrapped to the terminal's width, with continuation lines indented by this many spaces. */
    public String fitted(String text, int indent) {
        if (!mayNeedWrapping(text)) {
            return text;
        }
        return LineWrapper.wrap(text, indent, Math.min(columns(), READABLE_COLUMNS));
    }

    /** Like {@link #fitted}, but first joins lines that break inside a sentence. A break after a sentence stays. */
    public String wrappedParagraph(String text, int indent) {
        if (!isTerminal) {
            return text;
        }
        String joined = text.replaceAll("(?<![.!?:])\n\\s*", " ");
        return fitted(joined, indent);
    }

    /** Fits a text that was written for a wider window, such as a help page, to the terminal's width. */
    public String reflowed(String text) {
        return isTerminal ? LineWrapper.reflow(text, columns()) : text;
    }
}
