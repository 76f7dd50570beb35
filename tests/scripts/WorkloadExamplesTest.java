import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of workload files find the bugs of their nodes, and shrinking manufactures no failure. */
@Tag("slow")
class WorkloadExamplesTest {

    private static final Path EXAMPLES = Shell.home().resolve("lib/examples");
    private static final int MAX_STEPS = 12;
    private static final Pattern STEP = Pattern.compile("(?m)^[✗ ] +\\d+ +\\d+\\.\\d{3}  ");

    @TempDir private Path folder;

    private Shell.Result test(String example, String node, String... options) {
        String bin = EXAMPLES.resolve(example).resolve(node + ".java").toString();
        Stream<String> command = Stream.concat(Stream.of("test", "--bin", bin), Stream.of(options));
        return MaelstromCommand.run(folder, command.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "bank, failed-check, 1",
        "bank, failed-check, 2",
        "bank, failed-check, 7",
        "queue, failed-check, 1",
        "lock, unlike-model, 1",
        "lock, unlike-model, 2",
        "lock, unlike-model, 3"
    })
    void theFixedNodePassesTheShrunkScenarioOfTheBuggyOne(String example, String anomaly, String seed)
            throws IOException {
        Shell.Result failure = test(example, example, "--search-seed", seed, "--other-runs", "60");
        SumSystem.assertEnds(1, failure, "Invalid: " + anomaly);
        long steps = STEP.matcher(failure.out()).results().count();
        assertTrue(steps > 0 && steps <= MAX_STEPS, failure::toString);

        String scenario = new SumSystem(folder).rememberedScenario().toString();
        SumSystem.assertEnds(1, test(example, example, "--scenario", scenario), anomaly);
        SumSystem.assertEnds(0, test(example, example + "_fixed", "--scenario", scenario));
    }

    @ParameterizedTest
    @CsvSource({"bank", "queue", "lock"})
    void theFixedNodePassesASearchThatRequiresLiveness(String example) {
        SumSystem.assertEnds(0, test(example, example + "_fixed", "--search-seed", "1", "--require", "liveness"));
    }

    @Test
    void aStoredRunStillReplaysWithItsOwnCopyOfTheWorkload() throws IOException {
        Path store = StoredFiles.copy("runs/workload-file", folder.resolve("store"));
        String scenario = StoredRun.allIn(store).getFirst().folder().resolve("test.scenario").toString();
        SumSystem.assertEnds(1, test("bank", "bank", "--scenario", scenario), "the run's copy", "add up to 308");
    }

    @Test
    void aStoredRunWithSessionsStillReplays() throws IOException {
        Path store = StoredFiles.copy("runs/sessions", folder.resolve("store"));
        String scenario = StoredRun.allIn(store).getFirst().folder().resolve("test.scenario").toString();

        SumSystem.assertEnds(1, test("queue", "queue", "--scenario", scenario), "came back after its ack");
    }

    @Test
    void theManualShowsTheWorkloadsAsTheyAre() throws IOException {
        String page = Files.readString(Shell.home().resolve("lib/docs/workloads.md"));
        List<String> blocks =
                Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results().map(found -> found.group(1)).toList();
        String sources =
                Files.readString(EXAMPLES.resolve("bank/BankWorkload.java"))
                        + Files.readString(EXAMPLES.resolve("queue/QueueWorkload.java"))
                        + Files.readString(EXAMPLES.resolve("lock/LockWorkload.java"));
        assertEquals(3, blocks.stream().filter(sources::contains).count());
    }
}
