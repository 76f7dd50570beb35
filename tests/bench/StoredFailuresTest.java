import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure that an earlier release has stored is replayed, and still fails its node. */
@Tag("slow")
class StoredFailuresTest {

    @TempDir private Path folder;

    @BeforeEach
    void copyTheNodes() throws IOException {
        StoredFiles.copy("workshop", folder);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    unnumbered,   flooding.java,  challenge 3c flooding.java
                    simulator-4,  flooding.java,  challenge 3c flooding.java
                    simulator-6,  flooding.java,  challenge 3c flooding.java
                    power-loss,   disk.java,      test --bin disk.java --power-loss -- buggy
                    """)
    void aRememberedFailureIsReplayed(String format, String script, String command) throws IOException {
        StoredFiles.copy("failures/" + format, folder.resolve(".maelstrom-failures").resolve(script));
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains("remembered run still fails"), result::toString);
    }

    /** The scenario names no simulator, and its lines begin in the first millisecond. */
    @Test
    void aShrunkScenarioEndsAsItDid() {
        StoredRun run = StoredRun.allIn(StoredFiles.path("runs/unversioned")).getFirst();
        String scenario = run.folder().resolve("shrunk.scenario").toString();
        JsonResult result = JsonResult.run(folder, "test", "--scenario", scenario, "--bin", "forgetful.java");
        assertEquals(1, result.status(), result::toString);
        assertEquals("lost", result.codes().getFirst());
    }
}
