import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.ShellWords;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Under stress, goroutines stall before locks and in maps. That shows the races of a program in Go. */
@Tag("slow")
@Tag("go")
@Tag("real")
class RaceDiagnosisTest {

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private static final String RACY = "tests/broken/kafka_appends_in_two_steps.go";
    private static final String UNLOCKED = "tests/broken/broadcast_ranges_without_a_lock.go";
    private static final List<String> KAFKA =
            List.of(
                    "-w",
                    "kafka",
                    "--node-count",
                    "1",
                    "--concurrency",
                    "2n",
                    "--time-limit",
                    "1",
                    "--rate",
                    "400",
                    "--key-count",
                    "1");
    private static final List<String> BROADCAST =
            List.of(
                    "-w",
                    "broadcast",
                    "--node-count",
                    "3",
                    "--time-limit",
                    "2",
                    "--rate",
                    "50",
                    "--nemesis",
                    "partition",
                    "--nemesis-interval",
                    "1");
    private static final String TIMING = "Timing  ";

    @BeforeAll
    static void needsGo() {
        Shell.assumeThereIs("go");
    }

    private static Shell.Result test(String program, List<String> options, String... more) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "test",
                                "--bin",
                                Shell.home().resolve(program).toString(),
                                "--engine",
                                "sim",
                                "--seeds",
                                "1..12"));
        words.addAll(options);
        words.addAll(List.of(more));
        return MaelstromCommand.run(WORKPLACE.folder(), words.toArray(String[]::new));
    }

    @Test
    void aFailureThatNeedsStallsSaysSoWithoutAdviceAboutLocks() {
        Shell.Result calm = test(RACY, KAFKA);
        assertEquals(0, calm.status(), calm::out);
        Shell.Result stressed = test(RACY, KAFKA, "--stress", "--shrink", "--shrink-time=3600");
        assertEquals(1, stressed.status(), stressed::out);
        assertTrue(
                stressed.out().lines().anyMatch(line -> line.startsWith(TIMING) && line.contains("goroutines")),
                stressed::out);
        String fromNote = stressed.out().substring(stressed.out().indexOf(TIMING));
        String withoutCode = fromNote.replaceAll("(?m)^.* \\| .*$", "");
        assertFalse(withoutCode.contains(" lock") || withoutCode.contains(" mutex"), fromNote);
        assertTrue(stressed.out().matches("(?s).*operations \\d+ to \\d\\d?, .*"), stressed::out);
    }

    @Test
    void aShrunkRaceHasOneStallAndOnlyTheOperationsThatItNeeds() {
        String out = test(RACY, KAFKA, "--stress", "--shrink", "--shrink-time=3600").out();

        List<String> stalls = out.lines().filter(line -> line.contains("goroutine is stalled")).toList();
        assertEquals(1, stalls.size(), out);
        assertTrue(out.matches("(?s).*Stalls at kafka_appends_in_two_steps.go:(35|54) trigger the failure.*"), out);
        assertTrue(out.matches("(?s).*operations \\d+ to 2, .*"), out);
        assertTrue(out.contains("Next: The run passes if no thread stalls"), out);
        assertFalse(out.contains("other lines may have run") || out.contains("a timer"), out);

        String replay = out.lines().filter(line -> line.startsWith("Replay")).findFirst().orElseThrow();
        String[] command = ShellWords.split(replay).stream().skip(2).toArray(String[]::new);
        String again = MaelstromCommand.run(WORKPLACE.folder(), command).out();
        assertTrue(again.contains(stalls.getFirst()), again);
    }

    @Test
    void aMapWithoutALockEndsTheProgramOnlyUnderStress() {
        Shell.Result calm = test(UNLOCKED, BROADCAST);
        assertEquals(0, calm.status(), calm::out);
        Shell.Result stressed = test(UNLOCKED, BROADCAST, "--stress");
        assertEquals(255, stressed.status(), stressed::out);
        assertTrue(
                stressed.out().matches("(?s).*\nReason .*\n {4}\\| \\S+ s {2}fatal error: concurrent map .*"),
                stressed::out);
        String repeat = stressed.out().lines().filter(line -> line.startsWith("Repeat")).findFirst().orElseThrow();
        List<String> command = ShellWords.split(repeat);
        Shell.Result one = MaelstromCommand.run(WORKPLACE.folder(), command.stream().skip(2).toArray(String[]::new));
        assertTrue(one.out().contains("fatal error: concurrent map iteration and map write"), one::out);
        assertTrue(one.out().contains("Two goroutines"), one::out);
    }

    @Test
    void anotherMistakeIsNotCalledARace() {
        Shell.Result result = test("tests/programs/gossip.go", BROADCAST, "--stress", "--shrink", "--", "once");
        assertEquals(1, result.status(), result::out);
        assertFalse(result.out().contains(TIMING), result::out);
    }

    @Test
    void aRightProgramStaysValid() {
        Shell.Result result = test("tests/programs/gossip.go", BROADCAST, "--stress");
        assertEquals(0, result.status(), result::out);
    }
}
