import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands in lib/bin fetch and build what is missing; tests/expected/launchers.txt has what else they do. */
@Order(1)
class LaunchersTest {

    private static final Path BIN = Machine.BIN;

    @TempDir
    Path folder;
    Machine machine;
    Shell shell;

    @BeforeEach
    void aMachineWithoutJBang() throws IOException {
        folder = folder.toRealPath();
        machine = new Machine(folder);
        shell = machine.shell();
    }

    private Path program(String name, String script) throws IOException {
        return machine.program(name, script);
    }

    @Test
    void twoFirstRunsAtOnceFetchJBangWithoutDamage() throws IOException {
        assumeTrue(shell.run("", "sh", "-c", "command -v mvn").status() == 0, "no Maven here");
        Path cache = folder.resolve("cache");
        for (Shell.Result run : Background.atOnce(2, _ ->
                shell.with("XDG_CACHE_HOME", cache).run("", BIN.resolve("jbang"), "version"))) {
            assertEquals(0, run.status(), run.err());
            assertEquals("0.132.1\n", run.out());
        }
        try (Stream<Path> left = Files.list(cache.resolve("gossip-glomers"))) {
            assertEquals(List.of("jbang-0.132.1-gson-2.13.1"), left.map(file -> file.getFileName().toString())
                    .toList());
        }
    }

    @Test
    void withoutNetworkOneLineTellsWhatIsMissing() throws IOException {
        for (String command : List.of("mvn", "curl", "wget")) {
            program("bin/" + command, "exit 1");
        }
        assertFetchFails("cannot download JBang");
        shell = shell.with("HOME", "/nowhere"); // as in a container that runs as any user
        assertFetchFails("set HOME to one that can");
    }

    @Test
    void aReleaseWithTheWrongChecksumIsNotUsed() throws IOException {
        program("bin/mvn", "exit 1");
        program("bin/curl", "while [ \"$1\" != --output ]; do shift; done; echo forged >\"$2\"");
        assertFetchFails("checksum");
    }

    @Test
    void aFullDiskIsSaidBeforeAnythingIsFetched() throws IOException {
        program("bin/df", "echo Filesystem; echo //server/My Homes 100000 99000 3072 97% /home/my disk");
        assertFetchFails("needs 20 MB, but 3 MB are free");
    }

    @Test
    void aContainerThatKnowsNoFreeSpaceIsNoFullDisk() throws IOException {
        program("bin/df", "exit 1");
        program("bin/mvn", "exit 1");
        program("bin/curl", "while [ \"$1\" != --output ]; do shift; done; echo forged >\"$2\"");
        assertFetchFails("checksum");
    }

    private void assertFetchFails(String reason) throws IOException {
        Path cache = folder.resolve("cache");
        Shell.Result result = shell.with("XDG_CACHE_HOME", cache).run("", BIN.resolve("jbang"), "--version");
        assertEquals(1, result.status());
        assertEquals("", result.out());
        assertTrue(result.err().lines().toList().getLast().contains(reason), result.err());
        assertEquals(2, result.err().lines().count(), result.err());
        try (Stream<Path> left = Files.list(cache.resolve("gossip-glomers"))) {
            assertEquals(List.of(), left.toList());
        }
    }

    private Shell.Result withCommon(String script) {
        return Machine.withCommon(shell, script);
    }

    /** The command of a clone whose bench is one small file, because building the whole one takes most of a minute. */
    private Path smallBench() throws IOException {
        Path lib = folder.resolve("clone/lib");
        Files.createDirectories(lib.resolve("bin"));
        for (String name : List.of("maelstrom", "jbang", "common.sh")) {
            Files.copy(BIN.resolve(name), lib.resolve("bin").resolve(name));
        }
        Files.createFile(lib.resolve("Maelstrom.java"));
        Path bench = Files.createDirectory(lib.resolve("bench"));
        Files.copy(BIN.resolveSibling("bench/BenchJar.java"), bench.resolve("BenchJar.java"));
        Files.writeString(bench.resolve("Bench.java"), """
                //JAVA 25+
                //DEPS info.picocli:picocli:4.7.7
                void main(String... args) {
                    IO.println("a small bench " + List.of(args));
                }
                """);
        return lib.resolve("bin/maelstrom");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',                          'Is there a network? If it has a proxy, set https_proxy'
            http://me:secret@proxy:3128, 'The proxy proxy:3128 was asked, as https_proxy says.'
            socks5://me:secret@proxy:80, 'Java cannot ask the proxy proxy:80: set https_proxy to one that begins with'
            """)
    void afterAFailedDownloadTheProxyIsNamed(String proxy, String advice) throws IOException {
        for (String command : List.of("mvn", "jbang")) {
            program("bin/" + command, "exit 1");
        }
        Shell network = shell.with("XDG_CACHE_HOME", folder.resolve("cache")).with("HTTPS_PROXY", "")
                .with("all_proxy", "").with("ALL_PROXY", "").with("https_proxy", proxy);
        Shell.Result result = network.run("", smallBench(), "version");
        assertEquals(255, result.status());
        String last = result.err().lines().toList().getLast();
        assertTrue(last.startsWith("maelstrom: cannot fetch") && last.contains(advice), last);
        assertFalse(last.contains("secret"), last);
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
        Path maelstrom = smallBench();
        Path ours = copiedCache();
        Shell fresh = shell.with("XDG_CACHE_HOME", folder.resolve("cache"));
        Shell.Result first = fresh.run("", maelstrom, "--help");
        assertEquals("a small bench [--help]\n", first.out(), first.err());
        program("bin/mvn", "exit 1"); // the second build gets its libraries from JBang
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
        Process soak = new ProcessBuilder("sh", "-c", "read line", ours + "/bench-1/bench.jar").start();
        Path abandoned = Files.createDirectories(ours.resolve("building-1.999999999/jbang")); // no such process
        List<Shell.Result> runs = Background.atOnce(2, _ -> fresh.run("", maelstrom, "--help"));
        List<String> said = runs.stream().flatMap(run -> run.err().lines())
                .filter(line -> line.startsWith("maelstrom: ")).toList(); // whoever comes second waits, and says so
        assertEquals(List.of("maelstrom: building the bench (once; it takes some seconds)"), said);
        assertEquals(List.of(first.out(), first.out()), runs.stream().map(Shell.Result::out).toList());
        assertTrue(Files.notExists(abandoned.getParent()), "a killed build has left something");
        soak.destroy();
        assertTrue(Files.exists(ours.resolve("bench-1")), "a bench in use was removed");
        assertTrue(Files.notExists(ours.resolve("bench-2")), "an old bench was kept");
        Shell.Result stopped = fresh.run("", "sh", "-c", "cd \"$(dirname '" + ours + "'/bench-*/training)\" && "
                + "holder=$(readlink training) && kill \"${holder%-*}\" && "
                + "while [ -L training ]; do sleep 0.1; done; ls");
        assertEquals(0, stopped.status(), stopped.err());
        assertFalse(stopped.out().contains("training"), "a stopped training has left something: " + stopped.out());
    }
}
