import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Deadline;
import bench.base.TimeAndChance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users get random seeds and real deadlines. The project's tests get neither, unless they ask. */
class TimeAndChanceTest {

    private static final Pattern SEED = Pattern.compile("--seed (\\d+)");

    @TempDir private Path folder;

    private String seedOfOneRun(Shell shell) {
        String echo = Shell.home().resolve("echo.java").toString();
        Shell.Result result = MaelstromCommand.run(shell, "test", "--bin", echo, "--time-limit", "1", "--once");
        return SEED.matcher(result.out()).results().findFirst().orElseThrow().group(1);
    }

    @Test
    void aCommandOfATestHasAFixedSeed() {
        assertEquals("1", seedOfOneRun(Shell.in(folder)));
    }

    /** Five random seeds are all 1 once in 10^30 times. */
    @Test
    void aCommandOfAUserHasARandomSeed() {
        Shell asUser = Shell.in(folder).withRealTimeAndChance();
        assertTrue(Stream.generate(() -> seedOfOneRun(asUser)).limit(5).anyMatch(seed -> !seed.equals("1")));
    }

    @Test
    void inATestOnlyCountedWorkEndsASearch() {
        Deadline deadline = TimeAndChance.REPEATABLE.deadlineIn(Duration.ofMillis(2));
        deadline.countWork(1);
        assertFalse(deadline.hasPassed());
        deadline.countWork(1);
        assertTrue(deadline.hasPassed());
    }

    @Tag("real")
    @Test
    void forAUserOnlyRealTimeEndsASearch() {
        Deadline distant = TimeAndChance.REAL.deadlineIn(Duration.ofDays(1));
        distant.countWork(Duration.ofDays(2).toMillis());
        assertFalse(distant.hasPassed());
        Await.until("a near deadline has passed", TimeAndChance.REAL.deadlineIn(Duration.ofMillis(1))::hasPassed);
    }
}
