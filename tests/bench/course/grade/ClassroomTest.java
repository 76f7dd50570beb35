import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.CommandLauncher;
import bench.course.grade.Classroom;
import bench.course.grade.GradeListener;
import bench.course.grade.Grader;
import bench.course.grade.ShippedSolutions;
import bench.engine.EngineKind;
import bench.report.ClassroomTable;
import bench.search.pool.Worker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Which programs of a student count, and which are tested again. */
class ClassroomTest {

    private final AtomicInteger tests = new AtomicInteger();
    private CommandLauncher launcher = CommandThread::start;
    private Duration timeout = Worker.NO_TIMEOUT;
    private int randomizedRuns = 1;
    private EngineKind engine = EngineKind.SIM;

    @TempDir private Path folder;

    private static String solution(String script) throws IOException {
        return Files.readString(Shell.home().resolve(script));
    }

    private Path handIn(String name, String text) throws IOException {
        Path file = folder.resolve("ada").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private ClassroomTable.Person grade(int expectedTests) throws IOException, InterruptedException {
        Context context =
                Contexts.of(
                        Shell.in(folder),
                        OutputStream.nullOutputStream(),
                        OutputStream.nullOutputStream(),
                        1,
                        Context.NodeLimits.DEFAULT);
        Grader grader =
                new Grader(
                        context,
                        command -> {
                            tests.incrementAndGet();
                            return launcher.start(command);
                        },
                        test -> test.withEngine(engine).withRandomizedRuns(randomizedRuns));
        ClassroomTable.Person ada =
                Classroom.grade(grader, Map.of("ada", folder.resolve("ada")), timeout, GradeListener.NONE)
                        .table()
                        .people()
                        .getFirst();
        assertEquals(expectedTests, tests.getAndSet(0), ada.toString());
        return ada;
    }

    @Test
    void everySolutionIsRecognized() throws IOException {
        List<Path> scripts =
                Stream.of("", "lib/records", "lib/examples")
                        .flatMap(each -> FileTree.children(Shell.home().resolve(each)))
                        .filter(file -> file.getFileName().toString().matches("(?!my_)[a-z_]+\\.java"))
                        .toList();
        assertFalse(scripts.isEmpty());
        for (Path script : scripts) {
            String source = Files.readString(script);
            if (source.contains("// Buggy: ")) {
                continue; // it solves nothing, and a participant can make the same mistake
            }
            String disguised = "\uFEFF/* Ada's */" + source.replaceAll("(?m)^//.*", "").replace("\n", "\r\n\t");
            assertTrue(
                    ShippedSolutions.isCopy(handIn("mine.java", disguised)),
                    "Add to lib/bench/course/shipped.txt: "
                            + ShippedSolutions.fingerprint(source)
                            + " "
                            + script.getFileName());
        }
    }

    @Test
    void onlyAnObviousSolutionMayGrowFromItsStarterIntoOurCode() throws IOException {
        String set = solution("lib/examples/one_set.java");
        assertTrue(ShippedSolutions.isCopy(handIn("set.java", set)));
        assertFalse(ShippedSolutions.isCopy(handIn("set.java", set.replace("lib/examples/one_set", "my_broadcast"))));
        assertFalse(ShippedSolutions.isCopy(handIn("echo.java", "// test: -w echo\n" + solution("echo.java"))));
        assertTrue(ShippedSolutions.isCopy(handIn("txn.java", "// test: -w echo\n" + solution("txn.java"))));
    }

    @Tag("slow")
    @Test
    void aCopyDoesNotHideTheStudentsFailure() throws Exception {
        handIn("echo.java", solution("echo.java"));
        handIn("mine/echo.java", solution("echo.java").replace("request.echo()", "1"));
        ClassroomTable.Person ada = grade(1);
        assertEquals("1", ada.firstFailedLevel());
        assertTrue(
                ada.explanationWithNotes().matches("(?s).* Not counted[^:]*: echo.java"), ada.explanationWithNotes());
        assertEquals(ada, grade(0));
    }

    /** retry.java sends about 24 messages per operation, and hub.java fewer than 2. Level 3e allows 20. */
    @Tag("slow")
    @Test
    void theCostsAreThoseOfTheCheapestPass() throws Exception {
        handIn("a_3d.java", variant("retry.java"));
        handIn("b_3d.java", variant("hub.java"));
        handIn("c_3e.java", variant("retry.java"));
        ClassroomTable.Person ada = grade(3);
        assertEquals("3e", ada.firstFailedLevel());
        JsonNode costs =
                JsonMapper.shared().readTree(new ClassroomTable(List.of(), List.of(ada)).json()).at("/0/costs");
        assertEquals(1.7, costs.at("/3d/msgs-per-op").asDouble(), 0.3, costs::toString);
        assertTrue(costs.at("/3d/max-ms").asDouble() > 200, "the hub's two hops take 200 ms: " + costs);
        assertTrue(costs.at("/3d/bytes-per-op").asDouble() > costs.at("/3d/msgs-per-op").asDouble(), costs::toString);
        assertTrue(costs.at("/3e/msgs-per-op").isNull(), costs::toString);
        assertEquals(ada, grade(0));
    }

    private static String variant(String example) throws IOException {
        return solution("lib/examples/" + example).replace("../Maelstrom", "lib/Maelstrom").replace("request", "asked");
    }

    @Test
    void upstreamsDemosDoNotCount() throws Exception {
        handIn("demo/ruby/echo.rb", "");
        handIn("demo/java/echo.java", solution("echo.java").replace("request", "message"));
        assertEquals(0, grade(0).passedLevelCount());
    }

    @Tag("slow")
    @Test
    void onlyWhatHasChangedIsTestedAgain() throws Exception {
        handIn("echo.java", "//SOURCES lib/Part.java\n" + solution("echo.java").replace("request", "message"));
        handIn("lib/Part.java", "class Part {}");
        assertEquals(1, grade(1).passedLevelCount());
        handIn("unique_ids.java", solution("unique_ids.java") + "does not compile");
        assertEquals(grade(1), grade(0));
        handIn("lib/Part.java", "class Part {{");
        assertEquals(0, grade(1).passedLevelCount());
        randomizedRuns++;
        grade(2);
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void anUnchangedProgramIsNotEvenProbed() throws Exception {
        Python.assumeInstalled();
        Path started = folder.resolve("started");
        handIn(
                "main.py",
                """
                import json, sys
                open("%s", "w").close()
                for line in sys.stdin:
                    m = json.loads(line)
                    body = {key: value for key, value in m["body"].items() if not key.startswith("node_")}
                    body.update(type={"init": "init_ok", "echo": "echo_ok"}[body["type"]], in_reply_to=body["msg_id"])
                    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
                """
                        .formatted(started));
        ClassroomTable.Person first = grade(1);
        Files.delete(started);
        assertEquals(first, grade(0));
        assertFalse(Files.exists(started));
        handIn("settings.json", "{}");
        grade(1);
        handIn("store/config.json", "{}");
        grade(1);
        handIn("store/echo/20260101T120000.000/history.edn", "");
        grade(0);
    }

    @Test
    void aDamagedCacheIsIgnored() throws Exception {
        handIn("echo.java", solution("echo.java") + "does not compile");
        ClassroomTable.Person first = grade(1);
        for (Path entry : FileTree.children(folder.resolve("store/.grades")).toList()) {
            Files.writeString(entry, Files.readString(entry).replace("echo", "ohce"));
        }
        assertEquals(first, grade(1));
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aTimeoutIsNotCached() throws Exception {
        handIn("echo.java", solution("echo.java").replace("request", "message"));
        launcher = _ -> new ProcessBuilder("sleep", "600").start();
        timeout = Duration.ofSeconds(1);
        String explanation = grade(1).explanation();
        assertTrue(explanation.contains("within 1 s"), explanation);
        grade(1);
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void aFailureInRealTimeIsNotCached() throws Exception {
        handIn("echo.java", solution("echo.java").replace("request.echo()", "1"));
        engine = EngineKind.LIVE;
        assertEquals("1", grade(1).firstFailedLevel());
        grade(1);
    }
}
