import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The report of a run can be made again from the run's folder, whichever engine it was on. */
class StoredRunTest {

    private static final Explanation LOST = Explainer.madeUp(List.of("7 is lost.", "n0 acknowledged it at 0.20 s.",
            "a \"quote\""),
            List.of("Send it again."), List.of(1, 5));

    @TempDir
    private Path store;
    private Path folder;

    @BeforeEach
    void aRun() throws IOException {
        folder = Files.createDirectories(store.resolve("broadcast/20260101T000000.000"));
    }

    @Test
    void whatWentWrongIsStillKnownWhereTheResultsAreMaelstromsOwn() throws IOException {
        Files.writeString(folder.resolve("results.edn"), "{:workload {:valid? false}, :valid? false}");
        ExplanationFile.write(folder, new Explanations(List.of(LOST)));
        assertEquals(List.of(LOST), new StoredRun(folder).findings().errors());
        assertEquals(Optional.of(Status.INVALID), new StoredRun(folder).ending());
    }

    @Test
    void whyATestBrokeIsStillKnown() throws IOException {
        Files.createFile(folder.resolve("history.edn"));
        Explanation broke = Explainer.madeUp(List.of("The test broke", "n0 did not answer init"), List.of(), List.of());
        ExplanationFile.write(folder, new Explanations(List.of(broke)));
        assertEquals(List.of(broke), new StoredRun(folder).findings().errors());
        assertEquals(Optional.of(Status.BROKEN), new StoredRun(folder).ending());
    }

    /** A full disk leaves such files. */
    @ParameterizedTest
    @ValueSource(strings = {"", "{:valid? tr", "{:valid? true", "[]", "\0\0\0\0"})
    void damagedResultsAreNoVerdictAndNoCrash(String text) throws IOException {
        Files.writeString(folder.resolve("results.edn"), text);
        StoredRun run = new StoredRun(folder);
        assertEquals(Optional.of(Status.BROKEN), run.ending());
        assertEquals(List.of("Its results.edn is damaged."), run.findings().errors().getFirst().lines());
    }

    @Test
    void aRunThatLeftNothingSaysThat() throws IOException {
        assertEquals(List.of("It has no results.edn."),
                new StoredRun(folder).findings().errors().getFirst().lines());
    }
}
