import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A package, unpacked anywhere, judges nodes with a JDK or its own Java, and no network; a clone from any folder. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
@Tag("slow")
@Tag("real")
class PackageTest {

    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final boolean HAS_JLINK = Files.isExecutable(JDK.resolve("bin/jlink"));

    private Path folder;
    private GitRepository clone;
    private Path home;
    private Path maelstrom;

    /** A machine without a network. */
    private Shell offline;

    /** The folder of a df that reports no room, so that no command goes on to train an archive in the background. */
    private Path noRoom;

    @BeforeAll
    void unpack(@TempDir Path folder) throws IOException {
        Shell.assumeThereIs("tar", "gzip");
        this.folder = folder.toRealPath();
        Shell here = Shell.in(this.folder);
        clone = GitRepository.ofProject(this.folder.resolve("origin"));
        Path fastGzip = Shell.program(this.folder.resolve("fast/gzip"), "PATH=${PATH#*:} exec gzip -1 \"$@\"");
        Shell.Result packed =
                here.with("PATH", fastGzip.getParent() + ":" + Shell.path())
                        .run(
                                "",
                                clone.folder().resolve("lib/bin/maelstrom"),
                                "package",
                                "--to",
                                "made",
                                HAS_JLINK ? "--with-java" : "--to=made");
        assertEquals(0, packed.status(), packed.err());
        String archive = packed.out().strip();
        assertTrue(archive.matches(".*/gossip-glomers-\\d+(-(linux|macos)-(x64|arm64))?\\.tar\\.gz"), archive);
        Path usb = Files.createDirectory(this.folder.resolve("a stick"));
        assertEquals(0, here.run("", "tar", "-xzf", archive, "-C", usb).status());
        try (Stream<Path> files = Files.list(usb)) {
            home = files.findFirst().orElseThrow();
        }
        maelstrom = home.resolve("bin/maelstrom");
        Path none = this.folder.resolve("no network");
        for (String command : List.of("mvn", "curl", "wget", "jbang")) {
            Shell.program(none.resolve(command), "echo called >>'" + this.folder + "/calls'; exit 1");
        }
        noRoom = Shell.program(this.folder.resolve("no room/nice"), "exit 1").getParent();
        offline =
                here.with("HOME", this.folder)
                        .with("XDG_CACHE_HOME", this.folder.resolve("cache"))
                        .with("JAVA_HOME", JDK)
                        .with("PATH", none + ":" + noRoom + ":" + Shell.path());
        borrowStartupArchive();
    }

    /** The clone's archive suits the package's copy of the bench, too. With another Java, it starts without one. */
    private void borrowStartupArchive() throws IOException {
        Path archive = Contexts.BUILD.orElseThrow().resolve("bench.aot");
        if (Files.notExists(archive)) {
            return; // it is still being trained
        }
        offline.with("MAELSTROM_JAVA_OPTIONS", "--dry-run").run("", maelstrom); // makes the folder for it
        Path cache = folder.resolve("cache/gossip-glomers");
        try (DirectoryStream<Path> builds = Files.newDirectoryStream(cache, "bench-*")) {
            Files.copy(archive, builds.iterator().next().resolve("bench.aot"));
        }
    }

    @Test
    void theManualsJUnitExamplePassesOfflineInAnotherFolder(@TempDir Path own) throws IOException {
        Stream<String> arguments = Stream.of(JUnitExample.writeTo(own, UnaryOperator.identity()));
        Shell.Result run =
                new Shell(own, offline.environment()).run("", Stream.concat(Stream.of(maelstrom), arguments).toArray());
        assertEquals(0, run.status(), run.out() + run.err());
        assertTrue(run.out().endsWith("2 passed, 0 failed\n"), run.out());
        assertFalse(Files.exists(folder.resolve("calls")), "a program that needs the network was called");
    }

    /** One person unpacks it for many, who may read all of it and write nothing. */
    @Test
    void itsOwnScriptsRunAndChangeNothingInIt() throws IOException {
        assertEquals("", offline.run("", "find", "-L", home, "!", "-perm", "-o=r").out(), "others cannot read that");
        Path page = home.resolve("lib/bench/report.html");
        byte[] before = Files.readAllBytes(page);
        Shell.Result run =
                offline.run(
                        "",
                        maelstrom,
                        "test",
                        "--bin",
                        home.resolve("broadcast.java"),
                        "--node-count",
                        "1",
                        "--time-limit",
                        "1",
                        "--rate",
                        "50"); // so that some of them are writes
        assertEquals(0, run.status(), run.out() + run.err());
        assertTrue(run.out().contains("Everything looks good!"), run.out());
        assertFalse(Files.exists(folder.resolve("calls")), "a program that needs the network was called");
        assertArrayEquals(before, Files.readAllBytes(page));
    }

