package bench.base.term;

import module java.base;

/** Reads and changes the settings of the terminal that is this process's stdin. */
public final class Stty {

    private static final long SECOND_NANOS = 1_000_000_000;

    private static OptionalInt columns;
    private static long askedNanos;

    private Stty() {
    }

    /** The terminal's width. It is asked for again after a second, because the window may have been resized. */
    static synchronized OptionalInt columns() {
        if (columns == null || System.nanoTime() - askedNanos > SECOND_NANOS) {
            String[] rowsAndColumns = run("size </dev/tty").split(" "); // a worker's stdin is a pipe
            columns = rowsAndColumns.length == 2 && rowsAndColumns[1].matches("[1-9]\\d{0,5}")
                    ? OptionalInt.of(Integer.parseInt(rowsAndColumns[1])) : OptionalInt.empty();
            askedNanos = System.nanoTime();
        }
        return columns;
    }

    /** What {@code stty} prints; empty if stdin is no terminal, or there is no {@code stty}. */
    public static String run(String arguments) {
        try {
            return new ProcessBuilder("sh", "-c", "stty " + arguments)
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start().inputReader().readAllAsString().strip();
        } catch (IOException e) {
            return "";
        }
    }
}
