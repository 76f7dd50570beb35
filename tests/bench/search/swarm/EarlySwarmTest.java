import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.Context;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Randomized runs come before an official run that takes long, and run beside each other. */
@Tag("slow")
class EarlySwarmTest {

    /** Echoes, as long as no other node has the lock in this file. Maelstrom never starts another one. */
    private static final String LOCKING =
            "import fcntl\nlock = open('%s', 'w')\n"
                    + "fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)\n"
                    + Python.ECHO;

    @TempDir private Path folder;

    @BeforeAll
    static void needsTwoCoresAndPython() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "there is only one core");
        Python.assumeSimulated();
    }

    /** The official run would take hours, and nobody gets the same id as long as clients ask one after the other. */
    @Test
    void aFailureComesBeforeALongOfficialRun() throws IOException {
        JsonResult failed =
                JsonResult.of(
                        arguments -> MaelstromCommand.run(Shell.in(folder), 2, Context.NodeLimits.DEFAULT, arguments),
                        "test",
                        "-w",
                        "unique-ids",
                        "--node-count",
                        "3",
                        "--bin",
                        Shell.home().resolve("tests/broken/ids_by_the_microsecond.py").toString(),
                        "--time-limit",
                        "100000",
                        "--rate",
                        "100");
        Shell.Result result = failed.output();
        assertEquals(1, result.status(), result.out() + result.err());
        assertEquals("duplicate-id", failed.codes().getFirst());
        assertTrue(result.out().contains("--search-seed"), "a randomized run has failed: " + result.out());
        assertFalse(result.out().contains("maelstrom why --"), "the official seed shows nothing: " + result.out());
        try (Stream<Path> runs = Files.list(folder.resolve("store/unique-ids"))) {
            assertEquals(
                    List.of(folder.resolve("store/latest").toRealPath()),
                    runs.filter(run -> !Files.isSymbolicLink(run)).toList(),
                    "only the run that is shown is kept");
        }
    }

    @Test
    void runsThatDisturbEachOtherConvictNobody() throws IOException {
        Files.writeString(folder.resolve("locking.py"), LOCKING.formatted(folder.resolve("lock")));
        Shell.Result result =
                MaelstromCommand.run(
                        Shell.in(folder),
                        2,
                        Context.NodeLimits.DEFAULT,
                        "test",
                        "-w",
                        "echo",
                        "--node-count",
                        "1",
                        "--time-limit",
                        "1",
                        "--bin",
                        "python3 locking.py",
                        "--other-runs",
                        "20");
        assertEquals(0, result.status(), result.out() + result.err());
        assertTrue(result.out().contains("in parallel"), result.out());
    }
}
