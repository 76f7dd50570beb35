package bench.run.log;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Phrases;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Thrown;
import bench.history.Thrown.Fate;
import bench.net.Message;
import bench.node.LineReader;
import bench.run.log.Occurrence.Effect;
import bench.run.storage.Store;

/**
 * Turns the errors in the nodes' logs into findings: exceptions, wrong uses of the helper (the library on which scripts
 * run), and messages from other nodes that no handler can take. Only the log shows such a message, because its sender
 * gets no answer.
 *
 * <p>A node often logs the same error many times. So each error has a <i>key</i>, a text that is the same for all its
 * occurrences, such as the exception's message without its numbers. There is one finding per key.
 */
public final class LoggedNodeErrors implements Journal {

    /** Splits the helper's "mistake: X is an inner class. Fix it." for display. Matches any text. */
    private static final Pattern MISUSE = Pattern.compile("(?:mistake: )?(?<problem>.*?)(?:\\. (?<advice>.+))?");

    /**
     * Splits the helper's "A message of n1 ends with error 10: REFUSAL" for display. The group "general" is the refusal
     * without the message that it quotes. Matches any text.
     */
    private static final Pattern REFUSAL =
            Pattern.compile("(?:.*? error \\d+: )?(?<refusal>(?<general>.*?)(?:(?:; it was| in \\{).*)?)");

    /** A misuse that is recognized by its text, because released helpers have no code that tells it from others. */
    private static final Pattern MISREAD_REPLY = Pattern.compile("the reply (?<type>\\S+) is read as ");

    /** Maelstrom's error codes "not-supported" and "malformed-request", with which the helper refuses a message. */
    private static final Set<String> NO_HANDLER_CODES = Set.of("10", "12");

    /** Maelstrom's error code "timeout". */
    private static final int TIMEOUT_CODE = 0;

    /** Further errors with the same {@link Code} are not reported. */
    private static final int MAX_FINDINGS_PER_CODE = 3;

    // These bound the memory that a node can fill by logging.
    private static final int MAX_UNCAUGHT_TIMEOUTS = 1_000;
    private static final int MAX_OCCURRENCES_PER_KEY = 10_000;
    private static final int MAX_LINE_BYTES = 1 << 16;

    /** The explanations of confusing error messages, by the pattern of each message. */
    private static final Map<Pattern, String> CAUSES = readCauses();

    /** An exception that a node has printed. Its frames are complete once the whole log has been read. */
    public record Printed(long nanos, Supplier<Thrown> exception) {
        public String text() {
            return exception.get().text();
        }
    }

    /** A reply that the helper has not sent, because the client's request was so old that the client had given up. */
    private record DroppedReply(String client, long nanos, Duration age) {

        long requestNanos() {
            return nanos - age.toNanos();
        }
    }

    private final LogReader reader = new LogReader();
    private final Map<String, Finding> findingsByKey = new LinkedHashMap<>();
    private final Map<String, List<Occurrence>> occurrencesByKey = new HashMap<>();
    private final Map<String, Supplier<Thrown>> firstPrintedByKey = new HashMap<>();
    private final Map<String, Printed> lastPrintedByNode = new HashMap<>();
    private final List<DroppedReply> droppedReplies = new ArrayList<>();

    /** By the text of each uncaught timeout, how long its rpc had waited. */
    private final Map<String, Long> timeoutMillisByText = new LinkedHashMap<>();

    /** The text of the last misuse at each line of the script. */
    private final Map<String, String> lastMisuseByPlace = new HashMap<>();

    /** By node, when the simulator last logged a swallowed exception. The program may print the same one at once. */
    private final Map<String, Long> lastHiddenNanos = new HashMap<>();

    private long lineCount;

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
            Optional<Supplier<Thrown>> exception = reader.read(nanos, log, line -> noteHelperLine(occurrence, line));
            exception.ifPresent(thrown -> noteException(occurrence, thrown));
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

    // ---- lines of the helper that report no exception ----

    private void noteHelperLine(Occurrence occurrence, HelperLine line) {
        switch (line.code()) {
            case "reply-dropped" -> noteDroppedReply(occurrence, line);
            case "error-reply" -> noteErrorReply(occurrence, line);
            default -> noteWarningAboutScript(occurrence, line);
        }
    }

    private void noteWarningAboutScript(Occurrence occurrence, HelperLine line) {
        if (line.place() == null) {
            return; // the script has no part in it
        }
        switch (line.code()) {
            case "misuse" -> noteMisuse(occurrence, line);
            case "blocked" -> noteBlockingSleep(occurrence, line);
            case "handler" -> noteHandlerWarning(occurrence, line);
            default -> {}
        }
    }

    private void noteDroppedReply(Occurrence occurrence, HelperLine line) {
        String client = line.arguments().getFirst();
        Duration age = Duration.ofMillis(Long.parseLong(line.arguments().getLast()));
        droppedReplies.add(new DroppedReply(client, occurrence.nanos(), age));
    }

