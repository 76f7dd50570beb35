package bench.run.log;

import module java.base;
import bench.history.Event;
import bench.history.Thrown;
import bench.history.Thrown.Fate;

/**
 * Reads the log lines of all nodes of a run, and returns the exceptions that they report.
 *
 * <p>For a node that runs in-process, the log event already carries the exception. For processes and stored
 * runs, there is only text: either a {@link HelperLine}, or whatever the node's language prints, which {@link
 * LoggedExceptions} recognizes. This class is the one place that turns such text into a {@link Thrown}.
 *
 * <p>The <i>helper</i> is the library that JBang scripts use to be a node. It logs the exceptions of their handlers.
 */
public final class LogReader {

    /**
     * How Maelstrom's libraries begin the copy of a message: an optional timestamp, a word such as "Received", and the
     * JSON. Such copies are most of a log, and can be skipped, because the journal has the messages.
     */
    public static final Pattern COPIED_MESSAGE = Pattern.compile("[\\d/:. ]*+(?:Received|Sent|Sending) \\{");

    /** What the runtimes print when an exception ends a thread or a task. */
    private static final Pattern THREAD_ENDS =
            Pattern.compile(
                    "Exception in thread " // Java and Python
                            + "|thread '.*' .*panicked at " // Rust
                            + "|terminated with exception" // Ruby
                            + "|killed on uncaught exception" // OCaml
                            + "|future: <Task finished "); // Python's asyncio

    private static final String UNCAUGHT_PREFIX = "^Exception in thread \".*?\" ";

    /** The start of a line, or of a word that is {@code RpcError} or begins with a package, such as {@code java.}. */
    private static final String CLASS_POSITION = "(?:^|(?<=\\s)(?=\\w+\\.|RpcError))";

    private static final String ENDS_LIKE_EXCEPTION = "(?=[\\w.$]+\\w(?:Exception|Error)\\b)";

    /** Finds the class of a Java exception that has ended a thread, begins a line, or is named with its package. */
    private static final Pattern JAVA_CLASS =
            Pattern.compile(
                    "(?:" + UNCAUGHT_PREFIX + "|" + CLASS_POSITION + ENDS_LIKE_EXCEPTION + ")(?<class>[\\w.$]+)");

    /** Splits a text of the helper such as {@code {"type":"read"} failed: Oops}. Matches any text. */
    private static final Pattern FAILURE = Pattern.compile("(?:(?<task>\\{.*?}|.*?) failed: )?(?<exception>.*)");

    /** The value in {@link #threadEndNanos} if the node's last recorded exception has not ended a thread. */
    private static final long NEVER = -1;

    private final Map<String, LoggedExceptions> recognizersByNode = new HashMap<>();
    private final Map<String, StackTraces> tracesByNode = new HashMap<>();

    /**
     * By node, when an exception that came with its event has ended a thread. The stack trace that the node prints at
     * that time belongs to the same exception, and must not be reported again.
     */
    private final Map<String, Long> threadEndNanos = new HashMap<>();

    /**
     * Takes the next line of any node, and returns the exception that it reports, if any.
     *
     * <p>Most languages print the frames of an exception on later lines. So the result is a supplier, whose exception
     * has all frames that have been read by the time it is called.
     *
     * @param remarks gets each line of the helper that reports no exception
     */
    public Optional<Supplier<Thrown>> read(long nanos, Event.Log log, Consumer<HelperLine> remarks) {
        if (COPIED_MESSAGE.matcher(log.line()).lookingAt()) {
            return Optional.empty();
        }
        // The recognizer has state, so it must see each line, also if its result is not needed.
        LoggedExceptions recognizer = recognizersByNode.computeIfAbsent(log.node(), _ -> new LoggedExceptions());
        Optional<String> printedText = recognizer.next(log.line());

        if (log.thrown().isPresent()) {
            Thrown recorded = log.thrown().get();
            threadEndNanos.put(log.node(), recorded.fate() == Fate.ENDED_THREAD ? nanos : NEVER);
            return Optional.of(() -> recorded);
        }

        Optional<HelperLine> helperLine = HelperLine.parse(log.line());
        if (helperLine.isPresent()) {
            return readHelperLine(helperLine.get(), remarks);
        }

        StackTraces traces = tracesByNode.computeIfAbsent(log.node(), _ -> new StackTraces());
        if (printedText.isEmpty()) {
            traces.noteOrdinaryLine(log.line());
            return Optional.empty();
        }
        String text = printedText.get();
        List<String> trace = new ArrayList<>();
        traces.beginTrace(text, log.line(), trace::add);
        boolean isAlreadyReported = threadEndNanos.remove(log.node(), nanos);
        return isAlreadyReported ? Optional.empty() : Optional.of(() -> printedException(text, trace));
    }

