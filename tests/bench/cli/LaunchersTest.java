import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands in lib/bin build what is missing; tests/expected/launchers.txt has what else they do. */
@Order(1)
@Tag("slow")
@Tag("real")
class LaunchersTest {

    private static final Path BIN = BareMachine.BIN;

    @TempDir
    Path folder;
    BareMachine machine;
    Shell shell;

    @BeforeEach
    void aMachineWithoutJBang() throws IOException {
        folder = folder.toRealPath();
        machine = new BareMachine(folder);
        shell = machine.shell();
    }

    private Path program(String name, String script) throws IOException {
        return machine.program(name, script);
    }

    private Shell.Result withCommon(String script) {
        return BareMachine.withCommon(shell, script);
    }

    /** Nix's JDK for macOS has such a link. The heap is too small for the compiler, and the collector is not ours. */
    @Test
    void aNewJdkBehindALinkGetsANewBuildWhateverTheUsersMemoryOptions() throws IOException {
        Path jdk = machine.jdk("jdk", 25);
        program("jdk/bin/java", "exec '" + System.getProperty("java.home") + "/bin/java' \"$@\"");
        Path release = Files.move(jdk.resolve("release"), folder.resolve("release"));
        Files.createSymbolicLink(jdk.resolve("release"), release);
        Path maelstrom = machine.smallBench();
        Shell user = shell.with("XDG_CACHE_HOME", folder.resolve("cache")).with("JAVA_HOME", jdk)
                .with("_JAVA_OPTIONS", "-XX:+UseG1GC -Xmx8m");
        for (String version : List.of("25.0.1", "25.0.2")) {
            Files.writeString(release, "JAVA_VERSION=\"" + version + "\"\n");
            Shell.Result result = user.run("", maelstrom);
            assertEquals("a small bench []\n", result.out(), result.err());
            assertTrue(result.err().contains("building the bench"), result.err());
        }
    }

    @Test
    void aUsersFilesInLibAreNoPartOfTheBuild() throws IOException {
        Path maelstrom = machine.smallBenchWithCompiledLauncher();
        Files.writeString(maelstrom.getParent().resolveSibling("Path.java"), "class Path { }");
        Files.writeString(maelstrom.getParent().resolveSibling("MaelstromNode.java"), "class Unfinished {");
        Shell.Result result = shell.with("XDG_CACHE_HOME", folder.resolve("cache")).run("", maelstrom);
        assertEquals("a small bench []\n", result.out(), result.err());
    }

    /** A cache folder with the JBang of the user's own. Its files are new, as on a USB stick or in an image. */
    private Path copiedCache() throws IOException {
        Path cache = Files.createDirectories(folder.resolve("cache/gossip-glomers"));
        withCommon("find_cache; ls \"$cache\"/jbang*/jbang.jsa || '" + BIN.resolve("jbang") + "' version");
        withCommon("find_cache; cp -R \"$cache\"/jbang* '" + cache + "'");
        return cache;
    }

    @Test
    void aCopiedCacheIsUsedWithoutAWord() throws IOException {
        Shell.Result result = shell.with("XDG_CACHE_HOME", copiedCache().getParent())
                .run("", BIN.resolve("jbang"), "version");
        assertEquals(new Shell.Result(0, "0.132.1\n", ""), result);
    }

    @Test
    void aDamagedBenchIsBuiltAnewOnceWhenTwoCommandsFindIt() throws IOException {
        Path maelstrom = machine.smallBench();
        Path ours = copiedCache();
        Shell fresh = shell.with("XDG_CACHE_HOME", folder.resolve("cache"));
        Shell.Result first = fresh.run("", maelstrom, "--help");
        assertEquals("a small bench [--help]\n", first.out(), first.err());
        try (Stream<Path> builds = Files.list(ours).filter(file -> Files.exists(file.resolve("bench.jar")))) {
            Path jar = builds.findFirst().orElseThrow().resolve("bench.jar");
            byte[] damaged = Files.readAllBytes(jar);
            damaged[damaged.length / 2] ^= 1;
            Files.write(jar, damaged);
        }
        for (int i = 1; i <= 4; i++) {
            Path old = Files.createDirectory(ours.resolve("bench-" + i));
            Files.setLastModifiedTime(old, FileTime.fromMillis(i));
        }
        Process soak = new ProcessBuilder("sh", "-c", "read line", ours + "/bench-1/bench.jar",
                ours + "/bench-25/bench.jar").start(); // which only begins like bench-2
        Path abandoned = Files.createDirectories(ours.resolve("building-1.999999999/jbang")); // no such process
        List<Shell.Result> runs = Background.atOnce(2, _ -> fresh.run("", maelstrom, "--help"));
        List<String> said = runs.stream().flatMap(run -> run.err().lines())
                .filter(line -> line.startsWith("maelstrom: ")).toList(); // whoever comes second waits, and says so
        assertLinesMatch(List.of("maelstrom: building .*"), said);
        assertEquals(List.of(first.out(), first.out()), runs.stream().map(Shell.Result::out).toList());
        assertTrue(Files.notExists(abandoned.getParent()), "a killed build has left something");
        soak.destroy();
        assertTrue(Files.exists(ours.resolve("bench-1")), "a bench in use was removed");
        assertTrue(Files.notExists(ours.resolve("bench-2")), "an old bench was kept");
    }

    @Test
    void theArchiveIsMadeAfterACommandAndAStoppedTrainingLeavesNothing() throws Exception {
        Path maelstrom = BareMachine.useCompiledLauncher(machine.smallBench());
        Files.writeString(maelstrom.resolve("../../bench/Bench.java").normalize(), """
                import bench.launch.*;
                Path path(String name) { return Path.of(System.getProperty("bench." + name)); }
                void main(String... args) throws Exception {
                    AotArchiveBuilder.startAtExit(() -> new BenchJvm(path("home"), Optional.of(path("build")),
                            path("cache"), Optional.empty(), new UserOptions(System.getenv())));
                    if (args.length > 0 && System.getenv("STOP") != null) {
                        Files.createFile(path("build").resolve("stopped"));
                        ProcessHandle.current().parent().orElseThrow().destroy();
                        Thread.sleep(Long.MAX_VALUE);
                    }
                    if (args.length > 0) {
                        Files.createFile(Files.createDirectories(path("cache").resolve("archives")).resolve("nodes"));
                    }
                    IO.println(System.getProperty("bench.archive") != null);
                }
                """);
        program("bin/nice", "shift 2; \"$@\"; touch ended");
        Shell user = shell.with("XDG_CACHE_HOME", folder.resolve("cache"));
        String awaitEnd = "cd cache/*/bench-* && until rm ended 2>/dev/null; do sleep 0.1; done; ls";

        assertEquals("false\n", user.with("STOP", "yes").run("", maelstrom).out());
        String left = user.run("", "sh", "-c", awaitEnd).out();
        assertTrue(left.contains("stopped") && !left.contains("train"), left);

        assertEquals("false\n", user.run("", maelstrom).out());
        user.run("", "sh", "-c", awaitEnd);
        assertEquals("true\n", user.run("", maelstrom).out());
        assertTrue(Files.exists(folder.resolve("cache/gossip-glomers/archives/nodes")));
    }
}