    /**
     * Notes a message from another node that fits no handler. Other error replies need no finding here: the history has
     * the errors that clients got, and the exception behind an error 13 (crash) has a log line of its own.
     */
    private void noteErrorReply(Occurrence occurrence, HelperLine line) {
        String sender = line.arguments().getFirst();
        String errorCode = line.arguments().getLast();
        if (NO_HANDLER_CODES.contains(errorCode) && !Message.isClient(sender)) {
            MatchResult parts = line.parts(REFUSAL);
            Finding finding = Finding.of(Code.UNHANDLED_MESSAGE).with("refusal", parts.group("refusal"));
            count(parts.group("general"), occurrence.with(Effect.ENDED_HANDLER), finding);
        }
    }

    private void noteMisuse(Occurrence occurrence, HelperLine line) {
        lastMisuseByPlace.put(line.place(), line.text());

        MatchResult parts = line.parts(MISUSE);
        String problem = parts.group("problem");
        Matcher misread = MISREAD_REPLY.matcher(problem);
        Detail detail = misread.lookingAt() ? new Detail.MisreadReply(misread.group("type")) : Detail.Plain.NONE;
        Finding finding =
                Finding.of(Code.MISUSE)
                        .with(detail)
                        .with("place", line.place())
                        .with("mistake", problem)
                        .with("advice", parts.group("advice"))
                        .withStack(line.stack());
        count(problem, occurrence.with(Effect.OBJECTED), finding);
    }

    private void noteBlockingSleep(Occurrence occurrence, HelperLine line) {
        Finding finding = Finding.of(Code.BLOCKING_SLEEP).with("place", line.place()).withStack(line.stack());
        count(line.sentence(), occurrence.with(Effect.BLOCKED), finding);
    }

    private void noteHandlerWarning(Occurrence occurrence, HelperLine line) {
        Finding finding =
                Finding.of(Code.UNHANDLED_MESSAGE)
                        .with(Detail.Plain.HANDLER_WARNING)
                        .with("handler", line.sentence())
                        .withStack(line.stack());
        count(line.place(), occurrence.with(Effect.ENDED_HANDLER), finding);
    }

    // ---- exceptions ----

    private void noteException(Occurrence occurrence, Supplier<Thrown> withLaterFrames) {
        Thrown thrown = withLaterFrames.get();
        switch (thrown.fate()) {
            case PRINTED, ENDED_THREAD -> notePrintedException(occurrence, thrown, withLaterFrames);
            case CAUGHT, FUTURE, PERIODIC -> noteHiddenException(occurrence, thrown);
            case UNCAUGHT -> {} // its thread prints it next
            case ENDED_WORK -> noteExceptionInHelper(occurrence, thrown);
        }
    }

    /** Notes an exception that the program or its runtime has printed. */
    private void notePrintedException(Occurrence occurrence, Thrown thrown, Supplier<Thrown> withLaterFrames) {
        lastPrintedByNode.put(occurrence.node(), new Printed(occurrence.nanos(), withLaterFrames));
        boolean followsHidden = lastHiddenNanos.remove(occurrence.node(), occurrence.nanos());
        if (followsHidden && thrown.fate() == Fate.PRINTED) {
            return; // the simulator has just reported the same exception
        }

        String key = Phrases.withoutValues(thrown.text());
        boolean isCounted = count(key, occurrence, findingOf(thrown).with("logged", thrown.text()));
        if (isCounted) {
            firstPrintedByKey.putIfAbsent(key, withLaterFrames);
        }
    }

    /** Notes an exception that only the simulator has seen, because the program or a future has swallowed it. */
    private void noteHiddenException(Occurrence occurrence, Thrown thrown) {
        lastHiddenNanos.put(occurrence.node(), occurrence.nanos());

        Fate fate = thrown.fate();
        Detail detail = fate == Fate.PERIODIC ? Detail.Plain.ENDED_THREAD : Detail.Plain.NONE;
        Finding finding = withException(findingOf(thrown), thrown).with(Finding.nameOf(fate), true).with(detail);
        Effect effect = fate == Fate.CAUGHT ? occurrence.effect() : Effect.ENDED_TASK;
        count(thrown.place() + fate, occurrence.with(effect), finding);
    }

    /** Notes an exception that has ended a handler or a timer of the helper. */
    private void noteExceptionInHelper(Occurrence occurrence, Thrown thrown) {
        String messageWithoutClass = thrown.text().substring(thrown.text().indexOf(' ') + 1);
        boolean isOutsideScript = thrown.stack().isEmpty();
        boolean repeatsMisuse = lastMisuseByPlace.getOrDefault(thrown.place(), "").endsWith(messageWithoutClass);
        if (isOutsideScript || repeatsMisuse) {
            return; // the script has no part in it, or the helper has thrown the misuse that it had just logged
        }

        rememberIfTimeout(thrown);
        Finding classified = timeoutFindingOf(thrown).orElseGet(() -> findingOf(thrown));
        Finding finding = withException(classified, thrown).with("task", thrown.work());
        boolean wasHandlingMessage = thrown.work().startsWith("{"); // the work is then the message's JSON
        Effect effect = wasHandlingMessage ? Effect.ENDED_HANDLER : Effect.ENDED_TASK;
        count(thrown.place() + finding.code(), occurrence.with(effect), finding);
    }

