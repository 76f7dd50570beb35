package bench.base.term;

import module java.base;

/** Asks {@code stty} for the size of the terminal. For a command that reads no keys, that is quicker than JLine. */
final class Stty implements Tty {

    private static final long SECOND_NANOS = 1_000_000_000;

    private Optional<Size> size;
    private long askedNanos;

    @Override
    public boolean prepareOutput() {
        return true;
    }

    /** The terminal's size. It is asked for again after a second, because the window may have been resized. */
    @Override
    public synchronized Optional<Size> size() {
        if (size == null || System.nanoTime() - askedNanos > SECOND_NANOS) {
            size =
                    Optional.of(askForSize())
                            .filter(answer -> answer.matches("\\d{1,6} [1-9]\\d{0,5}"))
                            .map(answer -> answer.split(" "))
                            .map(numbers -> new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
            askedNanos = System.nanoTime();
        }
        return size;
    }

    /** What {@code stty} prints; empty if there is no terminal, or no {@code stty}. */
    private static String askForSize() {
        try {
            return new ProcessBuilder("sh", "-c", "stty size </dev/tty") // stdin may be a pipe
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .inputReader()
                    .readAllAsString()
                    .strip();
        } catch (IOException e) {
            return "";
        }
    }
}
