import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.search.pool.SimulationPool;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A duplicate id is chance only if it is a single pair of long random ids, and more runs like it have none. */
class DuplicateIdsTest {

    private static final TestOptions TEST =
            Scripts.parse(List.of("-w unique-ids --node-count 1 --time-limit 2 --rate 50".split(" ")), 1);

    /** Takes an expression for a new id, and the condition under which it gives out its previous id again. */
    private static final String NODE =
            """
            record Generate() {}
            record GenerateOk(Object id) {}
            int count;
            Object last;
            void main() {
                Maelstrom.serve(node -> {
                    long prefix = node.random().nextLong();
                    node.on(Generate.class, _ -> {
                        count++;
                        Object id = %s;
                        last = %s ? last : id;
                        return new GenerateOk(last);
                    });
                });
            }
            """;

    private static final String LONG_ID = "UUID.randomUUID().toString()";

    @TempDir private Path folder;

    private Player node(String id, String repeatsLastId) throws IOException {
        return Scripts.compile("ids", NODE.formatted(id, repeatsLastId), folder).player("ids");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    UUID.randomUUID().toString()                                                  | true
                    node.now() + "-" + Long.toHexString(node.random().nextLong(1 << 15, 3 << 14)) | true
                    node.now() + "-" + node.random().nextInt(10, 100)                             | false
                    node.id() + "-" + count                                                       | false
                    prefix + "-" + count                                                          | false
                    prefix + count                                                                | false
                    System.nanoTime()                                                             | false
                    """)
    void onlyBitsThatAreDrawnForEachIdCount(String id, boolean isRandom) throws IOException {
        assertEquals(isRandom, SwarmSearch.of(TEST, node(id, "false"), CostModel.IN_JVM).hasLongRandomIds());
    }

    /** Makes a search of one run, in which the node repeats an id at these requests. Later runs have no duplicate. */
    private SwarmResult searchWithOneFailure(String id, String repeatsLastId) throws Exception {
        Player buggy = node(id, repeatsLastId);
        Player correct = Scripts.compile("fixed", NODE.formatted(id, "false"), folder).player("fixed");
        AtomicInteger starts = new AtomicInteger();
        Player failsOnce =
                new Player(
                        context -> (starts.getAndIncrement() == 0 ? buggy : correct).nodes().create(context),
                        Scripts.PATIENCE);
        return search(correct, failsOnce);
    }

    private static SwarmResult search(Player sampled, Player searched) throws InterruptedException {
        SwarmSearch search = SwarmSearch.of(TEST, sampled, CostModel.IN_JVM);
        try (SimulationPool pool = new SimulationPool(1, () -> searched)) {
            return search.runUntil(OptionalInt.of(1), SwarmSearch.Until.FAILURE, pool, (_, _) -> {});
        }
    }

    @Test
    void aSinglePairOfLongIdsPassesOnlyAfterMoreRuns() throws Exception {
        SwarmResult result = searchWithOneFailure(LONG_ID, "count == 5");
        assertTrue(result.possibleChanceFailure().isPresent(), result::toString);
        assertFalse(result.showsBug());
        assertEquals(5, result.validRuns());
    }

    @Test
    void aSinglePairThatComesAgainIsABug() throws Exception {
        Player node = node(LONG_ID, "count == 5");
        SwarmResult.Failure failure = search(node, node).failure().orElseThrow();
        assertEquals(2, failure.number());
        assertEquals(0, failure.index(), "the second run is of the first one's kind");
    }

    @ParameterizedTest
    @CsvSource({"UUID.randomUUID().toString(), count == 5 || count == 7", "count, count == 5"})
    void twoPairsOrAPairWithoutRandomBitsAreABugAtOnce(String id, String repeatsLastId) throws Exception {
        SwarmResult result = searchWithOneFailure(id, repeatsLastId);
        assertTrue(result.showsBug(), result::toString);
        assertEquals(1, result.endedRuns());
    }
}
