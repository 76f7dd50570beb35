package bench.base.term;

import module java.base;

/** Reads and changes the settings of the terminal that is this process's stdin. */
public final class Stty {

    private static final long SECOND_NANOS = 1_000_000_000;

    private static Optional<Size> size;
    private static long askedNanos;

    private Stty() {
    }

    record Size(int rows, int columns) { }

    /** The terminal's size. It is asked for again after a second, because the window may have been resized. */
    static synchronized Optional<Size> size() {
        if (size == null || System.nanoTime() - askedNanos > SECOND_NANOS) {
            size = Optional.of(run("size </dev/tty")) // a worker's stdin is a pipe
                    .filter(answer -> answer.matches("\\d{1,6} [1-9]\\d{0,5}")).map(answer -> answer.split(" "))
                    .map(numbers -> new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
            askedNanos = System.nanoTime();
        }
        return size;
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
