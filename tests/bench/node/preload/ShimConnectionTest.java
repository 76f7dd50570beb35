import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How the simulator and a program with the preloaded library take turns. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "programs are simulated on Linux only")
@Tag("slow")
@Tag("real")
class ShimConnectionTest {

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    @BeforeEach
    void needsTools() {
        Python.assumeInstalled();
        Shell.assumeThereIs("cc");
    }

    /** Runs an echo node that begins with this Python code, after a shell command. The journal has its log. */
    private String journal(String command, String code) throws IOException {
        Path node = Files.writeString(folder.resolve("node.py"), code + Python.ECHO);
        Shell.program(folder.resolve("start.sh"), "%s && exec python3 '%s'".formatted(command, node));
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
                        "1",
                        "--time-limit",
                        "1",
                        "--rate",
                        "10",
                        "--seed",
                        "1");
        assertEquals(0, result.status(), () -> result.out() + result.err());
        return Files.readString(folder.resolve("store/latest/journal.jsonl"));
    }

    /** Seven files are enough for the standard streams, the socket and one pipe, but not for the second pipe. */
    @Test
    void turnsStayOnTheSocketIfThereAreNoPipes() throws IOException {
        String code =
                """
                import os, sys
                files = ["/proc/self/fd/" + name for name in os.listdir("/proc/self/fd")]
                hasSocket = any(os.readlink(file).startswith("socket:") for file in files if os.path.exists(file))
                print("on the socket" if hasSocket else "on pipes", file=sys.stderr)
                """;
        String usual = journal("true", code);
        assertTrue(usual.contains("on pipes"), usual);
        assertEquals(usual.replace("on pipes", "on the socket"), journal("ulimit -n 7", code));
    }

    /** The library does not replace pwritev2, as it does not see the writes of a sanitizer. */
    @Test
    void aLogLineThatBypassesTheLibraryBelongsToItsTurn() throws IOException {
        String code =
                """
                import os, threading
                threading.Timer(0.5, lambda: %s).start()
                """;
        String usual = journal("true", code.formatted("os.write(2, b'a report\\n')"));
        assertTrue(usual.contains("a report"), usual);
        assertEquals(usual, journal("true", code.formatted("os.pwritev(2, [b'a report\\n'], -1)")));
    }
}
