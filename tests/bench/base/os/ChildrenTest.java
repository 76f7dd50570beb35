import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.os.Children;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program is run for its output. */
@Tag("real")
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

    /** The orphan does nothing but exec, so many searches meet it in the middle of one. */
    @Test
    void anOrphanIsFoundWhileItReplacesItsProgram() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/environ")), "only Linux tells what has left a process's tree");
        ProcessBuilder builder = shell("sh -c \"$LOOP\" >/dev/null 2>&1 & echo $!");
        builder.environment().put("LOOP", "exec sh -c \"$LOOP\"");
        Process parent = Children.start(builder);
        ProcessHandle orphan = ProcessHandle.of(Long.parseLong(parent.inputReader().readLine())).orElseThrow();
        parent.onExit().join();
        try {
            for (int search = 0; search < 30; search++) {
                assertTrue(Children.family(parent).contains(orphan));
            }
        } finally {
            orphan.destroyForcibly();
            Children.kill(parent);
        }
    }

    @Test
    void anInterruptEndsTheWaitAndIsKept() {
        Thread.currentThread().interrupt();
        assertThrows(InterruptedIOException.class, () -> Children.capture(shell("exec sleep 600")));
        assertTrue(Thread.interrupted());
    }
}