    @Test
    void asProcessesTheyStartWithAnArchiveThatHoldsTheHelperToo() throws IOException {
        Path script =
                Files.writeString(
                        home.resolve("my_echo.java"),
                        Files.readString(home.resolve("echo.java"))
                                .replace(
                                        "void main() {",
                                        "void main() { System.err.println(ProcessHandle.current().info());"));
        Shell.Result run =
                offline.run(
                        "",
                        maelstrom,
                        "test",
                        "-w",
                        "echo",
                        "--engine",
                        "live",
                        "--bin",
                        script,
                        "--node-count",
                        "1",
                        "--time-limit",
                        "1",
                        "--log-stderr");
        Files.delete(script);
        assertEquals(0, run.status(), run.out() + run.err());
        assertTrue((run.out() + run.err()).matches("(?s).*SharedArchiveFile=.*/lib/helper\\.jar.*"), run::toString);
    }

    @Test
    void aCloneOfAUrlWorksThroughALink() throws IOException {
        Shell here = Shell.in(folder);
        Shell.Result cloned = here.run("", "git", "clone", "--quiet", "--depth=1", clone.folder().toUri(), "clone");
        assertEquals(0, cloned.status(), cloned.err());
        Path link = Files.createSymbolicLink(folder.resolve("linked"), folder.resolve("clone/lib/bin/maelstrom"));
        Shell.Result run = here.run("", link, "test", "--bin", Shell.home().resolve("echo.java"), "--time-limit", "1");
        assertEquals(0, run.status(), run.out() + run.err());
    }

    @Test
    void plainJavaWithThreadsPassesALevelInOneJvm() {
        Shell.Result run =
                withoutJava()
                        .run(
                                "",
                                maelstrom,
                                "challenge",
                                "3c",
                                Shell.home().resolve("tests/benchmarks/nodes/hub_with_threads.java"),
                                "--other-runs",
                                "3");
        assertEquals(0, run.status(), run::toString);
        assertTrue(run.out().contains("a missing volatile"), run::toString);
    }

    /** The README's commands are for a package, too. Only JUnit needs the network. */
    @Test
    void itsOwnTestsRun() {
        Shell.Result run =
                Shell.in(home)
                        .with("PATH", noRoom + ":" + Shell.path())
                        .run("", "lib/bin/jbang", "tests/AllTests.java", "RhythmTest");
        assertEquals(0, run.status(), run.out() + run.err());
        assertTrue(run.out().endsWith(" passed, 0 failed\n"), run.out());
    }

    @Test
    void aNewScriptBringsItsHelperAndIsCompiled() throws IOException {
        Path mine = Files.createDirectory(folder.resolve("mine"));
        Shell there = new Shell(mine, offline.environment());
        Shell.Result written = there.run("", maelstrom, "new", "my_echo.java");
        assertEquals(0, written.status(), written.err());
        Shell.Result run = there.run("", maelstrom, "test", "--bin", "my_echo.java", "--time-limit", "1");
        assertEquals(1, run.status(), run.out() + run.err());
        assertTrue(run.out().contains("error 10: TODO"), run.out());
        assertFalse(Files.exists(folder.resolve("calls")), "a program that needs the network was called");
    }

    @Test
    void withoutItsOwnJavaItHasAllElse() throws IOException {
        Shell.Result packed = offline.run("", maelstrom, "package", "--to", "5 MB");
        assertEquals(0, packed.status(), packed.err());
        String files = offline.run("", "tar", "-tzf", packed.out().strip()).out().replaceAll("(?m)^[^/]*/", "");
        Set<String> ours =
                Set.copyOf(
                        offline.run("", "sh", "-c", "cd '" + home + "' && find . ! -path './lib/java*'")
                                .out()
                                .lines()
                                .skip(1)
                                .map(file -> file.substring("./".length()))
                                .toList());
        assertEquals(
                ours,
                files.lines()
                        .map(file -> file.replaceAll("/$", ""))
                        .filter(file -> !file.isEmpty())
                        .collect(Collectors.toSet()));
    }

    @Test
    void itListsAllItsFilesWithTheirChecksums() throws IOException {
        Shell.assumeThereIs("sha256sum");
        Shell.Result checked = Shell.in(home).run("", "sha256sum", "-c", "lib/package.sha256");
        assertEquals(0, checked.status(), checked::err);
        for (String file : List.of("README.md", "lib/bench/bench.jar", "lib/bench/report.html")) {
            assertTrue(checked.out().lines().anyMatch((file + ": OK")::equals), file);
        }
    }

