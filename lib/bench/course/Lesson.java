package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.io.Resource;
import bench.base.text.LineWrapper;
import bench.check.Requirement;
import bench.finding.Finding;
import bench.report.BeyondFlyIo;
import bench.report.explain.FindingText;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.workload.larger.Ranges;

/**
 * What a learner is told about a level, from {@code levels.txt} and {@code statements.txt}. The last hint describes a
 * node that passes the level; {@code CourseTest} names and runs that node.
 *
 * @param name its heading in {@code levels.txt}, under which {@link Progress} counts its hints: 7c, or 7c-raft
 */
public record Lesson(String name, String title, String asks, List<String> hints) {

    private static final int COLUMNS = 80;
    private static final int INDENT = 12;

    /** One for each of fly.io's challenges, and one for all further levels. */
    private static final List<String> CHAPTERS =
            List.of("echo", "unique-ids", "broadcast", "counter", "kafka", "transactions", "beyond");

    private static final String RAFT = "-raft";

    public static Lesson of(String level) {
        return named(level).orElseThrow();
    }

    /** The lesson for a program that may be tested with {@code --invariants raft}. Most levels have only one. */
    public static Lesson of(String level, boolean checksRaft) {
        return named(checksRaft ? level + RAFT : level).orElseGet(() -> of(level));
    }

    private static Optional<Lesson> named(String name) {
        return Paragraph.read("bench/course/levels.txt").stream()
                .map(Lesson::parse)
                .filter(lesson -> lesson.name.equals(name))
                .findFirst();
    }

    public String level() {
        return name.replace(RAFT, "");
    }

    public boolean isRaft() {
        return name.endsWith(RAFT);
    }

    /** What is shown after the last hint. */
    public Solution solution() {
        return isRaft() ? new Solution(level(), "lib/examples/plain_raft.java", Optional.empty()) : Solution.of(name);
    }

    /** The path in the project of the guide's chapter about this level. */
    public String chapter() {
        int challenge = Character.getNumericValue(name.charAt(0));
        return "lib/docs/guide/" + (isRaft() ? "raft" : CHAPTERS.get(Math.min(challenge, CHAPTERS.size()) - 1)) + ".md";
    }

    /** The line above the statement. */
    public String heading() {
        return "Level " + level() + ", " + title + ": " + asks;
    }

    /**
     * The statement, in lines of at most 80 columns. It begins with what is new: the task, its Java, services, faults
     * and rules. The protocol, which the levels of a challenge share, and a question follow.
     */
    public String statement() {
        String level = level();
        Catalogue.Challenge challenge = Catalogue.require(level);
        String text =
                Stream.of(Resource.text("bench/course/statements.txt").split("\\R== "))
                        .map(section -> section.split("\\R", 2))
                        .filter(section -> section[0].equals(level))
                        .findFirst()
                        .orElseThrow()[1]
                        .strip();
        int question = text.indexOf("Afterwards:");
        String examples = WorkloadPage.of(challenge.workload()).orElseThrow().text().split("\n\n", 2)[1];
        return text.substring(0, question)
                + stricter(challenge)
                + checked(challenge)
                + "\n\nRequests (>) and their replies (<):\n"
                + LineWrapper.reflow(examples, COLUMNS)
                + "\n\n"
                + text.substring(question)
                + "\nSee also:   maelstrom help terms; for Java, maelstrom help helper"
                + (challenge.isFlyIos() ? "\nAt fly.io:  https://fly.io/dist-sys/" + level + "/" : "");
    }

    private static String stricter(Catalogue.Challenge challenge) {
        Optional<Finding> note = BeyondFlyIo.ofTest(challenge.test());
        if (note.isEmpty() || !challenge.isFlyIos()) {
            return "";
        }
        return LineWrapper.wrap("Stricter:   " + FindingText.of(note.get()).title(), INDENT, COLUMNS) + "\n";
    }

    /** The rules of a level, each on its own lines: those that no earlier level has, the others, and the sizes. */
    private static String checked(Catalogue.Challenge challenge) {
        Set<String> known =
                Catalogue.levels().stream()
                        .takeWhile(each -> !each.level().equals(challenge.level()))
                        .flatMap(each -> rules(each.test()))
                        .collect(Collectors.toSet());
        Stream<String> promises = rules(challenge.test()).sorted(Comparator.comparing(known::contains));
        return Stream.concat(promises, ranges(challenge.test().ranges()))
                .map(rule -> LineWrapper.wrap(" ".repeat(INDENT) + rule, INDENT, COLUMNS))
                .collect(Collectors.joining("\n"))
                .replaceFirst(" {8}", "Checked:");
    }

    private static Stream<String> rules(TestOptions test) {
        Set<String> names =
                Stream.of(List.of(""), test.get(TestOption.CONSISTENCY_MODELS), test.required())
                        .flatMap(Collection::stream)
                        .map(name -> (test.workload() + " " + name).strip())
                        .collect(Collectors.toSet());
        Stream<String> ofWorkload =
                Paragraph.read("bench/course/checks.txt").stream()
                        .filter(entry -> names.contains(entry.headings().getFirst()))
                        .map(entry -> entry.body().getFirst());
        return Stream.of(
                        ofWorkload,
                        rule("%s %% of the requests succeed.", test.get(TestOption.AVAILABILITY), 100),
                        rule("Nodes exchange fewer than %s messages per operation.", test.limits().maxMsgsPerOp(), 1),
                        rule("The median latency is below %s ms.", test.limits().maxMedianMillis(), 1),
                        rule("The largest latency is below %s ms.", test.limits().maxLatencyMillis(), 1),
                        test.required().stream().sorted().map(Requirement::rule))
                .flatMap(rules -> rules);
    }

    private static Stream<String> ranges(Ranges ranges) {
        String ends = ranges.describeRuns(ranges.ends());
        return ends.isEmpty()
                ? Stream.empty()
                : Stream.of("Some runs have up to " + ends + ". There, a node may be slow, but not wrong.");
    }

    private static Stream<String> rule(String text, Double limit, int factor) {
        return Stream.ofNullable(limit).map(value -> text.formatted(Math.round(value * factor)));
    }

    /** A heading, an indented line, and each hint after a hyphen. */
    private static Lesson parse(Paragraph entry) {
        String[] heading = entry.headings().getFirst().split(" ", 2);
        return new Lesson(
                heading[0],
                heading[1],
                entry.body().getFirst(),
                Stream.of(String.join("\n", entry.lines()).split("\n- "))
                        .skip(1)
                        .map(hint -> hint.replaceAll("\n +", "\n"))
                        .toList());
    }
}
