import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workshop folder as an IDE uses it: with its jars, a JVM of its own, and a formatter. */
@Tag("real")
class IdeTest {

    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

    private static final String RUNNER =
            """
            import org.junit.platform.engine.discovery.DiscoverySelectors;
            import org.junit.platform.launcher.core.*;
            import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

            void main() {
                var listener = new SummaryGeneratingListener();
                LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass("BroadcastTest")).build(), listener);
                listener.getSummary().getFailures().forEach(each -> each.getException().printStackTrace(System.out));
                IO.println(listener.getSummary().getTestsSucceededCount() + " passed, debugged: "
                        + bench.base.Context.ofProcess().isDebugged());
            }
            """;

    @TempDir private Path folder;

    private String runTest(String example, String jvmOption) throws IOException {
        Files.writeString(
                folder.resolve("broadcast.java"),
                Files.readString(Shell.home().resolve("lib/examples/" + example + ".java"))
                        .replace("../Maelstrom", "lib/Maelstrom"));
        Shell.Result result =
                Shell.in(folder)
                        .with("PATH", "/nowhere")
                        .with("XDG_CACHE_HOME", folder.resolve("cache"))
                        .run(
                                "",
                                Stream.concat(
                                                Shell.SHORT_LIVED_JAVA.stream(),
                                                Stream.of(jvmOption, "-cp", "out:.ide/jars/*", "Runner"))
                                        .toArray());
        return result.out() + result.err();
    }

    @Tag("slow")
    @Test
    void theTestRunsWithOnlyTheFoldersClassPath() throws IOException {
        MaelstromCommand.run(folder, "init", ".");
        Files.writeString(folder.resolve("Runner.java"), RUNNER);
        Shell.Result compiled =
                Shell.in(folder)
                        .run(
                                "",
                                JDK.resolve("javac"),
                                "-J-XX:TieredStopAtLevel=1",
                                "-proc:none",
                                "-cp",
                                ".ide/jars/*",
                                "-d",
                                "out",
                                "Runner.java",
                                "broadcast.java",
                                "lib/Maelstrom.java",
                                "tests/BroadcastTest.java");
        assertEquals(0, compiled.status(), compiled.err());

        String failed = runTest("flooding", "-Duser.language=de");
        assertTrue(
                failed.contains("(dropped by the partition)") && failed.contains("0 passed, debugged: false"), failed);
        assertTrue(failed.contains("n0.messages: +7") && failed.contains("broadcast.java:"), failed);
        assertTrue(Files.exists(folder.resolve(failed.split("Report: ")[1].lines().findFirst().orElseThrow())), failed);

        String passed = runTest("retry", "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0");
        assertTrue(passed.contains("1 passed, debugged: true"), passed);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"[A-Z]+,SOURCES", "DEPS,DEPS"})
    void aFormattedDirectiveIsNamed(String formatted, String named) throws IOException {
        MaelstromCommand.run(folder, "new", "echo.java");
        Path script = folder.resolve("echo.java");
        Files.writeString(script, Files.readString(script).replaceAll("(?m)^//(" + formatted + ")", "// $1"));
        String error = MaelstromCommand.run(folder, "challenge", "1", "echo.java").err();
        assertTrue(error.contains("\"// " + named + "\" has a space"), error);
    }

    @Tag("slow")
    @Test
    void aHelperThatLacksAMethodIsNamed() throws IOException {
        MaelstromCommand.run(folder, "init", ".");
        Path helper = folder.resolve("lib/Maelstrom.java");
        Files.writeString(helper, Files.readString(helper).replace(" forward(", " other("));
        Files.writeString(
                folder.resolve("kafka.java"),
                Files.readString(Shell.home().resolve("lib/examples/owner_logs.java"))
                        .replace("../Maelstrom", "lib/Maelstrom"));
        String error = MaelstromCommand.run(folder, "challenge", "5b", "kafka.java").err();
        assertTrue(error.matches("(?s).*lib/Maelstrom.java [^\n]*earlier version[^\n]*Replace.*"), error);
    }
}
