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
        assertEquals(List.of(), part().furtherSources());
        assertTrue(part().uncompiledMethods() > 0);
    }

    @Test
    void theSlowPartCompilesEveryClass() throws IOException {
        assertEquals(0, part("slow").uncompiledMethods());
    }

    @Test
    void aGroupSharesTheClassesOfTheShortPartAndAddsOnlyItsOwn() throws IOException {
        assertEquals(part().sources(), part("slow:gate").sources());
        assertEquals(
                Stream.of("DeterminismRulesTest", "LayersTest").map(project.testClasses()::get).toList(),
                part("slow:gate").furtherSources());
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
