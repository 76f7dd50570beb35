import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.node.NodeFactory;
import bench.run.TestOptions;
import bench.search.seeds.SingleFaultMutations;
import bench.search.seeds.Variants;
import org.junit.jupiter.api.Test;

/** The seeds of a scenario lose and delay its messages. */
class SingleFaultMutationsTest {

    private static final TestOptions SCENARIO =
            Scripts.parse(
                    Scripts.scenario(
                            """
                            test -w broadcast --node-count 2
                            ----
                            1.1 s  n0 broadcast 1
                            """));

    private final NodeFactory nodes = Specimen.compiled().player("broadcast_sent_once").nodes();

    /** The first so many nodes cannot be started. */
    private Variants variants(int failures) {
        AtomicInteger starts = new AtomicInteger();
        return SingleFaultMutations.recordAndMutate(
                SCENARIO,
                new Player(
                        nodes.madeBy(around -> {
                            if (starts.incrementAndGet() <= failures) {
                                throw new UncheckedIOException(new IOException("too many processes"));
                            }
                            return nodes.create(around);
                        }),
                        Scripts.PATIENCE));
    }

    /** Otherwise each seed would play the scenario as it is, and a wrong node would pass them all. */
    @Test
    void aRunThatBreaksByChanceCostsNoVariant() {
        Variants all = variants(0);
        assertTrue(all.all().size() > 1, all.toString());
        assertEquals(all, variants(1));
    }

    @Test
    void aNodeThatAlwaysBreaksGetsTheScenarioAsItIs() {
        assertEquals(1, variants(Integer.MAX_VALUE).all().size());
    }
}
