package bench.run.log;

import module java.base;

/**
 * Recognizes exceptions in the log of one node, as the usual languages print them, and the reports of race detectors
 * and sanitizers. If the node survives such an error, its log is the only evidence.
 *
 * <p>The log is read line by line, and an exception is often recognized only at a later line than its own. In Java, for
 * example, a line is known to be an exception when the next line is a stack frame.
 */
public final class LoggedExceptions {

    /** The line before Python's frames. The exception follows them, as the first line that is not indented. */
    static final String PYTHON_TRACEBACK = "Traceback (most recent call last):";

    /** The margin before each line of a Python exception group, which asyncio's TaskGroup raises. */
    private static final Pattern PYTHON_GROUP_MARGIN = Pattern.compile("^ {2,}\\| ");

    /** A stack frame below an exception, as Java, JavaScript and C# print it, or Tcl's line in that position. */
    private static final Pattern FRAME = Pattern.compile("\\s+at \\S.*| {4}while executing");

    /** What a real frame has, unlike a line such as "at index 5": a method's parentheses, or a line number. */
    private static final Pattern CALL_OR_LINE_NUMBER = Pattern.compile("\\S\\(|\\S:\\d|<anonymous>|while executing");

    /** How an exception begins in those languages, such as {@code java.lang.IllegalStateException: }. */
    private static final Pattern EXCEPTION_CLASS =
            Pattern.compile("(?:Exception in thread \".*\" )?[\\w.$]*(?:Exception|Error)(?:: |$)");

    /** The line before Racket's frames. Indented details may stand between the exception and this line. */
    private static final String RACKET_CONTEXT = "context...:";

    /** Rust's panic. If this line ends with a colon, the reason follows on the next line. */
    private static final Pattern RUST_PANIC = Pattern.compile("thread '.*'(?: \\(\\d+\\))? panicked at .*");

    /**
     * Errors that can be recognized from a single line, such as {@code node.rb:7:in `add': no such key (KeyError)}. A
     * sanitizer's report of a memory leak does not count, because a node is killed before it can free its memory.
     */
    private static final Pattern ONE_LINE_ERROR =
            Pattern.compile(
                    "(?:panic|fatal error): .*" // Go
                            + "|\\S+:\\d+:in .*: .* \\(\\w\\S*\\)" // Ruby
                            + "|\\*\\* \\([A-Z][\\w.]*\\) .*" // Elixir
                            + "|Thread \\d+ killed on uncaught exception .*" // OCaml
                            + "|Unhandled exception in spawn: .*" // Crystal
                            + "|In procedure \\S+: .+" // Guile
                            + "|PHP (?:Warning|Fatal error): .*"
                            + "|(?:\\S*lua\\S*: )?\\S+\\.lua:\\d+: .*" // Lua
                            + "|\\S+:\\d+:\\d+: runtime error: .*" // UndefinedBehaviorSanitizer
                            + "|SUMMARY: (?!Undefined)\\w+Sanitizer: (?!.* leaked ).*"); // other sanitizers

    /** Perl's usual errors. Its "at FILE line N" is not enough, because a program's own warnings end like that, too. */
    private static final Pattern PERL_ERROR =
            Pattern.compile(
                    ".*(?:Use of uninitialized value|Can't (?:locate|call|use) "
                            + "|Undefined subroutine|Not an? \\w+ reference|Illegal division by zero|malformed JSON)"
                            + ".* at \\S+ line \\d+.*");

    /** What a Go program logs after it has recovered from a panic: the runtime's message inside a text of its own. */
    private static final Pattern RECOVERED_PANIC =
            Pattern.compile(
                    "[^{]*(?:\\bruntime error: "
                            + "|\\bassignment to entry in nil map"
                            + "|\\binterface conversion: "
                            + "|\\b(?:send on|close of) closed channel"
                            + "|(?i:\\bpanic\\b.*\\brecovered\\b|\\brecovered\\b.*\\bpanic\\b)).*");

    /**
     * A line about a recovered panic has one of these before any JSON. They are a quick test, because {@link
     * #RECOVERED_PANIC} is slow on the messages that Go's library logs.
     */
    private static final List<String> RECOVERED_PANIC_WORDS =
            List.of("runtime error", "nil map", "interface conversion", "closed channel", "recovered", "panic");

    /** A timestamp at the start of a line, such as {@code 2024/05/17 12:30:45}. */
    private static final Pattern TIMESTAMP = Pattern.compile("^\\d{4}[/-]\\d\\d[/-]\\d\\d[T ][\\d:.,]+Z? +");

    /** An exception is named in the first few words of a line. On long lines, the patterns take milliseconds. */
    private static final int MAX_CHARACTERS = 1_000;

    private String lastLine = "";
    private String secondLastLine = "";
    private String lastUnindentedLine = "";

    /** The first line of an exception whose message may have several lines. Empty again after its first frame. */
    private String exceptionStart = "";

