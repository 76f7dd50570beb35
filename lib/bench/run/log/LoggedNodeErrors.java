package bench.run.log;

import module java.base;
import bench.base.io.Paragraph;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Thrown;
import bench.node.LineReader;
import bench.run.log.Occurrence.Effect;
import bench.run.storage.Store;

/**
 * Turns the errors in the nodes' logs into findings: exceptions, wrong uses of the helper (the library on which scripts
 * run), and messages from other nodes that no handler can take. Only the log shows such a message, because its sender
 * gets no answer.
 *
 * <p>This class reads the lines, and passes them to {@link ExceptionFindings} and {@link HelperWarnings}. Both count
 * their errors in one {@link ErrorTally}, so that an error that is logged many times gets a single finding.
 */
public final class LoggedNodeErrors implements Journal {

    /** Bounds the memory that a line of a log file can fill. */
    private static final int MAX_LINE_BYTES = 1 << 16;

    /** The explanations of confusing error messages, by the pattern of each message. */
    private static final Map<Pattern, String> CAUSES = readCauses();

    /** An exception that a node has printed. Its frames are complete once the whole log has been read. */
    public record Printed(long nanos, Supplier<Thrown> exception) {
        public String text() {
            return exception.get().text();
        }
    }

    private final LogReader reader = new LogReader();
    private final ErrorTally tally = new ErrorTally();
    private final HelperWarnings helperWarnings = new HelperWarnings(tally);
    private final ExceptionFindings exceptions = new ExceptionFindings(tally, helperWarnings);

    private final BiPredicate<String, Thrown> isExcused;
    private long lineCount;

    public LoggedNodeErrors() {
        this((_, _) -> false);
    }

    /** @param isExcused whether to ignore an exception that the node of this name has just logged */
    public LoggedNodeErrors(BiPredicate<String, Thrown> isExcused) {
        this.isExcused = isExcused;
    }

    private static Map<Pattern, String> readCauses() {
        Map<Pattern, String> causes = new LinkedHashMap<>();
        for (Paragraph entry : Paragraph.read("bench/run/log/causes.txt")) {
            causes.put(Pattern.compile(String.join("|", entry.headings())), entry.body().getFirst());
        }
        return causes;
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log log) {
            lineCount++;
            Occurrence occurrence = new Occurrence(log.node(), nanos, log.attribution(), Effect.PRINTED);
            Optional<Supplier<Thrown>> exception =
                    reader.read(nanos, log, line -> helperWarnings.noteLine(occurrence, line));
            if (exception.isPresent() && !isExcused.test(log.node(), exception.get().get())) {
                exceptions.noteException(occurrence, exception.get());
            }
        }
    }

    /** Reads the logs that upstream Maelstrom has stored in a run's folder. Their lines all get the time 0. */
    public void readFiles(Path run, List<String> nodes) throws IOException {
        for (String node : nodes) {
            Path file = Store.nodeLog(run, node);
            if (Files.exists(file)) {
                readFile(file, node);
            }
        }
    }

    private void readFile(Path file, String node) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            LineReader lines = new LineReader(in, MAX_LINE_BYTES);
            for (String line = lines.next(); line != null; line = lines.next()) {
                record(0, new Event.Log(node, line));
            }
        }
    }

    // ---- results ----

    /** Returns the first few findings of each code, each with the occurrences of its error. */
    public Map<Finding, List<Occurrence>> occurrencesByFinding() {
        Map<Finding, List<Occurrence>> result = new LinkedHashMap<>();
        for (Map.Entry<String, Finding> error : tally.findingsByKey().entrySet()) {
            String key = error.getKey();
            result.put(exceptions.withStackTrace(key, error.getValue()), tally.occurrencesOf(key));
        }
        return result;
    }

    /** Returns the key of each exception, which is the same in every run that has the exception. */
    public Stream<String> exceptionKeys() {
        Map<String, Finding> findingsByKey = tally.findingsByKey();
        return findingsByKey.keySet().stream().filter(key -> isException(findingsByKey.get(key)));
    }

    private static boolean isException(Finding finding) {
        return finding.is(Code.EXCEPTION) || finding.is(Code.FAILED_ASSERTION);
    }

    /** Returns the last exception that a node has printed, if any. */
    public Optional<Printed> lastException(String node) {
        return exceptions.lastPrinted(node);
    }

    /**
     * Looks for a request that this client made between these times, and whose reply the helper has dropped as too
     * late. Returns how old the request was then.
     */
    public Optional<Duration> droppedReply(String client, long fromNanos, long toNanos) {
        return helperWarnings.ageOfDroppedReply(client, fromNanos, toNanos);
    }

    /** Returns how many lines all nodes have logged. */
    public long lineCount() {
        return lineCount;
    }

    /** Returns what a confusing error message in a log really means; empty if {@code causes.txt} knows of none. */
    public static Optional<String> cause(String log) {
        return CAUSES.keySet().stream().filter(message -> message.matcher(log).find()).findFirst().map(CAUSES::get);
    }
}
