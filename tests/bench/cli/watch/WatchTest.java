import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.scenario.SeedText;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code --watch} as a user sees it at a terminal while saving files in an editor. */
@Tag("slow")
@Tag("real")
class WatchTest {

    private static final String READY = "q quit";
    private static final String RIGHT = """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES lib/Maelstrom.java
            //SOURCES Shout.java
            // test: -w echo --node-count 1 --time-limit 5
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}
            void main() {
                Maelstrom.serve(node -> node.on(Echo.class, request -> new EchoOk(Shout.of(request.echo()))));
            }
            """;
    private static final String QUIET = "class Shout { static Object of(Object text) { return text; } }\n";
    private static final String LOUD = "class Shout { static Object of(Object text) { return text + \"!\"; } }\n";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeScript() throws IOException {
        Files.createDirectory(folder.resolve("lib"));
        try (DirectoryStream<Path> helper = Files.newDirectoryStream(Shell.home().resolve("lib"), "Maelstrom*.java")) {
            for (Path file : helper) {
                Files.copy(file, folder.resolve("lib").resolve(file.getFileName()));
            }
        }
        MaelstromCommand.install(folder.resolve("maelstrom"));
        save("my_echo.java", RIGHT);
        save("Shout.java", QUIET);
    }

    /** Saves like an editor: the new text goes into another file, which replaces the old one. */
    private void save(String name, String text) throws IOException {
        Path draft = Files.writeString(folder.resolve(name + "~"), text);
        Files.move(draft, folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }

    private Terminal watch(String options) {
        Terminal terminal = Terminal.open(folder);
        terminal.type("./maelstrom test --watch " + options + "; echo ended with $?");
        return terminal;
    }

    private static void assertSane(Terminal terminal) {
        terminal.type("stty -a; echo that is all");
        String modes = terminal.await("\nthat is all");
        assertTrue(modes.matches("(?s).*\\sicanon\\s.*") && modes.matches("(?s).*\\secho\\s.*"), modes);
        assertFalse(modes.contains("-icanon") || modes.contains("-echo "), modes);
    }

    @Test
    void aTestIsRunAgainWhenAFileIsSavedOrAKeyIsPressed() throws IOException {
        try (Terminal terminal = watch("--bin my_echo.java --engine sim --seed 7")) {
            terminal.await(READY);
            save("Shout.java", LOUD);
            terminal.await("Shout.java saved");
            terminal.await("Changed     echo-mismatch: 0 → ");
            save("my_echo.java", RIGHT.replace("new EchoOk", "EchoOk"));
            terminal.await("my_echo.java:8: error: cannot find symbol");
            save("my_echo.java", RIGHT);
            terminal.await("Changed     nothing");
            terminal.press("n");
            terminal.await("--seed " + SeedText.of(8) + " ");
            terminal.await("n next seed (9)");
            terminal.press("q");
            terminal.await("ended with 1");
            assertSane(terminal);
        }
    }

    @Test
    void aProgramThatTheSimulatorRefusesIsNoFailureOfTheBench() throws IOException {
        save("node.sh", "while read -r line; do echo \"$line\"; done");
        try (Terminal terminal = watch("-w echo --bin 'sh node.sh' --engine sim")) {
            String screen = terminal.await(READY);
            assertTrue(screen.contains("--engine live"), screen);
            terminal.press("q");
            terminal.await("ended with 254");
        }
    }

    @Test
    void endlessKeysFromAPipeDoNotHideTheEndOfARun() {
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("yes | ./maelstrom test --watch --bin my_echo.java --engine sim");
            terminal.await(READY);
        }
    }

    /** Then the sources where it is started are watched, but not what the node writes there. */
    @Test
    void aCommandMayNameNoFile() throws IOException {
        Python.assumeInstalled();
        Files.delete(folder.resolve("Shout.java")); // the command names only a few files
        Files.createDirectory(folder.resolve("pkg"));
        String gossip = Files.readString(Shell.home().resolve("tests/programs/gossip.py"));
        save("pkg/__main__.py", gossip);
        save("pkg/state.json", "{}");
        try (Terminal terminal = watch("-w broadcast --bin 'python3 -m pkg' --node-count 1 --time-limit 1")) {
            String screen = terminal.await(READY);
            assertTrue(screen.contains("pkg/__main__.py"), screen);
            assertFalse(screen.contains("state.json"), screen);
            save("pkg/__main__.py", gossip + "# another line\n");
            terminal.await("__main__.py saved");
        }
    }

