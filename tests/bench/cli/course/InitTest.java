import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.TestOptions;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The folder that {@code maelstrom init} makes is complete, holds no solution, and keeps a participant's work. */
class InitTest {

    @TempDir private Path parent;

    private Path init(String language) {
        Shell.Result result = MaelstromCommand.run(parent, "init", "my work", "--language", language);
        assertEquals(0, result.status(), result.err());
        return parent.resolve("my work");
    }

    private static List<String> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.map(Path::toString).filter(file -> file.endsWith(suffix)).toList();
        }
    }

    @Tag("slow")
    @Test
    void allCodeCompilesWithTheJarsOfTheIdesAndNoStarterPassesALevel(@TempDir Path classes) throws IOException {
        Path folder = init("java");
        List<String> javac =
                new ArrayList<>(
                        List.of(
                                "-g",
                                "-parameters",
                                "-proc:none",
                                "-d",
                                classes.toString(),
                                "-cp",
                                String.join(File.pathSeparator, files(folder.resolve(".ide/jars"), ".jar"))));
        javac.addAll(files(folder, ".java"));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new)));

        Scripts starters = Scripts.in(classes);
        for (Catalogue.Challenge level : Catalogue.challenges()) {
            TestOptions shortened = level.test().with(TestOption.TIME_LIMIT, 2L).withSeed(1);
            Scripts.Run run = starters.run(level.script().replace(".java", ""), shortened, Journal.NOBODY);
            assertEquals(Status.INVALID, run.ending(), level.level());
        }
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void theJUnitExampleFailsOnTheStarterAndPassesOnASolution() throws IOException {
        Path folder = init("java");
        Shell.Result unsolved = MaelstromCommand.alone(Shell.in(folder), "junit", "tests/BroadcastTest.java");
        assertEquals(1, unsolved.status(), unsolved.err());
        assertTrue(unsolved.out().contains("TODO"), unsolved.out());

        Files.writeString(folder.resolve("broadcast.java"), Files.readString(Shell.home().resolve("broadcast.java")));
        Shell.Result solved = MaelstromCommand.alone(Shell.in(folder), "junit", "tests/BroadcastTest.java");
        assertEquals(0, solved.status(), solved.out() + solved.err());
    }

    @Test
    void aSecondInitRestoresMissingFilesAndOverwritesNone() throws IOException {
        Path folder = init("java");
        List<Path> edited = Stream.of("echo.java", "README.md", "lib/Maelstrom.java").map(folder::resolve).toList();
        for (Path file : edited) {
            Files.writeString(file, "mine");
        }
        String starter = Files.readString(folder.resolve("txn.java"));
        Files.delete(folder.resolve("txn.java"));
        init("java");
        assertEquals(starter, Files.readString(folder.resolve("txn.java")));
        for (Path file : edited) {
            assertEquals("mine", Files.readString(file));
        }
    }

    @Test
    void aSecondInitDeletesEarlierVersionsOfItsLibrariesAndNoOtherJar() throws IOException {
        Path jars = init("java").resolve(".ide/jars");
        Path earlier = Files.createFile(jars.resolve("jackson-core-3.0.0.jar"));
        Path own = Files.createFile(jars.resolve("jackson-core-extras-1.0.jar"));
        List<String> expected = files(jars, ".jar").stream().filter(jar -> !jar.equals(earlier.toString())).toList();
        init("java");
        assertEquals(Set.copyOf(expected), Set.copyOf(files(jars, ".jar")));
        assertTrue(Files.exists(own));
    }

    @ParameterizedTest
    @ValueSource(strings = {"go", "py", "js"})
    void anotherLanguageGetsSixStartersAndNoJava(String language) throws IOException {
        Path folder = init(language);
        assertEquals(6, files(folder, "." + language).size());
        assertEquals(List.of(), files(folder, ".java"));
    }

    @Test
    void eachLevelHasACompleteStatementThatFitsATerminal() throws IOException {
        Path folder = init("py");
        for (Catalogue.Challenge level : Catalogue.levels()) {
            String text = Files.readString(folder.resolve("levels/" + level.level() + ".txt"));
            assertTrue(text.contains(Lesson.of(level.level()).statement()), text);
            for (String part : List.of("  > {", "  < {", "Services:", "Faults:", "Checked:", "Afterwards:")) {
                assertTrue(text.contains("\n" + part), level.level() + " lacks " + part);
            }
            assertEquals(level.isFlyIos(), text.contains("https://fly.io/"), text);
            assertEquals(List.of(), text.lines().skip(1).filter(line -> line.length() > 80).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"work, rust, starters", "notes, java, notes .*file"})
    void badInputIsRefusedInOneLine(String folder, String language, String reason) throws IOException {
        Files.createFile(parent.resolve("notes"));
        Shell.Result result = MaelstromCommand.run(parent, "init", folder, "--language", language);
        assertEquals(Status.REFUSED.status(), result.status());
        assertEquals(1, result.err().lines().count(), result.err());
        assertTrue(Pattern.compile(reason).matcher(result.err()).find(), result.err());
        assertFalse(Files.isDirectory(parent.resolve(folder)));
    }
}
