import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.finding.Code;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fallback prints its true reason and what is lost, once per command. */
@Tag("real")
class FallbackTest {

    private static final String BRIEF = " -w broadcast --node-count 1 --time-limit 1 --rate 50";
    private static final String OLD_GO = "go1.20";
    private static final String NO_RACES = CodeText.of(Code.PRELOADED_LIBRARY);
    private static final String NO_SEEDS = CodeText.of(Code.REAL_TIME);
    private static final String NO_LIBRARY = "only on Linux";

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    /** Has the stand-ins for go. */
    private static final Path TOOLS = WORKPLACE.folder().resolveSibling(WORKPLACE.folder().getFileName() + "-tools");

    private final Path folder = WORKPLACE.folder();
    private final Shell shell = Shell.in(folder).with("PATH", TOOLS + File.pathSeparator + Shell.path());

    /** A machine for which there is no preloaded library, as on macOS. */
    private final Shell withoutLibrary = shell.with("JAVA_TOOL_OPTIONS", "-Dos.arch=riscv64");

    @BeforeEach
    void writeNode() throws IOException {
        deleteTools();
        Files.createDirectory(TOOLS);
        Files.copy(Shell.home().resolve("tests/programs/gossip.go"), folder.resolve("node.go"));
    }

    @AfterAll
    static void deleteTools() {
        FileTree.delete(TOOLS);
    }

    /** Puts a go on the PATH that runs these lines first. They can call the real one as $go. */
    private void standInForGo(String lines) throws IOException {
        Shell.assumeThereIs("go");
        String real = Shell.in(folder).run("", "sh", "-c", "command -v go").out().strip();
        Shell.program(TOOLS.resolve("go"), "go='%s'\n%s\nexec \"$go\" \"$@\"".formatted(real, lines));
    }

    private void useOldGo(String more) throws IOException {
        standInForGo(more + "\n[ \"$1\" = env ] && { \"$go\" \"$@\" | sed 's/\"go1[^\"]*\"/\"go1.20\"/'; exit; }");
    }

