import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A start script that signals its process group ends neither the bench nor the bench's caller. The caller runs in a
 * session of its own, so that a bug cannot end the tests.
 */
@Tag("slow")
@Tag("real")
class ProcessGroupTest {

    private static final String TRAP = "trap 'kill 0' EXIT\n";

    @TempDir private Path folder;

    @BeforeEach
    void install() throws IOException {
        Shell.assumeThereIs("setsid");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        Shell.program(folder.resolve("caller"), "trap ': > signalled' TERM\n./maelstrom \"$@\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim", "live"})
    void aCorrectNodeThatSignalsItsGroupPasses(String engine) throws IOException {
        Python.assumeSimulated();
        Path node = Files.writeString(folder.resolve("echo.py"), Python.ECHO);
        Shell.program(folder.resolve("run.sh"), "trap '' TERM\nkill 0\nexec python3 '" + node + "'");
        assertEnds(0, Shell.in(folder), engine);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim", "live"})
    void aScriptWhoseNodeExitsIsReported(String engine) throws IOException {
        Python.assumeSimulated();
        Shell.program(folder.resolve("run.sh"), TRAP + "python3 -c 'input()'");
        String output = assertEnds(255, Shell.in(folder), engine);
        assertTrue(output.contains("n0"), output);
    }

    @Test
    void aNodeWithoutAScriptCanMakeAGroupOfItsOwn() throws IOException {
        Python.assumeInstalled();
        Path node = Shell.program(folder.resolve("run.sh"), "");
        Files.writeString(node, "#!/usr/bin/env python3\nimport os\nos.setpgrp()\n" + Python.ECHO);
        assertEnds(0, Shell.in(folder), "live");
    }

    @Test
    void aNodeOfUpstreamMaelstromEndsOnlyThat() throws IOException {
        Shell.program(folder.resolve("run.sh"), TRAP + ": > started");
        Shell.program(folder.resolve("upstream/maelstrom"), "cd '" + folder + "' && ./run.sh");
        assertEnds(255, Shell.in(folder).with("PATH", folder.resolve("upstream") + ":" + Shell.path()), "jepsen");
        assertTrue(Files.exists(folder.resolve("started")));
    }

    /** Runs a test that must end with this status, and without a signal to its caller. Returns its output. */
    private String assertEnds(int status, Shell shell, String engine) {
        String test = "test -w echo --node-count 1 --time-limit 1 --once --bin ./run.sh --engine " + engine;
        Shell.Result result = shell.run("", "setsid", "sh", "-c", "exec ./caller " + test);
        String output = result.out() + result.err();
        assertFalse(Files.exists(folder.resolve("signalled")), output);
        assertEquals(status, result.status(), output);
        return output;
    }
}
