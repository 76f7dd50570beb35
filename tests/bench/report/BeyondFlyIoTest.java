import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Lesson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure of a check that fly.io's test lacks says so, in the words of the level's statement. */
@Tag("slow")
class BeyondFlyIoTest {

    @TempDir private Path folder;

    private JsonResult failure(String level, String node) {
        JsonResult result =
                JsonResult.run(folder, "challenge", level, Shell.home().resolve(node).toString(), "--seed", "1");
        assertEquals(1, result.status(), result::toString);
        return result;
    }

    @ParameterizedTest
    @CsvSource({
        "6b,lib/examples/one_map.java",
        "5a,tests/broken/claims/kafka_commits_ignored.java",
        "3a,tests/broken/claims/broadcast_to_a_client_that_left.java",
        "1,tests/broken/claims/echo_often_refused.java"
    })
    void theSentenceOfTheStatementFollowsTheHeadline(String level, String node) throws IOException {
        JsonResult result = failure(level, node);
        String sentence = result.finding("beyond-fly-io").get("title").asString();
        assertTrue(Lesson.of(level).statement().replaceAll("\\s+", " ").contains(sentence), sentence);
        List<String> lines = result.output().out().lines().toList();
        assertTrue(lines.get(lines.indexOf("  " + sentence) - 1).startsWith("✗"), result::toString);
        assertTrue(Files.readString(folder.resolve("store/latest/report.html")).contains("\"remarks\":[\"" + sentence));
    }

    @ParameterizedTest
    @CsvSource({"3b,lib/examples/one_set.java", "1,tests/broken/echo_without_answer.java"})
    void aFailureOfWhatFlyIoChecksTooHasNoNote(String level, String node) {
        assertFalse(failure(level, node).codes().contains("beyond-fly-io"));
    }
}