    /** Each save interrupts the run of the one before it, wherever that is: in a build, in the run, on the disk. */
    @Test
    void savesInQuickSuccessionAreNoFailures() throws Exception {
        try (Terminal terminal = watch("--bin my_echo.java --engine sim --seed 7")) {
            terminal.await(READY);
            for (int i = 0; i < 20; i++) {
                save("Shout.java", QUIET + "// " + i + "\n");
                Thread.sleep(100 + 20 * i); // so that each comes at another moment of a run
            }
            save("Shout.java", LOUD);
            String screen = terminal.await("Changed     echo-mismatch: 0 → ");
            assertEquals(List.of(), screen.lines().filter(line -> line.matches(".*(failed: |cannot).*")).toList());
        }
    }

    @Test
    void aChangeOfTheHelperItselfTakesEffect() throws IOException {
        String helper = Files.readString(folder.resolve("lib/Maelstrom.java"));
        try (Terminal terminal = watch("--bin my_echo.java --engine sim")) {
            terminal.await(READY);
            save("lib/Maelstrom.java", helper.replace("InitOk", "InitFine"));
            terminal.await("Maelstrom.java saved");
            terminal.await("answered init with {\"type\":\"init_fine\"");
        }
    }

    @Test
    void theTerminalIsAsItWasAfterCtrlC() {
        try (Terminal terminal = watch("--bin my_echo.java --engine sim")) {
            terminal.await(READY);
            terminal.press("C-c"); // which also ends the line of commands
            terminal.awaitShell();
            terminal.type("echo ended with $?");
            terminal.await("ended with 130");
            assertSane(terminal);
        }
    }

    @Test
    void aRunInRealTimeEndsWhenAnotherBegins() throws IOException {
        Python.assumeInstalled();
        Path node = Files.copy(Shell.home().resolve("tests/good/gossip.py"), folder.resolve("gossip.py"));
        try (Terminal terminal = watch("-w broadcast --bin 'python3 gossip.py' --engine live --time-limit 600")) {
            terminal.await("sending requests");
            Files.writeString(node, Files.readString(node) + "\n# another line\n");
            terminal.await("gossip.py saved");
            terminal.await("stopped");
            terminal.press("q");
            terminal.await("ended with 255"); // there has been no verdict
            assertSane(terminal);
        }
    }

    /** As long as it did not start, it could not be simulated either. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Python runs in virtual time on Linux only")
    void aProgramThatWasMendedIsSimulated() throws IOException {
        Python.assumeInstalled();
        Shell.assumeThereIs("cc");
        save("node.py", "def (\n");
        try (Terminal terminal = watch("-w echo --bin 'python3 node.py' --node-count 1 --time-limit 1")) {
            terminal.await("The test was aborted");
            save("node.py", Python.ECHO);
            terminal.await("Engine: sim");
        }
    }

    @Test
    void aNodeThatLoopsForEverDoesNotKeepTheNextVersionFromItsTurn() throws IOException {
        // The bench counts a loop's iterations, so it would end an empty one before we see it.
        String loop = "while (true) { java.util.Arrays.sort(new int[100_000]); }";
        save("Shout.java", "class Shout { static Object of(Object text) { " + loop + " } }\n");
        try (Terminal terminal = watch("--bin my_echo.java --engine sim")) {
            terminal.await("official run");
            save("Shout.java", QUIET);
            terminal.await("Everything looks good!");
        }
    }

    @Test
    void anImportedModuleIsWatchedEvenWhileItIsMissing() throws IOException {
        Python.assumeInstalled();
        save("node.py", "import util\n" + Python.ECHO);
        save("util.py", "size = 1\n");
        try (Terminal terminal = watch("-w echo --bin 'python3 node.py' --node-count 1 --time-limit 1")) {
            terminal.await(READY);
            Files.delete(folder.resolve("util.py"));
            terminal.await("util.py deleted");
            save("util.py", "size = 2\n");
            terminal.await("util.py saved");
        }
    }
}
