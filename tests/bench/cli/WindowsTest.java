import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.course.Catalogue;
import bench.course.LevelSoak;
import bench.launch.Launcher;
import bench.program.BuildException;
import bench.program.java.JBang;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Linux can imitate of Windows: its name, its code page, and the arguments that its shells pass on. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the imitation is written for Linux")
@Tag("slow")
@Tag("real")
class WindowsTest {

    private static final String WINDOWS = "-Dos.name=Windows 11";
    private static final String SEPARATOR = "\0";
    private static final String REFUSAL = "[^\n]*Windows[^\n]*WSL";

    @TempDir Path folder;

    /** The main class of a JVM that believes it is on a Windows for Western Europe. */
    static final class OnWindows {

        public static void main(String... args) throws Exception {
            System.setProperty("native.encoding", "windows-1252"); // an option cannot set these two
            System.setProperty("sun.jnu.encoding", "windows-1252");
            switch (args[0]) {
                case "launch" -> Launcher.main("run", args[1]);
                case "jbang" -> askJBang(Path.of(args[1]));
                case "move" -> moveWhileBlocked(Path.of(args[1]));
                default -> Stream.of(args).forEach(OnWindows::runCommand);
            }
            System.exit(0);
        }

        /** Prints the status and the output. An underscore stands for a space within an argument. */
        private static void runCommand(String command) {
            Shell.Result result =
                    MaelstromCommand.run(
                            Shell.in(Path.of(System.getProperty("user.home"), "work")),
                            Stream.of(command.split(" ")).map(word -> word.replace('_', ' ')).toArray(String[]::new));
            System.out.print(result.status() + ": " + result.out() + result.err() + SEPARATOR);
        }

        private static void askJBang(Path command) {
            JBang jbang = new JBang(Contexts.in(command.getParent()), command);
            System.out.println(jbang.info(Path.of("a.java")));
            try {
                jbang.build(Path.of("a.java"));
            } catch (BuildException e) {
                System.out.println(e.getMessage());
            }
        }

        /** For longer than a second, a file stands where the target's folder belongs. */
        private static void moveWhileBlocked(Path folder) throws IOException {
            Path blocked = Files.createFile(folder.resolve("blocked"));
            Path ready = Files.createDirectory(folder.resolve("ready"));
            Path link = Files.createSymbolicLink(folder.resolve("link"), blocked);
            Path newLink = Files.createSymbolicLink(folder.resolve("new link"), ready);
            CompletableFuture.delayedExecutor(1_500, TimeUnit.MILLISECONDS)
                    .execute(() -> newLink.toFile().renameTo(link.toFile()));
            Platform.move(Files.createDirectory(folder.resolve("new")), link.resolve("build"));
        }
    }

