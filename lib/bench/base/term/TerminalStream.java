package bench.base.term;

import module java.base;
import bench.base.text.LineWrapper;

/** An output stream that knows whether it leads to a terminal, and only then colours text and wraps lines. */
public final class TerminalStream extends PrintStream {

    /** The widest line that is comfortable to read; also the width of a terminal that does not tell its own. */
    private static final int WIDEST = 100;

    /** With less, there would be one word a line. */
    private static final int NARROWEST = 40;

    private static final int USUAL_ROWS = 30;

    private final boolean isTerminal;
    private final boolean hasColours;
    private final Supplier<Optional<Tty.Size>> window;
    private final long openedNanos;

    private TerminalStream(
            OutputStream out,
            boolean isTerminal,
            boolean hasColours,
            Supplier<Optional<Tty.Size>> window,
            long openedNanos) {
        super(out, true, StandardCharsets.UTF_8);
        this.isTerminal = isTerminal;
        this.hasColours = hasColours;
        this.window = window;
        this.openedNanos = openedNanos;
    }

    /** A dumb terminal, such as Emacs's shell, counts as a pipe. {@code NO_COLOR} turns colours off (no-color.org). */
    public static TerminalStream of(OutputStream out, boolean isTerminal, Map<String, String> environment) {
        boolean isSmart = isTerminal && !"dumb".equals(environment.get("TERM"));
        return new TerminalStream(
                out,
                isSmart,
                isSmart && environment.getOrDefault("NO_COLOR", "").isEmpty(),
                () -> isSmart ? Tty.OF_PROCESS.size() : Optional.empty(),
                System.nanoTime());
    }

    /** A stream with the same formatting, for output that is filtered, held back or discarded. */
    public TerminalStream redirectedTo(OutputStream other) {
        return new TerminalStream(other, isTerminal, hasColours, window, openedNanos);
    }

    /** A stream whose output ends up in a window of this size, which another process has measured. */
    public TerminalStream in(Tty.Size size) {
        return new TerminalStream(this, isTerminal, hasColours, () -> Optional.of(size), openedNanos);
    }

    /** Whether it shows colours and can overwrite a line. */
    public boolean isTerminal() {
        return isTerminal;
    }

    /** The width of the window; that of a usual one if this is no terminal. */
    public int columns() {
        return Math.max(NARROWEST, window.get().map(Tty.Size::columns).orElse(WIDEST));
    }

    /** The height of the window; that of a usual one if this is no terminal. */
    public int rows() {
        return window.get().map(Tty.Size::rows).filter(rows -> rows > 0).orElse(USUAL_ROWS);
    }

    /** A terminal breaks a long line wherever its row ends, so this makes each row end between words. */
    @Override
    public void print(String text) {
        super.print(padded(String.valueOf(text)));
    }

    /** Prints the text in one piece, so that its lines can be measured. */
    @Override
    public PrintStream format(String format, Object... arguments) {
        print(format.formatted(arguments));
        return this;
    }

    private String padded(String text) {
        return isTerminal && text.length() > NARROWEST
                ? window.get().map(size -> LineWrapper.pad(text, size.columns())).orElse(text)
                : text;
    }

    /** A notice of progress. All of them count the seconds since the command has opened this stream. */
    public String timed(String activity) {
        return "%4d s  %s".formatted(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - openedNanos), activity);
    }

    public String good(String text) {
        return paint("1;32", text);
    }

    public String bad(String text) {
        return paint("1;31", text);
    }

    public String doubtful(String text) {
        return paint("1;33", text);
    }

    public String dim(String text) {
        return paint("2", text);
    }

    private String paint(String code, String text) {
        return hasColours ? "\033[" + code + "m" + text + "\033[0m" : text;
    }

    /** The text wrapped to the terminal's width, with continuation lines indented. A pipe gets whole lines. */
    public String fitted(String text, int indent) {
        return isTerminal && text.length() > NARROWEST
                ? LineWrapper.wrap(text, indent, Math.min(columns(), WIDEST))
                : text;
    }

    /** The same for a text that already has line breaks within its sentences. */
    public String paragraph(String text, int indent) {
        return isTerminal ? fitted(text.replaceAll("(?<![.!?:])\n\\s*", " "), indent) : text;
    }

    /** Fits a text that was written for a wider window. A pipe gets it as it is. */
    public String reflowed(String text) {
        return isTerminal ? LineWrapper.reflow(text, columns()) : text;
    }
}
