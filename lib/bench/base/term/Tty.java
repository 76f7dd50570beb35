package bench.base.term;

import module java.base;
import bench.base.os.Platform;

/**
 * The window of this process's terminal.
 *
 * <p>Every command wraps its output to the window's width, but most read no keys. So the size comes from the program
 * {@code stty} or from {@link WindowsConsole}, and not from JLine. Opening JLine's terminal takes 0.15 to 0.25 s more
 * processor time, even with a start-up archive. Closing it sets the terminal's modes, which a job in the background
 * must not do.
 */
public final class Tty {

    /** How long a size is reused: one second. After that, the window may have been resized. */
    private static final long CACHE_NANOS = 1_000_000_000;

    /** Matches the output of {@code stty size}, such as {@code 24 80}. A width of 0 means that the size is unknown. */
    private static final Pattern STTY_SIZE = Pattern.compile("(?<rows>\\d{1,6}) (?<columns>[1-9]\\d{0,5})");

    private static long measuredAtNanos;

    /** Null until the size has been measured. */
    private static Optional<Size> cachedSize;

    /** The size of a window, in characters. */
    public record Size(int rows, int columns) {}

    private Tty() {}

    /** Prepares the terminal to show UTF-8. Returns false if it ignores ANSI escape codes. */
    public static boolean prepareOutput() {
        return !Platform.IS_WINDOWS || WindowsConsole.prepareOutput(); // other terminals need no preparation
    }

    /** Returns the size that the window had at most a second ago, like {@link #currentSize}. */
    static synchronized Optional<Size> recentSize() {
        boolean isOutdated = cachedSize == null || System.nanoTime() - measuredAtNanos > CACHE_NANOS;
        return isOutdated ? currentSize() : cachedSize;
    }

    /** Measures the window. Empty if there is no terminal, or if its size is unknown. */
    static synchronized Optional<Size> currentSize() {
        cachedSize = Platform.IS_WINDOWS ? WindowsConsole.size() : askStty();
        measuredAtNanos = System.nanoTime();
        return cachedSize;
    }

    /** Runs {@code stty} directly, because shutdown hooks print, too, and {@code Children} then starts no process. */
    private static Optional<Size> askStty() {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "stty size </dev/tty"); // stdin may be a pipe
        try {
            Process stty = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            Matcher size = STTY_SIZE.matcher(stty.inputReader().readAllAsString().strip());
            if (!size.matches()) {
                return Optional.empty();
            }
            return Optional.of(new Size(Integer.parseInt(size.group("rows")), Integer.parseInt(size.group("columns"))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
