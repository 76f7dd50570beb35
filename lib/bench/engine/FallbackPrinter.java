package bench.engine;

import module java.base;

/** Prints the note about each {@link Fallback} once, however many runs a command has. */
public final class FallbackPrinter {

    private final Set<Fallback> printed = new LinkedHashSet<>();

    public synchronized void print(Fallback fallback, PrintStream out) {
        if (printed.add(fallback)) {
            out.println(fallback.text());
        }
    }

    /** The notes so far, for a command that has started this one and does not show its output. */
    public synchronized List<String> notes() {
        return printed.stream().map(Fallback::text).toList();
    }

    /** Lets the same notes be printed again, as when {@code --watch} starts over. */
    public synchronized void reset() {
        printed.clear();
    }
}
