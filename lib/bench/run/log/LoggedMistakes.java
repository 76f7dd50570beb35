package bench.run.log;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Phrases;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.node.LineReader;
import bench.run.log.Occurrence.Effect;
import bench.run.storage.Store;

/**
 * Finds mistakes in the nodes' code in their logs, each once: exceptions, and messages of other nodes that no handler
 * of the helper can take. Nobody else hears of the latter, because their sender gets no answer.
 */
public final class LoggedMistakes implements Journal {

    /** These take a text of the helper apart for display. Each matches any text. */
    private static final Pattern MISUSE = Pattern.compile("(?:mistake: )?(?<mistake>.*?)(?:\\. (?<advice>.+))?");
    private static final Pattern FAILURE = Pattern.compile("(?:(?<task>\\{.*?}|.*?) failed: )?(?<exception>.*)");
    private static final Pattern REFUSAL =
            Pattern.compile("(?:.*? error \\d+: )?(?<refusal>(?<general>.*?)(?:(?:; it was| in \\{).*)?)");

    /** Released helpers have no code that tells this misuse from the others. */
    private static final Pattern MISREAD_REPLY = Pattern.compile("the reply (\\S+) is read as ");

    /** What Python, Java, Rust, Ruby and OCaml print when an exception ends a thread, or a task of asyncio. */
    private static final Pattern THREAD_ENDS = Pattern.compile(
            "Exception in thread |thread '.*' .*panicked at |terminated with exception|killed on uncaught exception"
                    + "|future: <Task finished ");

    /** Bounds the memory that a node can fill with different errors. */
    private static final int MAX_UNCAUGHT = 1_000;

    /** Maelstrom's libraries log each message like this. That is most of a log, and the journal has the messages. */
    public static final Pattern COPIED_MESSAGE = Pattern.compile("[\\d/:. ]*+(?:Received|Sent|Sending) \\{");
    private static final int MAX_PER_CODE = 3;
    /** For each mistake. It bounds the memory for one that is made all the time. */
    private static final int MAX_OCCURRENCES = 10_000;
    private static final int MAX_LINE_BYTES = 1 << 16;

    /** What something in a log means, by its pattern. */
    private static final Map<Pattern, String> CAUSES = new LinkedHashMap<>();

    static {
        for (Paragraph entry : Paragraph.read("bench/run/log/causes.txt")) {
            CAUSES.put(Pattern.compile(String.join("|", entry.headings())), entry.body().getFirst());
        }
    }

    /** An exception in a log. */
    public record Thrown(long nanos, String text) { }

    private record DroppedReply(String client, long nanos, Duration age) { }

