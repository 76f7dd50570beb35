import module java.base;
import bench.report.explain.trace.Trace;

/**
 * What matters in a picture of a trace. A chapter says so in a comment on the line below the picture, such as
 * {@code <!-- hide 7-10 key origin; mark 5 -->}. Numbers are steps, and words are fields of messages or of nodes.
 * A part such as {@code note The read must return 20.} is written below a sequence diagram.
 */
final class Focus {

    private static final Pattern INCARNATION = Pattern.compile("\\b(n\\d+)-[0-9a-z]{6,}");

    /** The simulator's wall clock starts at 2,000,000,000,000 ms. */
    private static final Pattern WALL_CLOCK = Pattern.compile("\\b20000000+(?=\\d)");

    private static final Pattern RANDOM_ID = Pattern.compile("-?\\d{15,}");
    private static final Pattern READ_OR_WRITE = Pattern.compile("\\[\"([rw])\",(\\w+),(\\w+)]");

    /** A value in a trace's text: a string, a word, or up to three levels of brackets. */
    private static final String VALUE =
            "(?:\"[^\"]*\"|[\\w-]+|[\\[{](?:[^\\[\\]{}]|[\\[{](?:[^\\[\\]{}]|[\\[{][^\\[\\]{}]*[]}])*[]}])*[]}])";

    private final List<String> hidden;
    private final List<String> marked;
    private final String note;
    private final Map<String, String> shortNames = new HashMap<>();

    Focus(String comment) {
        hidden = wordsAfter("hide", comment);
        marked = wordsAfter("mark", comment);
        note = String.join(" ", wordsAfter("note", comment));
    }

    private static List<String> wordsAfter(String verb, String comment) {
        return Stream.of(comment.split(";"))
                .map(String::strip)
                .filter(part -> part.startsWith(verb + " "))
                .flatMap(part -> Stream.of(part.split(" +")).skip(1))
                .toList();
    }

    /** The set-up is never shown, and the failure always. */
    boolean shows(int number, Trace.Step step) {
        return step.role() == Trace.Role.FAILURE || step.kind() != Trace.Kind.SETUP && !hasStep(hidden, number);
    }

    boolean marks(int number) {
        return hasStep(marked, number);
    }

    /** May be empty. */
    String note() {
        return note;
    }

    private static boolean hasStep(List<String> words, int number) {
        return words.stream()
                .filter(word -> word.matches("\\d+(-\\d+)?"))
                .map(range -> range.split("-"))
                .anyMatch(ends ->
                        Integer.parseInt(ends[0]) <= number && number <= Integer.parseInt(ends[ends.length - 1]));
    }

    /** Its message, and the reply if that is part of the step. A transaction is said once, with what it has read. */
    String textOf(Trace.Step step) {
        if (step.wording().text().startsWith("txn ") && step.wording().reply().startsWith("ok ")) {
            return String.join(", ", readsAndWritesOf(step)) + " ⇒ ok";
        }
        String reply = step.wording().reply();
        return shorten(step.wording().text() + (reply.isEmpty() ? "" : " ⇒ " + reply));
    }

    List<String> readsAndWritesOf(Trace.Step transaction) {
        return READ_OR_WRITE
                .matcher(transaction.wording().reply())
                .results()
                .map(each ->
                        (each.group(1).equals("r") ? "read " : "write ")
                                + (hidden.contains("key") ? "" : "key " + each.group(2) + " = ")
                                + each.group(3))
                .toList();
    }

    /** Where the key is hidden, so is the index of a map, as in {@code n0.registers[1]}. */
    List<String> changesOf(Trace.Step step) {
        return step.execution().changes().stream()
                .filter(change ->
                        Stream.of(change.split(": ")[0].split("\\."))
                                .skip(1)
                                .noneMatch(field -> hidden.contains(field.replaceFirst("\\[.*", ""))))
                .map(change -> hidden.contains("key") ? change.replaceFirst("^([\\w.]+)\\[[^]]*]", "$1") : change)
                .map(this::shorten)
                .toList();
    }

    private String shorten(String whole) {
        String text = whole.replaceAll("\"(\\w+)\":", "$1:");
        for (String field : hidden) {
            text = text.replaceAll(" %1$s=%2$s|,%1$s:%2$s|(?<=\\{)%1$s:%2$s,?".formatted(field, VALUE), "");
        }
        if (Pattern.compile("…(?!-?\\d)").matcher(text).find()) {
            throw new IllegalArgumentException("The trace has cut off a value. Hide its field or its step: " + text);
        }
        text = INCARNATION.matcher(text).replaceAll(name -> shortName(name.group(), name.group(1) + "-"));
        text = RANDOM_ID.matcher(text).replaceAll(id -> shortName(id.group(), "id-"));
        return WALL_CLOCK.matcher(text).replaceAll("");
    }

    /** The prefix and a letter, such as {@code n0-a} for the first incarnation of n0. */
    private String shortName(String name, String prefix) {
        long earlier = shortNames.values().stream().filter(each -> each.startsWith(prefix)).count();
        return shortNames.computeIfAbsent(name, _ -> prefix + (char) ('a' + earlier));
    }
}