    private static Optional<Supplier<Thrown>> readHelperLine(HelperLine line, Consumer<HelperLine> remarks) {
        Optional<Thrown> exception = exceptionIn(line);
        if (exception.isEmpty()) {
            remarks.accept(line);
            return Optional.empty();
        }
        return Optional.of(exception::get);
    }

    private static Thrown printedException(String text, List<String> traceLines) {
        String trace = String.join("\n", traceLines);
        Fate fate = THREAD_ENDS.matcher(trace).find() ? Fate.ENDED_THREAD : Fate.PRINTED;
        return new Thrown(fate, /* type= */ "", text, SourceLocation.stackIn(trace));
    }

    /**
     * Takes the next line of a Java node, and returns the exception that it reports, even if the line only mentions the
     * exception, without a stack trace. An exception that the node has printed itself gets its class but no frames, so
     * that the result is the same whether the node runs in-process or as a separate process.
     *
     * <p>A mention in the line of a logging library does not count; see {@link LoggerLines}.
     */
    public Optional<Thrown> readJava(long nanos, Event.Log log) {
        Optional<Thrown> recognized = read(nanos, log, _ -> {}).map(Supplier::get);
        Optional<Thrown> fromHelperOrSimulator = exceptionIn(log);
        if (fromHelperOrSimulator.isPresent() || HelperLine.parse(log.line()).isPresent()) {
            return fromHelperOrSimulator;
        }

        if (recognized.isEmpty() && LoggerLines.hasHeader(log.line())) {
            return Optional.empty();
        }

        boolean isRecognizedInText = recognized.isPresent() && log.thrown().isEmpty();
        String text = isRecognizedInText ? recognized.get().text() : log.line();
        boolean isFrame = text.startsWith("\t");
        Matcher className = JAVA_CLASS.matcher(text);
        if (!isFrame && className.find()) {
            return Optional.of(new Thrown(Fate.PRINTED, className.group("class"), text, List.of()));
        }
        if (recognized.isEmpty()) {
            return Optional.empty();
        }
        String firstWord = text.split("[: ]", 2)[0];
        return Optional.of(new Thrown(Fate.PRINTED, firstWord, text, List.of()));
    }

    /** Returns the exception that the helper or the simulator has logged in this one line, if any. */
    public static Optional<Thrown> exceptionIn(Event.Log log) {
        if (log.thrown().isPresent() && log.thrown().get().fate() != Fate.ENDED_THREAD) {
            return log.thrown();
        }
        return HelperLine.parse(log.line()).flatMap(LogReader::exceptionIn);
    }

    private static Optional<Thrown> exceptionIn(HelperLine line) {
        MatchResult failure = line.matchText(FAILURE);
        String work = Objects.requireNonNullElse(failure.group("task"), "");
        String text = failure.group("exception");
        List<String> arguments = line.arguments();

        return switch (line.code()) {
            case "hidden" -> {
                Fate fate = Fate.valueOf(arguments.getFirst().toUpperCase(Locale.ROOT));
                String type = arguments.getLast();
                yield Optional.of(new Thrown(fate, type, line.text(), line.stack()));
            }
            case "exception" -> {
                String type = String.join("", arguments); // there is at most one
                yield Optional.of(new Thrown(Fate.ENDED_WORK, type, text, line.stack(), work, Optional.empty()));
            }
            case "uncaught-error" -> {
                long errorCode = Long.parseLong(arguments.getFirst());
                long waitedMillis = Long.parseLong(arguments.getLast());
                Optional<Thrown.RpcError> error = Optional.of(new Thrown.RpcError(errorCode, waitedMillis));
                yield Optional.of(new Thrown(Fate.ENDED_WORK, /* type= */ "", text, line.stack(), work, error));
            }
            default -> Optional.empty();
        };
    }
}
