import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The correct programs of {@code tests/programs/unusual} pass: in one JVM, or on processes with the reason. */
@Tag("slow")
@Tag("real")
class UnusualJavaTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
concurrent_collector | not as a process, a node wrongly answers read with read_ok {"value":[]}
deep_stack           | not as a process, a node logs: Exception in thread "deep" java.lang.StackOverflow
hook_on_a_timer      | status 9
marked_input         | mark/reset not supported
named_classes        | java.lang.SecurityException: sim.java.util
piped_elements       | uses PipedOutputStream
off_heap             |
proxied_handle       |
published_elements   |
zipped_elements      |
""")
    void itPasses(String name, String reason, @TempDir Path folder) {
        Shell.assumeThereIs("cc");
        String words = "test -w g-set --node-count 2 --time-limit 3 --engine sim --search-seed 1 --other-runs 1 --bin";
        Path script = Shell.home().resolve("tests/programs/unusual/" + name + ".java");
        Shell.Result run =
                MaelstromCommand.run(
                        Shell.in(folder).withParityCheck(),
                        Stream.concat(Stream.of(words.split(" ")), Stream.of(script.toString()))
                                .toArray(String[]::new));
        assertEquals(0, run.status(), run::toString);
        assertEquals(reason == null, run.out().contains("Engine: sim (in this JVM"), run::toString);
        List<String> notes = run.out().lines().filter(line -> line.startsWith("Note:")).toList();
        assertEquals(
                reason == null ? List.of() : Collections.nCopies(2, notes.getFirst()),
                notes,
                "a fallback is told at once, and again with the pass");
        assertTrue(reason == null || run.out().replaceAll("\\s+", " ").contains(reason), run::toString);
    }
}
