package bench.run.log;

import module java.base;

/**
 * Finds what went wrong in the log of one node: exceptions, as the usual languages print them, and the reports of race
 * detectors and sanitizers. A node that lives on after it says only there what happened.
 */
public final class LoggedExceptions {

    static final String PYTHON = "Traceback (most recent call last):";

    /** What stands before each line of the exceptions in a Python group, which asyncio's TaskGroup raises. */
    private static final Pattern GROUP_MARGIN = Pattern.compile("^ {2,}\\| ");

    /** A place below the exception, as Java, JavaScript, C# and Tcl print it. */
    private static final Pattern PLACE = Pattern.compile("\\s+at \\S.*| {4}while executing");

    /** How the text of an exception begins in those languages. */
    private static final Pattern CLASS =
            Pattern.compile("(?:Exception in thread \".*\" )?[\\w.$]*(?:Exception|Error)(?:: |$)");

    /** What Racket prints above its places. Details may stand before it, and are indented, too. */
    private static final String RACKET = "context...:";

    /**
     * What Go, Ruby, Elixir, OCaml, Crystal, Guile, PHP and Lua print, such as {@code node.rb:7:in `add': no such
     * key (KeyError)}, and the sanitizers of C, C++ and Rust. A leak is none: a node is killed before it can give
     * anything back.
     */
    private static final Pattern IN_ONE_LINE =
            Pattern.compile(
                    "(?:panic|fatal error): .*"
                            + "|\\S+:\\d+:in .*: .* \\(\\w\\S*\\)"
                            + "|\\*\\* \\([A-Z][\\w.]*\\) .*"
                            + "|Thread \\d+ killed on uncaught exception .*"
                            + "|Unhandled exception in spawn: .*"
                            + "|In procedure \\S+: .+"
                            + "|PHP (?:Warning|Fatal error): .*"
                            + "|(?:\\S*lua\\S*: )?\\S+\\.lua:\\d+: .*"
                            + "|\\S+:\\d+:\\d+: runtime error: .*"
                            + "|SUMMARY: (?!Undefined)\\w+Sanitizer: (?!.* leaked ).*");

    /** Of Perl's lines only the usual errors count, because all that a program warns of ends as they do. */
    private static final Pattern PERL =
            Pattern.compile(
                    ".*(?:Use of uninitialized value|Can't (?:locate|call|use) "
                            + "|Undefined subroutine|Not an? \\w+ reference|Illegal division by zero|malformed JSON)"
                            + ".* at \\S+ line \\d+.*");

    /** What a Go program says that has recovered from a panic, in words of its own around the runtime's. */
    private static final Pattern RECOVERED =
            Pattern.compile(
                    "[^{]*(?:\\bruntime error: "
                            + "|\\bassignment to entry in nil map|\\binterface conversion: |\\b(?:send on|close of) closed channel"
                            + "|(?i:\\bpanic\\b.*\\brecovered\\b|\\brecovered\\b.*\\bpanic\\b)).*");

    /** Each such line has one of these before any JSON. The pattern is slow on the messages that Go's library logs. */
    private static final List<String> RECOVERY_WORDS =
            List.of("runtime error", "nil map", "interface conversion", "closed channel", "recovered", "panic");

    private static final Pattern TIME = Pattern.compile("^\\d{4}[/-]\\d\\d[/-]\\d\\d[T ][\\d:.,]+Z? +");

    /** Rust names the place first, and the reason on the next line. */
    private static final Pattern RUST = Pattern.compile("thread '.*'(?: \\(\\d+\\))? panicked at .*");

    private static final String GO_RACE = "WARNING: DATA RACE";
    private static final String END_OF_RACE = "==================";
    private static final Pattern ACCESS = Pattern.compile("(?i)(?:previous )?(?:\\w+ )?(?:read|write) at 0x.*");

    /** A line of the program itself, and not of Go's library. */
    private static final Pattern GO_PLACE =
            Pattern.compile(
                    "\\s+(?!\\S*/src/(?:runtime|internal|sync|reflect)/)" + "\\S*?([^/\\s]+\\.go:\\d+) \\+0x.*");

    /** Valgrind, which names the place later. */
    private static final Pattern VALGRIND =
            Pattern.compile(
                    "==\\d+== ((?:Invalid |Possible data race " + "|Conditional jump |Use of uninitialised ).*)");