    private final Map<String, LoggedExceptions> exceptions = new HashMap<>();
    private final Map<String, Thrown> last = new HashMap<>();
    private final Map<String, StackTraces> traces = new HashMap<>();
    /** By a text that is the same for all occurrences. */
    private final Map<String, Finding> mistakes = new LinkedHashMap<>();
    /** The stack trace of the first occurrence, by the same text. */
    private final Map<String, List<String>> stacks = new HashMap<>();
    private final Map<String, List<Occurrence>> occurrences = new HashMap<>();
    /** The errors that handlers did not catch, by the text that their clients get. */
    private final Map<String, HelperLine> uncaught = new LinkedHashMap<>();
    /** The text of the last misuse at each line of the script. */
    private final Map<String, String> misuses = new HashMap<>();
    private final List<DroppedReply> droppedReplies = new ArrayList<>();
    /** By node, when the simulator last logged an exception. The program may print the same one at once. */
    private final Map<String, Long> lastHiddenNanos = new HashMap<>();
    private long lineCount;

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log(String node, String line, _)) {
            lineCount++;
            if (!COPIED_MESSAGE.matcher(line).lookingAt()) {
                read(nanos, node, line);
            }
        }
    }

    /** Reads the logs that upstream Maelstrom has stored. They have no times. */
    public void readFiles(Path run, List<String> nodes) throws IOException {
        for (String node : nodes) {
            if (Files.exists(Store.nodeLog(run, node))) {
                try (InputStream in = Files.newInputStream(Store.nodeLog(run, node))) {
                    LineReader lines = new LineReader(in, MAX_LINE_BYTES);
                    for (String line = lines.next(); line != null; line = lines.next()) {
                        record(0, new Event.Log(node, line));
                    }
                }
            }
        }
    }

    private void read(long nanos, String node, String line) {
        Optional<HelperLine> ofHelper = HelperLine.parse(line);
        Optional<String> exception = exceptions.computeIfAbsent(node, _ -> new LoggedExceptions())
                .next(ofHelper.map(HelperLine::sentence).orElse(line));
        StackTraces trace = traces.computeIfAbsent(node, _ -> new StackTraces());
        if (ofHelper.isPresent()) {
            read(nanos, node, ofHelper.get());
        } else if (exception.isPresent()) {
            String text = exception.get();
            last.put(node, new Thrown(nanos, text));
            boolean isKnown = lastHiddenNanos.remove(node, nanos) && !THREAD_ENDS.matcher(text).find();
            trace.collect(text, line, isKnown ? _ -> { } : note(Phrases.withoutValues(text), Effect.PRINTED,
                    thrown(text).at(node, nanos).with("logged", text))::add);
        } else {
            trace.next(line);
        }
    }

    private void read(long nanos, String node, HelperLine line) {
        if (line.code().equals("reply-dropped")) {
            droppedReplies.add(new DroppedReply(line.arguments().getFirst(), nanos,
                    Duration.ofMillis(Long.parseLong(line.arguments().getLast()))));
        } else if (line.code().equals("error-reply")) {
            noteErrorReply(nanos, node, line);
        } else if (line.place() == null) {
            return; // the script has no part in it
        } else if (line.code().equals("misuse")) {
            misuses.put(line.place(), line.text());
            MatchResult text = parts(MISUSE, line);
            Matcher misread = MISREAD_REPLY.matcher(text.group("mistake"));
            Detail detail = misread.lookingAt() ? new Detail.MisreadReply(misread.group(1)) : Detail.Plain.NONE;
            note(text.group("mistake"), Effect.OBJECTED, Finding.of(Code.MISUSE).at(node, nanos).with(detail)
                    .with("place", line.place()).with("mistake", text.group("mistake"))
                    .with("advice", text.group("advice"))).add(line.place());
        } else if (line.code().equals("blocked")) {
            note(line.sentence(), Effect.OBJECTED,
                    Finding.of(Code.BLOCKING_SLEEP).at(node, nanos).with("place", line.place())).add(line.place());
        } else if (line.code().equals("handler")) {
            note(line.place(), Effect.ENDED_HANDLER, Finding.of(Code.UNHANDLED_MESSAGE).at(node, nanos)
                    .with(Detail.Plain.HANDLER_WARNING).with("handler", line.sentence())).add(line.place());
        } else if (line.code().equals("hidden")) {
            noteHidden(nanos, node, line);
        } else {
            noteFailure(nanos, node, line);
        }
    }

    private void noteHidden(long nanos, String node, HelperLine line) {
        String fate = line.arguments().getFirst();
        if (fate.equals("uncaught")) {
            return; // its thread prints it next
        }
        lastHiddenNanos.put(node, nanos);
        Finding finding = thrown(line.text()).at(node, nanos).with("place", line.place())
                .with("exception", line.text()).with(fate, true);
        note(line.place() + fate, fate.equals("caught") ? Effect.PRINTED : Effect.ENDED_TASK,
                fate.equals("periodic") ? finding.with(Detail.Plain.ENDED_THREAD) : finding).add(line.place());
    }

    /** The history has the errors that clients got, and the exception behind an error 13 has a line of its own. */
    private void noteErrorReply(long nanos, String node, HelperLine line) {
        String error = line.arguments().getLast();
        if (Message.isClient(line.arguments().getFirst()) || error.equals("13")) {
            return;
        }
        if (error.equals("10") || error.equals("12")) { // no handler fits
            MatchResult text = parts(REFUSAL, line);
            note(text.group("general"), Effect.ENDED_HANDLER,
                    Finding.of(Code.UNHANDLED_MESSAGE).at(node, nanos).with("refusal", text.group("refusal")));
        }
    }

    private void noteFailure(long nanos, String node, HelperLine line) {
        MatchResult text = parts(FAILURE, line);
        String exception = text.group("exception");
        if (misuses.getOrDefault(line.place(), "").endsWith(exception.substring(exception.indexOf(' ') + 1))) {
            return; // the helper has thrown what it had logged
        }
        if (line.code().equals("uncaught-error") && uncaught.size() < MAX_UNCAUGHT) {
            uncaught.putIfAbsent(exception, line);
        }
        Finding finding = origin(exception, 0).map(timeout -> Long.valueOf(timeout.arguments().getLast()))
                .map(ms -> Finding.of(Code.UNCAUGHT_TIMEOUT).with(new Detail.Timeout(ms)).with("timeout", ms))
                .orElseGet(() -> thrown(exception));
        Effect effect = line.text().startsWith("{") ? Effect.ENDED_HANDLER : Effect.ENDED_TASK; // it quotes the message
        note(line.place() + finding.code(), effect, finding.at(node, nanos).with("place", line.place())
                .with("exception", exception).with("task", text.group("task"))).add(line.place());
    }

    private static MatchResult parts(Pattern pattern, HelperLine line) {
        Matcher parts = pattern.matcher(line.text());
        parts.matches();
        return parts;
    }

    private static Finding thrown(String exception) {
        return Finding.of(exception.contains("AssertionError") ? Code.FAILED_ASSERTION : Code.EXCEPTION);
    }

    /** Where this error was first thrown, if a text quotes it. It may have passed through several nodes. */
    private Optional<HelperLine> origin(String text, int error) {
        return uncaught.keySet().stream().filter(text::endsWith).map(uncaught::get)
                .filter(line -> line.arguments().getFirst().equals(Integer.toString(error))).findFirst();
    }

    /** The age at which the helper dropped a request that this client made between these times. */
    public Optional<Duration> droppedReply(String client, long fromNanos, long toNanos) {
        return droppedReplies.stream().filter(drop -> drop.client.equals(client))
                .filter(drop -> fromNanos <= drop.nanos && drop.nanos - drop.age.toNanos() < toNanos)
                .map(DroppedReply::age).findFirst();
    }

    public Optional<Thrown> lastException(String node) {
        return Optional.ofNullable(last.get(node));
    }

    /** Counts an occurrence, and returns a list for its stack trace. Only that of the first one is kept. */
    private List<String> note(String key, Effect effect, Finding occurrence) {
        List<String> trace = new ArrayList<>();
        long ofSameCode = mistakes.values().stream().filter(each -> each.code().equals(occurrence.code())).count();
        if (mistakes.containsKey(key) || ofSameCode < MAX_PER_CODE) {
            mistakes.merge(key, occurrence, Finding::again);
            stacks.putIfAbsent(key, trace);
            List<Occurrence> known = occurrences.computeIfAbsent(key, _ -> new ArrayList<>());
            if (known.size() < MAX_OCCURRENCES) {
                known.add(new Occurrence(occurrence.nodes().getFirst(), occurrence.nanos().orElseThrow(), effect));
            }
        }
        return trace;
    }

    /** The first few mistakes of each code. */
    public List<Finding> all() {
        return List.copyOf(withOccurrences().keySet());
    }

    /** The first few mistakes of each code, and when they were made. */
    public Map<Finding, List<Occurrence>> withOccurrences() {
        Map<Finding, List<Occurrence>> all = new LinkedHashMap<>();
        for (String key : mistakes.keySet()) {
            String trace = String.join("\n", stacks.get(key));
            Finding mistake = mistakes.get(key).withStack(SourceLocation.stackIn(trace));
            if (THREAD_ENDS.matcher(trace).find()) {
                mistake = mistake.with(Detail.Plain.ENDED_THREAD).with("ended-thread", true);
            }
            all.put(mistake, List.copyOf(occurrences.get(key)));
        }
        return all;
    }

    /** A text for each exception that is the same in every run that has it. */
    public Stream<String> exceptionKeys() {
        return Stream.concat(keysOf(Code.EXCEPTION), keysOf(Code.FAILED_ASSERTION));
    }

    private Stream<String> keysOf(Code code) {
        return mistakes.keySet().stream().filter(key -> mistakes.get(key).is(code));
    }

    public boolean has(Code code) {
        return keysOf(code).findAny().isPresent();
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
