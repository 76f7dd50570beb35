//DEPS org.pitest:pitest-entry:1.31.0

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Solution;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sample of tests/tools/Explanations.java: the steps that are shown for a mutant agree with its journal. */
@Order(1)
@Tag("slow")
@Tag("real")
class MutantTracesTest {
    /** Gossip, both kinds of store, and transactions. */
    private static final List<String> LEVELS = List.of("3c", "4", "5b", "6b");
    /** Most take about a second. */
    private static final int MUTANTS_PER_LEVEL = 2;

    @Test
    void eachStepAgreesWithTheJournal(@TempDir Path folder) throws IOException, InterruptedException {
        try (TrialProcess trial = new TrialProcess(folder)) {
            for (String level : LEVELS) {
                List<Screen> screens = new ArrayList<>();
                for (MutatedClass mutant : sample(level, Files.createTempDirectory(folder, "originals"))) {
                    Path classes = Files.createTempDirectory(folder, "mutant");
                    mutant.putInto(classes);
                    trial.convict(level, classes).map(Screen::parse).ifPresent(screens::add);
                }
                screens.forEach(screen -> assertEquals(List.of(), screen.falseSteps(), screen.output()));
                assertTrue(screens.stream().anyMatch(screen -> screen.steps() > 0), level + ": " + screens);
            }
        }
    }

    private static List<MutatedClass> sample(String level, Path originals) throws IOException {
        List<MutatedClass> all = new ArrayList<>(
                PitEngine.defaultMutantsOf(Shell.home().resolve(Solution.of(level).script()), originals));
        Collections.shuffle(all, new Random(1));
        return all.subList(0, MUTANTS_PER_LEVEL);
    }
}