    private void rememberIfTimeout(Thrown thrown) {
        boolean isTimeout = thrown.rpcError().isPresent() && thrown.rpcError().get().code() == TIMEOUT_CODE;
        if (isTimeout && timeoutMillisByText.size() < MAX_UNCAUGHT_TIMEOUTS) {
            timeoutMillisByText.putIfAbsent(thrown.text(), thrown.rpcError().get().waitedMillis());
        }
    }

    /**
     * Returns a finding if an exception is an uncaught timeout. Only the end of its text is compared, because a timeout
     * may pass through several nodes as an error reply.
     */
    private Optional<Finding> timeoutFindingOf(Thrown thrown) {
        for (Map.Entry<String, Long> timeout : timeoutMillisByText.entrySet()) {
            if (thrown.text().endsWith(timeout.getKey())) {
                long millis = timeout.getValue();
                Finding finding = Finding.of(Code.UNCAUGHT_TIMEOUT).with(new Detail.Timeout(millis));
                return Optional.of(finding.with("timeout", millis));
            }
        }
        return Optional.empty();
    }

    private static Finding findingOf(Thrown thrown) {
        return Finding.of(thrown.text().contains("AssertionError") ? Code.FAILED_ASSERTION : Code.EXCEPTION);
    }

    /** Adds the text and the innermost frame of an exception to a finding. */
    private static Finding withException(Finding finding, Thrown thrown) {
        List<Frame> innermost = thrown.stack().stream().limit(1).toList();
        return finding.with("place", thrown.place()).with("exception", thrown.text()).withStack(innermost);
    }

    /** Counts an occurrence of an error. Returns false if the error is new, and its code has enough findings. */
    private boolean count(String key, Occurrence occurrence, Finding finding) {
        long withSameCode = findingsByKey.values().stream().map(Finding::code).filter(finding.code()::equals).count();
        if (!findingsByKey.containsKey(key) && withSameCode >= MAX_FINDINGS_PER_CODE) {
            return false;
        }
        findingsByKey.merge(key, finding.at(occurrence.node(), occurrence.nanos()), Finding::again);
        List<Occurrence> occurrences = occurrencesByKey.computeIfAbsent(key, _ -> new ArrayList<>());
        if (occurrences.size() < MAX_OCCURRENCES_PER_KEY) {
            occurrences.add(occurrence);
        }
        return true;
    }

    // ---- results ----

    /** Returns the first few findings of each code, each with the occurrences of its error. */
    public Map<Finding, List<Occurrence>> withOccurrences() {
        Map<Finding, List<Occurrence>> result = new LinkedHashMap<>();
        findingsByKey.forEach((key, finding) -> {
            Supplier<Thrown> printed = firstPrintedByKey.get(key);
            Finding complete = printed == null ? finding : withStackTrace(finding, printed.get());
            result.put(complete, List.copyOf(occurrencesByKey.get(key)));
        });
        return result;
    }

    /** Adds what is known about a printed exception only after the lines below it have been read. */
    private static Finding withStackTrace(Finding finding, Thrown printed) {
        boolean endsThread = printed.fate() == Fate.ENDED_THREAD;
        Detail detail = endsThread ? Detail.Plain.ENDED_THREAD : Detail.Plain.NONE;
        return finding.withStack(printed.stack()).with("ended-thread", endsThread).with(detail);
    }

    /** Returns the key of each exception, which is the same in every run that has the exception. */
    public Stream<String> exceptionKeys() {
        return findingsByKey.keySet().stream().filter(key -> isException(findingsByKey.get(key)));
    }

    private static boolean isException(Finding finding) {
        return finding.is(Code.EXCEPTION) || finding.is(Code.FAILED_ASSERTION);
    }

    /** Returns the last exception that a node has printed, if any. */
    public Optional<Printed> lastException(String node) {
        return Optional.ofNullable(lastPrintedByNode.get(node));
    }

    /**
     * Looks for a request that this client made between these times, and whose reply the helper has dropped as too
     * late. Returns how old the request was then.
     */
    public Optional<Duration> droppedReply(String client, long fromNanos, long toNanos) {
        return droppedReplies.stream()
                .filter(drop -> drop.client().equals(client))
                .filter(drop -> fromNanos <= drop.nanos() && drop.requestNanos() < toNanos)
                .map(DroppedReply::age)
                .findFirst();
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
