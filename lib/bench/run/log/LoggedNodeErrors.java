package bench.run.log;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Phrases;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Thrown;
import bench.history.Thrown.Fate;
import bench.net.Message;
import bench.node.LineReader;
import bench.run.log.Occurrence.Effect;
import bench.run.storage.Store;

/**
 * Finds mistakes in the nodes' code in their logs, each once: exceptions, and messages of other nodes that no handler
 * of the helper can take. Nobody else hears of the latter, because their sender gets no answer.
 */
public final class LoggedNodeErrors implements Journal {

    /** These take a text of the helper apart for display. Each matches any text. */
    private static final Pattern MISUSE = Pattern.compile("(?:mistake: )?(?<mistake>.*?)(?:\\. (?<advice>.+))?");

    private static final Pattern REFUSAL =
            Pattern.compile("(?:.*? error \\d+: )?(?<refusal>(?<general>.*?)(?:(?:; it was| in \\{).*)?)");

    /** Released helpers have no code that tells this misuse from the others. */
    private static final Pattern MISREAD_REPLY = Pattern.compile("the reply (\\S+) is read as ");

    /** Bounds the memory that a node can fill with different errors. */
    private static final int MAX_UNCAUGHT = 1_000;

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

    /** An exception that a node has printed. Its frames are complete once the whole log has been read. */
    public record Printed(long nanos, Supplier<Thrown> exception) {
        public String text() {
            return exception.get().text();
        }
    }

    private record DroppedReply(String client, long nanos, Duration age) {}

    private final LogReader reader = new LogReader();
    private final Map<String, Printed> last = new HashMap<>();

    /** By a text that is the same for all occurrences. */
    private final Map<String, Finding> mistakes = new LinkedHashMap<>();

    /** The first occurrence of each printed exception, by the same text. */
    private final Map<String, Supplier<Thrown>> printed = new HashMap<>();

    private final Map<String, List<Occurrence>> occurrences = new HashMap<>();

    /** How long each rpc waited whose timeout nobody caught, by its text. That may pass through several nodes. */
    private final Map<String, Long> timeoutMillis = new LinkedHashMap<>();

    /** The text of the last misuse at each line of the script. */
    private final Map<String, String> misuses = new HashMap<>();

    private final List<DroppedReply> droppedReplies = new ArrayList<>();

    /** By node, when the simulator last logged an exception. The program may print the same one at once. */
    private final Map<String, Long> lastHiddenNanos = new HashMap<>();

