package bench.base.term;

import module java.base;

/**
 * The terminal on Linux and macOS. It gets the window's size from the program {@code stty}, because opening
 * JLine's terminal takes 0.4 s more processor time without a start-up archive, and most commands read no keys.
 */
final class Stty implements Tty {

    /** How long a size is reused: one second. After that, the window may have been resized. */
    private static final long CACHE_NANOS = 1_000_000_000;

    /** Matches the output of {@code stty size}, such as {@code 24 80}. A width of 0 means that the size is unknown. */
    private static final String SIZE_REGEX = "\\d{1,6} [1-9]\\d{0,5}";

    private boolean hasMeasured;
    private long measuredAtNanos;
    private Optional<Size> cachedSize = Optional.empty();

    @Override
    public boolean prepareOutput() {
        return true; // these terminals need no preparation
    }

    @Override
    public synchronized Optional<Size> size() {
        if (!hasMeasured || System.nanoTime() - measuredAtNanos > CACHE_NANOS) {
            cachedSize = parseSize(runStty());
            measuredAtNanos = System.nanoTime();
            hasMeasured = true;
        }
        return cachedSize;
    }

    private static Optional<Size> parseSize(String output) {
        if (!output.matches(SIZE_REGEX)) {
            return Optional.empty();
        }
        String[] rowsAndColumns = output.split(" ");
        return Optional.of(new Size(Integer.parseInt(rowsAndColumns[0]), Integer.parseInt(rowsAndColumns[1])));
    }

    /** Returns the output of {@code stty size}, or "" if there is no terminal or no {@code stty}. */
    private static String runStty() {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "stty size </dev/tty"); // stdin may be a pipe
        try {
            Process stty = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            return stty.inputReader().readAllAsString().strip();
        } catch (IOException e) {
            return "";
        }
    }
}
