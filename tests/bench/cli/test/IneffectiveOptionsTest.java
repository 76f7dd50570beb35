import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An option that asks for faults, runs or checks acts, or is refused. In a file, it may get a note instead. */
class IneffectiveOptionsTest {

    private static final int REFUSED = 254;

    /** How each mode of a test is asked for. */
    private static final Map<String, String> MODES =
            Map.ofEntries(
                    Map.entry("plain", "test -w echo --node-count 1 --time-limit 1"),
                    Map.entry("once", "test -w echo --node-count 1 --time-limit 1 --once"),
                    Map.entry("seed", "test -w echo --node-count 1 --time-limit 1 --seed 1"),
                    Map.entry("stress", "test -w echo --node-count 1 --time-limit 1 --stress"),
                    Map.entry("quiet", "test -w echo --node-count 1 --quiet-run"),
                    Map.entry("live", "test -w echo --node-count 1 --time-limit 1 --engine live"),
                    Map.entry("shrink", "test -w echo --node-count 1 --time-limit 1 --shrink"),
                    Map.entry("debug", "test -w echo --node-count 1 --time-limit 1 --debug"),
                    Map.entry("watch", "test -w echo --node-count 1 --time-limit 1 --watch"),
                    Map.entry("seeds", "test -w echo --node-count 1 --time-limit 1 --seeds 1..2"),
                    Map.entry("determinism", "test -w echo --node-count 1 --time-limit 1 --check-determinism"),
                    Map.entry("scenario", "test --scenario echo.scenario"),
                    Map.entry("json", "test --scenario json.scenario"),
                    Map.entry("exhaustive", "test --scenario echo.scenario --exhaustive"),
                    Map.entry("why", "why -w echo --node-count 1 --time-limit 1"),
                    Map.entry("level", "challenge 1 --once"),
                    Map.entry("soak", "soak 1 --nemesis all"),
                    Map.entry("line", "test"));

    @TempDir private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        writeNode("");
        writeScenario("");
        Files.writeString(
                folder.resolve("json.scenario"),
                "test --nodes n0\n----\n2 s  n0 {\"type\":\"echo\",\"echo\":1} => {\"echo\":1}\n");
    }

    private void writeNode(String comment) throws IOException {
        String source = Files.readString(Shell.home().resolve("echo.java"));
        Files.writeString(folder.resolve("node.java"), source.replace("lib/", Shell.home() + "/lib/") + comment + "\n");
    }

    private void writeScenario(String options) throws IOException {
        String text = "test -w echo --nodes n0 %s\n----\n2 s  n0 echo \"a\"\n".formatted(options);
        Files.writeString(folder.resolve("echo.scenario"), text);
    }

    private Shell.Result run(String mode, String options) {
        String command = MODES.get(mode) + " --bin node.java " + Objects.toString(options, "");
        return MaelstromCommand.run(folder, command.strip().split(" "));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
--nemesis partition   | scenario json exhaustive quiet
--nemesis-interval 1  | scenario quiet plain once seeds why level
--aim                 | scenario quiet plain
--rounds idle         | scenario quiet plain
--chaos               | stress plain
--power-loss          | scenario quiet plain level
--bulk-input          | plain seed
--max-msgs-per-op 1   | quiet
--max-median 1        | quiet
--max-latency 1       | quiet
--require safety      | json
--require majority    | plain once seed
--seeds 1..2          | debug
--quiet-run           | scenario
--other-runs 5        | once seed stress quiet live shrink debug seeds determinism scenario exhaustive why level
--search-seed 5       | once seed stress quiet live shrink debug seeds determinism scenario exhaustive why level soak
--test-count 2        | seeds determinism exhaustive why
--seed 3              | seeds
--check-determinism   | seeds exhaustive shrink debug why
--json r.json         | seeds determinism exhaustive
--junit r.xml         | seeds determinism exhaustive
--keep-going          | plain watch exhaustive why
--shard 1/2           | plain watch exhaustive why
--bound 1             | plain watch seeds scenario why
--exhaustive-time 1   | plain watch seeds scenario why
""")
    void theOptionIsRefusedInTheseModes(String option, String modes) {
        for (String mode : modes.split(" ")) {
            Shell.Result result = run(mode, option);
            assertEquals(REFUSED, result.status(), () -> mode + ": " + result);
            assertTrue(result.err().startsWith(option.split(" ")[0]), () -> mode + ": " + result);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"all,pause", "pause,all", "kill,all,pause"})
    void aSoakRefusesAllBesideOtherFaults(String faults) {
        Shell.Result result = MaelstromCommand.run(folder, "soak", "1", "--nemesis", faults);
        assertEquals(REFUSED, result.status(), result::toString);
        assertTrue(result.err().contains("must stand alone"), result::toString);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    once,     --topology line --consistency-models serializable --sim-version 8
                    stress,   --require majority
                    quiet,    --require liveness
                    scenario, --require liveness --test-count 2 --stress
                    level,    --quiet-run
                    level,    --scenario echo.scenario
                    """)
    void theseOptionsAreAcceptedWithoutANote(String mode, String options) {
        Shell.Result result = run(mode, options);
        assertEquals(0, result.status(), result::toString);
        assertFalse(result.out().contains("Note:"), result::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "--nemesis partition",
        "--other-runs 5",
        "--search-seed 5",
        "--power-loss",
        "--bulk-input",
        "--bound 1"
    })
    void aScenarioStillRunsWithANoteOnItsOption(String option) throws IOException {
        writeScenario(option);
        Shell.Result result = run("scenario", "");
        assertEquals(0, result.status(), result::toString);
        String flag = option.split(" ")[0];
        assertTrue(
                result.out().lines().anyMatch(line -> line.startsWith("Note") && line.contains(flag)),
                result::toString);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    --once --other-runs 5,           ,       254
                    --quiet-run --nemesis partition, ,       254
                    --other-runs 5,                  --once, 0
                    """)
    void aTestLineIsRefusedUnlessATypedOptionOverridesIt(String line, String typed, int status) throws IOException {
        writeNode("// test: -w echo --node-count 1 --time-limit 1 " + line);
        Shell.Result result = run("line", typed);
        assertEquals(status, result.status(), result::toString);
        assertTrue(
                (result.out() + result.err()).matches("(?s).*the test line in node.java[:,] --.*"), result::toString);
    }
}
