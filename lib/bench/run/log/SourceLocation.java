package bench.run.log;

import module java.base;
import bench.finding.Frame;

/** The line of a program that failed, as the usual languages name it below an exception. */
public record SourceLocation(String file, int line) {

    /** Such as {@code at app//org.example.Main.run(}. */
    private static final String JVM_METHOD = "\\bat (?:[^\\s(]*/)?(?<class>[^\\s(/]+)\\.[^\\s(.]+\\(";

    /** Such as {@code File "a.py", line 7}, {@code (a.java:7)}, {@code a.js:7:12}, {@code a.cs:line 7}. */
    private static final Pattern PLACE =
            Pattern.compile(
                    "(?:"
                            + JVM_METHOD
                            + ")?"
                            + "(?<file>[^\\s\"'():]+\\.(?:java|kt|scala|clj|py|m?js|cjs|ts|go|rs|rb"
                            + "|cc?|cpp|cs|fs|php|pl|pm|lua|exs?|erl|ml|hs|swift|zig|nim|cr|jl|rkt|scm|dart|tcl|sh))"
                            + "(?:\", line |:line |:| line | on line )(?<line>\\d+)");

    /** Where libraries and the languages themselves are, and the helper. */
    private static final Pattern OF_OTHERS =
            Pattern.compile(
                    "(?:/usr/(?:local/)?(?:lib|share|go)|/go/(?:src|pkg)/"
                            + "|/lib/python\\d|/site-packages/|node_modules|/rustc/|/\\.cargo/"
                            + "|^(?:Maelstrom|Thread|Method)\\.java$).*");

    /** What Python says above a stack trace, whose innermost frame comes last. */
    public static final String LAST_CALL_LAST = "most recent call last";

    /** The place in the program's own code that was reached last; empty if the log names none. */
    public static Optional<SourceLocation> in(String log) {
        return stackIn(log).stream()
                .findFirst()
                .map(frame ->
                        new SourceLocation(frame.file().substring(frame.file().lastIndexOf('/') + 1), frame.line()));
    }

    /** All such places, innermost first. */
    public static List<Frame> stackIn(String log) {
        List<Frame> frames =
                PLACE.matcher(log)
                        .results()
                        .filter(place ->
                                !OF_OTHERS.matcher(place.group("file")).find() && place.group("line").length() < 7)
                        .map(place ->
                                new Frame(
                                        Frame.fileOf(Objects.toString(place.group("class"), ""), place.group("file")),
                                        Integer.parseInt(place.group("line"))))
                        .toList();
        return log.contains(LAST_CALL_LAST) ? frames.reversed() : frames;
    }
}
