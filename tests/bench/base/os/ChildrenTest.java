import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.os.Children;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A program is run for its output. */
class ChildrenTest {

    @BeforeEach
    void needsAShell() {
        Shell.assumeThereIs("sh");
    }

    private static ProcessBuilder shell(String script) {
        return new ProcessBuilder("sh", "-c", script);
    }

    @Test
    void stdinIsEmptyAndOutputNeedNotBeUtf8() throws IOException {
        Children.Output output = Children.capture(shell("cat; printf 'a\\377'; printf b >&2; exit 3"));
        assertEquals(OptionalInt.of(3), output.status());
        assertEquals("a\uFFFD", output.out());
        assertEquals("b", output.err());
    }

    @Test
    void aProgramThatRunsOutOfTimeHasNoStatus() throws IOException, InterruptedException {
        Children.Output output = Children.capture(shell("exec sleep 600"), Duration.ofMillis(50));
        assertEquals(OptionalInt.empty(), output.status());
        assertFalse(output.isSuccess());
    }

    @Test
    void anInterruptEndsTheWaitAndIsKept() {
        Thread.currentThread().interrupt();
        assertThrows(InterruptedIOException.class, () -> Children.capture(shell("exec sleep 600")));
        assertTrue(Thread.interrupted());
    }
}
