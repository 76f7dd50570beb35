import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.Cache;
import bench.program.discover.WatchedFiles;
import bench.program.java.Build;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts are built once, and then start fast. */
@Order(1)
@Tag("real")
class BuildTest {

    private static final String INIT = """
            {"src":"c1","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"],"msg_id":1}}
            """;

    /** What JBang has answered, by the scripts' directives, and start-up archives of nodes: both take long to make. */
    @TempDir
    static Path answers;
    @TempDir
    static Path archives;

    @TempDir
    Path folder;
    Path script;
    Path jbangCalls;
    Path jbang;
    Builder builder;

    @BeforeEach
    void aScriptAndAJBangThatCounts() throws IOException {
        folder = folder.toRealPath();
        script = folder.resolve("hello.java");
        write("hello");
        jbangCalls = Files.createFile(folder.resolve("jbang-calls"));
        jbang = Shell.program(folder.resolve("bin/jbang"), """
                echo "$1" >>'%s'
                jbang='%s'
                [ "$1" = info ] || exec "$jbang" "$@"
                answer='%s'/$(grep '^//' "$3" | cksum | tr ' ' -)
                [ -f "$answer" ] || { "$jbang" "$@" >"$answer.new" && mv "$answer.new" "$answer"; } || exit
                cat "$answer\"""".formatted(jbangCalls, Shell.home().resolve("lib/bin/jbang"), answers));
        builder = newBuilder();
    }

    private Builder newBuilder() {
        return Contexts.builder(folder.resolve("cache"), jbang);
    }

    /** Writes a script that prints a word and its arguments, and reads its input. */
    private void write(String word) throws IOException {
        Files.writeString(script, """
                //JAVA 25+
                void main(String... args) {
                    IO.println("%s" + String.join(",", args));
                    while (IO.readln() != null) { }
                }
                """.formatted(word));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(jbangCalls);
    }

    private String output(Build build) {
        return Shell.in(folder).run("", build.jdk().java(), "-jar", build.jar()).out();
    }

    /** Includes a file by a path with blanks and an apostrophe, through a link, and edits it. */
    @Tag("slow")
    @Test
    void aScriptIncludesWhatLiesBesideItWhereverItIsStarted() throws IOException {
        Path beside = Files.createDirectory(folder.resolve("Anna's files"));
        Path word = Files.writeString(beside.resolve("Word.java"), "class Word { static String word = \"one\"; }");
        Path real = Files.writeString(folder.resolve("real.java"),
                "//JAVA 25+\n//SOURCES \"Anna's files/Word.java\"\nvoid main() { IO.println(Word.word); }");
        assertEquals("one\n", output(builder.build(real)));
        assertEquals(List.of(real, word), WatchedFiles.of(BinParser.parse(real.toString(), Contexts.in(folder)),
                Contexts.in(folder)));
        Path link = Files.createSymbolicLink(Files.createDirectory(folder.resolve("links")).resolve("real.java"), real);
        Files.writeString(word, Files.readString(word).replace("one", "two"));
        assertEquals("two\n", output(builder.build(link)));
    }

    @Tag("slow")
    @Test
    void aScriptIsBuiltOnceAndJBangIsAskedOnlyWhenDirectivesChange() throws IOException {
        Build first = builder.build(script);
        assertEquals("hello\n", output(first));
        assertEquals(first, newBuilder().build(script));
        write("edited");
        assertEquals("edited\n", output(builder.build(script)));
        assertEquals(List.of("info"), calls());
        Files.writeString(script, "//JAVA_OPTIONS -Dx=y\n" + Files.readString(script));
        assertEquals(List.of("-Dx=y"), builder.build(script).options());
        assertEquals(List.of("info", "info"), calls());
    }

    @Test
    void ofTheManyErrorsThatOneMissingSemicolonCausesTheFirstFewAreShown() throws IOException {
        Files.writeString(script, """
                //JAVA 25+
                Set<Long> seen = new HashSet<>()
                void one() { seen.add(1L); }
                void two() { seen.add(2L); }
                void three() { seen.add(3L); }
                void main() { one(); two(); three(); }
                """);
        String message = assertThrows(BuildException.class, () -> builder.build(script)).getMessage();
        assertTrue(message.lines().findFirst().orElseThrow().endsWith("hello.java:2: error: ';' expected"), message);
        assertEquals(4, message.split(": error: ", -1).length - 1, message);
        String last = message.lines().toList().getLast();
        assertTrue(last.matches(".*\\d+ more errors.*"), message);
    }

