package bench.base.term;

import module java.base;

/** A line on a terminal that shows progress. In a pipe it shows nothing. */
public class StatusLine {

    private static final long REFRESH_NANOS = 100_000_000;

    private final TerminalStream out;
    private long lastNanos;

    public StatusLine(TerminalStream out) {
        this.out = out;
    }

    /** Shows this, unless the line changed a moment ago. */
    public void show(Supplier<String> text) {
        long now = System.nanoTime();
        if (out.isTerminal() && now - lastNanos > REFRESH_NANOS) {
            lastNanos = now;
            out.print("\r" + text.get() + "\033[K");
            out.flush();
        }
    }

    /** The next text is shown however soon it comes. */
    public void clear() {
        lastNanos = 0;
        if (out.isTerminal()) {
            out.print("\r\033[K");
            out.flush();
        }
    }

    public static final class ProgressBar extends StatusLine {

        private static final int WIDTH = 30;

        private final long all;
        private final String things;
        private final long startNanos = System.nanoTime();

        /** @param things what is counted, such as {@code seeds} */
        public ProgressBar(TerminalStream out, long all, String things) {
            super(out);
            this.all = all;
            this.things = things;
        }

        public void update(long done, int failures) {
            show(() -> "%s %d of %d %s, %d failed, %.1f per second".formatted(bar(done), done, all, things,
                    failures, done * 1e9 / (System.nanoTime() - startNanos)));
        }

        private String bar(long done) {
            int full = (int) (WIDTH * done / all);
            return "[" + "#".repeat(full) + " ".repeat(WIDTH - full) + "]";
        }
    }
}
