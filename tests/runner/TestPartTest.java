import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;

/** The short part needs no further libraries, and has tests in every folder of the bench. */
class TestPartTest {

    private final TestProject project = new TestProject(Shell.home());

    private TestPart part(String... names) {
        return new TestPart(project, List.of(names));
    }

    @Test
    void theShortPartDownloadsNothingMore() throws IOException {
        for (Path file : part().sources()) {
            assertEquals(List.of(), TestProject.directive("DEPS", file), file + " must be tagged as slow");
        }
        assertTrue(part().uncompiledMethods() > 0);
    }

    @Test
    void theSlowPartCompilesEveryClass() throws IOException {
        assertEquals(Set.copyOf(project.testClasses().values()), Set.copyOf(part("slow").sources()));
        assertEquals(0, part("slow").uncompiledMethods());
    }

    @Test
    void aGroupCompilesOnlyItsOwnClasses() throws IOException {
        assertEquals(
                Stream.of("DeterminismRulesTest", "LayersTest", "RecordedRunsTest", "ExpectedOutputTest")
                        .map(project.testClasses()::get)
                        .toList(),
                part("slow:gate").sources());
    }

    @Test
    void aNamedClassIsCompiledAlone() throws IOException {
        assertEquals(List.of(project.testClasses().get("MutantsTest")), part("MutantsTest#one").sources());
        assertEquals(List.of("NoSuchTest"), part("quick", "--all", "NoSuchTest#one").unknownClasses());
    }

    @Test
    void everyFolderOfTheBenchHasAClassInTheShortPart() throws IOException {
        Path bench = Shell.home().resolve("tests/bench");
        Set<Path> folders =
                new TreeSet<>(project.sourceRoots().stream().filter(root -> root.startsWith(bench)).toList());
        for (Path file : part().sources()) {
            if (Files.readAllLines(file).stream().noneMatch("@Tag(\"slow\")"::equals)) {
                folders.remove(file.getParent());
            }
        }
        assertEquals(Set.of(), folders);
    }
}