    /** The running bench is given a jar of its own, which stands for one that is compiled from the edited sources. */
    @Test
    void anEditedBenchIsNotPacked(@TempDir Path own) throws IOException {
        Path edited = own.resolve("edited");
        clone.git("clone", "--quiet", ".", edited);
        Files.writeString(edited.resolve("lib/bench/cli/help/topics.txt"), "private");
        Path editedBuild = Files.createDirectory(own.resolve("build"));
        Files.writeString(editedBuild.resolve("bench.jar"), "private");

        Shell.Result packed = MaelstromCommand.runInstalled(edited, editedBuild, Shell.in(own), "package");
        assertEquals(0, packed.status(), packed::toString);
        assertTrue(packed.err().contains("lib/bench/cli/help/topics.txt"), packed::toString);

        assertEquals(0, Shell.in(own).run("", "tar", "-xzf", packed.out().strip()).status());
        Path bench = own.resolve(home.getFileName()).resolve("lib/bench");
        String committed = Files.readString(clone.folder().resolve("lib/bench/cli/help/topics.txt"));
        assertEquals(committed, Files.readString(bench.resolve("cli/help/topics.txt")));
        try (FileSystem jar = FileSystems.newFileSystem(bench.resolve("bench.jar"))) {
            assertEquals(committed, Files.readString(jar.getPath("bench/cli/help/topics.txt")));
        }
    }

    // ---- its own Java ----

    private Shell withoutJava() {
        MissingTool.skipUnless(HAS_JLINK, "jlink");
        return offline.with("JAVA_HOME", "");
    }

    @Test
    void itsOwnJavaIsFoundBeforeAnotherAndCannotMakeOne() throws IOException {
        assertEquals(
                home.resolve("lib/java") + "\n",
                BareMachine.withCommon(withoutJava(), "lib='" + home + "/lib'; find_jdk && echo \"$JAVA_HOME\"").out());
        Shell.Result refused = withoutJava().run("", maelstrom, "package", "--with-java");
        assertEquals(254, refused.status());
        assertTrue(refused.err().matches("Java \\d+ .*/lib/java .*jlink.*JDK\n"), refused.err());
    }

    @Test
    void itJudgesNodesInPythonAndJavaWhereThereIsNeitherJavaNorANetwork() throws IOException {
        Shell.Result run = judgeWithoutJdk(withoutJava(), "");
        assertEquals(0, run.status(), run.out() + run.err());
        assertEquals(2, run.out().split("Everything looks good!", -1).length - 1, run.out());
    }

    /** It is compiled, so only a node in Java needs more than a JRE. */
    @Test
    void withoutItsOwnJavaItJudgesWithOneThatHasNoCompiler() throws IOException {
        Path jre = folder.resolve("jre");
        Shell.Result linked =
                withoutJava()
                        .run(
                                "",
                                JDK.resolve("bin/jlink"),
                                "-J-XX:TieredStopAtLevel=1",
                                "-J-XX:+UseSerialGC",
                                "--add-modules",
                                "java.se,jdk.unsupported,jdk.httpserver,jdk.zipfs,jdk.management",
                                "--output",
                                jre);
        assumeTrue(linked.status() == 0, linked.out());
        Shell.Result run = judgeWithoutJdk(withoutJava().with("JAVA_HOME", jre), home.resolve("lib/java").toString());
        assertTrue(run.out().contains("Everything looks good!"), run.out() + run.err());
        assertEquals(254, run.status(), run.err());
        assertTrue(run.err().matches("(?s).*/jre [^\n]*JRE[^\n]*JDK.*"), run.err());
    }

    /** Judges a node in Python, and then one in Java, in namespaces where this folder and all JDKs are hidden. */
    private Shell.Result judgeWithoutJdk(Shell shell, String hidden) {
        Python.assumeInstalled();
        List<Object> command = new ArrayList<>(namespaces(shell));
        command.addAll(
                List.of(
                        "sh",
                        "-c",
"""
for java in "$1" /usr/lib/jvm "$2"; do [ ! -d "$java" ] || mount -t tmpfs none "$java" || exit; done
test() { "$home"/bin/maelstrom test --time-limit 1 --rate 50 --node-count 2 "$@"; }
home=$3
test -w broadcast --bin "$4" && test --bin "$home"/broadcast.java
""",
                        "sh",
                        JDK,
                        hidden,
                        home,
                        String.join(" ", Python.command("programs/gossip.py"))));
        return shell.run("", command.toArray());
    }

    /** The command that hides a folder and the network from another one: root may do that, and often everybody. */
    private List<String> namespaces(Shell shell) {
        Shell.assumeThereIs("unshare", "mount");
        String hide = "mount -t tmpfs none '" + folder + "'";
        for (String rights : List.of("-mn", "-rmn")) {
            if (shell.run("", "sh", "-c", "unshare " + rights + " " + hide).status() == 0) {
                return List.of("unshare", rights);
            }
        }
        assumeTrue(false, "the JDK cannot be hidden here: unshare does not work");
        return List.of();
    }
}