    private boolean isInPythonTraceback;

    /** The report of a tool that has begun and is not yet complete. */
    private Optional<ToolReport> openReport = Optional.empty();

    /** Takes the next line of the log. Returns the text of an exception if this line reveals one. */
    public Optional<String> next(String wholeLine) {
        String line = wholeLine.substring(0, Math.min(wholeLine.length(), MAX_CHARACTERS));
        Optional<String> exception = recognize(PYTHON_GROUP_MARGIN.matcher(line).replaceFirst(""));
        remember(line);
        return exception;
    }

    private void remember(String line) {
        secondLastLine = lastLine;
        lastLine = line;
        if (!line.startsWith(" ")) {
            lastUnindentedLine = line;
        }
        if (FRAME.matcher(line).matches()) {
            exceptionStart = "";
        } else if (EXCEPTION_CLASS.matcher(line).lookingAt()) {
            exceptionStart = line;
        } else if (!exceptionStart.isEmpty() && LoggerLines.hasHeader(line)) {
            // The pending exception had no frames. Any frames that follow belong to another exception.
            exceptionStart = "";
        }
    }

    private Optional<String> recognize(String line) {
        // The line may continue something that an earlier line has begun.
        if (isInPythonTraceback) {
            return continuePythonTraceback(line);
        }
        if (openReport.isPresent()) {
            return continueReport(line);
        }
        if (RUST_PANIC.matcher(lastLine).matches() && lastLine.endsWith(":")) {
            return Optional.of(lastLine + " " + line);
        }

        // It may begin something that a later line completes.
        isInPythonTraceback = line.equals(PYTHON_TRACEBACK);
        openReport = ToolReport.beginningAt(line);
        if (isInPythonTraceback || openReport.isPresent()) {
            return Optional.empty();
        }

        // It may show that an earlier line was an exception, or be an exception itself.
        if (FRAME.matcher(line).matches()) {
            return exceptionAboveFrame(line);
        }
        if (line.strip().equals(RACKET_CONTEXT)) {
            return Optional.of(lastUnindentedLine);
        }
        return isOneLineError(line) ? Optional.of(line) : recoveredPanicIn(line);
    }

    private Optional<String> continuePythonTraceback(String line) {
        if (line.isBlank() || isIndented(line)) {
            return Optional.empty();
        }
        isInPythonTraceback = false;
        return Optional.of(line);
    }

    private Optional<String> continueReport(String line) {
        Optional<String> completed = openReport.orElseThrow().readLine(line);
        if (completed.isPresent()) {
            openReport = Optional.empty();
        }
        return completed;
    }

    /** Returns the exception that the current frame belongs to, if this is the first frame of a new exception. */
    private Optional<String> exceptionAboveFrame(String frame) {
        if (lastLine.isBlank() || isIndented(lastLine)) {
            return Optional.empty();
        }
        boolean continuesLoggedText = LoggerLines.hasHeader(lastLine) && !CALL_OR_LINE_NUMBER.matcher(frame).find();
        if (continuesLoggedText) {
            return Optional.empty();
        }

        // A stack trace may repeat the exception at the end of the line before it. If the helper wrote that line, the
        // exception is already reported. If a logging library wrote it, the exception is new.
        boolean repeatsEarlierLine = secondLastLine.endsWith(lastLine) && !LoggerLines.hasHeader(secondLastLine);
        boolean isCause = lastLine.startsWith("Caused by: ");
        if (isCause || repeatsEarlierLine) {
            return Optional.empty();
        }
        return Optional.of(exceptionStart.isEmpty() ? lastLine : exceptionStart);
    }

    private static boolean isOneLineError(String line) {
        return ONE_LINE_ERROR.matcher(line).matches() || isRustPanicWithReason(line) || isPerlError(line);
    }

    private static boolean isRustPanicWithReason(String line) {
        return RUST_PANIC.matcher(line).matches() && !line.endsWith(":");
    }

    private static boolean isPerlError(String line) {
        return line.contains(" line ") && PERL_ERROR.matcher(line).matches(); // the quick test comes first
    }

    /** Returns the line without its timestamp, if it says that a Go program has recovered from a panic. */
    private static Optional<String> recoveredPanicIn(String line) {
        int jsonStart = line.indexOf('{');
        String beforeJson = jsonStart < 0 ? line : line.substring(0, jsonStart);
        if (RECOVERED_PANIC_WORDS.stream().noneMatch(beforeJson.toLowerCase(Locale.ROOT)::contains)) {
            return Optional.empty();
        }
        String text = TIMESTAMP.matcher(line).replaceFirst("");
        return RECOVERED_PANIC.matcher(text).matches() ? Optional.of(text) : Optional.empty();
    }

    static boolean isIndented(String line) {
        return !line.isEmpty() && Character.isWhitespace(line.charAt(0));
    }
}
