import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A breakpoint stops a script in the simulator, and then the run continues to its verdict. */
@Tag("slow")
@Tag("real")
class DebugTest {

    private static final Pattern PORT = Pattern.compile("Listening for transport dt_socket at address: (\\d+)");

    @ParameterizedTest
    @CsvSource({"test, Everything looks good!", "why, nothing to explain"})
    void aBreakpointStopsTheClusterAndTheRunGoesOn(String command, String verdict, @TempDir Path folder)
            throws IOException {
        List<String> echo = Files.readAllLines(Shell.home().resolve("echo.java")).stream()
                .map(line -> line.replace("lib/", Shell.home() + "/lib/")
                        .replace("request -> new", "request ->\n        new")).toList();
        Files.write(folder.resolve("slow_echo.java"), echo);
        Files.createDirectory(folder.resolve("jdb"));
        try (Terminal test = Terminal.open(folder); Terminal debugger = Terminal.open(folder.resolve("jdb"))) {
            test.type(Shell.home() + "/lib/bin/maelstrom " + command + " --debug -w echo --bin slow_echo.java "
                    + "--node-count 2 --time-limit 2");
            Matcher port = PORT.matcher(test.await("Listening for transport"));
            assertTrue(port.find());
            debugger.type(System.getProperty("java.home") + "/bin/jdb -attach " + port.group(1));
            debugger.await("VM Started"); // a cont before it would leave the JVM suspended
            String breakpoint = "slow_echo:" + echo.size();
            debugger.type("stop at " + breakpoint);
            debugger.type("cont");
            debugger.await("Breakpoint hit");
            debugger.type("clear " + breakpoint);
            debugger.type("cont");
            test.await(verdict);
        }
    }
}
