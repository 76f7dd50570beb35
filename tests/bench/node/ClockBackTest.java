import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.io.LenientText;
import bench.history.ClockStep;
import bench.history.FaultTarget;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fault clock-back sets a node's wall clock back, and leaves its monotonic clock alone. */
class ClockBackTest {

    /** What a simulated wall clock shows when a run begins. */
    private static final long EPOCH_MILLIS = 2_000_000_000_000L;

    private static final Pattern CLOCKS = Pattern.compile("\"line\":\"(start|now) (\\d+)( \\d+)?\"");

    private static final String SCENARIO =
            """
            test -w unique-ids --nodes n0 --seed 1
            ----
            2 s  n0 generate nil
            2.5 s  begin clock-back {"n0" 1000}
            3 s  n0 generate nil
            4 s  kill n0
            5 s  restart
            6 s  end clock-back
            7 s  n0 generate nil
            """;

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    private String programInC() {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "only Linux has the preloaded library");
        Shell.assumeThereIs("cc");
        Shell.Result built =
                Shell.in(folder).run("", "cc", "-o", "node", Shell.home().resolve("tests/programs/wall_clock.c"));
        assertEquals(0, built.status(), built.err());
        return "./node";
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aProgramWithThePreloadedLibrarySeesIt() throws IOException {
        assertOnlyTheWallClockGoesBack(programInC());
    }

    @Tag("slow")
    @Tag("go")
    @Tag("real")
    @Test
    void aProgramWithThePatchedGoRuntimeSeesIt() throws IOException {
        Shell.assumeThereIs("go");
        assertOnlyTheWallClockGoesBack(Shell.home().resolve("tests/programs/wall_clock.go").toString());
    }

    private void assertOnlyTheWallClockGoesBack(String bin) throws IOException {
        Files.writeString(folder.resolve("back.scenario"), SCENARIO);
        Shell.Result result = MaelstromCommand.run(folder, "test", "--bin", bin, "--scenario", "back.scenario");
        assertEquals(1, result.status(), result.out() + result.err());
        List<String> clocks =
                CLOCKS.matcher(Files.readString(folder.resolve("store/latest/journal.jsonl")))
                        .results()
                        .map(line ->
                                line.group(1)
                                        + " "
                                        + (Long.parseLong(line.group(2)) - EPOCH_MILLIS)
                                        + Objects.requireNonNullElse(line.group(3), ""))
                        .toList();
        assertEquals(List.of("start 1000", "now 2100 1100", "now 2100 2100", "start 4000", "now 7100 2100"), clocks);
        assertTrue(Pattern.compile("2.500 +clock-back n0 by 1000 ms").matcher(result.out()).find(), result.out());
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void theNemesisFindsIdsThatRepeatAndTheShrunkScenarioKeepsTheFault() {
        List<String> test =
                List.of(
                        "test",
                        "-w",
                        "unique-ids",
                        "--bin",
                        programInC(),
                        "--node-count",
                        "1",
                        "--time-limit",
                        "5",
                        "--rate",
                        "50",
                        "--nemesis-interval",
                        "0.2",
                        "--seed",
                        "1",
                        "--shrink");
        Shell.Result ahead = run(test, "--nemesis", "clock");
        assertEquals(0, ahead.status(), ahead.out() + ahead.err());
        Shell.Result back = run(test, "--nemesis", "clock-back");
        assertEquals(1, back.status(), back.out() + back.err());
        assertTrue(back.out().contains("begin clock-back {\"n0\" "), back.out());
    }

    private Shell.Result run(List<String> arguments, String... more) {
        return MaelstromCommand.run(folder, Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void theLiveEngineRefusesIt() {
        Shell.Result result =
                run(List.of("test", "-w", "echo", "--bin", "/bin/sh", "--engine", "live"), "--nemesis", "clock-back");
        assertEquals(254, result.status());
        assertTrue((result.out() + result.err()).contains("--engine sim"), result.err());
    }

    @Test
    void itIsReadAsItWasWritten() {
        assertTrue(Scripts.scenario(SCENARIO).write().contains("2.500 s  begin clock-back {\"n0\" 1000}\n"));
        ClockStep step = new ClockStep("n1", 800);
        assertEquals(step, FaultTarget.read(step.value()));
        assertFalse(FaultTarget.read(Map.of("n1", List.of(800L, 100L))) instanceof ClockStep);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n0", "{\"n0\" 0}", "{\"n0\" -5}", "{\"n0\" [800 100]}", "{\"n0\" 999999999999999}"})
    void aScenarioMustNameANodeAndADistance(String value) {
        String message =
                assertThrows(
                                LenientText.Unreadable.class,
                                () -> Scripts.scenario("test\n----\n1 s  begin clock-back " + value + "\n"))
                        .getMessage();
        assertTrue(message.contains("as in {\"n1\" 800}"), message);
    }
}
