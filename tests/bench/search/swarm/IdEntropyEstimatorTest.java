import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.search.swarm.IdEntropyEstimator;
import bench.search.swarm.IdStatistics;
import bench.search.swarm.SwarmSearch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random ids are known by their distances, and these tell how many there can be. */
class IdEntropyEstimatorTest {

    private static final int COUNT = 2_000;

    private static OptionalDouble different(Function<RandomGenerator, Object> draw) {
        RandomGenerator random = new SplittableRandom(1);
        return IdStatistics.estimateDistinctIds(Stream.generate(() -> draw.apply(random)).limit(COUNT).toList());
    }

    @ParameterizedTest
    @CsvSource({"20, ''", "31, ''", "31, n0-", "40, id_"})
    void numbersOfSoManyBits(int bits, String prefix) {
        assertEquals(1, different(random -> prefix + random.nextLong(1L << bits)).orElse(0) / (1L << bits), 0.1);
        assertEquals(
                1,
                different(random ->
                                prefix
                                        + HexFormat.of()
                                                .withUpperCase()
                                                .toHexDigits(random.nextLong(1L << bits), (bits + 3) / 4))
                                .orElse(0)
                        / (1L << bits),
                0.1);
    }

    /** Equal numbers of two nodes make no equal ids, so there are more of them. */
    @Test
    void eachNodePutsItsNameBeforeTheNumber() {
        double different = different(random -> "n%d-%d".formatted(random.nextInt(3), random.nextInt())).orElse(0);
        assertEquals(3, different / (1L << 32), 0.3);
    }

    @ParameterizedTest
    @CsvSource({
        "31, 'ids of about 31 random bits are too short: in one run of 5, two requests get the same'",
        "40, ",
        "62, "
    })
    void thoseOfAnOfficialRunCanBeTooShort(int bits, String warning) {
        RandomGenerator random = new SplittableRandom(1);
        assertEquals(
                Optional.ofNullable(warning),
                IdEntropyEstimator.odds(random.longs(COUNT, 0, 1L << bits).boxed().toList(), 30_000));
    }

    /** The ids of all three look like short random numbers. */
    @ParameterizedTest
    @CsvSource({
        "broken, ids_of_31_random_bits, true",
        "good, ids_drawn_until_new, false",
        "good, ids_by_a_scrambled_count, "
    })
    void theyAreProvenOnlyIfNothingButChanceKeepsThemApart(
            String folder, String name, Boolean areProven, @TempDir Path classes) throws IOException {
        Path script = Shell.home().resolve("tests").resolve(folder).resolve(name + ".java");
        TestOptions official = Scripts.parse(Catalogue.named("2").orElseThrow().options(), 1);
        Player player = Scripts.compile(List.of(script), classes).player(name);
        assertEquals(
                Optional.ofNullable(areProven),
                SwarmSearch.of(official, player, CostModel.IN_JVM)
                        .shortIds()
                        .map(IdEntropyEstimator::areProvenTooShort));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "1000, 400"})
    void idsWithAnOrderAreNotRandom(long step, long jitter) {
        AtomicLong last = new AtomicLong();
        assertEquals(
                OptionalDouble.empty(),
                different(random -> last.addAndGet(step + (jitter == 0 ? 0 : random.nextLong(jitter)))));
    }

    @ParameterizedTest
    @CsvSource({"n0-7 n1-3", "n0-a n1-a", "[1,2] [1,3]", "null true"})
    void otherValuesAreNotRandomNumbers(String values) {
        String[] some = values.split(" ");
        assertEquals(OptionalDouble.empty(), different(random -> some[random.nextInt(some.length)]));
    }
}
