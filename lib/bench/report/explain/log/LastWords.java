package bench.report.explain.log;

import module java.base;
import bench.finding.Frame;
import bench.run.log.SourceLocation;

/**
 * Chooses the few lines of a node's log that say why the node ended.
 *
 * <p>The last lines are not enough. Most languages print the reason first, and then a stack trace that can be far
 * longer than a screen. So this class recognizes the stack traces of many languages, leaves out frames of libraries,
 * and begins at the reason.
 */
public final class LastWords {

    /** How many lines are shown, so that the rest of the explanation stays on the screen. */
    private static final int MAX_LINES = 12;

    /** How much of a log's end is read: 256 KiB, enough for the 1,024 frames that Java prints at most. */
    private static final int MAX_BYTES = 1 << 18;

    /** Stands for lines that are left out. */
    private static final String GAP = "⋮";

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

    private LastWords() {}

    /** Returns a pattern for a line of a log whose text, after the time, is one of these regular expressions. */
    private static Pattern lineOf(String... alternatives) {
        return Pattern.compile(TIME + "(?:" + String.join("|", alternatives) + ")");
    }

    private static Pattern lineBeginningWith(String... alternatives) {
        return lineOf("(?:" + String.join("|", alternatives) + ").*");
    }

    /** Returns the end of a log file, which may be too large to be read as a whole. */
    public static String end(Path log) {
        try (SeekableByteChannel file = Files.newByteChannel(log)) {
            file.position(Math.max(0, file.size() - MAX_BYTES));
            return new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // the node has logged nothing
        }
    }

    /**
     * Returns the lines to show. These are the last lines of the log, unless the reason for the node's end is further
     * up. Then they begin at the reason.
     */
    public static List<String> of(String log) {
        List<String> lines = withoutUnhelpfulFrames(log);
        int first = firstLineToShow(lines);
        return lines.subList(first, Math.min(first + MAX_LINES, lines.size()));
    }

    private static List<String> withoutUnhelpfulFrames(String log) {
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

    /** Returns the index of the first panic or of the line above the last trace, unless the last lines include it. */
    private static int firstLineToShow(List<String> lines) {
        int tailStart = Math.max(0, lines.size() - MAX_LINES);
        for (int i = 0; i < tailStart; i++) {
            if (PANIC.matcher(lines.get(i)).matches()) {
                return i;
            }
        }
        return Math.min(tailStart, lineAboveTrace(lines).orElse(tailStart));
    }

    /**
     * Returns all frames of the stack trace with which a log ends, innermost first. After them come the frames in the
     * lines that {@link #of} shows.
     */
    public static List<Frame> stack(String log) {
        List<String> lines = log.lines().toList();
        List<String> lastTrace = lines.subList(startOfLastTrace(lines), lines.size());
        return Stream.concat(framesIn(lastTrace).stream(), framesIn(of(log)).stream()).toList();
    }

    /**
     * Returns the index at which the last stack trace begins. In most languages that is the line with the reason.
     * Python prints the reason below its trace, which then begins at the heading "Traceback".
     */
    private static int startOfLastTrace(List<String> lines) {
        int reason = lastReason(lines);
        int heading = lineAboveTrace(lines.subList(0, reason)).orElse(reason);
        boolean isPythonTrace = heading < reason && lines.get(heading).contains(SourceLocation.LAST_CALL_LAST);
        return isPythonTrace ? heading : reason;
    }

    /** Returns the index of the last panic, or else of the last line that does not belong to a stack trace. */
    private static int lastReason(List<String> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (PANIC.matcher(lines.get(i)).matches()) {
                return i;
            }
        }
        return lineAboveTrace(lines).orElse(0);
    }

    private static List<Frame> framesIn(List<String> lines) {
        return SourceLocation.stackIn(String.join("\n", lines));
    }

    /** Returns the lines of {@link #of}, followed by the line that names this frame if it is not among them. */
    public static List<String> withFrame(String log, Frame frame) {
        List<String> shown = new ArrayList<>(of(log));
        if (shown.stream().anyMatch(line -> namesFrame(line, frame))) {
            return shown;
        }
        List<String> lines = log.lines().toList();
        OptionalInt found = IntStream.range(1, lines.size()).filter(i -> namesFrame(lines.get(i), frame)).findFirst();
        if (found.isEmpty()) {
            return shown;
        }

        int frameIndex = found.getAsInt();
        String lineAbove = lines.get(frameIndex - 1);
        boolean skipsLines = !shown.isEmpty() && !shown.getLast().equals(lineAbove);
        if (skipsLines) {
            shown.add(GAP);
            if (frame.file().endsWith(".go")) {
                shown.add(lineAbove); // Go names the function on a line of its own
            }
        }
        shown.add(lines.get(frameIndex));
        return shown;
    }

    /** Whether a line points to a frame. Only the file's name is compared, because a log has other paths. */
    private static boolean namesFrame(String line, Frame frame) {
        String fileName = Path.of(frame.file()).getFileName().toString();
        SourceLocation location = new SourceLocation(fileName, frame.line());
        return line.contains(fileName) && SourceLocation.in(line).equals(Optional.of(location));
    }

    /**
     * Returns the index of the line above the stack trace with which these lines end, which usually has the reason.
     * Without such a trace, that is the last line. The result is empty if all lines belong to a trace.
     */
    private static OptionalInt lineAboveTrace(List<String> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (!TRACE_LINE.matcher(lines.get(i)).matches()) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }
}
