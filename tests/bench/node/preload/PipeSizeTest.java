import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A run in virtual time does not depend on the size of a node's pipes. Linux gives only one or two pages to a user who
 * has many pipes. Here a start script resizes them, which needs no privileges and leaves other processes alone.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "programs are simulated on Linux only")
@Tag("slow")
@Tag("real")
class PipeSizeTest {

    private static final int PAGE_BYTES = 4096;

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    @BeforeEach
    void buildResizer() throws IOException {
        Python.assumeInstalled();
        Shell.assumeThereIs("cc");
        Files.writeString(
                folder.resolve("resize.c"),
                """
                #define _GNU_SOURCE
                #include <fcntl.h>
                #include <stdlib.h>
                int main(int count, char **arguments) {
                    int bytes = atoi(arguments[1]);
                    for (int fd = 0; fd < 3; fd++)
                        if (fcntl(fd, F_SETPIPE_SZ, bytes) < 0 && fcntl(fd, F_GETPIPE_SZ) > bytes) return 1;
                }
                """);
        Shell.Result built = Shell.in(folder).run("", "cc", "-o", "resize", "resize.c");
        assertEquals(0, built.status(), built::err);
    }

    /** Runs two nodes whose pipes hold at most this many pages, and returns the journal, which has their logs. */
    private String journal(int pages, Path node) throws IOException {
        Shell.program(
                folder.resolve("start.sh"),
                "LD_PRELOAD= '%s' %d && exec python3 '%s'"
                        .formatted(folder.resolve("resize"), pages * PAGE_BYTES, node));
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "test",
                        "--once",
                        "-w",
                        "echo",
                        "--bin",
                        "./start.sh",
                        "--engine",
                        "sim",
                        "--node-count",
                        "2",
                        "--time-limit",
                        "1",
                        "--rate",
                        "10",
                        "--seed",
                        "1");
        assertEquals(0, result.status(), () -> result.out() + result.err());
        return Files.readString(folder.resolve("store/latest/journal.jsonl"));
    }

    @Test
    void aSeedGivesTheSameRunWithPipesOfAnySize() throws IOException {
        Path node = Shell.home().resolve("tests/programs/pipes.py");
        String usual = journal(16, node);
        assertTrue(usual.contains("read 50000") && usual.contains("read 23000"), "no read has filled its buffer");
        for (int pages : new int[] {1, 2, 64}) {
            assertTrue(usual.equals(journal(pages, node)), "the run differs with pipes of " + pages + " pages");
        }
    }

    @Test
    void aChildProcessMayLogMoreThanThePipeHolds() throws IOException {
        Path node =
                Files.writeString(
                        folder.resolve("node.py"),
                        """
                        import os
                        os.system("yes 'from the child' | head -n 2000 >&2; echo 'last line' >&2")
                        """
                                + Python.ECHO);
        assertTrue(journal(1, node).contains("last line"));
    }
}
