package bench.run.log;

import module java.base;
import bench.history.Event;
import bench.history.Thrown;
import bench.history.Thrown.Fate;

/**
 * Gives the exception that a line of a log tells of. In the bench's JVM, the event has it. For processes, earlier
 * helpers and stored runs, this is the one place that reads it from the text.
 */
public final class LogReader {

    /** Maelstrom's libraries log each message like this. That is most of a log, and the journal has the messages. */
    public static final Pattern COPIED_MESSAGE = Pattern.compile("[\\d/:. ]*+(?:Received|Sent|Sending) \\{");

    /** What Python, Java, Rust, Ruby and OCaml print when an exception ends a thread, or a task of asyncio. */
    private static final Pattern THREAD_ENDS =
            Pattern.compile(
                    "Exception in thread |thread '.*' .*panicked at |terminated with exception|killed on uncaught exception"
                            + "|future: <Task finished ");

    /** The class of a Java exception that has ended a thread, begins a line, or is named with its package. */
    private static final Pattern JAVA_CLASS =
            Pattern.compile(
                    "(?:^Exception in thread \".*?\" "
                            + "|(?:^|(?<=\\s)(?=\\w+\\.|RpcError))(?=[\\w.$]+\\w(?:Exception|Error)\\b))([\\w.$]+)");

    /** It matches any text. */
    private static final Pattern FAILURE = Pattern.compile("(?:(?<task>\\{.*?}|.*?) failed: )?(?<exception>.*)");

    private final Map<String, LoggedExceptions> exceptions = new HashMap<>();
    private final Map<String, StackTraces> traces = new HashMap<>();

    /** By node, when a recorded exception ended a thread. The stack trace that follows is no further one. */
    private final Map<String, Long> threadEndNanos = new HashMap<>();

    /**
     * Takes the next line of any node. Most languages print the frames of an exception below it, so the result has
     * those that have been read by the time that it is asked.
     *
     * @param remarks gets each line of the helper that tells of no exception
     */
    public Optional<Supplier<Thrown>> read(long nanos, Event.Log log, Consumer<HelperLine> remarks) {
        if (COPIED_MESSAGE.matcher(log.line()).lookingAt()) {
            return Optional.empty();
        }
        Optional<String> text = exceptions.computeIfAbsent(log.node(), _ -> new LoggedExceptions()).next(log.line());
        StackTraces trace = traces.computeIfAbsent(log.node(), _ -> new StackTraces());
        if (log.thrown().orElse(null) instanceof Thrown recorded) {
            threadEndNanos.put(log.node(), recorded.fate() == Fate.ENDED_THREAD ? nanos : -1);
            return Optional.of(() -> recorded);
        } else if (HelperLine.parse(log.line()).orElse(null) instanceof HelperLine line) {
            if (exceptionIn(line).orElse(null) instanceof Thrown logged) {
                return Optional.of(() -> logged);
            }
            remarks.accept(line);
        } else if (text.isPresent()) {
            List<String> lines = new ArrayList<>();
            trace.collect(text.get(), log.line(), lines::add);
            if (!threadEndNanos.remove(log.node(), nanos)) {
                return Optional.of(() -> printed(text.get(), String.join("\n", lines)));
            }
        } else {
            trace.next(log.line());
        }
        return Optional.empty();
    }

    /**
     * Takes the next line of a Java node, and also reports an exception that it only mentions, without a stack trace.
     * One that the helper has not logged gets its class and no frames, so it is the same in a process and in this JVM.
     */
    public Optional<Thrown> readJava(long nanos, Event.Log log) {
        Optional<Thrown> traced = read(nanos, log, _ -> {}).map(Supplier::get);
        Optional<Thrown> logged = exceptionIn(log);
        if (logged.isPresent() || HelperLine.parse(log.line()).isPresent()) {
            return logged;
        }
        String text = traced.isPresent() && log.thrown().isEmpty() ? traced.get().text() : log.line();
        Matcher named = JAVA_CLASS.matcher(text);
        if (!text.startsWith("\t") && named.find()) {
            return Optional.of(new Thrown(Fate.PRINTED, named.group(1), text, List.of()));
        }
        return traced.map(_ -> new Thrown(Fate.PRINTED, text.split("[: ]", 2)[0], text, List.of()));
    }

    /** The exception that the helper or the simulator has logged in this one line. */
    public static Optional<Thrown> exceptionIn(Event.Log log) {
        return log.thrown()
                .filter(thrown -> thrown.fate() != Fate.ENDED_THREAD)
                .or(() -> HelperLine.parse(log.line()).flatMap(LogReader::exceptionIn));
    }

    private static Optional<Thrown> exceptionIn(HelperLine line) {
        List<String> args = line.arguments();
        MatchResult text = line.parts(FAILURE);
        String work = Objects.requireNonNullElse(text.group("task"), "");
        return Optional.ofNullable(
                switch (line.code()) {
                    case "hidden" ->
                            new Thrown(
                                    Fate.valueOf(args.getFirst().toUpperCase(Locale.ROOT)),
                                    args.getLast(),
                                    line.text(),
                                    line.stack());
                    case "exception" ->
                            new Thrown(
                                    Fate.ENDED_WORK,
                                    String.join("", args),
                                    text.group("exception"),
                                    line.stack(),
                                    work,
                                    Optional.empty());
                    case "uncaught-error" ->
                            new Thrown(
                                    Fate.ENDED_WORK,
                                    "",
                                    text.group("exception"),
                                    line.stack(),
                                    work,
                                    Optional.of(
                                            new Thrown.RpcError(
                                                    Long.parseLong(args.getFirst()), Long.parseLong(args.getLast()))));
                    default -> null;
                });
    }

    private static Thrown printed(String text, String trace) {
        return new Thrown(
                THREAD_ENDS.matcher(trace).find() ? Fate.ENDED_THREAD : Fate.PRINTED,
                "",
                text,
                SourceLocation.stackIn(trace));
    }
}
