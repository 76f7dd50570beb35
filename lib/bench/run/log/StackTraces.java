package bench.run.log;

import module java.base;

/** Collects the stack trace of an exception from the log of one node. Python prints it first, other languages last. */
final class StackTraces {

    /** Enough to get past the frames of a library. */
    private static final int MAX_LINES = 40;

    private final Deque<String> recent = new ArrayDeque<>();
    private Consumer<String> collector = _ -> {};
    private int linesToCollect;

    /** Takes a line of the log that begins no exception. */
    void next(String line) {
        if (linesToCollect > 0) {
            linesToCollect--;
            if (isIndented(line)) {
                collector.accept(line);
            }
        }
        recent.addLast(line);
        if (recent.size() > MAX_LINES) {
            recent.removeFirst();
        }
    }

    /** Takes the line at which an exception was recognized, and passes on the lines of its trace, now or later. */
    void collect(String exception, String line, Consumer<String> trace) {
        List<String> before = List.copyOf(recent);
        int traceback = before.lastIndexOf(LoggedExceptions.PYTHON);
        if (traceback >= 0) {
            before.subList(Math.max(0, traceback - 1), before.size()).forEach(trace); // with the name of the thread
        } else {
            List.of(exception, line).forEach(trace);
        }
        recent.clear();
        collector = trace;
        linesToCollect = traceback >= 0 ? 0 : MAX_LINES;
    }

    private static boolean isIndented(String line) {
        return !line.isEmpty() && Character.isWhitespace(line.charAt(0));
    }
}
