package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Event;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;

/** Makes one entry of what a node logs in one step, without the parts that only repeat its messages. */
final class LogEntries {

    /** Maelstrom's libraries log init and each message, which the journal has. Indented lines are stack traces. */
    private static final Pattern NOISE =
            Pattern.compile(
                    "(?i)$|\\s|\\[blocked]|\\[error-reply (?!n\\d+ 1[02]])"
                            + "|Exception in thread .*:$|[\\d/:. ]*Node \\S+ initialized$"
                            + "|[^{]*\\b(?:received|sent|sending|recv|got)\\b:? *\\{(?:$|.*(?:type|body|\\b[cn]\\d))");

    private static final Pattern OPENS_OBJECT = Pattern.compile("(?s).*[{\\[(,]");
    private static final Pattern CONTINUES_OBJECT = Pattern.compile("[\\s}\\])]");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+");

    /** The words that a printed message has besides those of its body. */
    private static final String ENVELOPE = "id src dest body from to Object Array None nil null map ";

    /** A line is compared with this many messages of its node before it, and as many after it. */
    private static final int NEAR_MESSAGES = 8;

    private final Map<String, NodeLog> byNode = new HashMap<>();
    private final List<List<Printed>> steps = new ArrayList<>();

    /**
     * A line, or an object in several lines.
     *
     * @param messagesBefore how many its node had sent and received by then
     */
    private record Printed(Entry.Log first, StringBuilder text, int messagesBefore) {}

    /** @param label the words before the message, such as {@code out} */
    private record Copy(String label, String type) {}

    private static final class NodeLog {
        final List<MessageEntry> messages = new ArrayList<>();
        List<Printed> step = new ArrayList<>();
        Optional<StringBuilder> openObject = Optional.empty();
    }

    private NodeLog of(String node) {
        return byNode.computeIfAbsent(node, _ -> new NodeLog());
    }

    void sent(MessageEntry message) {
        of(message.src).messages.add(message);
    }

    void received(MessageEntry message) {
        of(message.dest).messages.add(message);
        of(message.dest).step = new ArrayList<>();
    }

    /** Returns whether the line is kept. */
    boolean add(Event.Log log, Supplier<Entry.Log> asEntry) {
        NodeLog node = of(log.node());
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
        Entry.Log entry = asEntry.get();
        if (node.step.isEmpty()
                || node.step.getFirst().first.nanos() != entry.nanos()
                || !node.step.getFirst().first.owner.equals(entry.owner)) {
            node.step = new ArrayList<>();
            steps.add(node.step);
        }
        node.step.add(new Printed(entry, text, node.messages.size()));
        return true;
    }

    /** A label that only one type of message gets, such as "ignored", says more than the message does. */
    List<Entry.Log> entries() {
        Map<Printed, Copy> copies = new IdentityHashMap<>();
        steps.forEach(step -> step.forEach(printed -> asCopy(printed).ifPresent(copy -> copies.put(printed, copy))));
        Map<String, Long> typesByLabel =
                copies.values().stream().distinct().collect(Collectors.groupingBy(Copy::label, Collectors.counting()));
        steps.forEach(step ->
                step.removeIf(printed ->
                        copies.get(printed) instanceof Copy(String label, _)
                                && (label.isBlank() || typesByLabel.get(label) > 1)));
        return steps.stream().filter(step -> !step.isEmpty()).map(LogEntries::join).toList();
    }

    /** The entry stands at its most serious line. What follows an exception is mostly its details. */
    private static Entry.Log join(List<Printed> step) {
        for (Printed printed : step) {
            Event.Log log = printed.first.event;
            if (LogReader.exceptionIn(log).isPresent() || HelperLine.parse(log.line()).isPresent()) {
                return printed.first.withLines(texts(step.subList(0, step.indexOf(printed) + 1)));
            }
        }
        return step.stream()
                .map(Printed::first)
                .filter(Entry::isError)
                .findFirst()
                .orElse(step.getFirst().first)
                .withLines(texts(step));
    }

    private static List<String> texts(List<Printed> step) {
        return step.stream().map(printed -> printed.text.toString()).toList();
    }

    private Optional<Copy> asCopy(Printed printed) {
        String text = printed.text.toString();
        List<MessageEntry> all = of(printed.first.src).messages;
        for (MessageEntry message :
                all.subList(
                        Math.max(0, printed.messagesBefore - NEAR_MESSAGES),
                        Math.min(all.size(), printed.messagesBefore + NEAR_MESSAGES))) {
            int type = message.type().isEmpty() ? -1 : text.indexOf(message.type());
            int begin = Math.min(type, (text + "{").indexOf('{'));
            if (begin >= 0 && hasOnlyWordsOf(message, text.substring(begin))) {
                String label = text.substring(0, begin);
                return Entry.Log.soundsLikeError(label) || label.matches("(?s).*=\\s*[\\d\\[].*")
                        ? Optional.empty()
                        : Optional.of(new Copy(label.replaceAll("\\P{L}+", " "), message.type()));
            }
        }
        return Optional.empty();
    }

    /** Nearly all other texts fail the first test, which is much cheaper. */
    private static boolean hasOnlyWordsOf(MessageEntry message, String text) {
        String envelope = ENVELOPE + message.id() + " " + message.src + " " + message.dest + " ";
        return words(text).allMatch(word -> envelope.contains(word) || message.text.contains(word))
                && words(text).allMatch(words(envelope + message.text).collect(Collectors.toSet())::contains);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }
}
