package bench.course.discover;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.run.log.SourceLocation;

/**
 * Describes how a program exited right after its start, although its stdin was open and it had received no message. A
 * node would have waited for {@code init}.
 *
 * @param status the exit status
 * @param log    the last lines that the program wrote to stderr
 */
record EarlyExit(int status, List<String> log) {

    /** Matches the line that names the error in most languages, such as {@code ImportError: no module named x}. */
    private static final Pattern ERROR_LINE = Pattern.compile("(?i)\\w*(error|exception)\\b:? .*|npm err.*|panic: .*");

    /** Matches Ruby's form, which begins with the location: {@code a.rb:3:in 'main': no such file (LoadError)}. */
    private static final Pattern RUBY_ERROR =
            Pattern.compile("(?m)^.*:\\d+:in [`'].*?': (?<message>.* \\([A-Z][\\w:]*\\))$");

    /** Matches the first line of a Rust panic. The reason is on the next line. */
    private static final Pattern RUST_PANIC = Pattern.compile("thread .* panicked at .*:\n");

    boolean isError() {
        return status != 0;
    }

    /** Returns the log as one string. */
    String logText() {
        return String.join("\n", log);
    }

    /** Describes the exit, as the rest of a sentence that begins with "it". */
    String describe() {
        String text = Printable.colourless(logText());
        String place =
                SourceLocation.innermostIn(text)
                        .map(found -> " (%s:%d)".formatted(found.file(), found.line()))
                        .orElse("");
        String ending = mostInformativeLine(text).map(line -> ": " + Phrases.plain(line) + place).orElse(".");
        return "exits with status %d as it starts%s".formatted(status, ending);
    }

    /** Returns the first error message in the log, or else its last line that is not blank. */
    private Optional<String> mostInformativeLine(String colourlessLog) {
        Matcher rubyError = RUBY_ERROR.matcher(colourlessLog);
        if (rubyError.find()) {
            return Optional.of(rubyError.group("message"));
        }

        String withOneLinePanics = RUST_PANIC.matcher(colourlessLog).replaceAll("panic: ");
        Optional<String> errorLine = withOneLinePanics.lines().filter(ERROR_LINE.asMatchPredicate()).findFirst();
        if (errorLine.isPresent()) {
            return errorLine;
        }
        return log.reversed().stream().filter(line -> !line.isBlank()).findFirst();
    }
}