    private static void assumeLibrary() {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "the library is preloaded on Linux only");
        Shell.assumeThereIs("cc");
    }

    /** Runs a command, and returns all that it has printed. */
    private static String run(Shell where, int status, String command) {
        Shell.Result result = MaelstromCommand.run(where, command.split(" "));
        String printed = result.out() + result.err();
        assertEquals(status, result.status(), printed);
        return printed;
    }

    private static void assertOnce(String printed, String... parts) {
        for (String part : parts) {
            assertEquals(1, printed.split(Pattern.quote(part), -1).length - 1, () -> part + " in:\n" + printed);
        }
    }

    @Tag("slow")
    @Tag("go")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "test --bin node.go --once --test-count 2" + BRIEF,
                "test --bin node.go --seeds 1..2" + BRIEF,
                "why --bin node.go --seed 1" + BRIEF,
                "soak 3a 3b --bin node.go --runs 1"
            })
    void anUnsupportedGoGetsTheLibraryOnEachCommand(String command) throws IOException {
        assumeLibrary();
        useOldGo("");
        assertOnce(run(shell, 0, command), "Note: node.go ", "Go 1.21", OLD_GO, NO_RACES);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aLevelTellsOfTheLibraryBeforeItsRunsAndAgainWithThePass() throws IOException {
        assumeLibrary();
        useOldGo("");
        String printed = run(shell, 0, "challenge 3a node.go --once --time-limit 2");
        assertOnce(printed.substring(0, printed.indexOf("Engine: sim")), "Note: node.go ", OLD_GO, NO_RACES);
        assertOnce(printed.substring(printed.indexOf("✓ Valid")), "Note: node.go ", OLD_GO, NO_RACES);
    }

    @Test
    void upstreamMaelstromWithoutGnuplotIsNotPassedOverInSilence() throws IOException {
        Shell.program(TOOLS.resolve("maelstrom"), "exit 1");
        String printed = run(shell.with("PATH", TOOLS), 0, "test --once --bin " + Shell.home().resolve("echo.java"));
        assertOnce(printed, "without gnuplot", CodeText.of(Code.BENCH_ALONE), "Engine: sim");
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aShardKeepsTheNoteOutOfItsJson() throws IOException {
        assumeLibrary();
        useOldGo("");
        Shell.Result result =
                MaelstromCommand.run(shell, ("test --bin node.go --seeds 1..2 --shard 1/2" + BRIEF).split(" "));
        assertTrue(result.out().lines().allMatch(line -> line.startsWith("{")), result::out);
        assertOnce(result.err(), OLD_GO, NO_RACES);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void cgoIsNamedAsTheReason() throws IOException {
        assumeLibrary();
        Shell.assumeThereIs("go");
        Files.writeString(folder.resolve("c.go"), "package main\n\nimport \"C\"\n");
        Files.writeString(folder.resolve("go.mod"), "module node\n\ngo 1.21\n");
        assertOnce(run(shell, 0, "test --bin node.go --once" + BRIEF), "Engine: sim", "cgo, in node", NO_RACES);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aFolderThatIsReachedByALinkGetsTheLibraryToo() throws IOException {
        assumeLibrary();
        useOldGo("");
        Path link = Files.createSymbolicLink(TOOLS.resolve("link"), folder);
        Files.writeString(folder.resolve("go.mod"), "module node\n\ngo 1.21\n");
        assertOnce(run(shell.with("PWD", link), 0, "test --bin node.go --once" + BRIEF), "Engine: sim", NO_RACES);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void realTimeComesWithTheReasonsAgainstBothKindsOfVirtualTime() throws IOException {
        useOldGo("");
        assertOnce(run(withoutLibrary, 0, "test --bin node.go" + BRIEF), "Engine: live", OLD_GO, NO_LIBRARY, NO_SEEDS);
        assertOnce(run(withoutLibrary, 254, "test --bin node.go --seeds 1..2" + BRIEF), OLD_GO, NO_LIBRARY);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aCompilerThatFailsForCgoIsQuoted() throws IOException {
        assumeLibrary();
        useOldGo("export CC=no-such-compiler");
        assertOnce(
                run(shell, 0, "test --bin node.go" + BRIEF),
                "Engine: live",
                OLD_GO,
                "C compiler \"no-such-compiler\"",
                NO_SEEDS);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aRuntimeThatDoesNotCompileIsNotBlamedOnTheProgram() throws IOException {
        standInForGo(
                """
                export GOEXPERIMENT=none # so that the failure is recorded for a toolchain that no other test uses
                case "$*" in build*faketime*) echo 'runtime/rand.go:7:2: undefined: m0' >&2; exit 1 ;; esac
                [ "$1" = env ] || unset GOEXPERIMENT\
                """);
        String[] reason = {"compile with go1.", "rand.go:7:2: undefined: m0"};
        assertOnce(run(shell, 0, "test --bin node.go --once" + BRIEF), reason);
        assertOnce(run(shell, 0, "version"), reason);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aCompileErrorHasNoNote() throws IOException {
        Shell.assumeThereIs("go");
        Files.writeString(folder.resolve("node.go"), "package main\n\nfunc main() { send() }\n");
        String printed = run(shell, 254, "test --bin node.go" + BRIEF);
        assertOnce(printed, "node.go:3:15: undefined: send");
        assertFalse(printed.contains("Note") || printed.contains("patch"), printed);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void thePatchedRuntimeHasNoNote() {
        Shell.assumeThereIs("go");
        String printed = run(withoutLibrary, 0, "test --bin node.go --once" + BRIEF);
        assertTrue(printed.startsWith("Engine: sim") && !printed.contains("Note"), printed);
    }

    private void writeScript(String directive, String statement) throws IOException {
        Files.writeString(
                folder.resolve("own.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                %s
                record Echo(Object echo) {}
                record EchoOk(Object echo) {}
                void main() throws Exception {
                    %s
                    Maelstrom.serve(node -> node.on(Echo.class, request -> new EchoOk(request.echo())));
                }
                """
                        .formatted(Shell.home().resolve("lib/Maelstrom.java"), directive, statement));
    }

    @Tag("slow")
    @Test
    void aScriptThatStaysInTheJvmIsToldWhy() throws IOException {
        writeScript("//JAVA_OPTIONS --add-modules java.sql", "");
        assertOnce(
                run(withoutLibrary, 0, "test --bin own.java -w echo --node-count 1 --time-limit 2 --seeds 1..1"),
                CodeText.of(Code.SHARED_JVM),
                NO_LIBRARY,
                "--add-modules",
                "may not repeat");
    }

    /** A script that parks its thread needs simulated threads, and these rule out the JVM option. */
    @Tag("slow")
    @Test
    void aScriptThatCannotShareTheJvmRunsInRealTime() throws IOException {
        writeScript("//JAVA_OPTIONS --add-modules java.sql", "LockSupport.parkNanos(1);");
        String test = "test --bin own.java -w echo --node-count 1 --time-limit 1 --rate 50";
        assertOnce(run(withoutLibrary, 0, test), "Engine: live", "needs a process", NO_LIBRARY, NO_SEEDS);
        assertOnce(run(withoutLibrary, 254, test + " --engine sim"), "LockSupport.parkNanos", NO_LIBRARY);

        writeScript("", "LockSupport.parkNanos(1);");
        assertOnce(run(withoutLibrary, 0, test + " --once"), "Engine: sim (in this JVM");
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void versionSaysWhatWorks() {
        assumeLibrary();
        Shell.assumeThereIs("go");
        assertOnce(
                run(shell, 0, "version"),
                "✓ Java",
                "✓ Go",
                "with the patched runtime",
                "✓ Other languages",
                "the preloaded library that /");
    }

    @Tag("slow")
    @Test
    void versionNamesAGoThatCannotBeStarted() throws IOException {
        Files.writeString(Shell.program(TOOLS.resolve("go"), ""), "#!/no/such/interpreter\n");
        assertOnce(run(shell, 0, "version"), "! Go", "go env failed");
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void versionSaysWhatIsLostAndStillSucceeds() throws IOException {
        useOldGo("");
        String printed = run(withoutLibrary, 0, "version");
        assertTrue(printed.startsWith("The bench of gossip-glomers, "), printed);
        assertOnce(printed, "! Java", "! Go", OLD_GO, "Update Go", "! Other languages", NO_LIBRARY);
        assertTrue(printed.contains(NO_SEEDS), printed);
    }
}
