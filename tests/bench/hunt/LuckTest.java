import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A valid run is followed by others, and does not count if one of them fails. */
class LuckTest {

    @RegisterExtension
    static final Workplace WORKPLACE = new Workplace();

    /** Loses a value if it gets two within 5 ms, which hardly ever happens at the rate of this test. */
    private static final String LUCKY = "tests/broken/broadcast_remembers_the_latest.java";
    private static final List<String> CALM = List.of("-w", "broadcast", "--node-count", "5", "--time-limit", "60",
            "--rate", "0.2");

    private static Shell.Result test(String script, String... more) {
        List<String> words = new ArrayList<>(List.of("test", "--bin", Shell.home().resolve(script).toString()));
        words.addAll(CALM);
        words.addAll(List.of(more));
        return MaelstromCommand.run(WORKPLACE.folder(), words.toArray(String[]::new));
    }

    @Test
    void theSmallestRunThatFailsIsShown() {
        Shell.Result result = test(LUCKY, "--other-runs", "200");
        assertEquals(1, result.status(), result.out());
        assertTrue(result.out().contains("✓ Valid\n"), result.out());
        assertTrue(result.out().contains("✗ Valid by luck: "), result.out());
        assertTrue(result.out().contains("✗ Invalid: lost\n"), result.out());
        assertTrue(result.out().matches("(?s).*Shrunk {6}operations \\d+ to \\d+, .*"), result.out());
        assertFalse(result.out().contains("Everything looks good!"), result.out());
    }

    @Test
    void aRightNodeIsValidInAsManyAsTheTimeAllows() {
        Shell.Result result = MaelstromCommand.run(Shell.in(WORKPLACE.folder()).with("MAELSTROM_OTHER_RUNS", ""),
                "test", "--bin", Shell.home().resolve("echo.java").toString());
        assertEquals(0, result.status(), result.out());
        assertTrue(result.out().matches("(?s).*✓ Valid, also in \\d+ other runs\n\nEverything looks good!.*"),
                result.out());
    }

    @Test
    void theirNumberCanBeChosen() {
        Shell.Result result = test("broadcast.java", "--other-runs", "12");
        assertEquals(0, result.status(), result.out());
        assertTrue(result.out().contains("✓ Valid, also in 12 other runs\n"), result.out());
        Shell.Result refused = test("broadcast.java", "--other-runs", "0");
        assertEquals(254, refused.status());
        assertTrue(refused.err().contains("Must be a number of runs"), refused.err());
    }

    @Test
    void whoNamesARunOrWantsOnlyOneGetsOne() {
        for (List<String> single : List.of(List.of("--once"), List.of("--seed", "1"))) {
            Shell.Result result = test(LUCKY, single.toArray(String[]::new));
            assertEquals(0, result.status(), result.out());
            assertFalse(result.out().contains("other run"), result.out());
        }
    }
}
