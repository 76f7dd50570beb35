package bench.report.explain.log;

import module java.base;
import bench.base.io.Resource;
import bench.base.text.Nouns;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Journal;
import bench.report.explain.Hints;

/**
 * Finds mistakes in the nodes' code in their logs, each once: exceptions, and messages of other nodes that no handler
 * of the helper can take. Nobody else hears of the latter, because their sender gets no answer. What the helper logs
 * also hints at why a node lacks what others know.
 */
public final class LoggedMistakes implements Journal {

    /** Such as {@code npe.java:22: the handler of Read failed}. */
    private static final Pattern THROWN = Pattern.compile("(\\S+\\.java:\\d+): .*");
    /** Its groups are there if no handler fits. Former helpers say it in the second way. */
    private static final Pattern UNHANDLED = Pattern.compile("(?:A message of n\\d+ ends with"
            + "|No reply to \\S+: its message has no msg_id\\. Otherwise it would get) "
            + "error (?:1[02]: ((.*?)(?:(?:; it was| in \\{).*)?)|13: .*)");
    private static final Pattern TOO_LATE = Pattern.compile("No reply: (\\S+) has probably given up, .*");

    /** Maelstrom's libraries log each message like this. That is most of a log, and the journal has the messages. */
    static final Pattern COPIED_MESSAGE = Pattern.compile("[\\d/:. ]*+(?:Received|Sent|Sending) \\{");
    private static final int MOST = 3;

    /** What something in a log means, by its pattern. */
    private static final Map<Pattern, String> CAUSES = new LinkedHashMap<>();

    static {
        Stream.of(Resource.text("bench/report/explain/causes.txt").split("\n\n")).skip(1).forEach(text -> {
            List<String> lines = text.lines().filter(line -> !line.startsWith("#")).toList();
            CAUSES.put(Pattern.compile(String.join("|", lines.subList(0, lines.size() - 1))), lines.getLast().strip());
        });
    }

    /** An exception in a log. */
    record Thrown(long nanos, String text) {
    }

    private final Map<String, LoggedExceptions> exceptions = new HashMap<>();
    private final Map<String, Thrown> last = new HashMap<>();
    private final Map<String, String> words = new LinkedHashMap<>();
    private final Map<String, Set<String>> nodes = new LinkedHashMap<>();
    /** The nodes of which the helper has logged that handlers did not do their work to the end. */
    private final Set<String> failed = new TreeSet<>();
    private final Set<String> waiting = new TreeSet<>();
    private final Set<String> unhandled = new TreeSet<>();
    /** Those that have answered after their client had given up. */
    public final Set<String> late = new HashSet<>();
    /** The lines that are none of these mistakes. */
    public final LogExcerpt rest = new LogExcerpt();

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Log(String node, String line) && !COPIED_MESSAGE.matcher(line).lookingAt()) {
            Matcher thrown = THROWN.matcher(line);
            Matcher lost = UNHANDLED.matcher(line);
            Optional<String> exception = exceptions.computeIfAbsent(node, _ -> new LoggedExceptions()).next(line);
            if (thrown.matches()) {
                note(node, thrown.group(1), ", " + line);
                if (line.contains(" failed: ")) {
                    (line.contains(" has not answered within ") ? waiting : failed).add(node);
                }
            } else if (lost.matches()) {
                unhandled.add(node);
                if (lost.group(1) != null) {
                    note(node, lost.group(2), " could not handle a message of another node: " + lost.group(1));
                }
            } else if (TOO_LATE.matcher(line).matches()) {
                late.add(node);
            } else if (exception.isPresent()) {
                last.put(node, new Thrown(nanos, exception.get()));
                note(node, Phrases.withoutValues(exception.get()), " logged: " + Phrases.plain(exception.get()));
            } else {
                rest.note(nanos, node, line);
            }
        }
    }

    Optional<Thrown> lastException(String node) {
        return Optional.ofNullable(last.get(node));
    }

    private void note(String node, String mistake, String said) {
        if (words.size() < MOST || words.containsKey(mistake)) {
            words.putIfAbsent(mistake, said);
            nodes.computeIfAbsent(mistake, _ -> new LinkedHashSet<>()).add(node);
        }
    }

    /** Such as {@code n0 and 4 more, npe.java:22: …}, with the cause if it can be told; the first few only. */
    public List<String> lines() {
        return words.entrySet().stream().map(entry -> Nouns.list(List.copyOf(nodes.get(entry.getKey())), 1)
                + entry.getValue() + cause(entry.getValue()).map(". "::concat).orElse("")).toList();
    }

    /** Why a node may not know what others know; empty if the logs do not say. */
    public Optional<List<String>> hint() {
        if (!failed.isEmpty()) {
            return Optional.of(Hints.named("handler-failed", Nouns.oneOf(List.copyOf(failed))));
        } else if (!unhandled.isEmpty()) {
            return Optional.of(Hints.named("unhandled", Nouns.list(List.copyOf(unhandled))));
        }
        return Optional.of(Hints.named("unanswered")).filter(_ -> !waiting.isEmpty());
    }

    /** What lies behind an exception in a log, or behind its end; empty if its words say it. */
    public static Optional<String> cause(String log) {
        return CAUSES.keySet().stream().filter(said -> said.matcher(log).find()).findFirst().map(CAUSES::get);
    }
}
