package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Event;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;

/**
 * Collects the lines that nodes print on stderr, and turns them into entries of a timeline.
 *
 * <p>The lines that a node prints at one moment, for one request, form a group and become one entry. Lines that only
 * echo a message, such as {@code out {"type":"read"}}, are dropped, because the trace shows the message itself.
 */
final class LogEntries {

    /** An empty line, or an indented one, as in a stack trace. */
    private static final String EMPTY_OR_INDENTED = "$|\\s";

    /** The simulator's note that a node is blocked. */
    private static final String BLOCKED_NOTE = "\\[blocked]";

    /**
     * The helper's note on an error reply, such as {@code [error-reply c1 11]}. A note that error 10 (not supported) or
     * 12 (malformed request) goes to another node, such as {@code [error-reply n1 10]}, does not match, and is shown.
     */
    private static final String ERROR_REPLY_NOTE = "\\[error-reply (?!n\\d+ 1[02]])";

    private static final String STACK_TRACE_HEADING = "Exception in thread .*:$";

    /** What Maelstrom's libraries log after init: {@code 2024/01/31 12:00:00 Node n1 initialized}. */
    private static final String LIBRARY_INIT = "[\\d/:. ]*Node \\S+ initialized$";

    /** What Maelstrom's libraries log for each message: {@code Received {"src":"c1", ...}}. */
    private static final String LIBRARY_MESSAGE =
            "[^{]*\\b(?:received|sent|sending|recv|got)\\b:? *" // the label
                    + "\\{(?:$|.*(?:type|body|\\b[cn]\\d))"; // a brace that ends the line, or opens a message

    /** Matches the start of a line that is never worth showing. */
    private static final Pattern NOISE =
            Pattern.compile(
                    String.join(
                            "|",
                            EMPTY_OR_INDENTED,
                            BLOCKED_NOTE,
                            ERROR_REPLY_NOTE,
                            STACK_TRACE_HEADING,
                            LIBRARY_INIT,
                            LIBRARY_MESSAGE),
                    Pattern.CASE_INSENSITIVE);

    /** Matches a line that ends with an opening bracket or a comma, as the first line of a pretty-printed object. */
    private static final Pattern OPENS_OBJECT = Pattern.compile("(?s).*[{\\[(,]");

    /** Matches the start of such an object's further lines: indentation or a closing bracket. */
    private static final Pattern CONTINUES_OBJECT = Pattern.compile("[\\s}\\])]");

    /** A line is compared with this many messages of its node before the line, and as many after it. */
    private static final int NEAR_MESSAGES = 8;

    /** Matches a text that shows the value of a variable, such as {@code term=3} or {@code log = [1]}. */
    private static final Pattern SHOWS_VARIABLE = Pattern.compile("(?s).*=\\s*[\\d\\[].*");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+");

    /** The words that various languages print with a message, besides the words of its body. */
    private static final String ENVELOPE_WORDS = "id src dest body from to Object Array None nil null map ";

    private final Map<String, NodeLog> byNode = new HashMap<>();

    /** The groups of lines of all nodes, in the order in which they began. */
    private final List<List<Line>> groups = new ArrayList<>();

    /**
     * A logged line.
     *
     * @param entry          the entry that the line would have on its own
     * @param text           grows if the line opens an object that continues in further lines
     * @param messagesBefore how many messages the node had sent and received by then
     */
    private record Line(Entry.Log entry, StringBuilder text, int messagesBefore) {}

    /** A line that only prints a message after a label, such as {@code out}. */
    private record Echo(String label, String messageType) {}

    private static final class NodeLog {
        /** The messages that the node has sent and received, in order. */
        final List<MessageEntry> messages = new ArrayList<>();

        /** The group that the node's next line may join. */
        List<Line> currentGroup = new ArrayList<>();

        /** The text of the node's last line, if that has opened an object. */
        Optional<StringBuilder> openObject = Optional.empty();
    }

    private NodeLog logOf(String node) {
        return byNode.computeIfAbsent(node, _ -> new NodeLog());
    }

    void noteSent(MessageEntry message) {
        logOf(message.src).messages.add(message);
    }

    /** Notes the arrival of a message, which also ends the receiver's current group of lines. */
    void noteReceived(MessageEntry message) {
        NodeLog receiver = logOf(message.dest);
        receiver.messages.add(message);
        receiver.currentGroup = new ArrayList<>();
    }

    /**
     * Adds a logged line, and returns false if it was dropped as noise.
     *
     * @param newEntry creates the line's entry. Noise and the further lines of an object need none
     */
    boolean add(Event.Log log, Supplier<Entry.Log> newEntry) {
        NodeLog node = logOf(log.node());
        String line = log.line();
        if (node.openObject.isPresent() && CONTINUES_OBJECT.matcher(line).lookingAt()) {
            node.openObject.get().append(' ').append(line.strip());
            return true;
        }

        StringBuilder text = new StringBuilder(line);
        node.openObject = OPENS_OBJECT.matcher(line).matches() ? Optional.of(text) : Optional.empty();
        if (NOISE.matcher(line).lookingAt()) {
            return false;
        }

        Entry.Log entry = newEntry.get();
        if (!belongsTo(node.currentGroup, entry)) {
            node.currentGroup = new ArrayList<>();
            groups.add(node.currentGroup);
        }
        node.currentGroup.add(new Line(entry, text, node.messages.size()));
        return true;
    }

