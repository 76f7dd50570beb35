import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.node.go.GoPatch;
import bench.node.go.GoPatchException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A patch for Go's library finds its places by name, whatever file they are in and whatever surrounds them. */
class GoPatchTest {

    private static final Path LIBRARY = Path.of("/go/src");
    private static final Path FILE = LIBRARY.resolve("sync/any.go");
    private static final String SOURCE =
            """
            package sync

            func Lock(a, b int) { wait(a) }

            func (mu *Mutex) Lock(spins int, done func()) (ok bool) { // see {Lock}
                wait(spins)
                if spins > 0 {
                    wait(0)
                }
            }

            func wait(n int)
            """;

    private static Map<Path, String> patched(String change) {
        return new GoPatch("change locking\n" + change + "\n").apply(LIBRARY, Map.of(FILE, SOURCE));
    }

    private static void assertReplaces(String before, String after, String change) {
        assertEquals(Map.of(FILE, SOURCE.replace(before, after)), patched(change));
    }

    @Test
    void codeIsPrependedToAMethodWithTheNamesOfItsParameters() {
        assertReplaces("{ // see", "{\nstall(spins, done)\n // see", "prepend sync.Mutex.Lock\n+ stall($1, $2)");
    }

    @Test
    void aReplacedFunctionKeepsItsSignatureAndTheOriginalIsRenamed() {
        assertReplaces(
                "{ wait(a) }",
                "{\nstall(b)\n}\n\nfunc virtualOriginalLock(a, b int) { wait(a) }",
                "replace sync.Lock\n+ stall($2)");
    }

    @Test
    void anEditStaysInsideItsFunction() {
        assertReplaces("wait(a)", "stall(a)", "edit sync.Lock\n- wait(\n+ stall(");
    }

    @Test
    void aStarEditsTheFirstOccurrenceInEachFunction() {
        assertEquals(
                SOURCE.replace("wait(a)", "stall(a)").replace("wait(spins)", "stall(spins)"),
                patched("edit sync.*\n- wait(\n+ stall(").get(FILE));
    }

    @Test
    void aVariantThatAppliesOnlyInPartLeavesNoTrace() {
        assertReplaces(
                "wait(0)",
                "stall(0)",
                """
                declare sync
                + func first()
                require sync.Lock
                - sleep(
                or
                edit sync
                - wait(0)
                + stall(0)\
                """);
        assertEquals(Map.of(), patched("prepend sync.Unlock\n+ stall()\nor nothing"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    prepend sync.Unlock;+ stall()             | there is no function sync.Unlock
                    prepend sync.wait;+ stall()               | there is no function sync.wait
                    prepend sync.Lock;+ stall($3)             | Lock has no parameter 3
                    edit sync.Mutex.Lock;- wait(;+ stall(     | sync.Mutex.Lock has `wait(` 2 times, not once
                    edit sync.Un*;- wait(;+ stall(            | no function sync.Un* has `wait(`
                    edit time;- wait(;+ stall(                | package time has `wait(` 0 times, not once
                    """)
    void aChangeThatDoesNotApplySaysWhatIsMissing(String change, String reason) {
        assertEquals(
                reason + " (locking)",
                assertThrows(GoPatchException.class, () -> patched(change.replace(';', '\n'))).getMessage());
    }
}
