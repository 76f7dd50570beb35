import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVMs that we start accept a collector or a heap size in the user's environment. */
@Tag("slow")
@Tag("real")
class UserJavaOptionsTest {

    private static final Path MAELSTROM = BareMachine.BIN.resolve("maelstrom");
    private static final Path ECHO = Shell.home().resolve("echo.java");
    private static final String INIT =
            """
            {"src":"c1","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"],"msg_id":1}}
            """;

    @TempDir static Path folder;

    @BeforeAll
    static void aNodeThatWasBuiltWithoutOptions() throws IOException {
        Files.writeString(folder.resolve("options"), "-XX:+UseG1GC");
        Shell.Result built = MaelstromCommand.run(Shell.in(folder), "build", ECHO.toString(), "-o", "node");
        assertEquals(0, built.status(), built.err());
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    JAVA_TOOL_OPTIONS, -XX:+UseG1GC
                    JDK_JAVA_OPTIONS,  -XX:+UseParallelGC -Xms64m
                    JDK_JAVA_OPTIONS,  @options
                    _JAVA_OPTIONS,     -XX:+UseZGC
                    _JAVA_OPTIONS,     -Xmx40g
                    """)
    void theCommandsAndABuiltNodeStart(String variable, String options) {
        Shell user = Shell.in(folder).with(variable, options);
        assertPrints("Usage: maelstrom", user.run("", MAELSTROM, "--help"));
        assertPrints("0.", user.run("", BareMachine.BIN.resolve("jbang"), "version"));
        Shell.Result node = user.run(INIT, folder.resolve("node"));
        assertTrue(node.out().startsWith("{") && node.out().contains("init_ok"), node.toString());
    }

    @Test
    void nodesStartAsProcesses() {
        Shell.Result result =
                Shell.in(folder)
                        .with("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC")
                        .run(
                                "",
                                MAELSTROM,
                                "test",
                                "--bin",
                                ECHO,
                                "--engine",
                                "live",
                                "--node-count",
                                1,
                                "--time-limit",
                                1);
        assertEquals(0, result.status(), result.toString());
        assertFalse(result.err().contains("cannot prepare"), result.err());
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    JDK_JAVA_OPTIONS,       -XX:+UseG1GC -XX:+UseZGC,        Multiple garbage collectors
                    _JAVA_OPTIONS,          -Xms64m -Xmx32m,                 heap size
                    JAVA_TOOL_OPTIONS,      -javaagent:missing.jar,          missing.jar
                    MAELSTROM_JAVA_OPTIONS, -XX:+NoSuchOption,               NoSuchOption
                    """)
    void aJvmThatRefusesToStartIsNoInvalidNode(String variable, String options, String reason) {
        Shell.Result result = Shell.in(folder).with(variable, options).run("", MAELSTROM, "--help");
        assertEquals(255, result.status(), result.err());
        assertEquals(1, result.err().lines().count(), result.err());
        assertTrue(result.err().contains(variable) && result.err().contains(reason), result.err());
    }

    private static void assertPrints(String start, Shell.Result result) {
        assertEquals(0, result.status(), result.toString());
        assertTrue(result.out().startsWith(start), result.out());
        assertFalse(result.err().contains("[error]"), result.err());
    }
}
