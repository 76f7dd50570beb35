package bench.run.log;

import module java.base;
import bench.finding.Frame;

/**
 * A line of the user's program that a stack trace names. The static methods find such lines in a log, in the formats of
 * the usual languages.
 *
 * @param file the name of the source file, without its folder
 */
public record SourceLocation(String file, int line) {

    /** What Python prints above a stack trace. Unlike in other languages, the innermost frame then comes last. */
    public static final String PYTHON_TRACE_MARKER = "most recent call last";

    /** The start of a frame on the JVM, such as {@code at app//org.example.Main.run(}. */
    private static final String JVM_METHOD = "\\bat (?:[^\\s(]*/)?(?<class>[^\\s(/]+)\\.[^\\s(.]+\\(";

    private static final String EXTENSIONS =
            "java|kt|scala|clj|py|[mc]?js|[mc]?ts|go|rs|rb"
                    + "|cc?|cpp|cs|fs|php|pl|pm|lua|exs?|erl|ml|hs|swift|zig|nim|cr|jl|rkt|scm|dart|tcl|sh";

    private static final String FILE = "(?<file>[^\\s\"'():]+\\.(?:" + EXTENSIONS + "))";
    private static final String LINE = "(?:\", line |:line |:| line | on line )(?<line>\\d+)";

    /** A file and a line, as in {@code File "a.py", line 7}, {@code (a.java:7)} or {@code a.cs:line 7}. */
    private static final Pattern PLACE = Pattern.compile("(?:" + JVM_METHOD + ")?" + FILE + LINE);

    /** Finds the files that are not the user's: those of libraries, of the languages themselves, and of the helper. */
    private static final Pattern FOREIGN_FILE =
            Pattern.compile(
                    "(?:/usr/(?:local/)?(?:lib|share|go)|/go/(?:src|pkg)/"
                            + "|/lib/python\\d|/site-packages/|node_modules|/rustc/|/\\.cargo/"
                            + "|^(?:Maelstrom|Thread|Method)\\.java$).*");

    /**
     * Finds the frame of the helper's event loop, and the frames of its callers below it. Those include the script's
     * call of {@code Maelstrom.serve}, which has no part in what a handler or a timer does.
     */
    private static final Pattern EVENT_LOOP_AND_CALLERS =
            Pattern.compile("\\bat (?:[^\\s(]*/)?Maelstrom\\w*(?:\\$\\w+)?\\.loop\\(.*(?:\\R.*\\tat .*)*+");

    /** A longer number is no line number, and may not fit into an int. */
    private static final int MAX_LINE_DIGITS = 6;

    /** Returns the innermost line of the user's own code in a log; empty if the log names none. */
    public static Optional<SourceLocation> innermostIn(String log) {
        List<Frame> stack = stackIn(log);
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        Frame innermost = stack.getFirst();
        String fileName = innermost.file().substring(innermost.file().lastIndexOf('/') + 1);
        return Optional.of(new SourceLocation(fileName, innermost.line()));
    }

    /** Returns all lines of the user's own code that a log names, innermost first. */
    public static List<Frame> stackIn(String log) {
        String withoutEventLoop = EVENT_LOOP_AND_CALLERS.matcher(log).replaceAll("");
        List<Frame> frames =
                PLACE.matcher(withoutEventLoop)
                        .results()
                        .filter(SourceLocation::isUserCode)
                        .map(SourceLocation::toFrame)
                        .toList();
        return log.contains(PYTHON_TRACE_MARKER) ? frames.reversed() : frames;
    }

    private static boolean isUserCode(MatchResult place) {
        boolean isForeign = FOREIGN_FILE.matcher(place.group("file")).find();
        return !isForeign && place.group("line").length() <= MAX_LINE_DIGITS;
    }

    private static Frame toFrame(MatchResult place) {
        String className = Objects.requireNonNullElse(place.group("class"), "");
        return new Frame(Frame.fileOf(className, place.group("file")), Integer.parseInt(place.group("line")));
    }
}
