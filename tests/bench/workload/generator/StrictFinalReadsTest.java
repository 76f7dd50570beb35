import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Journal;
import bench.history.Op;
import org.junit.jupiter.api.Test;

/** Maelstrom heeds only the last read of a set. Under stress, that is the read of a node that lacks a value. */
class StrictFinalReadsTest {

    /** Its values do not reach the ends of a line, so the nodes have different numbers of them. */
    private static final String WRONG = "broadcast_to_neighbours_only";

    private static final List<String> TEST =
            List.of("-w", "broadcast", "--node-count", "3", "--topology", "line", "--time-limit", "2", "--rate", "50");
    private static final int SEEDS = 12;

    private static List<Scripts.Run> runs(String script, String... more) {
        List<String> options = Stream.concat(TEST.stream(), Stream.of(more)).toList();
        return IntStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> Specimen.compiled().run(script, Scripts.parse(options, seed), Journal.NOBODY))
                .toList();
    }

    private static long convictions(List<Scripts.Run> runs) {
        return runs.stream().filter(run -> Specimen.crimes(run.verdicts()).contains("lost")).count();
    }

    @Test
    void aNodeThatLacksAValueNoLongerPassesByTheOrderOfReads() {
        assertTrue(convictions(runs(WRONG)) < SEEDS, "the node in the middle has all, and is sometimes the last");
        assertEquals(SEEDS, convictions(runs(WRONG, "--stress")));
    }

    @Test
    void nodesThatAgreeAreReadOnce() {
        for (Scripts.Run run : runs("gossip_everything", "--stress")) {
            assertEquals(3, run.outcome().history().invocations().filter(Op::isFinal).count());
        }
    }
}
