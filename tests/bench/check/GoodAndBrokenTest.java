import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The checkers convict every broken script, and no good one. */
class GoodAndBrokenTest {

    /** Few, because tests/tools/Acquittals.java gives each correct node a whole search in CI. */
    private static final int SEEDS_TO_ACQUIT = 5;

    static List<Specimen> good() {
        return Specimen.in("good");
    }

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    @ParameterizedTest
    @MethodSource("broken")
    void isConvictedOfWhatItSays(Specimen broken) {
        assertTrue(Specimen.crimes(broken.conviction().run().verdicts()).contains(broken.crime()));
    }

    @ParameterizedTest
    @MethodSource("good")
    void isAcquitted(Specimen good) {
        assertPasses(good, 1, 1);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("good")
    void passesWithMoreSeeds(Specimen good) {
        assertPasses(good, 2, SEEDS_TO_ACQUIT);
    }

    @Test
    void ciSearchesEveryCorrectNode() throws IOException {
        List<Path> searched = NodeAtLevel.correctIn(List.of()).stream()
                .map(node -> node.file().toAbsolutePath().normalize()).toList();
        try (Stream<Path> files = Files.walk(Shell.home().resolve("tests/good"))) {
            assertEquals(List.of(), files.filter(Files::isRegularFile).filter(file -> !searched.contains(file))
                    .filter(file -> !file.toString().matches(".*(/\\.[^/]*|\\.pyc)")).toList(),
                    "a node lies directly in tests/good, and names its level or its test, as in: // level: 3c");
        }
    }

    private static void assertPasses(Specimen good, int firstSeed, int lastSeed) {
        for (int seed = firstSeed; seed <= lastSeed; seed++) {
            Scripts.Run run = Specimen.compiled().run(good.name(), good.options(), seed);
            assertEquals(List.of(), run.complaints(), "seed " + seed);
            assertEquals(Status.VALID, run.ending(), "seed " + seed);
        }
    }
}
