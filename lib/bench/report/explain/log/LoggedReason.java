package bench.report.explain.log;

import module java.base;
import bench.check.Phrases;
import bench.run.log.LogReader;

/**
 * Finds the reason for a node's exit in the last lines of its log, for a node that has printed no exception.
 *
 * <p>The bench puts a time before each line of a log, as in {@code 0.007 s  Error: boom}.
 */
final class LoggedReason {

    /** Matches a logged error that is no exception, such as {@code Error: boom} when Rust's main returns an error. */
    private static final Pattern ERROR_LINE = Pattern.compile("\\S+ s {2}(?<error>(?i:error|fatal): .*)");

    /** Matches the bench's time before a line, and that of Go's logger, such as {@code 2024/01/31 12:00:00}. */
    private static final Pattern TIMESTAMPS = Pattern.compile("^\\S+ s {2}(?:[\\d/]{10} [\\d:.]+ )?");

    private LoggedReason() {}

    /** Returns the last line that begins with "error:" or "fatal:", without its time. */
    static Optional<String> lastError(List<String> log) {
        for (String line : log.reversed()) {
            Matcher matcher = ERROR_LINE.matcher(line);
            if (matcher.matches()) {
                return Optional.of(Phrases.plain(matcher.group("error")));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the last line of the log, unless it is empty, indented, or only the copy of a message. It may be the
     * reason for an exit: what Go's {@code log.Fatal} or a shell prints before it exits looks like any other line.
     */
    static Optional<String> lastLine(List<String> log) {
        if (log.isEmpty()) {
            return Optional.empty();
        }
        String line = TIMESTAMPS.matcher(log.getLast()).replaceFirst("");
        boolean mayBeReason = line.matches("\\S.*") && !LogReader.COPIED_MESSAGE.matcher(line).lookingAt();
        return mayBeReason ? Optional.of(Phrases.plain(line)) : Optional.empty();
    }
}
