import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.Resource;
import bench.base.term.Screen;
import bench.base.text.LineWrapper;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Starter;
import bench.course.WorkloadPage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The statement, hints and starter of each level suit a learner with a small terminal and a folder from init. */
class LessonTest {

    private static final int COLUMNS = 80;

    /** A terminal of 24 rows, without the two fixed lines of watch. */
    private static final int ROWS = 22;

    /** A path or a file's name, but no address on the web. */
    private static final String FILE = "(?<![\\w./-])[\\w-]+(/\\S+|\\.(md|txt|java)\\b)";

    @TempDir private Path folder;

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("CourseTest#levels")
    void theFirstPageHasAllThatIsNewAndTheProtocolFollows(String level) {
        Lesson lesson = Lesson.of(level);
        String text = LineWrapper.wrap(lesson.heading() + "\n\n" + lesson.statement(), 0, COLUMNS);
        List<String> rows = text.split("Requests \\(>\\)")[0].lines().toList();
        for (String label : List.of("In Java:", "Services:", "Faults:", "Checked:")) {
            assertTrue(rows.stream().limit(ROWS).anyMatch(row -> row.startsWith(label)), text);
        }
        String earlier =
                CourseTest.levels()
                        .takeWhile(each -> !each.equals(level))
                        .map(each -> Lesson.of(each).statement())
                        .collect(Collectors.joining());
        assertEquals(List.of(), rows.stream().skip(ROWS).filter(row -> !earlier.contains(row.strip())).toList());
    }

    @ParameterizedTest
    @MethodSource("CourseTest#levels")
    @ValueSource(strings = {"7c-raft", "7d-raft"})
    void hintsNameNoFileAndOnlyHelpThatExists(String level) {
        String hints = String.join(" ", Lesson.of(level).hints());
        assertEquals(List.of(), matches(FILE, hints));
        for (String topic : matches("(?<=maelstrom help )[\\w-]+", hints + Lesson.of(level).statement())) {
            assertEquals(0, MaelstromCommand.run(folder, "help", topic).status(), topic);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3a", "3b", "3c", "3d", "3e", "4"})
    void theShortStatementFitsAWindowOf100By35(String level) {
        String text = Lesson.of(level).shortStatement(100);
        assertTrue(text.lines().count() + Screen.STATUS_BAR_ROWS <= 35, text);
    }

    @ParameterizedTest
    @MethodSource("CourseTest#levels")
    void theShortStatementHasOnlyWhatTheLevelNeeds(String level) {
        Lesson lesson = Lesson.of(level);
        String text = lesson.shortStatement(100);
        for (String part : List.of("Level " + level, "In Java:", "Faults:", "Checked:", "  > {", "  < {")) {
            assertTrue(text.contains(part), text);
        }
        String onlyInHelp = "Stricter:|Afterwards:|See also:|https:|Without faults, and|Acknowledged writes become";
        assertEquals(List.of(), matches(onlyInHelp, text));
        assertTrue(lesson.statement().replaceAll("\\s+", " ").contains(lesson.closingQuestion()));
    }

    @ParameterizedTest
    @MethodSource("CourseTest#levels")
    void theShortStatementIsNoWiderThanItsWindow(String level) {
        for (int columns : List.of(70, 80, 100)) {
            Stream<String> rows = Lesson.of(level).shortStatement(columns).lines();
            assertEquals(List.of(), rows.filter(row -> row.length() > columns).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3d,fewer than 30 messages",
        "4,seq-kv is sequentially consistent",
        "6b,Declare Map<Integer",
        "7c,a majority of the nodes"
    })
    void theShortStatementKeepsWhatIsSpecialToTheLevel(String level, String part) {
        String text = Lesson.of(level).shortStatement(100).replaceAll("\\s+", " ");
        assertTrue(text.contains(part), text);
    }

    @Test
    void theClosingQuestionIsOneLineWithoutTheRemarkOnAPass() {
        assertEquals(
                "What have you given up for the savings? Think of a node that fails permanently.",
                Lesson.of("5c").closingQuestion());
    }

    @Test
    void onlyTheLevelsThatPassWithoutAnEditHaveARemarkOnAPass() {
        List<String> levels = CourseTest.levels().filter(level -> Lesson.of(level).remarkOnPass().isPresent()).toList();
        assertEquals(List.of("5c", "6c"), levels);
        assertTrue(Lesson.of("5c").remarkOnPass().orElseThrow().contains("beat your own 5b"));
        assertFalse(Lesson.of("5c").statement().contains("On a pass"));
    }

    @Test
    void theAdviceForAnAnomalyNamesNoFile() {
        assertEquals(List.of(), matches(FILE, Resource.text("bench/check/anomalies.txt")));
    }

    @ParameterizedTest
    @MethodSource("CourseTest#levels")
    @ValueSource(strings = {"7c-raft", "7d-raft"})
    void statementAndHintsAvoidTheTermsOfTheBench(String level) {
        String text = (Lesson.of(level).statement() + Lesson.of(level).hints()).replaceAll("\\s+", " ");
        assertEquals(
                List.of(),
                matches(
                        "(?i)\\b(bench|upstream|(quiet|official|randomized) run|the model|engine"
                                + "|virtual time|shrunk|verdict|checker|server message|stable latency)",
                        text));
    }

    @ParameterizedTest
    @MethodSource("CourseTest#levels")
    void aStarterMentionsOnlyMethodsOfItsFirstLevelAndPointsToTheOthers(String level) throws IOException {
        WorkloadPage page = WorkloadPage.of(Catalogue.require(level).workload()).orElseThrow();
        Path file = folder.resolve("starter.java");
        new Starter(file, page, folder.resolve("lib/Maelstrom.java")).write();
        String comments = String.join("\n", matches("(?m)^/[/*].*", Files.readString(file)));
        assertTrue(comments.contains("maelstrom help helper"), comments);
        assertFalse(comments.contains("{advice}"), comments);
        String statement = Lesson.of(page.hint().orElseThrow()).statement();
        matches("node\\.\\w+\\(", comments).forEach(call -> assertTrue(statement.contains(call), call));
    }
}
