import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.base.os.Platform;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each solution behaves alike in-process and as a real process. Most other tests do without that check. */
@Tag("slow")
@Tag("real")
class SolutionsParityTest {

    @ParameterizedTest
    @ValueSource(strings = {"echo", "unique_ids", "broadcast", "counter", "kafka", "txn"})
    void theCheckRunsAndFindsNoDifference(String solution, @TempDir Path folder) throws IOException {
        Shell shell = Shell.in(folder).withParityCheck().with("XDG_CACHE_HOME", folder.resolve("empty-cache"));
        String script = Shell.home().resolve(solution + ".java").toString();

        Shell.Result result = MaelstromCommand.run(shell, "test", "--bin", script, "--time-limit", "2", "--once");

        assertEquals(0, result.status(), result::toString);
        List<Path> comparisons;
        try (Stream<Path> files = Files.list(Platform.cacheFolder(shell.environment()).resolve("parity"))) {
            comparisons = files.toList();
        }
        assertFalse(comparisons.isEmpty(), "the check has stored no result");
        for (Path comparison : comparisons) {
            assertEquals("", Files.readString(comparison), "the check has found a difference");
        }
    }
}
