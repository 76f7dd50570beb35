package bench.report.explain;

import module java.base;
import bench.history.Op;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * The explanation of a violation for somebody whose run has just failed: what is wrong, how it happened (with the title
 * at most {@value #MOST_LINES} lines), what usually causes it, the operations that prove it, and what else shows it.
 */
public record Story(List<String> text, Hint advice, List<Integer> operations, Clues clues) {

    static final int MOST_LINES = 8;

    /** The title of each run that broke in former releases, which gave the reason in the next line. */
    private static final String BROKE = "The test broke";

    /**
     * Where to look in a run. Stories of former releases have no clues.
     *
     * @param value    what all of it is about, as a filter takes it; mostly empty
     * @param messages the numbers of those that decided it, such as a lost one
     * @param log      what a node logged before it ended
     * @param source   the lines of the program behind it
     * @param errors   the logged errors that the explanation quotes. They lead to source lines, and are not stored
     */
    public record Clues(String value, List<Long> messages, List<String> log, List<SourceExcerpt> source,
                        List<String> errors) {

        static final Clues NONE = new Clues("", List.of(), List.of());

        public Clues(String value, List<Long> messages, List<String> log) {
            this(value, messages, log, List.of());
        }

        public Clues(String value, List<Long> messages, List<String> log, List<SourceExcerpt> source) {
            this(value, messages, log, source, List.of());
        }

        private Map<Keyword, Object> toMap() {
            Map<Keyword, Object> map = Keyword.map("value", value, "messages", messages, "log", log,
                    "source", source.stream().map(SourceExcerpt::toMap).toList());
            map.values().removeIf(clue -> clue.equals("") || clue.equals(List.of()));
            return map;
        }

        private static Clues of(EdnMap story) {
            return new Clues(story.get("value", String.class).orElse(""), story.list("messages", Long.class),
                    story.list("log", String.class),
                    story.list("source", Object.class).stream().map(EdnMap::of).map(SourceExcerpt::of).toList());
        }
    }

    public Story(List<String> text, List<String> hint, List<Integer> operations) {
        this(text, hint, operations, Clues.NONE);
    }

    public Story(List<String> text, List<String> hint, List<Integer> operations, Clues clues) {
        this(text, Hint.of(hint), operations, clues);
    }

    /** That of a run that could not be finished. */
    public static Story broken(String why) {
        return new Story(List.of(BROKE, why), List.of(), List.of());
    }

    /** Takes what {@link #toMap} has made. */
    public static Story of(EdnMap story) {
        String title = story.get("title", String.class)
                .orElseThrow(() -> new IllegalArgumentException("a story has no title"));
        return new Story(List.of(title), story.list("hint", String.class),
                story.list("operations", Long.class).stream().map(Long::intValue).toList(), Clues.of(story))
                .and(story.list("lines", String.class));
    }

    /** The story as plain values, which can be written as EDN or JSON. */
    public Map<Keyword, Object> toMap() {
        Map<Keyword, Object> map = Keyword.map("title", title(), "lines", lines(), "hint", hint(),
                "operations", operations);
        map.putAll(clues.toMap());
        return map;
    }

    /** The lines of the advice. */
    public List<String> hint() {
        return advice.lines();
    }

    public String title() {
        return text.getFirst();
    }

    /** What went wrong, in a line for a list of runs. */
    public String brief() {
        return title().equals(BROKE) && text.size() > 1 ? text.get(1) : title();
    }

    /** How it happened. */
    public List<String> lines() {
        return text.subList(1, text.size());
    }

    /** The same with more lines. */
    public Story and(List<String> more) {
        return withText(Stream.concat(text.stream(), more.stream()).toList());
    }

    public Story withText(List<String> better) {
        return new Story(better, advice, operations, clues);
    }

    /** The same, but it points only to these operations. */
    public Story withOperations(List<Op> told) {
        return new Story(text, advice, told.stream().map(Op::index).toList(), clues);
    }

    public Story withHint(Hint better) {
        return new Story(text, better, operations, clues);
    }

    public Story withClues(Clues found) {
        return new Story(text, advice, operations, found);
    }

    public Story withSource(List<SourceExcerpt> source) {
        return withClues(new Clues(clues.value, clues.messages, clues.log, source, clues.errors));
    }

    Story withLoggedErrors(List<String> errors) {
        return withClues(new Clues(clues.value, clues.messages, clues.log, clues.source, errors));
    }

    /** The same without the last lines, if there are more than these. */
    Story shortened(int mostLines) {
        return withText(text.stream().limit(mostLines).toList());
    }
}
