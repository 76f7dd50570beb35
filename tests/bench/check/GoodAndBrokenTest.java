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

    static List<Specimen> good() {
        return Specimen.in("good");
    }

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("broken")
    void isConvictedOfWhatItSays(Specimen broken) {
        assertTrue(Specimen.crimes(broken.conviction().run().verdicts()).contains(broken.crime()));
    }

    /** One seed is enough, because tests/tools/Acquittals.java gives each correct node a whole search in CI. */
    @ParameterizedTest
    @MethodSource("good")
    void isAcquitted(Specimen good) {
        Scripts.Run run = Specimen.compiled().run(good.name(), good.options(), 1);
        assertEquals(List.of(), run.complaints());
        assertEquals(Status.VALID, run.ending());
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
}