    private static boolean belongsTo(List<Line> group, Entry.Log entry) {
        if (group.isEmpty()) {
            return false;
        }
        Entry.Log first = group.getFirst().entry;
        return first.nanos() == entry.nanos() && first.owner.equals(entry.owner);
    }

    /** Drops the echoes, and returns an entry for each remaining group. Call this once, at the end of the journal. */
    List<Entry.Log> finish() {
        removeEchoes();
        return groups.stream().filter(group -> !group.isEmpty()).map(LogEntries::join).toList();
    }

    /**
     * Removes the lines that only print a message. A line stays if its label is used for just one type of message,
     * because such a label, for example "ignored", says more than the message does.
     */
    private void removeEchoes() {
        Map<Line, Echo> echoes = new IdentityHashMap<>();
        for (List<Line> group : groups) {
            for (Line line : group) {
                asEcho(line).ifPresent(echo -> echoes.put(line, echo));
            }
        }

        Map<String, Long> typesPerLabel =
                echoes.values().stream().distinct().collect(Collectors.groupingBy(Echo::label, Collectors.counting()));
        Predicate<Echo> addsNothing = echo -> echo.label().isBlank() || typesPerLabel.get(echo.label()) > 1;
        for (List<Line> group : groups) {
            group.removeIf(line -> echoes.containsKey(line) && addsNothing.test(echoes.get(line)));
        }
    }

    /**
     * Joins a group into one entry, which is placed at the most serious line. An exception or a line of the helper ends
     * the entry, because what follows is mostly its details.
     */
    private static Entry.Log join(List<Line> group) {
        for (int i = 0; i < group.size(); i++) {
            Entry.Log entry = group.get(i).entry;
            if (LogReader.exceptionIn(entry.event).isPresent() || HelperLine.parse(entry.event.line()).isPresent()) {
                return entry.withLines(textsOf(group.subList(0, i + 1)));
            }
        }

        Optional<Entry.Log> firstError = group.stream().map(Line::entry).filter(Entry::isError).findFirst();
        return firstError.orElse(group.getFirst().entry).withLines(textsOf(group));
    }

    private static List<String> textsOf(List<Line> lines) {
        return lines.stream().map(line -> line.text.toString()).toList();
    }

    private List<MessageEntry> messagesNear(Line line) {
        List<MessageEntry> messages = logOf(line.entry.src).messages;
        int from = Math.max(0, line.messagesBefore - NEAR_MESSAGES);
        int to = Math.min(messages.size(), line.messagesBefore + NEAR_MESSAGES);
        return messages.subList(from, to);
    }

    /**
     * Recognizes a line that prints a nearby message, unless its label reports an error or the value of a variable.
     *
     * <p>Each language prints a message in its own format. So a line is not parsed. It counts as an echo if all its
     * words after the label occur in a message.
     */
    private Optional<Echo> asEcho(Line line) {
        String text = line.text.toString();
        for (MessageEntry message : messagesNear(line)) {
            int start = indexOfMessage(text, message);
            if (start >= 0 && hasOnlyWordsOf(message, text.substring(start))) {
                String label = text.substring(0, start);
                if (Entry.Log.soundsLikeError(label) || SHOWS_VARIABLE.matcher(label).matches()) {
                    return Optional.empty();
                }
                String wordsOfLabel = label.replaceAll("\\P{L}+", " ");
                return Optional.of(new Echo(wordsOfLabel, message.type()));
            }
        }
        return Optional.empty();
    }

    /** Returns the index of the message's type in a text, or of an earlier opening brace; -1 if the type is missing. */
    private static int indexOfMessage(String text, MessageEntry message) {
        int typeIndex = message.type().isEmpty() ? -1 : text.indexOf(message.type());
        int braceIndex = text.indexOf('{');
        return braceIndex < 0 ? typeIndex : Math.min(typeIndex, braceIndex);
    }

    /** Whether each word of a text is also a word of the message's body or envelope. */
    private static boolean hasOnlyWordsOf(MessageEntry message, String text) {
        String envelope = ENVELOPE_WORDS + message.id() + " " + message.src + " " + message.dest + " ";

        // A search for substrings is much cheaper than splitting the body, and rejects nearly all other texts.
        if (!wordsOf(text).allMatch(word -> envelope.contains(word) || message.bodyText.contains(word))) {
            return false;
        }
        Set<String> wordsOfMessage = wordsOf(envelope + message.bodyText).collect(Collectors.toSet());
        return wordsOf(text).allMatch(wordsOfMessage::contains);
    }

    private static Stream<String> wordsOf(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }
}