    private long lineCount;

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log log) {
            lineCount++;
            Occurrence at = new Occurrence(log.node(), nanos, log.attribution(), Effect.PRINTED);
            reader.read(nanos, log, line -> noteRemark(at, line)).ifPresent(thrown -> noteException(at, thrown));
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

    private void noteRemark(Occurrence at, HelperLine line) {
        if (line.code().equals("reply-dropped")) {
            droppedReplies.add(
                    new DroppedReply(
                            line.arguments().getFirst(),
                            at.nanos(),
                            Duration.ofMillis(Long.parseLong(line.arguments().getLast()))));
        } else if (line.code().equals("error-reply")) {
            noteErrorReply(at, line);
        } else if (line.place() == null) {
            return; // the script has no part in it
        } else if (line.code().equals("misuse")) {
            misuses.put(line.place(), line.text());
            MatchResult text = line.parts(MISUSE);
            Matcher misread = MISREAD_REPLY.matcher(text.group("mistake"));
            Detail detail = misread.lookingAt() ? new Detail.MisreadReply(misread.group(1)) : Detail.Plain.NONE;
            note(
                    text.group("mistake"),
                    at.with(Effect.OBJECTED),
                    Finding.of(Code.MISUSE)
                            .with(detail)
                            .with("place", line.place())
                            .with("mistake", text.group("mistake"))
                            .with("advice", text.group("advice"))
                            .withStack(line.stack()));
        } else if (line.code().equals("blocked")) {
            note(
                    line.sentence(),
                    at.with(Effect.BLOCKED),
                    Finding.of(Code.BLOCKING_SLEEP).with("place", line.place()).withStack(line.stack()));
        } else if (line.code().equals("handler")) {
            note(
                    line.place(),
                    at.with(Effect.ENDED_HANDLER),
                    Finding.of(Code.UNHANDLED_MESSAGE)
                            .with(Detail.Plain.HANDLER_WARNING)
                            .with("handler", line.sentence())
                            .withStack(line.stack()));
        }
    }

    /** The history has the errors that clients got, and the exception behind an error 13 has a line of its own. */
    private void noteErrorReply(Occurrence at, HelperLine line) {
        boolean fitsNoHandler = Set.of("10", "12").contains(line.arguments().getLast());
        if (fitsNoHandler && !Message.isClient(line.arguments().getFirst())) {
            MatchResult text = line.parts(REFUSAL);
            note(
                    text.group("general"),
                    at.with(Effect.ENDED_HANDLER),
                    Finding.of(Code.UNHANDLED_MESSAGE).with("refusal", text.group("refusal")));
        }
    }

    private void noteException(Occurrence at, Supplier<Thrown> withLaterFrames) {
        Thrown thrown = withLaterFrames.get();
        switch (thrown.fate()) {
            case PRINTED, ENDED_THREAD -> {
                last.put(at.node(), new Printed(at.nanos(), withLaterFrames));
                boolean isKnown = lastHiddenNanos.remove(at.node(), at.nanos()) && thrown.fate() == Fate.PRINTED;
                String key = Phrases.withoutValues(thrown.text());
                if (!isKnown && note(key, at, findingOf(thrown).with("logged", thrown.text()))) {
                    printed.putIfAbsent(key, withLaterFrames);
                }
            }
            case CAUGHT, FUTURE, PERIODIC -> {
                lastHiddenNanos.put(at.node(), at.nanos());
                note(
                        thrown.place() + thrown.fate(),
                        thrown.fate() == Fate.CAUGHT ? at : at.with(Effect.ENDED_TASK),
                        located(findingOf(thrown), thrown)
                                .with(Finding.nameOf(thrown.fate()), true)
                                .with(thrown.fate() == Fate.PERIODIC ? Detail.Plain.ENDED_THREAD : Detail.Plain.NONE));
            }
            case UNCAUGHT -> {} // its thread prints it next
            case ENDED_WORK -> noteFailure(at, thrown);
        }
    }

    private void noteFailure(Occurrence at, Thrown thrown) {
        String message = thrown.text().substring(thrown.text().indexOf(' ') + 1);
        if (thrown.stack().isEmpty() || misuses.getOrDefault(thrown.place(), "").endsWith(message)) {
            return; // the script has no part in it, or the helper has thrown what it had logged
        }
        thrown.rpcError()
                .filter(error -> error.code() == 0 && timeoutMillis.size() < MAX_UNCAUGHT)
                .ifPresent(timeout -> timeoutMillis.putIfAbsent(thrown.text(), timeout.waitedMillis()));
        Finding finding =
                timeoutMillis.keySet().stream()
                        .filter(thrown.text()::endsWith)
                        .map(timeoutMillis::get)
                        .map(ms -> Finding.of(Code.UNCAUGHT_TIMEOUT).with(new Detail.Timeout(ms)).with("timeout", ms))
                        .findFirst()
                        .orElseGet(() -> findingOf(thrown));
        Effect effect = thrown.work().startsWith("{") ? Effect.ENDED_HANDLER : Effect.ENDED_TASK;
        note(thrown.place() + finding.code(), at.with(effect), located(finding, thrown).with("task", thrown.work()));
    }

    private static Finding findingOf(Thrown thrown) {
        return Finding.of(thrown.text().contains("AssertionError") ? Code.FAILED_ASSERTION : Code.EXCEPTION);
    }

    private static Finding located(Finding finding, Thrown thrown) {
        return finding.with("place", thrown.place())
                .with("exception", thrown.text())
                .withStack(thrown.stack().stream().limit(1).toList());
    }

    /** The age at which the helper dropped a request that this client made between these times. */
    public Optional<Duration> droppedReply(String client, long fromNanos, long toNanos) {
        return droppedReplies.stream()
                .filter(drop -> drop.client.equals(client))
                .filter(drop -> fromNanos <= drop.nanos && drop.nanos - drop.age.toNanos() < toNanos)
                .map(DroppedReply::age)
                .findFirst();
    }

    public Optional<Printed> lastException(String node) {
        return Optional.ofNullable(last.get(node));
    }

    /** Counts an occurrence. Returns false if there are too many mistakes with its code. */
    private boolean note(String key, Occurrence at, Finding mistake) {
        long ofSameCode = mistakes.values().stream().filter(each -> each.code().equals(mistake.code())).count();
        if (!mistakes.containsKey(key) && ofSameCode >= MAX_PER_CODE) {
            return false;
        }
        mistakes.merge(key, mistake.at(at.node(), at.nanos()), Finding::again);
        if (occurrences.computeIfAbsent(key, _ -> new ArrayList<>()).size() < MAX_OCCURRENCES) {
            occurrences.get(key).add(at);
        }
        return true;
    }

    /** The first few mistakes of each code, and when they were made. */
    public Map<Finding, List<Occurrence>> withOccurrences() {
        Map<Finding, List<Occurrence>> all = new LinkedHashMap<>();
        for (String key : mistakes.keySet()) {
            Finding mistake = mistakes.get(key);
            if (printed.containsKey(key)) {
                Thrown first = printed.get(key).get();
                boolean endsThread = first.fate() == Fate.ENDED_THREAD;
                mistake =
                        mistake.withStack(first.stack())
                                .with("ended-thread", endsThread)
                                .with(endsThread ? Detail.Plain.ENDED_THREAD : Detail.Plain.NONE);
            }
            all.put(mistake, List.copyOf(occurrences.get(key)));
        }
        return all;
    }

    /** A text for each exception that is the same in every run that has it. */
    public Stream<String> exceptionKeys() {
        return mistakes.keySet().stream()
                .filter(key -> mistakes.get(key).is(Code.EXCEPTION) || mistakes.get(key).is(Code.FAILED_ASSERTION));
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
