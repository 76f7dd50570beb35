import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.cli.release.Prefetch;
import bench.program.Builder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last step of {@code prefetch} tells whether a machine is ready for a workshop. */
class PrefetchTest {

    @Test
    void prefetchChecksTheMachineWithARealTest(@TempDir Path folder) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Builder builder =
                new Builder(
                        Contexts.printingTo(out, Contexts.in(folder)),
                        Contexts.cache(folder.resolve("cache")),
                        Shell.home().resolve("lib/bin/jbang"));
        assertEquals(Status.VALID, new Prefetch(builder, null).check()); // it does not need upstream Maelstrom
        assertTrue(out.toString().contains("is ready"), out.toString());
        assertTrue(Files.notExists(folder.resolve("store")));
    }
}
