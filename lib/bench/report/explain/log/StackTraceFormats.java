package bench.report.explain.log;

import module java.base;
import bench.run.log.SourceLocation;

/** Recognizes the stack traces of many languages in the lines of a node's log, and the line that gives their reason. */
final class StackTraceFormats {

    /** The time that the bench puts before each line of a log, such as {@code 0.007 s} and two spaces. */
    private static final String TIME = "\\S+ s {2}";

    /**
     * Finds a stack frame that does not help the reader. Of Java's frames none does, because the helper has already
     * logged which line of the script failed.
     */
    private static final Pattern UNHELPFUL_FRAME =
            Pattern.compile(
                    "\tat " // Java
                            + "|\tfrom (?:<internal:|\\S+/lib/ruby/)" // Ruby's library
                            + "|    at (?:.*\\()?node:"); // Node.js's library

    /** Matches a frame in Python's own library, such as {@code File "/usr/lib/python3/json.py", line 7}. */
    private static final Pattern PYTHON_LIBRARY_FRAME =
            Pattern.compile(TIME + " {2}File \".*/python\\d[^\"]*\", line \\d+.*");

    /** Matches the source code that Python prints below a frame, indented more deeply. */
    private static final Pattern PYTHON_SOURCE = Pattern.compile(TIME + " {4}.*");

    /** Matches the line with the reason that some languages print above a stack trace. */
    private static final Pattern PANIC =
            lineBeginningWith(
                    "panic: ", // Go
                    "fatal error: ", // Go's runtime
                    "thread '.*'(?: .*)? panicked at ", // Rust
                    "thread \\d+ panic: ", // Zig
                    "Unhandled ", // C#, Lisp, Crystal
                    "\\S{1,99}@\\S{1,99}\\(\\d+\\): ", // D: object.Exception@node.d(7):
                    "\\S{0,99}lua[\\d.]*: \\S{1,999}:\\d+: "); // Lua: lua5.4: node.lua:7:

    /** Matches a line that belongs to a stack trace, in any language. */
    private static final Pattern TRACE_LINE =
            lineOf(
                    "\\s.*", // an indented line
                    "#\\d.*|\\[\\d+].*|\\d+: .*", // a numbered frame: #1, [1] or 1:
                    "(?:Called|Raised|Re-raised|in expression).*", // a frame in words
                    "(?:CallStack|(?i:stack ?trace|(?:stack )?backtrace)|Caused by:).*|Location:", // a heading
                    "(?:note: |Last message|State: |Run with |Node\\.js v).*", // a remark of the runtime
                    ""); // an empty line

    private StackTraceFormats() {}

    /** Returns a pattern for a line of a log whose text, after the time, is one of these regular expressions. */
    private static Pattern lineOf(String... alternatives) {
        return Pattern.compile(TIME + "(?:" + String.join("|", alternatives) + ")");
    }

    private static Pattern lineBeginningWith(String... alternatives) {
        return lineOf("(?:" + String.join("|", alternatives) + ").*");
    }

    /** Whether a line announces a panic or an unhandled exception, such as Go's {@code panic: boom}. */
    static boolean isPanic(String line) {
        return PANIC.matcher(line).matches();
    }

    /** Returns the lines of a log without Java's frames, and without frames in the libraries of other languages. */
    static List<String> withoutUnhelpfulFrames(String log) {
        List<String> kept = new ArrayList<>();
        boolean isInPythonLibrary = false;
        for (String line : log.lines().toList()) {
            if (UNHELPFUL_FRAME.matcher(line).find()) {
                continue;
            }
            boolean continuesLibraryFrame = isInPythonLibrary && PYTHON_SOURCE.matcher(line).matches();
            isInPythonLibrary = continuesLibraryFrame || PYTHON_LIBRARY_FRAME.matcher(line).matches();
            if (!isInPythonLibrary) {
                kept.add(line);
            }
        }
        return kept;
    }

    /**
     * Returns the index at which the last stack trace begins. In most languages that is the line with the reason.
     * Python prints the reason below its trace, which then begins at the heading "Traceback".
     */
    static int startOfLastTrace(List<String> lines) {
        int reason = lastReason(lines);
        int heading = lineAboveTrace(lines.subList(0, reason)).orElse(reason);
        boolean isPythonTrace = heading < reason && lines.get(heading).contains(SourceLocation.PYTHON_TRACE_MARKER);
        return isPythonTrace ? heading : reason;
    }

    /** Returns the index of the last panic, or else of the last line that does not belong to a stack trace. */
    private static int lastReason(List<String> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (isPanic(lines.get(i))) {
                return i;
            }
        }
        return lineAboveTrace(lines).orElse(0);
    }

    /**
     * Returns the index of the line above the stack trace with which these lines end, which usually has the reason.
     * Without such a trace, that is the last line. The result is empty if all lines belong to a trace.
     */
    static OptionalInt lineAboveTrace(List<String> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (!TRACE_LINE.matcher(lines.get(i)).matches()) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }
}
