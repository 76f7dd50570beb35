package bench.report.explain.log;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.log.LoggedMistake.Kind;

/**
 * Finds mistakes in the nodes' code in their logs, each once: exceptions, and messages of other nodes that no handler
 * of the helper can take. Nobody else hears of the latter, because their sender gets no answer.
 */
public final class LoggedMistakes implements Journal {

    private static final String PLACE = "(?<place>\\S+\\.java:\\d+): ";
    private static final Pattern MISUSE = Pattern.compile(PLACE + "mistake: (?<what>.+?)(?:\\. (?<advice>.+))?");
    /** The helper cuts a message off after 200 characters. */
    private static final Pattern FAILURE =
            Pattern.compile(PLACE + "(?<task>\\{.{0,198}?}|\\{.{199}|.*?) failed: (?<exception>.*)");
    private static final Pattern TIMEOUT = Pattern.compile(" has not answered within (-?\\d{1,18}) ms");
    private static final Pattern OF_HANDLER = Pattern.compile(PLACE + "the handler of .*");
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
        Matcher misuse = MISUSE.matcher(line);
        Matcher failure = FAILURE.matcher(line);
        Matcher handler = OF_HANDLER.matcher(line);
        Matcher lost = UNHANDLED.matcher(line);
        Optional<String> exception = exceptions.computeIfAbsent(node, _ -> new LoggedExceptions()).next(line);
        StackTraces trace = traces.computeIfAbsent(node, _ -> new StackTraces());
        if (misuse.matches()) {
            noteMisuse(nanos, node, misuse);
        } else if (failure.matches()) {
            noteFailure(nanos, node, failure);
        } else if (handler.matches()) {
            note(node, handler.group("place") + Kind.UNHANDLED, new LoggedMistake(Kind.UNHANDLED, nanos,
                    nodes -> nodes + ", " + Printable.brief(line))).addToTrace(handler.group("place"));
        } else if (lost.matches()) {
            if (lost.group(1) != null) {
                note(node, lost.group(2), new LoggedMistake(Kind.UNHANDLED, nanos,
                        nodes -> nodes + " could not handle a message of another node: " + lost.group(1)));
            }
        } else if (exception.isPresent()) {
            last.put(node, new Thrown(nanos, exception.get()));
            trace.collect(exception.get(), line, note(node, Phrases.withoutValues(exception.get()), new LoggedMistake(
                    Kind.EXCEPTION, nanos,
                    nodes -> nodes + " logged: " + Phrases.plain(exception.get())))::addToTrace);
        } else {
            trace.next(line);
            rest.note(nanos, node, line);
        }
    }

    private void noteMisuse(long nanos, String node, Matcher logged) {
        String title = "%s: %s.".formatted(logged.group("place"), Printable.brief(logged.group("what")));
        LoggedMistake mistake = new LoggedMistake(Kind.MISUSE, nanos, _ -> title);
        Optional.ofNullable(logged.group("advice")).ifPresent(mistake::addDetail);
        note(node, logged.group("what"), mistake).addToTrace(logged.group("place"));
    }

    private void noteFailure(long nanos, String node, Matcher logged) {
        String place = logged.group("place");
        String exception = logged.group("exception");
        if (keysOf(Kind.MISUSE).anyMatch(exception::contains)) {
            return; // the helper has thrown what it had logged
        }
        Matcher timeout = TIMEOUT.matcher(exception);
        Kind kind = timeout.find() ? Kind.UNCAUGHT_TIMEOUT : Kind.EXCEPTION;
        LoggedMistake mistake = new LoggedMistake(kind, nanos,
                nodes -> "%s, at %s on %s".formatted(Printable.brief(exception), place, nodes));
        mistake.addDetail("%s was handling %s".formatted(node, Printable.brief(logged.group("task"))));
        if (timeout.hasMatch()) {
            mistake.timedOutAfter(Duration.ofMillis(Long.parseLong(timeout.group(1))));
        }
        note(node, place + kind, mistake).addToTrace(place);
    }

    Optional<Thrown> lastException(String node) {
        return Optional.ofNullable(last.get(node));
    }

    /** Counts an occurrence, and returns it. Only the first one of each mistake is kept. */
    private LoggedMistake note(String node, String key, LoggedMistake occurrence) {
        if (mistakes.containsKey(key) || keysOf(occurrence.kind()).count() < MOST) {
            mistakes.computeIfAbsent(key, _ -> occurrence).occurredOn(node);
        }
        return occurrence;
    }

    /** The first few mistakes of each kind. */
    public List<LoggedMistake> all() {
        return List.copyOf(mistakes.values());
    }

    /** A text for each exception that is the same in every run that has it. */
    public Stream<String> exceptionKeys() {
        return keysOf(Kind.EXCEPTION);
    }

    private Stream<String> keysOf(Kind kind) {
        return mistakes.keySet().stream().filter(key -> mistakes.get(key).kind() == kind);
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