    @Tag("slow")
    @Test
    void whatOnlyJBangCanBuildJBangBuilds() throws IOException {
        Files.writeString(folder.resolve("word.txt"), "from a file");
        Files.writeString(script, """
                //JAVA 25+
                //FILES word.txt
                void main() throws Exception {
                    IO.println(new String(getClass().getResourceAsStream("/word.txt").readAllBytes()));
                }
                """);
        assertEquals("from a file\n", output(builder.build(script)));
        Files.writeString(script, Files.readString(script).replace("void main", "void mian"));
        assertThrows(BuildException.class, () -> builder.build(script));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [jbang] Resolving …\\n[jbang] [ERROR] Could not resolve a:b:1          | JBang: Could not resolve a:b:1
            Picked up JAVA_TOOL_OPTIONS: -D\\n[jbang] [ERROR] Could not resolve a:b:1 | JBang: Could not resolve a:b:1
            [jbang] [ERROR] Could not read artifact descriptor for a:b:jar:1 | JBang: .*jar:1 \\(does this version.*
            [jbang] Resolving …                                              | JBang ended with status 3
            """)
    void whenJBangFailsItsReasonIsTheMessage(String said, String reason) throws IOException {
        Shell.program(jbang, "printf '" + said + "\\n' >&2; exit 3");
        String message = assertThrows(BuildException.class, () -> builder.build(script)).getMessage();
        assertTrue(message.matches(reason), message);
    }

    /** The first one builds while JBang waits for a file. */
    @Tag("slow")
    @Test
    void ofTwoCommandsAtOnceOneBuildsAndTheOtherSaysThatItWaits() throws Exception {
        Path go = folder.resolve("go");
        Shell.program(jbang, "until [ -e '" + go + "' ]; do sleep 0.1; done\n" + Files.readString(jbang));
        Process first = new ProcessBuilder(command()).start();
        Process second = null;
        try {
            Await.until("the first build has the lock", () -> Files.exists(folder.resolve("cache/lock")));
            second = new ProcessBuilder(command()).start();
            assertEquals(Cache.WAITING + folder.resolve("cache"), second.errorReader().readLine());
            Files.createFile(go);
            assertEquals(first.inputReader().readLine(), second.inputReader().readLine());
            assertEquals(List.of("info"), calls());
        } finally {
            Stream.of(first, second).filter(Objects::nonNull).forEach(Process::destroyForcibly);
        }
    }

    private List<String> command() {
        return Stream.concat(Shell.java(Command.class.getName(), "-XX:-UsePerfData").stream(),
                Stream.of(folder.resolve("cache"), jbang, script).map(Path::toString)).toList();
    }

    /** What the command does with --bin, in a process of its own. */
    static final class Command {
        public static void main(String... args) {
            Builder builder = Contexts.builder(Path.of(args[0]), Path.of(args[1]));
            try {
                System.out.println(builder.launcher(builder.build(Path.of(args[2]))));
            } catch (BuildException e) {
                System.err.println(e.getMessage());
                System.exit(1);
            }
        }
    }

    @Tag("slow")
    @Test
    void theLauncherPassesArguments() {
        Build build = builder.build(script);
        assertFalse(build.usesHelper());
        assertEquals("hello-x,a b\n", Shell.in(folder).run("", builder.launcher(build), "-x", "a b").out());
    }

    /** Gives this test's cache an archive for nodes with the helper. Only the first test that needs one makes it. */
    private void copyArchives() throws IOException {
        Path own = Files.createDirectories(folder.resolve("cache/archives"));
        boolean isFirst = archives.toFile().list().length == 0;
        if (isFirst) {
            builder.launcher(builder.build(copyOfEcho()));
        }
        for (File file : (isFirst ? own : archives).toFile().listFiles()) {
            Files.copy(file.toPath(), (isFirst ? archives : own).resolve(file.getName()));
        }
    }

    private Path archive() throws IOException {
        try (Stream<Path> archives = Files.list(folder.resolve("cache/archives"))) {
            return archives.filter(file -> file.toString().endsWith(".jsa")).findFirst().orElseThrow();
        }
    }

    private void assertAnswersInit(Path launcher, Path elsewhere) {
        Shell.Result node = Shell.in(elsewhere).run(INIT, launcher);
        assertEquals(0, node.status(), node.err());
        assertTrue(node.out().startsWith("{") && node.out().contains("init_ok"), node.out());
        assertEquals(1, node.out().lines().count(), node.out());
    }

    /** An edited script starts from the same archive, and a damaged one is made anew. */
    @Tag("slow")
    @Test
    void theLauncherStartsANodeFromAnywhereWithAnArchiveOfItsLibraries(@TempDir Path elsewhere) throws IOException {
        copyArchives();
        Path copy = copyOfEcho();
        byte[] archive = Files.readAllBytes(archive());
        Files.writeString(copy, Files.readString(copy) + "// edited\n");
        Build build = builder.build(copy);
        assertTrue(build.usesHelper());
        Path launcher = builder.launcher(build);
        assertTrue(Files.readString(launcher).contains("-XX:SharedArchiveFile=" + archive()));
        assertArrayEquals(archive, Files.readAllBytes(archive()));
        assertAnswersInit(launcher, elsewhere);
        byte[] damaged = archive.clone();
        damaged[damaged.length / 2] ^= 1;
        Files.write(archive(), damaged);
        builder.launcher(build);
        assertFalse(Arrays.equals(damaged, Files.readAllBytes(archive())));
    }

    /** A simulated test only uses the archive, and would not make it again. */
    @Tag("slow")
    @Test
    void anArchiveInUseOutlastsYoungerOnes() throws IOException {
        copyArchives();
        Build build = builder.build(copyOfEcho());
        Path archive = archive();
        for (File file : archive.getParent().toFile().listFiles()) {
            Files.setLastModifiedTime(file.toPath(), FileTime.fromMillis(0));
        }
        for (int i = 1; i <= 20; i++) {
            Files.setLastModifiedTime(Files.createFile(archive.resolveSibling("other" + i)),
                    FileTime.from(i, TimeUnit.DAYS));
        }
        builder.command(build);
        builder.build(script); // a new build prunes the cache
        assertFalse(Files.exists(archive.resolveSibling("other1")));
        assertTrue(builder.command(build).contains("-XX:SharedArchiveFile=" + archive));
    }

    @Tag("slow")
    @Test
    void whateverBecomesOfTheArchiveNothingOfItReachesStdout() throws IOException {
        copyArchives();
        Build build = builder.build(copyOfEcho());
        Path launcher = builder.launcher(build);
        Path archive = archive();
        Files.write(archive, Arrays.copyOf(Files.readAllBytes(archive), 100_000));
        assertAnswersInit(launcher, folder);
        Files.delete(archive);
        assertAnswersInit(launcher, folder);
        Shell.Result ofOtherJars = Shell.in(folder).run("", build.jdk().java(), "-XX:+UseSerialGC", "-Xshare:dump",
                "-XX:SharedArchiveFile=" + archive, "-cp", build.jar());
        assertTrue(ofOtherJars.status() == 0 && Files.exists(archive), ofOtherJars.err());
        assertAnswersInit(launcher, folder);
    }

    @Tag("slow")
    @Test
    void aNodeThatDoesNotStartHasNoArchiveAndTheNextOneTriesAgain() throws IOException {
        Path copy = copyOfEcho();
        String right = Files.readString(copy);
        Path starts = folder.resolve("starts");
        Files.writeString(copy, right.replace("void main() {", """
                void main() throws IOException {
                    Files.writeString(Path.of("%s"), "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    if (true) return;
                """.formatted(starts)));
        Build broken = builder.build(copy);
        assertFalse(Files.readString(builder.launcher(broken)).contains("SharedArchiveFile"));
        assertFalse(Files.readString(builder.launcher(broken)).contains("SharedArchiveFile"));
        assertEquals("x", Files.readString(starts), "the same version was started again");
        Files.writeString(copy, right);
        assertTrue(Files.readString(builder.launcher(builder.build(copy))).contains("SharedArchiveFile"));
    }

    @Tag("slow")
    @Test
    void aNodeThatOutlivesItsInputAndChattersIsNoObstacle() throws IOException {
        Path copy = copyOfEcho();
        Files.writeString(copy, Files.readString(copy).replace("void main() {", """
                void main() {
                    Thread.ofPlatform().start(() -> {
                        while (true) {
                            System.out.println("chatter");
                        }
                    });
                """));
        Path launcher = builder.launcher(builder.build(copy));
        assertTrue(Files.isExecutable(launcher));
    }

    private Path copyOfEcho() throws IOException {
        return Files.writeString(folder.resolve("echo.java"), Files.readString(Shell.home().resolve("echo.java"))
                .replace("lib/Maelstrom.java", Shell.home().resolve("lib/Maelstrom.java").toString()));
    }

    @Test
    void whateverElseIsDamagedIsMadeAnew() throws IOException {
        Files.writeString(builder.build(script).jar(), "garbage");
        try (Stream<Path> answers = Files.list(folder.resolve("cache/answers"))) {
            Files.writeString(answers.findFirst().orElseThrow(), "{\"garb");
        }
        assertEquals("hello\n", output(builder.build(script)));
        assertEquals(List.of("info", "info"), calls());
    }

    @Test
    void aCacheFolderThatCannotBeWrittenToIsDoneWithout() {
        Build build = Contexts.builder(script.resolve("cache"), jbang).build(script);
        assertEquals("hello\n", output(build));
        assertFalse(build.jar().startsWith(folder));
    }

    @Tag("slow")
    @Test
    void aFullDiskIsTheReasonGivenAndNothingHalfDoneIsTrustedLater() throws IOException {
        builder.build(script); // so that JBang's answer is cached
        Files.writeString(script, Files.readString(script).replace("hello", noise(60_000)));
        Shell.Result result = Shell.in(Shell.home()).run("", Stream.concat(
                Stream.of("sh", "-c", "ulimit -f 16; exec \"$@\"", "sh"), command().stream()).toArray());
        assertEquals(1, result.status());
        assertTrue(result.err().startsWith(script + ":2: error: error while writing hello: File too large"),
                result.err());
        write("hello");
        assertEquals("hello\n", output(builder.build(script)));
        assertEquals(List.of(), leftovers());
    }

    private static String noise(int length) {
        return new Random(1).ints(length, 'a', 'z').collect(StringBuilder::new, StringBuilder::appendCodePoint,
                StringBuilder::append).toString();
    }

    /** The files in the cache that are neither one of its folders nor the lock. */
    private List<Path> leftovers() throws IOException {
        try (Stream<Path> all = Files.list(folder.resolve("cache"))) {
            List<String> known = List.of("builds", "answers", "archives", "parity", "lock");
            return all.filter(file -> !known.contains(file.getFileName().toString())).toList();
        }
    }

    @Tag("slow")
    @Test
    void whatAnotherJdkHasBuiltIsBuiltAnew() throws IOException {
        Build build = builder.build(script);
        Path home = folder.resolve("another-jdk");
        Shell.program(home.resolve("bin/java"), "exec '" + build.jdk().java() + "' \"$@\"");
        Files.writeString(home.resolve("release"), "JAVA_RUNTIME_VERSION=\"25.9.9+1\"\n");
        Shell.program(jbang, "'" + Shell.home().resolve("lib/bin/jbang") + "' \"$@\" | "
                + "sed 's|\"availableJdkPath\": *\"[^\"]*\"|\"availableJdkPath\": \"" + home + "\"|'");
        try (Stream<Path> answers = Files.list(folder.resolve("cache/answers"))) {
            Files.delete(answers.findFirst().orElseThrow());
        }
        Build another = newBuilder().build(script);
        assertEquals(home, another.jdk().home());
        assertNotEquals(build.jar(), another.jar());
        assertEquals("hello\n", Shell.in(folder).run("", newBuilder().launcher(another)).out());
    }

    @Test
    void whatAKilledCommandHasLeftIsRemovedAnHourLater() throws IOException {
        Path old = Files.createDirectories(folder.resolve("cache/work1/classes"));
        Files.setLastModifiedTime(old.getParent(), FileTime.from(Instant.now().minus(Duration.ofMinutes(61))));
        Path atWork = Files.createDirectories(folder.resolve("cache/work2"));
        builder.build(script);
        assertTrue(Files.notExists(old.getParent()) && Files.exists(atWork));
    }

    /** A test may use a build for as long as the largest time limit, almost 12 days. */
    @Tag("slow")
    @Test
    void onlyTheNewestBuildsAreKeptAndThoseOfTheLastDays() throws IOException {
        Path builds = builder.build(script).jar().getParent().getParent();
        for (int i = 0; i < 30; i++) {
            Files.setLastModifiedTime(Files.createDirectory(builds.resolve("old" + i)), FileTime.fromMillis(i));
            Files.setLastModifiedTime(Files.createDirectory(builds.resolve("recent" + i)),
                    FileTime.from(Instant.now().minus(Duration.ofHours(10 * i))));
        }
        write("newer");
        builder.build(script);
        try (Stream<Path> all = Files.list(builds)) {
            assertEquals(32, all.filter(build -> !build.getFileName().toString().startsWith("old")).count());
        }
        assertFalse(Files.exists(builds.resolve("old29")));
    }
}
