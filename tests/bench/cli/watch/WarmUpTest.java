import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.cli.watch.WarmUp;
import bench.course.Catalogue;
import bench.run.TestOptions;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WarmUpTest {

    @Test
    void eachWorkloadGetsAFewSilentRounds(@TempDir Path folder) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        WarmUp warmUp = new WarmUp(Contexts.of(Shell.in(folder), printed, printed, 1, Context.NodeLimits.DEFAULT));
        assertFalse(warmUp.nextRound().isPresent());

        warmUp.chooseLevelFor(TestSpec.of("missing.java", TestOptions.minimal("echo", 1)));
        warmUp.nextRound().orElseThrow().cancel(true);
        int rounds = 0;
        for (; warmUp.nextRound().orElse(null) instanceof FutureTask<Boolean> round; rounds++) {
            round.run();
            assertTrue(round.get());
        }
        assertEquals(3, rounds);
        assertEquals("", printed.toString());
        assertEquals(List.of(), FileTree.children(folder).toList());

        warmUp.chooseLevelFor(Catalogue.require("1").spec("missing.java"));
        assertFalse(warmUp.nextRound().isPresent());
        warmUp.chooseLevelFor(Catalogue.require("3c").spec("missing.java"));
        assertTrue(warmUp.nextRound().isPresent());
    }
}
