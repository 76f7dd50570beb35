import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Solution;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Walks all levels: the starter fails, the solution passes, and the one before it shows what there is to learn. */
@Order(1)
class CourseTest {

    /** What the screen shows when the earlier solution fails a level. Levels 3d and 5c ask no more of it. */
    private static final Map<String, String> LESSONS =
            Map.of(
                    "3b", "never sent each other a message",
                    "3c", "dropped by the partition",
                    "3e", "of them have the type",
                    "5b", "never sent each other a message",
                    "6b", "never sent each other a message",
                    "6c", "G1b",
                    "7b", "n1 gave a wrong reply",
                    "7c", "partition: ",
                    "7d", "restarts",
                    "8", "restarts");

    /**
     * The nodes that follow a level's last hint literally, where its solution does more. At every other level, the hint
     * describes the solution. Change a hint and its node together; Acquittals gives each of them a whole search.
     */
    private static final Map<String, String> NODES_OF_HINTS =
            Map.of(
                    "4", "tests/good/counter_refreshed_by_a_write.java",
                    "9", "tests/good/lists_on_a_shared_log.java");

    @TempDir private Path folder;

    static Stream<String> levels() {
        return Catalogue.levels().stream().map(Catalogue.Challenge::level);
    }

    private String assertStatus(int status, String level, Object script) {
        // A failure may come late in the search. Acquittals gives each solution a whole one.
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "challenge",
                        level,
                        script.toString(),
                        "--search-seed",
                        "1",
                        "--other-runs",
                        status == 0 ? "1" : "400");
        assertEquals(status, result.status(), result.out() + result.err());
        return result.out();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("levels")
    void eachLevelTeachesItsOwnLesson(String level) {
        MaelstromCommand.run(folder, "new", "starter.java", "-w", Catalogue.require(level).workload());
        assertStatus(1, level, "starter.java");

        Solution solution = Solution.of(level);
        String passed = assertStatus(0, level, Shell.home().resolve(solution.script()));
        assertFalse(passed.contains("with a warning"), passed);
        assertTrue(Lesson.of(level).hints().getLast().contains("Read:"));
        if (NODES_OF_HINTS.containsKey(level)) {
            assertStatus(0, level, Shell.home().resolve(NODES_OF_HINTS.get(level)));
        }

        if (LESSONS.containsKey(level)) {
            Solution earlier = Solution.of(solution.buildsOn().orElseThrow());
            String out = assertStatus(1, level, Shell.home().resolve(earlier.script()));
            String screen = out.substring(out.indexOf("Analysis invalid")).replaceAll("(?: +\\S*:\\d+)?\n *", " ");
            assertTrue(screen.contains(LESSONS.get(level)), out);
        }
    }

    @Test
    void theFullSolutionComesAfterTheLastLevelOfItsChallenge() {
        assertEquals(
                List.of("3e broadcast.java", "5c kafka.java", "6c txn.java"),
                levels().flatMap(level -> Solution.of(level).fullSolution().stream())
                        .map(full -> full.level() + " " + full.script())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "2,100 % of the requests",
        "3d,fewer than 30 messages",
        "3e,below 2000 ms",
        "5c,may have gaps",
        "5b,or the level fails",
        "6b,Read uncommitted",
        "6c,G1c",
        "7c,a majority",
        "9,Strict serializability"
    })
    void aStatementListsTheRulesOfItsTest(String level, String rule) {
        String checked = Lesson.of(level).statement().split("Checked:")[1].replaceAll("\\s+", " ");
        assertTrue(checked.contains(rule), checked);
    }
}
