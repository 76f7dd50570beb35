package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.history.Event;
import bench.history.Thrown;
import bench.report.explain.trace.timeline.Entry;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;

/**
 * The text for what a node has logged in one step of a trace, such as
 * {@code logs: retrying ¶ giving up; then throws IllegalStateException}.
 *
 * <p>An exception or a warning of the helper is only named, and not quoted. It is a finding of its own, whose sentence
 * is printed above or below the trace.
 */
final class LogText {

    /** Further lines of one step are only counted. */
    private static final int MAX_QUOTED_LINES = 5;

    private LogText() {}

    static String describe(Entry.Log log) {
        Optional<String> nodeError = describeNodeError(log.event);
        if (nodeError.isEmpty()) {
            return quote(log.lines, log.event.line());
        }

        // An error is always the last line of its entry.
        List<String> linesBeforeError = log.lines.subList(0, log.lines.size() - 1);
        if (linesBeforeError.isEmpty()) {
            return nodeError.get();
        }
        return quote(linesBeforeError, log.event.line()) + "; then " + nodeError.get();
    }

    /** Quotes some lines. If there are too many, skips the first ones as far as needed to get to the most serious. */
    private static String quote(List<String> lines, String mostSeriousLine) {
        int hiddenCount = Math.max(0, lines.size() - MAX_QUOTED_LINES);
        int firstQuoted = Math.clamp(lines.indexOf(mostSeriousLine), 0, hiddenCount);
        String quoted =
                lines.stream()
                        .skip(firstQuoted)
                        .limit(MAX_QUOTED_LINES)
                        .map(line -> Printable.brief(HelperLine.stripTags(line)))
                        .collect(Collectors.joining(" ¶ "));

        String rest = hiddenCount > 0 ? " ¶ and " + Nouns.count(hiddenCount, "other line") : "";
        return "logs: " + quoted + rest;
    }

    /** Returns a phrase for a line that reports an exception or a misuse of the helper. Empty for any other line. */
    private static Optional<String> describeNodeError(Event.Log log) {
        Optional<Thrown> exception = LogReader.exceptionIn(log);
        if (exception.isPresent()) {
            return Optional.of(describeException(exception.get()));
        }

        Optional<HelperLine> helperLine = HelperLine.parse(log.line());
        boolean warnsOfMisuse = helperLine.isPresent() && helperLine.get().code().matches("handler|misuse");
        return warnsOfMisuse ? Optional.of("the helper warns of misuse") : Optional.empty();
    }

    private static String describeException(Thrown thrown) {
        if (thrown.rpcError().isPresent()) {
            return "does not catch the error of a call";
        }
        String consequence = thrown.fate() == Thrown.Fate.PERIODIC ? ", which ends a periodic task" : "";
        return "throws " + thrown.type() + consequence;
    }
}
