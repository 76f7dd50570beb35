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
@Tag("real")
class EarlySwarmTest {

    /**
     * Echoes, as long as no other node has the lock in a file. Maelstrom never starts another one.
     *
     * <p>Whether two runs really overlap is up to the operating system. So the node counts its starts, and the tenth,
     * which belongs to a randomized run, always finds the lock taken. Earlier starts leave the lock alone, so that the
     * search cannot restart before the tenth. Later ones fail if the search does not make one run at a time.
     */
    private static final String LOCKING =
            """
            import fcntl
            with open('%1$s/starts', 'ab', buffering=0) as starts:
                starts.write(b'.')
                start = starts.tell()
            if start == 10:
                raise BlockingIOError('another node has the lock')
            if start > 10:
                lock = open('%1$s/lock', 'w')
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            """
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
    void aRunThatFailsOnlyBesideOthersRestartsTheSearch() throws IOException {
        Files.writeString(folder.resolve("locking.py"), LOCKING.formatted(folder));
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
        long restarts = result.out().lines().filter(line -> line.contains("in parallel")).count();
        assertEquals(1, restarts, result.out());
    }
}
