import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.ProgressFiles;
import bench.course.grade.Classroom;
import bench.course.grade.Grade;
import bench.course.grade.GradeListener;
import bench.course.grade.Grader;
import bench.course.grade.Scorecard;
import bench.engine.EngineKind;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Levels and scorecards, run without the command line. */
@Tag("real")
class GraderTest {

    private static final UnaryOperator<TestSpec> QUICK = test -> test.withEngine(EngineKind.SIM).withRandomizedRuns(1);

    @TempDir private Path folder;

    private Context context() {
        return Contexts.of(
                Shell.in(folder),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                1,
                Context.NodeLimits.DEFAULT);
    }

    private void copy(String solution, String name) throws IOException {
        Files.writeString(
                folder.resolve(name),
                Files.readString(Shell.home().resolve(solution))
                        .replace("lib/Maelstrom.java", Shell.home().resolve("lib/Maelstrom.java").toString()));
    }

    @Test
    void runsALevel() throws Exception {
        TestSpec level = Catalogue.require("1").spec(Shell.home().resolve("echo.java").toString());
        TestResult result = new TestService(context()).run(QUICK.apply(level), TestListener.NONE);
        assertEquals(Status.VALID, result.ending());
        assertEquals("1", result.test());
    }

    @Tag("slow")
    @Test
    void gradesARepository() throws Exception {
        copy("echo.java", "echo.java");
        Files.writeString(folder.resolve("unique_ids.java"), "void main() { int id = true; }");
        Scorecard card = new Grader(context(), CommandThread::start, QUICK).gradeRepository(folder, GradeListener.NONE);
        assertEquals(List.of(Grade.Mark.PASSED, Grade.Mark.NOT_RUN), card.grades().stream().map(Grade::mark).toList());
        assertEquals(List.of("1"), card.passedLevels().stream().map(Challenge::level).toList());
        assertEquals("echo.java", new ProgressFiles(context().folder(), _ -> {}).read().passed().get("1").file());
    }

    @Tag("slow")
    @Test
    void aStudentsLaterLevelsRunAfterATimeout() throws Exception {
        copy("broadcast.java", "broadcast_bc.java");
        Files.writeString(folder.resolve("broadcast_bc.java"), "int ownWork;", StandardOpenOption.APPEND);
        AtomicInteger started = new AtomicInteger();
        CommandLauncher firstHangs =
                command -> {
                    if (started.getAndIncrement() == 0) {
                        return new ProcessBuilder("sleep", "600").start();
                    }
                    return CommandThread.start(command).answeringBeforeTimeouts();
                };
        List<TestResult> results =
                Classroom.grade(
                                new Grader(context(), firstHangs, QUICK),
                                Map.of("ada", folder),
                                Duration.ofSeconds(5),
                                GradeListener.NONE)
                        .results();
        assertEquals(
                List.of("3b broken", "3c valid"),
                results.stream().map(result -> result.test() + " " + result.ending()).toList());
        assertLinesMatch(List.of(".*within 5 s.*"), results.getFirst().explanationLines());
    }
}