    private List<String> java(String... options) {
        return Shell.java(
                OnWindows.class.getName(),
                Stream.concat(
                                Stream.of(
                                        WINDOWS,
                                        "-Duser.home=" + folder,
                                        "-Dstdout.encoding=UTF-8",
                                        "-Dstderr.encoding=UTF-8"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private Shell shell() {
        return Shell.in(Shell.home()).with("XDG_CACHE_HOME", folder.resolve("cache"));
    }

    private static Shell.Result run(Shell shell, List<String> java, Object... arguments) {
        return shell.run("", Stream.concat(java.stream(), Stream.of(arguments)).toArray());
    }

    /** The status and the output of each command. They share a JVM, and run in a folder below the home folder. */
    private List<String> commands(List<String> java, String... commands) throws IOException {
        Files.createDirectory(folder.resolve("work"));
        Shell.Result result = run(shell(), java, (Object[]) commands);
        assertEquals(0, result.status(), result::toString);
        return List.of(result.out().split(SEPARATOR));
    }

    private static void assertMatches(String pattern, String text) {
        assertTrue(text.matches("(?s)" + pattern), text);
    }

    @Test
    void theBenchRecommendsNothingThatItRefuses() throws IOException {
        List<String> printed =
                commands(
                        java(),
                        "version",
                        "docs",
                        "demo",
                        "--help",
                        "help install",
                        "install",
                        "init glomers --language py",
                        "new echo.py",
                        "help init");
        assertMatches(
                "0: .*! Other languages +testing them " + REFUSAL + ".*! Upstream Maelstrom +it " + REFUSAL + ".*",
                printed.getFirst());
        for (String text : printed.subList(0, 3)) {
            assertFalse(
                    Pattern.compile("maelstrom (install|scorecard)|\\b(Go|apt|brew)\\b").matcher(text).find(), text);
        }
        String help = printed.get(3);
        assertMatches(".*\n  prefetch .*\nNot on this system .*: scorecard, install, build, compare\n", help);
        assertFalse(help.contains("\n  scorecard ") || help.contains("Upstream Maelstrom:"), help);
        assertMatches("0: Usage.*" + REFUSAL + ".*", printed.get(4));
        printed.subList(5, 8).forEach(text -> assertMatches("254: .*" + REFUSAL + ".*", text));
        assertMatches("0: .* starters: java\\. .*", printed.get(8));
        assertEquals(List.of(), FileTree.children(folder.resolve("work")).toList());
    }

    @Test
    void prefetchAndSoakNeedOnlyTheJdk() throws IOException {
        Path real = Path.of(System.getProperty("java.home"));
        Path jdk = folder.resolve("jdk");
        Shell.program(jdk.resolve("bin/java.exe"), "exec '" + real + "/bin/java' \"$@\"");
        for (String part : List.of("conf", "lib", "release")) {
            Files.createSymbolicLink(jdk.resolve(part), real.resolve(part));
        }
        List<String> printed = commands(java("-Djava.home=" + jdk), "prefetch", "soak 1 --runs 2");
        assertMatches("0: JBang [^\n]*PATH.*building echo.java.*is ready.*", printed.getFirst());
        assertFalse(printed.getFirst().contains("Maelstrom"), printed.getFirst());
        assertMatches("0: .*", printed.getLast());
    }

    @Test
    void cmdExpandsNoTildeAndKnowsNoSingleQuotes() throws IOException {
        List<String> printed = commands(java(), "init ~/glomers", "test -w broadcast --bin 'jbang broadcast.java'");
        assertMatches("0: .*cd /d " + Pattern.quote(folder + "/glomers") + "\n.*", printed.getFirst());
        assertTrue(Files.exists(folder.resolve("glomers/echo.java")) && Files.notExists(folder.resolve("work/~")));
        assertMatches("254: .*cmd .*double quotes.*", printed.getLast());
    }

    @Test
    void aListThatPowerShellHasSplitGetsAdvice() throws IOException {
        Path powerShell = Files.copy(Path.of("/bin/sh"), folder.resolve("pwsh.exe"));
        List<String> java =
                Stream.concat(Stream.of(powerShell.toString(), "-c", "\"$@\"; exit", "sh"), java().stream()).toList();
        String test = "test -w echo --bin " + Files.createFile(folder.resolve("echo.java"));
        for (String text : commands(java, test + " --nemesis kill_partition", test + " --nemesis kill partition")) {
            assertMatches("254: .* --nemesis 'kill,partition'\n", text);
        }
    }

    @Test
    void aCloneWithoutJBangIsToldToInstallIt() {
        Shell.Result result =
                run(
                        shell().with("PATH", BareMachine.BIN),
                        Shell.SHORT_LIVED_JAVA,
                        WINDOWS,
                        "lib/bench/BenchJar.java",
                        "lib",
                        folder.resolve("build"),
                        folder.resolve("repository"));
        assertMatches("maelstrom: [^\n]*Install JBang[^\n]* package [^\n]*\n", result.err());
    }

    @Test
    void jbangAnswersInTheCodePage() throws IOException {
        Path jbang =
                Shell.program(
                        folder.resolve("jbang"),
                        "printf 'Jos%1$s'; printf 'no Jos%1$s' >&2; [ \"$1\" = info ]".formatted("\\351"));
        assertEquals(new Shell.Result(0, "José\nno José\n", ""), run(shell(), java(), "jbang", jbang));
    }

    @ParameterizedTest
    @CsvSource({"XDG_CACHE_HOME", "JBANG_REPO"})
    void aFolderOutsideTheCodePageIsRefusedWithAWayOut(String variable) {
        Shell.Result result = run(shell().with(variable, folder.resolve("Łukasz")), java(), "launch", "lib");
        assertEquals(255, result.status(), result.err());
        assertMatches(".*maelstrom: .*Łukasz.* Set " + variable + " .*", result.err());
    }

    @Test
    void aNewFolderWaitsForAVirusScanner() {
        assertEquals(new Shell.Result(0, "", ""), run(shell(), java(), "move", folder));
        assertTrue(Files.isDirectory(folder.resolve("ready/build")));
    }

    /** For longer than a second, a link to nowhere has the name that the unpacked jar is to get. */
    @Test
    void theCommandOfJBangAppInstallWaitsForAVirusScanner() throws IOException {
        Path bin = Shell.home().resolve("lib/bin");
        Path classes = folder.resolve("classes");
        Path jar = folder.resolve("app.jar");
        Files.copy(
                bin.resolve("common.sh"),
                Shell.program(classes.resolve("home/lib/bin/maelstrom"), "echo started").resolveSibling("common.sh"));
        runTool("javac", "-d", classes.toString(), bin.resolve("app.java").toString());
        runTool("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        assertEquals(new Shell.Result(0, "started\n", ""), run(shell(), Shell.SHORT_LIVED_JAVA, "-cp", jar, "app"));

        Path unpacked = FileTree.children(folder.resolve("cache/gossip-glomers")).findAny().orElseThrow();
        FileTree.delete(unpacked);
        Files.createSymbolicLink(unpacked, folder.resolve("nowhere"));
        CompletableFuture.delayedExecutor(1_500, TimeUnit.MILLISECONDS).execute(() -> unpacked.toFile().delete());
        assertEquals(new Shell.Result(0, "started\n", ""), run(shell(), Shell.SHORT_LIVED_JAVA, "-cp", jar, "app"));
    }

    private static void runTool(String name, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments));
    }

    /** A zip file has a root of its own, like a drive. */
    @Test
    void soakFindsTheSolutionsOnAnotherDrive() throws IOException {
        try (FileSystem drive = FileSystems.newFileSystem(folder.resolve("drive.zip"), Map.of("create", "true"))) {
            LevelSoak soak =
                    new LevelSoak(
                            Catalogue.require("1"),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            2,
                            false,
                            false);
            assertEquals(
                    Shell.home().resolve("echo.java").toString(), soak.spec(Contexts.in(drive.getPath("/"))).bin());
        }
    }
}
