import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.course.Starter;
import bench.course.WorkloadPage;
import bench.course.discover.Submission;
import bench.course.discover.SubmissionFinder;
import bench.program.Builder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A scorecard says "not started" for an untouched starter, and tests every program that has any work in it. */
class NotStartedTest {

    private static final WorkloadPage KAFKA = WorkloadPage.of("kafka").orElseThrow();

    @TempDir private Path folder;

    /** Returns a starter that an earlier release has written. */
    private static String stored(String extension) throws IOException {
        return Files.readString(Shell.home().resolve("tests/stored/starters/kafka." + extension));
    }

    private Path handIn(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private boolean isUntouched(String extension, String text) throws IOException {
        return Starter.isUntouched(handIn("renamed_5b." + extension, text), KAFKA);
    }

    /** Returns each program that a scorecard finds, with its levels. */
    private List<String> found() throws IOException, InterruptedException {
        Builder builder =
                new Builder(Contexts.in(folder), Contexts.cache(folder.resolve(".cache")), Path.of("/nowhere"));
        return new SubmissionFinder(builder, folder).find().stream().map(NotStartedTest::describe).toList();
    }

    private static String describe(Submission program) {
        List<String> levels = program.levels().stream().map(Challenge::level).toList();
        return program.shown() + (program.isUntouchedStarter() ? " untouched " : " tested ") + levels;
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "go", "py", "js"})
    void editorsAndReleasesLeaveAStarterUntouched(String extension) throws IOException {
        String starter = stored(extension);
        assertTrue(isUntouched(extension, starter));
        assertTrue(isUntouched(extension, "\uFEFF" + starter.strip().replace("\n", " \t\r\n")));
        assertTrue(isUntouched(extension, starter.replace("    ", "\t").replace("lib/Maelstrom", "../Maelstrom")));

        String signature = (extension.equals("py") ? "#" : "//") + " Name: Student 7\n";
        assertTrue(isUntouched(extension, signature + starter));

        Path todays = folder.resolve("todays." + extension);
        new Starter(todays, KAFKA, folder.resolve("elsewhere/Maelstrom.java")).write();
        assertTrue(Starter.isUntouched(todays, KAFKA));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "go", "py", "js"})
    void codeInAnyLineIsWork(String extension) throws IOException {
        List<String> lines = stored(extension).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            for (String edit : List.of("next = 1", "next = 1; " + line)) {
                List<String> edited = new ArrayList<>(lines);
                edited.set(i, edit);
                assertFalse(isUntouched(extension, String.join("\n", edited)), edit);
            }
        }
    }

    @Test
    void aStarterTakesNoLevelFromAProgramWithWork() throws Exception {
        String begun = stored("java").replace("throw todo()", "return null");
        handIn("kafka.java", stored("java"));
        handIn("examples/kafka_5a.java", begun);
        assertEquals(List.of("examples/kafka_5a.java tested [5a]", "kafka.java untouched [5b, 5c]"), found());
        handIn("mine/kafka.java", begun);
        assertEquals(List.of("mine/kafka.java tested [5a, 5b, 5c]"), found());
    }

    @Test
    void aGoProgramMayHaveItsWorkInAnotherFile() throws Exception {
        handIn("kafka/main.go", stored("go").replace(Starter.GO_BUILD_TAG, ""));
        assertEquals(List.of("kafka untouched [5a, 5b, 5c]"), found());
        handIn("kafka/handlers.go", "package main\n\nfunc init() { delete(handlers, \"send\") }\n");
        assertEquals(List.of("kafka tested [5a, 5b, 5c]"), found());
    }

    @Test
    void aClassOfStartersGetsNoTestAndNoPass() throws IOException {
        for (String extension : List.of("java", "go", "py", "js")) {
            handIn("class/in-" + extension + "/kafka." + extension, stored(extension));
        }
        for (String run : List.of("first", "cached")) {
            Shell.Result result = MaelstromCommand.run(folder, "scorecard", "class");
            assertEquals(1, result.status(), result::toString);
            String row = " | 0 of 14 |  |  | Levels 5a, 5b, 5c not started. |";
            assertEquals(4, result.out().lines().filter(line -> line.endsWith(row)).count(), run + ": " + result);
        }
        assertTrue(Files.notExists(folder.resolve("store/kafka")));
    }

    @Test
    void aRepositoryHasARowForEachLevelThatIsNotStarted() throws IOException {
        handIn("kafka.java", stored("java"));
        Shell.Result table = MaelstromCommand.run(folder, "scorecard", ".");
        assertEquals(1, table.status(), table::toString);
        assertEquals(3, table.out().lines().filter(line -> line.endsWith("| not started |  |")).count(), table::out);
        assertTrue(table.out().contains("·4 -5a -5b -5c ·6a"), table::out);

        String json = MaelstromCommand.run(folder, "scorecard", ".", "--json").out();
        JsonNode first = JsonMapper.shared().readTree(json).get(0);
        assertEquals("not started", first.path("verdict").asString());
        assertEquals(1, first.path("exit-status").asInt());
        assertTrue(Files.notExists(folder.resolve("store/kafka")));
    }
}
