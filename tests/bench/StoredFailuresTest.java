import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import bench.run.SimVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure that an earlier release has stored is replayed, and a pass on another simulator is never called a fix. */
@Tag("slow")
class StoredFailuresTest {

    private static final String LEVEL = "challenge 3c flooding.java --other-runs 1";
    private static final String LABEL = "--sim-version " + SimVersion.CURRENT + " ";
    private static final String FIXED = "failure is fixed";
    private static final String HAS_CHANGED = "The simulator has changed from 1";

    /** Drops the larger values of peers, which the quiet run does not reach. */
    private static final String SECOND_BUG = "{ if (news.message() < 60) messages.add(news.message()); }";

    @TempDir private Path folder;

    @BeforeEach
    void copyTheNodes() throws IOException {
        StoredFiles.copy("workshop", folder);
    }

    private String run(int status, String command) {
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(status, result.status(), result::toString);
        return result.out();
    }

    /** Returns the folder with the files of the failure. */
    private Path remember(String format, String script) throws IOException {
        return StoredFiles.copy("failures/" + format, folder.resolve(".maelstrom-failures").resolve(script));
    }

    private void fix(String script) throws IOException {
        Files.copy(Shell.home().resolve("broadcast.java"), folder.resolve(script), StandardCopyOption.REPLACE_EXISTING);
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
        remember(format, script);
        String out = run(1, command);
        assertTrue(out.contains("remembered run still fails"), out);
    }

    @Test
    void aFailureThatOccursAgainIsSavedAgainAndCanThenBeFixed() throws IOException {
        Path memory = remember("unnumbered", "flooding.java");
        run(1, LEVEL);
        assertTrue(Files.readString(memory.resolve("3c.command")).contains(LABEL));
        assertTrue(Files.readString(memory.resolve("3c.scenario")).contains(LABEL));

        fix("flooding.java");
        assertTrue(run(0, LEVEL).contains(FIXED));
        assertFalse(Files.exists(memory));
    }

    /** The second bug needs no partition, so its scenario would not show the first one. */
    @Test
    void aScenarioThatStillFailsIsNotReplacedByThatOfAnotherBug() throws IOException {
        Path scenario = remember("unnumbered", "flooding.java").resolve("3c.scenario");
        Path node = folder.resolve("flooding.java");
        Files.writeString(node, Files.readString(node).replace("messages.add(news.message())", SECOND_BUG));

        run(1, "challenge 3c flooding.java --other-runs 1");
        assertTrue(Files.readString(scenario).contains("0.001 s  cut n1 | n0"), Files.readString(scenario));
    }

    /** Level 3b has no partitions, so only the scenario shows the bug. */
    @Test
    void aScenarioThatFailsAgainIsSavedAgainAndCanThenBeFixed() throws IOException {
        Path memory = folder.resolve(".maelstrom-failures/flooding.java");
        Path scenario = StoredFiles.copy("failures/unnumbered/3c.scenario", memory.resolve("3b.scenario"));
        Files.writeString(memory.resolve("3b.command"), "test -w broadcast --node-count 2 --time-limit 2 --seed 4\n");
        String level = LEVEL.replace("3c", "3b");

        assertTrue(run(1, level).contains("still fails: .maelstrom-failures/flooding.java/3b.scenario"));
        assertTrue(Files.readString(scenario).contains(LABEL));

        fix("flooding.java");
        assertTrue(run(0, level).contains(FIXED));
        assertFalse(Files.exists(memory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unnumbered", "simulator-4"})
    void aFailureThatNowPassesIsKeptAndOneLineSaysHowToForgetIt(String format) throws IOException {
        Path memory = remember(format, "flooding.java");
        fix("flooding.java");

        String out = run(0, LEVEL);
        assertFalse(out.contains(FIXED), out);
        assertEquals(1, out.lines().filter(line -> line.contains("To forget it, delete")).count(), out);
        for (String name : List.of("3c.command", "3c.scenario")) {
            assertTrue(out.contains(".maelstrom-failures/flooding.java/" + name), out);
            assertEquals(-1, Files.mismatch(StoredFiles.path("failures/" + format + "/" + name), memory.resolve(name)));
        }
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

    @Tag("real")
    @Test
    void whyExplainsTheReplayOfAnOlderRunIfThatStillFails() throws IOException {
        StoredFiles.copy("runs/unversioned", folder.resolve("store"));
        String out = run(1, "why");
        assertTrue(out.contains("The scenario is invalid: lost"), out);
        assertTrue(out.contains("the seed is from simulator 1"), out);
        assertFalse(out.contains(HAS_CHANGED), out);
    }

    @Test
    void whyPrintsTheStoredExplanationIfTheReplayOfAnOlderRunPasses() throws IOException {
        Path store = StoredFiles.copy("runs/unversioned", folder.resolve("store"));
        fix("forgetful.java");

        String out = run(1, "why");
        assertTrue(out.contains(HAS_CHANGED), out);
        assertTrue(out.contains(StoredRun.allIn(store).getFirst().findings().errors().getFirst().title()), out);
    }
}
