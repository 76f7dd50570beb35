package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.text.LineWrapper;

/**
 * The teaching material for one level, from {@code levels.txt}: its title, its task and its hints.
 *
 * <p>A level may have a second lesson, for learners who solve it with Raft.
 *
 * @param name  the lesson's heading in {@code levels.txt}, such as {@code 7c} or {@code 7c-raft}. {@link Progress}
 *              counts the hints that were shown under this name
 * @param asks what the level asks for, in one sentence
 * @param hints in the order in which they are shown. The last hint describes a node that passes the level;
 *              {@code CourseTest} names and runs that node
 */
public record Lesson(String name, String title, String asks, List<String> hints) {

    /** The guide's chapters: one for each of fly.io's six challenges, and a last one for all further levels. */
    private static final List<String> CHAPTERS =
            List.of("echo", "unique-ids", "broadcast", "counter", "kafka", "transactions", "beyond");

    private static final String RAFT_SUFFIX = "-raft";

    /** Returns the usual lesson of a level such as {@code 3b}. */
    public static Lesson of(String level) {
        return named(level).orElseThrow();
    }

    /**
     * Returns the level's Raft lesson if it is wanted and exists, and otherwise the usual lesson.
     *
     * @param checksRaft whether the learner's program is tested with {@code --invariants raft}
     */
    public static Lesson of(String level, boolean checksRaft) {
        String name = checksRaft ? level + RAFT_SUFFIX : level;
        return named(name).orElseGet(() -> of(level));
    }

    /** Whether a level has a second lesson, for learners who solve it with Raft. */
    public static boolean existsForRaft(String level) {
        return named(level + RAFT_SUFFIX).isPresent();
    }

    private static Optional<Lesson> named(String name) {
        return Paragraph.read("bench/course/levels.txt").stream()
                .map(Lesson::parse)
                .filter(lesson -> lesson.name.equals(name))
                .findFirst();
    }

    /**
     * Parses an entry of {@code levels.txt}, which has this form:
     *
     * <pre>
     * 1 Echo
     *   Send every message back as it came.
     * - The first hint, which may continue
     *   on indented lines.
     * - The second hint.
     * </pre>
     */
    private static Lesson parse(Paragraph entry) {
        String[] nameAndTitle = entry.headings().getFirst().split(" ", 2);
        String asks = entry.body().getFirst();

        String text = String.join("\n", entry.lines());
        List<String> hints =
                Stream.of(text.split("\n- "))
                        .skip(1) // the heading and the task
                        .map(hint -> hint.replaceAll("\n +", "\n"))
                        .toList();
        return new Lesson(nameAndTitle[0], nameAndTitle[1], asks, hints);
    }

    /** Returns the level, such as {@code 7c} for the lesson {@code 7c-raft}. */
    public String level() {
        return name.replace(RAFT_SUFFIX, "");
    }

    public boolean isRaft() {
        return name.endsWith(RAFT_SUFFIX);
    }

    /** Returns the solution that is offered after the last hint. */
    public Solution solution() {
        if (isRaft()) {
            return new Solution(level(), "lib/examples/plain_raft.java", Optional.empty());
        }
        return Solution.of(name);
    }

    /** Returns the path of the guide's chapter about this lesson, relative to the project's root. */
    public String chapterPath() {
        int challengeNumber = Character.getNumericValue(name.charAt(0));
        int chapterIndex = Math.min(challengeNumber, CHAPTERS.size()) - 1;
        String chapter = isRaft() ? "raft" : CHAPTERS.get(chapterIndex);
        return "lib/docs/guide/" + chapter + ".md";
    }

    /** Returns the line that is printed above the statement. */
    public String heading() {
        return "Level " + level() + ", " + title + ": " + asks;
    }

    /** Returns the full description of the level's task, in lines of at most 80 columns. */
    public String statement() {
        return new LevelStatement(Catalogue.require(level())).fullText();
    }

    /** Returns the heading and only what is needed to solve the level, laid out for a window of this width. */
    public String shortStatement(int columns) {
        String body = new LevelStatement(Catalogue.require(level())).shortText(columns);
        return LineWrapper.wrap(heading(), 0, columns) + "\n\n" + body;
    }

    /** Returns the question to think about after a pass, as one line. */
    public String closingQuestion() {
        return LevelProse.of(level()).closingQuestion();
    }

    /** Returns what to say after a pass, as one line, if the solution of the previous level may pass unchanged. */
    public Optional<String> remarkOnPass() {
        return LevelProse.of(level()).remarkOnPass();
    }
}