    private static final Pattern VALGRIND_GOES_ON = Pattern.compile("==\\d+== .*\\S.*");
    private static final Pattern C_PLACE = Pattern.compile("==\\d+== +(?:at|by) 0x\\w+: .* \\((\\S+:\\d+)\\)");

    /** An exception is named in the first few words. On long lines, the patterns above take milliseconds. */
    private static final int MAX_CHARACTERS = 1_000;

    private String previous = "";
    private String last = "";

    /** The last line that was not indented. */
    private String heading = "";

    /** Where the text of an exception began that may have several lines; empty after its first frame. */
    private String firstLine = "";

    private boolean inTraceback;

    /** What a tool has begun to report; null if none has. */
    private String report;

    private boolean wantsPlace;
    private final Set<String> places = new LinkedHashSet<>();

    /** Takes the next line of the log, and returns the exception that it ends or explains, if any. */
    public Optional<String> next(String whole) {
        String line = whole.substring(0, Math.min(whole.length(), MAX_CHARACTERS));
        Optional<String> exception = exceptionAt(GROUP_MARGIN.matcher(line).replaceFirst(""));
        previous = last;
        last = line;
        heading = line.startsWith(" ") ? heading : line;
        firstLine = PLACE.matcher(line).matches() ? "" : CLASS.matcher(line).lookingAt() ? line : firstLine;
        return exception;
    }

    private Optional<String> exceptionAt(String line) {
        if (inTraceback) {
            inTraceback = line.isBlank() || Character.isWhitespace(line.charAt(0));
            return inTraceback ? Optional.empty() : Optional.of(line);
        } else if (report != null) {
            return reported(line);
        } else if (RUST.matcher(last).matches() && last.endsWith(":")) {
            return Optional.of(last + " " + line);
        }
        inTraceback = line.equals(PYTHON);
        Matcher valgrind = VALGRIND.matcher(line);
        if (valgrind.matches() || line.equals(GO_RACE)) {
            report = valgrind.matches() ? valgrind.group(1).replaceFirst(" at 0x.*", "") : line;
            wantsPlace = valgrind.matches();
            places.clear();
            return Optional.empty();
        }
        if (PLACE.matcher(line).matches()) {
            return Optional.of(last).filter(this::isNew).map(end -> firstLine.isEmpty() ? end : firstLine);
        } else if (line.strip().equals(RACKET)) {
            return Optional.of(heading);
        }
        return IN_ONE_LINE.matcher(line).matches()
                        || RUST.matcher(line).matches() && !line.endsWith(":")
                        || line.contains(" line ") && PERL.matcher(line).matches()
                ? Optional.of(line)
                : recovered(line);
    }

    private static Optional<String> recovered(String line) {
        String words = line.substring(0, (line + '{').indexOf('{')).toLowerCase(Locale.ROOT);
        return RECOVERY_WORDS.stream().noneMatch(words::contains)
                ? Optional.empty()
                : Optional.of(TIME.matcher(line).replaceFirst("")).filter(text -> RECOVERED.matcher(text).matches());
    }

    /** Adds the places to a report. It ends with the first one, or if it is of a race in Go, after those of both. */
    private Optional<String> reported(String line) {
        boolean isGo = report.equals(GO_RACE);
        Matcher place = (isGo ? GO_PLACE : C_PLACE).matcher(line);
        if (isGo && ACCESS.matcher(line).matches()) {
            wantsPlace = true;
        } else if (wantsPlace && place.matches()) {
            places.add(place.group(1));
            wantsPlace = false;
        }
        if (isGo ? !line.equals(END_OF_RACE) : wantsPlace && VALGRIND_GOES_ON.matcher(line).matches()) {
            return Optional.empty();
        }
        String whole = report + (places.isEmpty() ? "" : " (" + String.join(" and ", places) + ")");
        report = null;
        return Optional.of(whole);
    }

    /** Whether the last line begins a stack trace and says something that the line before it has not said. */
    private boolean isNew(String exception) {
        return !exception.isBlank()
                && !Character.isWhitespace(exception.charAt(0))
                && !exception.startsWith("Caused by: ")
                && !previous.endsWith(exception);
    }
}
