import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        for (String tool : List.of("mvn", "curl", "wget", "unzip", "bash", "sha256sum")) { // a JDK is enough
            program("bin/" + tool, "exit 127");
        }
    }

    private Path program(String name, String script) throws IOException {
        return machine.program(name, script);
    }

    @Test
    void twoFirstRunsAtOnceFetchJBangWithoutDamage() throws IOException {
        Path cache = folder.resolve("cache");
        for (Shell.Result run : Background.atOnce(2, _ ->
                shell.with("XDG_CACHE_HOME", cache).run("", BIN.resolve("jbang"), "version"))) {
            assertEquals(0, run.status(), run.err());
            assertEquals("0.132.1\n", run.out());
        }
        try (Stream<Path> left = Files.list(cache.resolve("gossip-glomers"))) {
            assertEquals(List.of("jbang-0.132.1-all"), left.map(file -> file.getFileName().toString()).toList());
        }
    }

    /** Maven Central is replaced by a folder, which has only a forged JBang. */
    private void useForgedMirror() throws IOException {
        Path jars = Files.createDirectories(folder.resolve("mirror/dev/jbang/jbang-cli/0.132.1"));
        Files.writeString(jars.resolve("jbang-cli-0.132.1-all.jar"), "forged");
        Files.writeString(Files.createDirectory(folder.resolve(".m2")).resolve("settings.xml"), """
                <settings><mirrors><mirror><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors></settings>
                """.formatted(folder.resolve("mirror").toUri()));
        shell = shell.with("MAVEN_OPTS", "-Duser.home=.").with("JBANG_REPO", folder.resolve("none"));
    }

    @Test
    void aJarWithTheWrongChecksumIsNotUsed() throws IOException {
        useForgedMirror();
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
        useForgedMirror();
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
        assertEquals(0, shell.run("", "cp", "-R", BIN, Files.createDirectories(lib)).status());
        Files.createFile(lib.resolve("Maelstrom.java"));
        Path bench = Files.createDirectory(lib.resolve("bench"));
        Files.copy(BIN.resolveSibling("bench/BenchJar.java"), bench.resolve("BenchJar.java"));
        Files.write(bench.resolve("libraries.sha256"), Files.readAllLines(BIN.resolveSibling("bench/libraries.sha256"))
                .stream().filter(line -> line.contains("picocli")).toList());
        Files.writeString(bench.resolve("Bench.java"), """
                void main(String... args) {
                    IO.println("a small bench " + List.of(args));
                }
                """);
        return lib.resolve("bin/maelstrom");
    }

    @Test
    void aFailedDownloadIsNoInvalidNode() throws IOException {
        useForgedMirror();
        Shell.Result result = shell.with("XDG_CACHE_HOME", folder.resolve("cache")).run("", smallBench(), "version");
        assertEquals(255, result.status());
        assertTrue(result.err().contains("cannot download file:") && result.err().contains("picocli"), result.err());
    }

    /** The socket only reserves a port, and refuses connections. */
    @Test
    void afterAFailedDownloadTheProxyIsNamedWithoutItsPassword() throws IOException {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            String proxy = "127.0.0.1:" + closed.getLocalPort();
            Shell.Result result = shell.with("XDG_CACHE_HOME", folder.resolve("cache"))
                    .with("MAVEN_OPTS", "-Duser.home=.").with("JBANG_REPO", folder.resolve("none"))
                    .with("no_proxy", "").with("NO_PROXY", "").with("https_proxy", "http://me:secret@" + proxy)
                    .run("", smallBench(), "version");
            assertEquals(255, result.status());
            assertTrue(result.err().contains("through the proxy " + proxy), result.err());
            assertFalse(result.err().contains("secret"), result.err());
        }
    }

    /** Nix's JDK for macOS has such a link. The heap is too small for the compiler, and the collector is not ours. */
    @Test
    void aNewJdkBehindALinkGetsANewBuildWhateverTheUsersMemoryOptions() throws IOException {
        Path jdk = machine.jdk("jdk", 25);
        program("jdk/bin/java", "exec '" + System.getProperty("java.home") + "/bin/java' \"$@\"");
        Path release = Files.move(jdk.resolve("release"), folder.resolve("release"));
        Files.createSymbolicLink(jdk.resolve("release"), release);
        program("bin/nice", "exit 1"); // no start-up archive
        Path maelstrom = smallBench();
        Shell user = shell.with("XDG_CACHE_HOME", folder.resolve("cache")).with("JAVA_HOME", jdk)
                .with("_JAVA_OPTIONS", "-XX:+UseG1GC -Xmx8m");
        for (String version : List.of("25.0.1", "25.0.2")) {
            Files.writeString(release, "JAVA_VERSION=\"" + version + "\"\n");
            Shell.Result result = user.run("", maelstrom);
            assertEquals("a small bench []\n", result.out(), result.err());
            assertTrue(result.err().contains("building the bench"), result.err());
        }
        shell.run("", "sh", "-c", "for build in cache/*/bench-*; do "
                + "until [ -e $build/untrained ] && [ ! -e $build/training.d ]; do sleep 1; done; done");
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
