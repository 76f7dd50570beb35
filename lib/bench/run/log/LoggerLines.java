package bench.run.log;

import module java.base;
import bench.base.text.Printable;

/**
 * Recognizes the lines of logging libraries by their header, which has a level such as WARN.
 *
 * <p>Libraries log what they expect and handle, such as {@code [main] WARN Peer - retrying after java.io.IOException}.
 * Whatever such a line mentions, it reports an exception only if a stack trace follows.
 */
final class LoggerLines {

    /** Matches a log level. FATAL and PANIC are left out, because a program does not go on after them. */
    private static final String LEVEL = "(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE)";

    /** A date or a time, and a few further words, such as the names of a thread and a logger. */
    private static final String TIME_AND_NAMES = "\\[?\\d+[-/:.]\\d\\S*\\s+(?:\\S+\\s+){0,6}?";

    /** A thread's name in brackets, which may follow the milliseconds since the start. */
    private static final String THREAD = "(?:\\d+ +)?\\[.{0,80}?] +";

    /**
     * Matches the start of a line. A plain {@code ERROR: …} does not match, because that is how a program prints an
     * exception that it has caught.
     */
    private static final Pattern HEADER =
            Pattern.compile(
                    String.join(
                            "|",
                            TIME_AND_NAMES + "\\[?" + LEVEL + "\\b", // logback, log4j, hclog, zap, slog
                            THREAD + LEVEL + "\\b", // slf4j-simple
                            "\\[" + LEVEL + " *]",
                            LEVEL + " +(?:\\S+ )?- ", // slf4j-simple and log4j, without a thread
                            "(?:TRACE|DEBUG|INFO|WARN|WARNING) ", // only a level, below ERROR
                            LEVEL + ":\\S+:", // Python's logging
                            "(?:FINE|FINER|FINEST|CONFIG|INFO|WARN|WARNING|SEVERE): ", // java.util.logging
                            "\\p{L}{3} \\d\\d, \\d{4} \\d+:\\d\\d", // its first line, with the time and the method
                            "(?:\\w+=\\S+ )?level=(?i:" + LEVEL + ")\\b", // logfmt
                            "\\{.{0,200}?\"level\": ?\"(?i:" + LEVEL + ")\"")); // JSON

    private LoggerLines() {}

    /** Whether a line begins with the header of a logging library. */
    static boolean hasHeader(String line) {
        return HEADER.matcher(Printable.colourless(line)).lookingAt();
    }
}
