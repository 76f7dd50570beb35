package bench.run.log;

import module java.base;

/**
 * Collects the lines of each stack trace from the log of one node. Python prints the frames before the exception, so
 * this class keeps the most recent lines. Other languages print the frames after the exception, so it also passes on
 * the indented lines that follow an exception.
 */
final class StackTraces {

    /** How far before or after an exception its frames are looked for. Enough to get past the frames of a library. */
    private static final int MAX_LINES = 40;

    /** The last lines since the previous exception. */
    private final Deque<String> recentLines = new ArrayDeque<>();

    /** Gets the frames that follow the last exception. */
    private Consumer<String> openTrace = _ -> {};

    /** How many more lines may belong to {@link #openTrace}. */
    private int remainingLines;

    /** Takes a line of the log at which no exception was recognized. */
    void noteOrdinaryLine(String line) {
        if (remainingLines > 0) {
            remainingLines--;
            if (LoggedExceptions.isIndented(line)) {
                openTrace.accept(line);
            }
        }
        recentLines.addLast(line);
        if (recentLines.size() > MAX_LINES) {
            recentLines.removeFirst();
        }
    }

    /**
     * Takes a line of the log at which an exception was recognized.
     *
     * @param exception the text of the exception, which may come from an earlier line
     * @param trace gets the lines of the stack trace, now or during later calls of {@link #noteOrdinaryLine}
     */
    void beginTrace(String exception, String line, Consumer<String> trace) {
        List<String> earlierLines = List.copyOf(recentLines);
        recentLines.clear();
        openTrace = trace;

        int tracebackStart = earlierLines.lastIndexOf(LoggedExceptions.PYTHON_TRACEBACK);
        if (tracebackStart >= 0) {
            int start = Math.max(0, tracebackStart - 1); // the line before a traceback may name the thread
            earlierLines.subList(start, earlierLines.size()).forEach(trace);
            remainingLines = 0;
        } else {
            trace.accept(exception);
            trace.accept(line);
            remainingLines = MAX_LINES;
        }
    }
}
