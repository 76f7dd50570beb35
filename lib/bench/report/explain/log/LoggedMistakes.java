package bench.report.explain.log;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.term.Printable;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.log.LoggedMistake.Kind;

/**
 * Finds mistakes in the nodes' code in their logs, each once: exceptions, and messages of other nodes that no handler
 * of the helper can take. Nobody else hears of the latter, because their sender gets no answer.
 */
public final class LoggedMistakes implements Journal {

    /** What the helper logs of a handler. Its second group is there if the handler threw an exception. */
    private static final Pattern OF_HANDLER =
            Pattern.compile("(\\S+\\.java:\\d+): (?:(.* failed: )|the handler of ).*");
    /** Its groups are there if no handler fits. Former helpers say it in the second way. */
    private static final Pattern UNHANDLED = Pattern.compile("(?:A message of (?!c\\d+ )\\S+ ends with"
            + "|No reply to \\S+: its message has no msg_id\\. Otherwise it would get) "
            + "error (?:1[02]: ((.*?)(?:(?:; it was| in \\{).*)?)|13: .*)");

    /** Maelstrom's libraries log each message like this. That is most of a log, and the journal has the messages. */
    static final Pattern COPIED_MESSAGE = Pattern.compile("[\\d/:. ]*+(?:Received|Sent|Sending) \\{");
    private static final int MOST = 3;

    /** What something in a log means, by its pattern. */
    private static final Map<Pattern, String> CAUSES = new LinkedHashMap<>();

    static {
        for (Paragraph entry : Paragraph.read("bench/report/explain/causes.txt")) {
            CAUSES.put(Pattern.compile(String.join("|", entry.headings())), entry.body().getFirst());
        }
    }

    /** An exception in a log. */
    record Thrown(long nanos, String text) {
    }

    private final Map<String, LoggedExceptions> exceptions = new HashMap<>();
    private final Map<String, Thrown> last = new HashMap<>();
    private final Map<String, StackTraces> traces = new HashMap<>();
    /** By a text that is the same for all occurrences. */
    private final Map<String, LoggedMistake> mistakes = new LinkedHashMap<>();
    private long lineCount;
    /** The lines that are none of these mistakes. */
    public final LogExcerpt rest = new LogExcerpt();

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log(String node, String line)) {
            lineCount++;
            if (!COPIED_MESSAGE.matcher(line).lookingAt()) {
                read(nanos, node, line);
            }
        }
    }

    private void read(long nanos, String node, String line) {
        Matcher handler = OF_HANDLER.matcher(line);
        Matcher lost = UNHANDLED.matcher(line);
        Optional<String> exception = exceptions.computeIfAbsent(node, _ -> new LoggedExceptions()).next(line);
        StackTraces trace = traces.computeIfAbsent(node, _ -> new StackTraces());
        if (handler.matches()) {
            Kind kind = handler.group(2) == null ? Kind.UNHANDLED
                    : line.contains(" has not answered within ") ? Kind.UNCAUGHT_TIMEOUT : Kind.EXCEPTION;
            note(node, handler.group(1) + kind, new LoggedMistake(kind, nanos, ", " + Printable.brief(line)))
                    .addToTrace(handler.group(1));
        } else if (lost.matches()) {
            if (lost.group(1) != null) {
                note(node, lost.group(2), new LoggedMistake(Kind.UNHANDLED, nanos,
                        " could not handle a message of another node: " + lost.group(1)));
            }
        } else if (exception.isPresent()) {
            last.put(node, new Thrown(nanos, exception.get()));
            trace.collect(exception.get(), line, note(node, Phrases.withoutValues(exception.get()), new LoggedMistake(
                    Kind.EXCEPTION, nanos, " logged: " + Phrases.plain(exception.get())))::addToTrace);
        } else {
            trace.next(line);
            rest.note(nanos, node, line);
        }
    }

    Optional<Thrown> lastException(String node) {
        return Optional.ofNullable(last.get(node));
    }

    /** Counts an occurrence, and returns it. Only the first one of each mistake is kept. */
    private LoggedMistake note(String node, String key, LoggedMistake occurrence) {
        if (mistakes.size() < MOST || mistakes.containsKey(key)) {
            mistakes.computeIfAbsent(key, _ -> occurrence).occurredOn(node);
        }
        return occurrence;
    }

    /** The first few mistakes. */
    public List<LoggedMistake> all() {
        return List.copyOf(mistakes.values());
    }

    /** A text for each exception that is the same in every run that has it. */
    public Stream<String> exceptionKeys() {
        return mistakes.keySet().stream().filter(key -> mistakes.get(key).kind() == Kind.EXCEPTION);
    }

    public boolean has(Kind kind) {
        return mistakes.values().stream().anyMatch(mistake -> mistake.kind() == kind);
    }

    /** How many lines all nodes have logged. */
    public long lineCount() {
        return lineCount;
    }

    /** What lies behind an exception in a log, or behind its end; empty if its words say it. */
    public static Optional<String> cause(String log) {
        return CAUSES.keySet().stream().filter(said -> said.matcher(log).find()).findFirst().map(CAUSES::get);
    }
}
